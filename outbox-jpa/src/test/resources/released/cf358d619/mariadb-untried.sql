-- Written by compatibility/data/record on 2027-01-05. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2027-01-05 13:32:15.446049');
INSERT INTO outbox_schema VALUES (2, '2027-01-05 13:32:15.470180');
INSERT INTO outbox_schema VALUES (3, '2027-01-05 13:32:15.487018');
INSERT INTO outbox_schema VALUES (4, '2027-01-05 13:32:15.487786');
INSERT INTO outbox_schema VALUES (5, '2027-01-05 13:32:15.498861');
INSERT INTO outbox_schema VALUES (6, '2027-01-05 13:32:15.524305');
INSERT INTO outbox_schema VALUES (7, '2027-01-05 13:32:15.545150');
INSERT INTO outbox_schema VALUES (8, '2027-01-05 13:32:15.558641');
INSERT INTO outbox_schema VALUES (9, '2027-01-05 13:32:15.563609');
INSERT INTO outbox_schema VALUES (10, '2027-01-05 13:32:15.573036');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@ledger', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 4, 4224424512018122506);
INSERT INTO outbox_shard VALUES ('orders@ledger', 5, 7757950481175522283);
INSERT INTO outbox_shard VALUES ('orders@ledger', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 7, 5612918207237012527);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'failed-change', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'failed-payment', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'failed-change', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'failed-payment', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'quarantined', 3, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 6, '0a608571-a4df-3f4c-b34c-09906b36ca55', 'order', 'failed-payment', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-ea33-750b-8b8f-035b459de4dc","ce.partitionkey":"failed-payment","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:15.795356Z","ce.type":"paid","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a317d', '2027-01-05 13:32:15.973269', 1, 'retry', '2027-01-05 13:32:16.975516', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: java.lang.IllegalStateException: Cannot book the payment.', 'java.lang.IllegalStateException: Cannot book the payment.
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger.on(UntriedShop.java:35)
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.proceed(IdempotentInterceptor.java:174)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:149)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:331)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:309)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:73)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:309)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Attempt.run(OwnTransaction.java:80)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.lambda$call$0(OwnTransaction.java:31)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction.required(ContainerTransaction.java:20)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor109.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor108.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required(Unknown Source)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldClientProxy.required(Unknown Source)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:30)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:128)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:94)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:87)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:160)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:82)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on(Unknown Source)
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldClientProxy.on(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.callTarget(ConsumerBean.java:269)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:238)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:51)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:238)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:176)
	at org.eeoutbox.relay.consumer.RequestContexts.within(RequestContexts.java:41)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:172)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:172)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$9(TypedConsumer.java:193)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:31)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:362)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:315)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$takeTurn$1(Recipient.java:193)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$callUnderCrashGuard$4(Recipient.java:244)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.unrecorded(CrashGuard.java:115)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.run(CrashGuard.java:133)
	at org.eeoutbox.relay.delivery.call.Recipient.callUnderCrashGuard(Recipient.java:249)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:192)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:140)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.call(CopyDelivery.java:227)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:165)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:139)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:59)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:43)
	at org.eeoutbox.relay.delivery.schedule.JobRunner.run(JobRunner.java:24)
	at org.eeoutbox.internal.trace.ParentSpan.run(ParentSpan.java:109)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$new$0(CallThreads.java:63)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$new$1(CallThreads.java:63)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:186)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:125)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$3(CallThreads.java:122)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$start$4(CallThreads.java:136)
	at java.lang.Thread.run(Thread.java:840)', 'ledger');
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 18, '23f49b22-8af1-33a5-9b91-107aec61fe54', 'order', 'failed-payment', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-eb9a-7302-b8f1-114c1f15954f","ce.partitionkey":"failed-payment","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:16.154215Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a337d', '2027-01-05 13:32:16.281182', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 15, '4fcf42c5-3e11-3628-a25a-1a6e7f416324', 'order', 'failed-change', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-eb6c-78b0-bf9e-d8174ec0b283","ce.partitionkey":"failed-change","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:16.108576Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a327d', '2027-01-05 13:32:16.236709', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 16, '3913ccf6-030f-3ee1-9cea-1ae6a422b4bd', 'order', 'failed-payment', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-eb8b-7171-bef8-c78c44cd21cf","ce.partitionkey":"failed-payment","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:16.139115Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a327d', '2027-01-05 13:32:16.244810', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 4, 12, '3b8903a6-6a7e-3dd6-9a94-51198a1c8e14', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-eb43-7dfc-b658-225d24b32dde","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:16.067935Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-05 13:32:16.156054', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 4, 14, 'ea2d375a-7c3e-3110-96ec-6962f6e1642a', 'order', 'quarantined', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-eb61-7ed6-8209-2583ab688020","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:16.097992Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a337d', '2027-01-05 13:32:16.200000', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 5, 'a70221d8-174d-38a1-b8f4-96765db6e9f1', 'order', 'failed-change', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-ea1e-7c2b-bf58-4c26a4f80f8a","ce.partitionkey":"failed-change","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:15.774843Z","ce.type":"changed","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a317d', '2027-01-05 13:32:15.898032', 1, 'retry', '2027-01-05 13:32:16.673351', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: java.lang.IllegalStateException: Cannot book the change.', 'java.lang.IllegalStateException: Cannot book the change.
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger.on(UntriedShop.java:29)
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.proceed(IdempotentInterceptor.java:174)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:149)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:331)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:309)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:73)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:309)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Attempt.run(OwnTransaction.java:80)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.lambda$call$0(OwnTransaction.java:31)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction.required(ContainerTransaction.java:20)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor109.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor108.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required(Unknown Source)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldClientProxy.required(Unknown Source)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:30)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:128)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:94)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:87)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:160)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:82)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on(Unknown Source)
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldClientProxy.on(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.callTarget(ConsumerBean.java:269)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:238)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:51)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:238)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:176)
	at org.eeoutbox.relay.consumer.RequestContexts.within(RequestContexts.java:41)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:172)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:172)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$9(TypedConsumer.java:193)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:31)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:362)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:315)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$takeTurn$1(Recipient.java:193)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$callUnderCrashGuard$4(Recipient.java:244)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.unrecorded(CrashGuard.java:115)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.run(CrashGuard.java:133)
	at org.eeoutbox.relay.delivery.call.Recipient.callUnderCrashGuard(Recipient.java:249)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:192)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:140)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.call(CopyDelivery.java:227)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:165)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:139)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:59)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:43)
	at org.eeoutbox.relay.delivery.schedule.JobRunner.run(JobRunner.java:24)
	at org.eeoutbox.internal.trace.ParentSpan.run(ParentSpan.java:109)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$new$0(CallThreads.java:63)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$new$1(CallThreads.java:63)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:186)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:125)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$3(CallThreads.java:122)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$start$4(CallThreads.java:136)
	at java.lang.Thread.run(Thread.java:840)', 'ledger');
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 17, '095f7955-2d1e-3c0a-9022-f1f396b103e6', 'order', 'failed-change', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-eb7e-78b7-976b-1044e3ef36c3","ce.partitionkey":"failed-change","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:16.126605Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a337d', '2027-01-05 13:32:16.274589', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'failed-change', 5, 'a70221d8-174d-38a1-b8f4-96765db6e9f1', 1, 0, TRUE, '2027-01-05 13:32:15.998015');
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'failed-payment', 7, '0a608571-a4df-3f4c-b34c-09906b36ca55', 1, 0, TRUE, '2027-01-05 13:32:16.028987');
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'quarantined', 4, 'a4be05d4-3cf1-318b-b39b-97d6a795f1da', 1, 0, TRUE, '2027-01-05 13:32:15.950751');
INSERT INTO outbox_quarantine VALUES ('orders@ledger', 4, 4, 'a4be05d4-3cf1-318b-b39b-97d6a795f1da', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-e9fa-7412-88f0-37640cc8e1e4","ce.partitionkey":"quarantined","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:15.738291Z","ce.type":"changed","outbox.failure":"permanent Invalid é 漢 🎉\\norg.eeoutbox.PermanentFailureException\\n\\tat org.eeoutbox.jpa.capture.UntriedShop$Ledger.on(UntriedShop.java:27)\\n\\tat org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.proceed(IdempotentInterceptor.java:174)\\n\\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:149)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:331)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:309)\\n\\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:73)\\n\\tat org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:309)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:267)\\n\\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Attempt.run(OwnTransaction.java:80)\\n\\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction.lambda$call$0(OwnTransaction.java:31)\\n\\tat org.eeoutbox.jpa.inbox.transaction.ContainerTransaction.required(ContainerTransaction.java:20)\\n\\tat org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required$$super(Unknown Source)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor109.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor108.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)\\n\\tat org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)\\n\\t... 79 more","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-05 13:32:15.892911', 1, '2027-01-05 13:32:15.928328', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger.on(UntriedShop.java:27)
	at org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.proceed(IdempotentInterceptor.java:174)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:149)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:331)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:309)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:73)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:309)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Attempt.run(OwnTransaction.java:80)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.lambda$call$0(OwnTransaction.java:31)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction.required(ContainerTransaction.java:20)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor109.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor108.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	... 79 more', 'ledger');
INSERT INTO outbox_published VALUES ('orders', 4, 1, '01a2e60c-e9fa-7412-88f0-37640cc8e1e4', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-05 13:32:15.738291', 1, '2027-01-05 13:32:15.901124');
INSERT INTO outbox_published VALUES ('orders', 5, 2, '01a2e60c-ea1e-7c2b-bf58-4c26a4f80f8a', 'order', 'failed-change', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a317d', '2027-01-05 13:32:15.774843', 1, '2027-01-05 13:32:15.919125');
INSERT INTO outbox_published VALUES ('orders', 7, 3, '01a2e60c-ea33-750b-8b8f-035b459de4dc', 'order', 'failed-payment', 'paid', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a317d', '2027-01-05 13:32:15.795356', 1, '2027-01-05 13:32:15.984360');
INSERT INTO outbox_published VALUES ('orders', 4, 7, '01a2e60c-eb43-7dfc-b658-225d24b32dde', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-05 13:32:16.067935', 1, '2027-01-05 13:32:16.215592');
INSERT INTO outbox_published VALUES ('orders', 4, 8, '01a2e60c-eb61-7ed6-8209-2583ab688020', 'order', 'quarantined', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a337d', '2027-01-05 13:32:16.097992', 1, '2027-01-05 13:32:16.215592');
INSERT INTO outbox_published VALUES ('orders', 5, 9, '01a2e60c-eb6c-78b0-bf9e-d8174ec0b283', 'order', 'failed-change', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a327d', '2027-01-05 13:32:16.108576', 1, '2027-01-05 13:32:16.286006');
INSERT INTO outbox_published VALUES ('orders', 5, 10, '01a2e60c-eb7e-78b7-976b-1044e3ef36c3', 'order', 'failed-change', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a337d', '2027-01-05 13:32:16.126605', 1, '2027-01-05 13:32:16.286006');
INSERT INTO outbox_published VALUES ('orders', 7, 11, '01a2e60c-eb8b-7171-bef8-c78c44cd21cf', 'order', 'failed-payment', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a327d', '2027-01-05 13:32:16.139115', 1, '2027-01-05 13:32:16.297274');
INSERT INTO outbox_published VALUES ('orders', 7, 13, '01a2e60c-eb9a-7302-b8f1-114c1f15954f', 'order', 'failed-payment', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a337d', '2027-01-05 13:32:16.154215', 1, '2027-01-05 13:32:16.297274');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.aggregate.retention', 'orders', 7776000000, 1799155935620, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.audit.retention', '', 31536000000, 1799155935620, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.inbox.retention', '', 1209600000, 1799155935620, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.retention', '', 604800000, 1799155935620, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.retention', 'orders', 604800000, 1799155935620, '9999-01-01');
INSERT INTO outbox_consumer VALUES ('orders', 'ledger', TRUE, '2027-01-05 13:32:15.740896', 'changed
paid', '2027-01-05 13:32:15.740896');
INSERT INTO outbox_subscription VALUES ('orders', 'ledger', TRUE, TRUE, '2027-01-05 13:32:15.659887', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'ledger', 'changed', 'CATCH_UP', '2027-01-05 13:32:15.650000', '2027-01-05 13:02:16.392790', '2027-01-05 13:32:15.650000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'ledger', 'paid', 'CATCH_UP', '2027-01-05 13:32:15.650000', '2027-01-05 13:02:16.392790', '2027-01-05 13:32:15.650000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@ledger', 'ledger', '*', 'CATCH_UP', '1970-01-01 00:00:00.000000', '2027-01-05 13:32:15.737422', '1970-01-01 00:00:00.000000', NULL, NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-05 13:34:47.743872');
INSERT INTO outbox_served VALUES ('orders@ledger', '2027-01-05 13:34:47.743872');
INSERT INTO outbox_report VALUES ('68b98325-bc00-1f31-871d-c483f612988f', 'orders', '', '7985@vm', '2027-01-05 13:32:15.747857', '2027-01-05 13:32:16.399414', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b98325-bc00-1f31-871d-c483f612988f', 'orders', 'ledger', '7985@vm', '2027-01-05 13:32:15.747857', '2027-01-05 13:32:16.399414', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_node_consumer VALUES ('68b98325-bc00-1f31-871d-c483f612988f', 'orders', 'ledger', 'name:shop', '2027-01-05 13:32:15.668545', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.UntriedShop%24Ledger.on', 'changed/
paid/');
ALTER SEQUENCE outbox_position RESTART WITH 19;
