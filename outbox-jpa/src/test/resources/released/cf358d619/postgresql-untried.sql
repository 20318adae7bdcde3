-- Written by compatibility/data/record on 2027-01-05. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (1, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (2, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (3, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (4, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (5, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (6, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (7, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (8, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (9, '2027-01-05 14:32:07.863065+01');
INSERT INTO outbox_schema VALUES (10, '2027-01-05 14:32:07.863065+01');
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
INSERT INTO outbox_shard VALUES ('orders@ledger', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 7, 8328615993621509381);
INSERT INTO outbox_shard VALUES ('orders@ledger', 4, 1957236211409734535);
INSERT INTO outbox_shard VALUES ('orders@ledger', 5, 1901708453560487130);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'failed-change', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'failed-payment', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'failed-change', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'quarantined', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'failed-payment', 3, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 5, 'af3db48a-ca68-3d16-a49a-b032bf4410c0', 'order', 'failed-payment', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-cca8-7c1d-8df2-766aebdcda19","ce.partitionkey":"failed-payment","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:08.232896Z","ce.type":"paid","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a317d', '2027-01-05 14:32:08.428437+01', 1, 'retry', '2027-01-05 14:32:09.314345+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: java.lang.IllegalStateException: Cannot book the payment.', 'java.lang.IllegalStateException: Cannot book the payment.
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
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 4, 'dd53ccd5-259d-304d-8198-f1832209a371', 'order', 'failed-change', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-cc98-7f69-8758-73a905a75de3","ce.partitionkey":"failed-change","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:08.217003Z","ce.type":"changed","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a226661696c65642d6368616e6765222c226e756d626572223a317d', '2027-01-05 14:32:08.429462+01', 1, 'retry', '2027-01-05 14:32:09.558567+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: java.lang.IllegalStateException: Cannot book the change.', 'java.lang.IllegalStateException: Cannot book the change.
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
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 13, '5201868d-9c03-3aa1-a49e-31fdb705b7c0', 'order', 'failed-change', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-ce8a-798d-9a0e-5db50088045a","ce.partitionkey":"failed-change","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:08.714632Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a226661696c65642d6368616e6765222c226e756d626572223a327d', '2027-01-05 14:32:08.786711+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 4, 14, '61b9d6d9-7498-3f71-86f0-4e8124e9aadc', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-ce79-7db2-a0af-c77729c8f747","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:08.697931Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-05 14:32:08.789519+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 15, 'e74a3d2c-8c73-3d99-94e2-668ad493a83d', 'order', 'failed-change', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-ce92-74ec-95e7-f3e84b578329","ce.partitionkey":"failed-change","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:08.722336Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a226661696c65642d6368616e6765222c226e756d626572223a337d', '2027-01-05 14:32:08.828237+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 4, 16, '6d7bacb7-3ee3-390c-a4e6-b6f4c7c50948', 'order', 'quarantined', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-ce82-7d03-8faf-3b4da17eb7aa","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:08.706906Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a2271756172616e74696e6564222c226e756d626572223a337d', '2027-01-05 14:32:08.841252+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 17, '6d77b896-8a4b-3055-a8b4-9d437f45d06f', 'order', 'failed-payment', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-ce9d-77f4-ac01-d6ea4203ba71","ce.partitionkey":"failed-payment","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:08.733575Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a327d', '2027-01-05 14:32:08.898222+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 18, '8503434d-9fb4-3fa4-bcf8-89a92b18b26c', 'order', 'failed-payment', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-ceae-70a1-b204-a6760f212b86","ce.partitionkey":"failed-payment","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:08.750085Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a337d', '2027-01-05 14:32:08.926306+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'failed-payment', 7, 'af3db48a-ca68-3d16-a49a-b032bf4410c0', 1, 0, TRUE, '2027-01-05 14:32:08.491534+01');
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'quarantined', 4, '74f00458-5e45-3ff2-b958-020c4a095536', 1, 0, TRUE, '2027-01-05 14:32:08.517743+01');
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'failed-change', 5, 'dd53ccd5-259d-304d-8198-f1832209a371', 1, 0, TRUE, '2027-01-05 14:32:08.518094+01');
INSERT INTO outbox_quarantine VALUES ('orders@ledger', 4, 6, '74f00458-5e45-3ff2-b958-020c4a095536', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-cc69-71c5-b96a-ebbfecf58582","ce.partitionkey":"quarantined","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:08.169193Z","ce.type":"changed","outbox.failure":"permanent Invalid é 漢 🎉\norg.eeoutbox.PermanentFailureException\n\tat org.eeoutbox.jpa.capture.UntriedShop$Ledger.on(UntriedShop.java:27)\n\tat org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.proceed(IdempotentInterceptor.java:174)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:149)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:331)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:309)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:73)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:309)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:267)\n\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Attempt.run(OwnTransaction.java:80)\n\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction.lambda$call$0(OwnTransaction.java:31)\n\tat org.eeoutbox.jpa.inbox.transaction.ContainerTransaction.required(ContainerTransaction.java:20)\n\tat org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)\n\t... 80 more","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', '\x7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-05 14:32:08.451368+01', 1, '2027-01-05 14:32:08.514256+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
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
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	... 80 more', 'ledger');
INSERT INTO outbox_published VALUES ('orders', 5, 2, '01a2e60c-cc98-7f69-8758-73a905a75de3', 'order', 'failed-change', 'changed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226661696c65642d6368616e6765222c226e756d626572223a317d', '2027-01-05 14:32:08.217003+01', 1, '2027-01-05 14:32:08.458042+01');
INSERT INTO outbox_published VALUES ('orders', 7, 3, '01a2e60c-cca8-7c1d-8df2-766aebdcda19', 'order', 'failed-payment', 'paid', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a317d', '2027-01-05 14:32:08.232896+01', 1, '2027-01-05 14:32:08.46133+01');
INSERT INTO outbox_published VALUES ('orders', 4, 1, '01a2e60c-cc69-71c5-b96a-ebbfecf58582', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-05 14:32:08.169193+01', 1, '2027-01-05 14:32:08.463383+01');
INSERT INTO outbox_published VALUES ('orders', 5, 9, '01a2e60c-ce8a-798d-9a0e-5db50088045a', 'order', 'failed-change', 'paid', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226661696c65642d6368616e6765222c226e756d626572223a327d', '2027-01-05 14:32:08.714632+01', 1, '2027-01-05 14:32:08.836744+01');
INSERT INTO outbox_published VALUES ('orders', 5, 10, '01a2e60c-ce92-74ec-95e7-f3e84b578329', 'order', 'failed-change', 'changed', 1, 3, NULL, 'application/json', NULL, '\x7b226964223a226661696c65642d6368616e6765222c226e756d626572223a337d', '2027-01-05 14:32:08.722336+01', 1, '2027-01-05 14:32:08.836744+01');
INSERT INTO outbox_published VALUES ('orders', 4, 7, '01a2e60c-ce79-7db2-a0af-c77729c8f747', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-05 14:32:08.697931+01', 1, '2027-01-05 14:32:08.850009+01');
INSERT INTO outbox_published VALUES ('orders', 4, 8, '01a2e60c-ce82-7d03-8faf-3b4da17eb7aa', 'order', 'quarantined', 'changed', 1, 3, NULL, 'application/json', NULL, '\x7b226964223a2271756172616e74696e6564222c226e756d626572223a337d', '2027-01-05 14:32:08.706906+01', 1, '2027-01-05 14:32:08.850009+01');
INSERT INTO outbox_published VALUES ('orders', 7, 11, '01a2e60c-ce9d-77f4-ac01-d6ea4203ba71', 'order', 'failed-payment', 'paid', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a327d', '2027-01-05 14:32:08.733575+01', 1, '2027-01-05 14:32:08.935864+01');
INSERT INTO outbox_published VALUES ('orders', 7, 12, '01a2e60c-ceae-70a1-b204-a6760f212b86', 'order', 'failed-payment', 'changed', 1, 3, NULL, 'application/json', NULL, '\x7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a337d', '2027-01-05 14:32:08.750085+01', 1, '2027-01-05 14:32:08.935864+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.inbox.retention', '', 1209600000, 1799155928031, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.audit.retention', '', 31536000000, 1799155928031, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.retention', '', 604800000, 1799155928031, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.retention', 'orders', 604800000, 1799155928031, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.aggregate.retention', 'orders', 7776000000, 1799155928031, '9999-01-01');
INSERT INTO outbox_consumer VALUES ('orders', 'ledger', TRUE, '2027-01-05 14:32:08.222991+01', 'changed
paid', '2027-01-05 14:32:08.222991+01');
INSERT INTO outbox_subscription VALUES ('orders', 'ledger', TRUE, TRUE, '2027-01-05 14:32:08.070501+01', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@ledger', 'ledger', '*', 'CATCH_UP', '1970-01-01 01:00:00+01', '2027-01-05 14:32:08.221535+01', '1970-01-01 01:00:00+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'ledger', 'changed', 'CATCH_UP', '2027-01-05 14:32:08.059+01', '2027-01-05 14:02:08.986789+01', '2027-01-05 14:32:08.059+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'ledger', 'paid', 'CATCH_UP', '2027-01-05 14:32:08.059+01', '2027-01-05 14:02:08.986789+01', '2027-01-05 14:32:08.059+01', NULL, NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-05 14:34:40.232235+01');
INSERT INTO outbox_served VALUES ('orders@ledger', '2027-01-05 14:34:40.232235+01');
INSERT INTO outbox_report VALUES ('68b98325-bc00-1f31-95a6-2aacafc15e1e', 'orders', '', '7985@vm', '2027-01-05 14:32:08.245299+01', '2027-01-05 14:32:08.993233+01', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b98325-bc00-1f31-95a6-2aacafc15e1e', 'orders', 'ledger', '7985@vm', '2027-01-05 14:32:08.245299+01', '2027-01-05 14:32:08.993233+01', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_node_consumer VALUES ('68b98325-bc00-1f31-95a6-2aacafc15e1e', 'orders', 'ledger', 'name:shop', '2027-01-05 14:32:08.078876+01', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.UntriedShop%24Ledger.on', 'changed/
paid/');
ALTER SEQUENCE outbox_position RESTART WITH 19;
