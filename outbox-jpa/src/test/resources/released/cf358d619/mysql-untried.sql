-- Written by compatibility/data/record on 2027-01-05. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2027-01-05 13:32:22.058355');
INSERT INTO outbox_schema VALUES (2, '2027-01-05 13:32:22.100192');
INSERT INTO outbox_schema VALUES (3, '2027-01-05 13:32:22.186732');
INSERT INTO outbox_schema VALUES (4, '2027-01-05 13:32:22.192057');
INSERT INTO outbox_schema VALUES (5, '2027-01-05 13:32:22.226468');
INSERT INTO outbox_schema VALUES (6, '2027-01-05 13:32:22.342190');
INSERT INTO outbox_schema VALUES (7, '2027-01-05 13:32:22.446376');
INSERT INTO outbox_schema VALUES (8, '2027-01-05 13:32:22.526054');
INSERT INTO outbox_schema VALUES (9, '2027-01-05 13:32:22.556375');
INSERT INTO outbox_schema VALUES (10, '2027-01-05 13:32:22.603691');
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
INSERT INTO outbox_shard VALUES ('orders@ledger', 4, 8966562797563204844);
INSERT INTO outbox_shard VALUES ('orders@ledger', 5, 7976474920336188818);
INSERT INTO outbox_shard VALUES ('orders@ledger', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 7, 2460557322116180527);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'failed-change', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'failed-payment', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'failed-change', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'failed-payment', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'quarantined', 3, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 17, X'2a826bfbff953c48b790570aba36e69f', 'order', 'failed-payment', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-0ad1-7dac-907d-44869218053c","ce.partitionkey":"failed-payment","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:24.145899Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a327d', '2027-01-05 13:32:24.341496', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 16, X'784d05f9c2533308873a95d4437c6278', 'order', 'failed-change', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-0aa8-709e-ac67-34e05301d06a","ce.partitionkey":"failed-change","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:24.104209Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a337d', '2027-01-05 13:32:24.324384', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 18, X'84376b06d82c3a53a55df45408c9f7a7', 'order', 'failed-payment', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-0b02-7440-a590-19b0c781e79e","ce.partitionkey":"failed-payment","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:24.194386Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a337d', '2027-01-05 13:32:24.401206', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 6, X'8540683f3d083671a3852815a931742d', 'order', 'failed-payment', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-077c-76ea-bab9-0c406c58c4ac","ce.partitionkey":"failed-payment","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:23.292487Z","ce.type":"paid","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a317d', '2027-01-05 13:32:23.756191', 1, 'retry', '2027-01-05 13:32:24.813870', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: java.lang.IllegalStateException: Cannot book the payment.', 'java.lang.IllegalStateException: Cannot book the payment.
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
	at jdk.internal.reflect.GeneratedMethodAccessor128.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.GeneratedMethodAccessor127.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.GeneratedMethodAccessor126.invoke(Unknown Source)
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
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 14, X'a7f26f165b8c3badb09d77b6eb4ebe01', 'order', 'failed-change', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-0a7d-7989-9ab4-55d7fa6f0625","ce.partitionkey":"failed-change","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:24.061642Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a327d', '2027-01-05 13:32:24.214914', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 4, 11, X'ac78abe97e15361ab3265883c8725f5d', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-0a3b-722c-a3c2-f2e0704e2c9e","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:23.995309Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-05 13:32:24.144623', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 5, X'c405ba90a2213168a24bd18bafb771dc', 'order', 'failed-change', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-0759-7d5b-a88f-304ddde56a0f","ce.partitionkey":"failed-change","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:23.257922Z","ce.type":"changed","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a317d', '2027-01-05 13:32:23.508423', 1, 'retry', '2027-01-05 13:32:26.272974', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: java.lang.IllegalStateException: Cannot book the change.', 'java.lang.IllegalStateException: Cannot book the change.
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
	at jdk.internal.reflect.GeneratedMethodAccessor128.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.GeneratedMethodAccessor127.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.GeneratedMethodAccessor126.invoke(Unknown Source)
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
INSERT INTO outbox_waiting VALUES ('orders@ledger', 4, 15, X'fa6d1caa99d93298b95078c17ac64761', 'order', 'quarantined', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-0a57-7ab5-98e3-aa7f710b32a8","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:24.023719Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a337d', '2027-01-05 13:32:24.279159', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'failed-change', 5, X'c405ba90a2213168a24bd18bafb771dc', 1, 0, TRUE, '2027-01-05 13:32:23.713122');
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'failed-payment', 7, X'8540683f3d083671a3852815a931742d', 1, 0, TRUE, '2027-01-05 13:32:23.881067');
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'quarantined', 4, X'c971e8603eac3d7e893c87f1c0512b75', 1, 0, TRUE, '2027-01-05 13:32:23.590464');
INSERT INTO outbox_quarantine VALUES ('orders@ledger', 4, 4, X'c971e8603eac3d7e893c87f1c0512b75', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60d-06ff-7f37-8d1c-9b2c436e923d","ce.partitionkey":"quarantined","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:23.168060Z","ce.type":"changed","outbox.failure":"permanent Invalid é 漢 🎉\\norg.eeoutbox.PermanentFailureException\\n\\tat org.eeoutbox.jpa.capture.UntriedShop$Ledger.on(UntriedShop.java:27)\\n\\tat org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.proceed(IdempotentInterceptor.java:174)\\n\\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:149)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:331)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:309)\\n\\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:73)\\n\\tat org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:309)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:267)\\n\\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Attempt.run(OwnTransaction.java:80)\\n\\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction.lambda$call$0(OwnTransaction.java:31)\\n\\tat org.eeoutbox.jpa.inbox.transaction.ContainerTransaction.required(ContainerTransaction.java:20)\\n\\tat org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required$$super(Unknown Source)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor109.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor108.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)\\n\\tat org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)\\n\\t... 79 more","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-05 13:32:23.442364', 1, '2027-01-05 13:32:23.563798', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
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
INSERT INTO outbox_published VALUES ('orders', 4, 1, X'01a2e60d06ff7f378d1c9b2c436e923d', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-05 13:32:23.168060', 1, '2027-01-05 13:32:23.485672');
INSERT INTO outbox_published VALUES ('orders', 5, 2, X'01a2e60d07597d5ba88f304ddde56a0f', 'order', 'failed-change', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a317d', '2027-01-05 13:32:23.257922', 1, '2027-01-05 13:32:23.563798');
INSERT INTO outbox_published VALUES ('orders', 7, 3, X'01a2e60d077c76eabab90c406c58c4ac', 'order', 'failed-payment', 'paid', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a317d', '2027-01-05 13:32:23.292487', 1, '2027-01-05 13:32:23.768771');
INSERT INTO outbox_published VALUES ('orders', 4, 7, X'01a2e60d0a3b722ca3c2f2e0704e2c9e', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-05 13:32:23.995309', 1, '2027-01-05 13:32:24.190332');
INSERT INTO outbox_published VALUES ('orders', 5, 9, X'01a2e60d0a7d79899ab455d7fa6f0625', 'order', 'failed-change', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a327d', '2027-01-05 13:32:24.061642', 1, '2027-01-05 13:32:24.232781');
INSERT INTO outbox_published VALUES ('orders', 4, 8, X'01a2e60d0a577ab598e3aa7f710b32a8', 'order', 'quarantined', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a337d', '2027-01-05 13:32:24.023719', 1, '2027-01-05 13:32:24.299230');
INSERT INTO outbox_published VALUES ('orders', 5, 10, X'01a2e60d0aa8709eac6734e05301d06a', 'order', 'failed-change', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a337d', '2027-01-05 13:32:24.104209', 1, '2027-01-05 13:32:24.340127');
INSERT INTO outbox_published VALUES ('orders', 7, 12, X'01a2e60d0ad17dac907d44869218053c', 'order', 'failed-payment', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a327d', '2027-01-05 13:32:24.145899', 1, '2027-01-05 13:32:24.418079');
INSERT INTO outbox_published VALUES ('orders', 7, 13, X'01a2e60d0b027440a59019b0c781e79e', 'order', 'failed-payment', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a337d', '2027-01-05 13:32:24.194386', 1, '2027-01-05 13:32:24.418079');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.aggregate.retention', 'orders', 7776000000, 1799155942794, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.audit.retention', '', 31536000000, 1799155942794, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.inbox.retention', '', 1209600000, 1799155942794, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.retention', '', 604800000, 1799155942794, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.retention', 'orders', 604800000, 1799155942794, '9999-01-01');
INSERT INTO outbox_consumer VALUES ('orders', 'ledger', TRUE, '2027-01-05 13:32:23.189408', 'changed
paid', '2027-01-05 13:32:23.189408');
INSERT INTO outbox_subscription VALUES ('orders', 'ledger', TRUE, TRUE, '2027-01-05 13:32:22.905552', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'ledger', 'changed', 'CATCH_UP', '2027-01-05 13:32:22.882000', '2027-01-05 13:02:24.556016', '2027-01-05 13:32:22.882000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'ledger', 'paid', 'CATCH_UP', '2027-01-05 13:32:22.882000', '2027-01-05 13:02:24.556016', '2027-01-05 13:32:22.882000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@ledger', 'ledger', '*', 'CATCH_UP', '1970-01-01 00:00:00', '2027-01-05 13:32:23.180439', '1970-01-01 00:00:00', NULL, NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-05 13:34:55.211579');
INSERT INTO outbox_served VALUES ('orders@ledger', '2027-01-05 13:34:55.211579');
INSERT INTO outbox_report VALUES (X'68b98325bc001f319199b0c49bf1e42e', 'orders', '', '7985@vm', '2027-01-05 13:32:23.227771', '2027-01-05 13:32:24.569846', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES (X'68b98325bc001f319199b0c49bf1e42e', 'orders', 'ledger', '7985@vm', '2027-01-05 13:32:23.227771', '2027-01-05 13:32:24.569846', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_node_consumer VALUES (X'68b98325bc001f319199b0c49bf1e42e', 'orders', 'ledger', 'name:shop', '2027-01-05 13:32:22.939506', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.UntriedShop%24Ledger.on', 'changed/
paid/');
