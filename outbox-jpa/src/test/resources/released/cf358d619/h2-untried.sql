-- Written by compatibility/data/record on 2027-01-05. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2027-01-05 14:32:01.116128+01');
INSERT INTO outbox_schema VALUES (2, '2027-01-05 14:32:01.123275+01');
INSERT INTO outbox_schema VALUES (3, '2027-01-05 14:32:01.135887+01');
INSERT INTO outbox_schema VALUES (4, '2027-01-05 14:32:01.135887+01');
INSERT INTO outbox_schema VALUES (5, '2027-01-05 14:32:01.162432+01');
INSERT INTO outbox_schema VALUES (6, '2027-01-05 14:32:01.195961+01');
INSERT INTO outbox_schema VALUES (7, '2027-01-05 14:32:01.246004+01');
INSERT INTO outbox_schema VALUES (8, '2027-01-05 14:32:01.249783+01');
INSERT INTO outbox_schema VALUES (9, '2027-01-05 14:32:01.251671+01');
INSERT INTO outbox_schema VALUES (10, '2027-01-05 14:32:01.270295+01');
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
INSERT INTO outbox_shard VALUES ('orders@ledger', 4, 1742902041623894609);
INSERT INTO outbox_shard VALUES ('orders@ledger', 5, 4773294842673920554);
INSERT INTO outbox_shard VALUES ('orders@ledger', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@ledger', 7, 1593658522545815365);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'failed-change', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'failed-payment', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'failed-change', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'failed-payment', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@ledger', 'order', 'quarantined', 3, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 5, 'f1b97310-9621-348b-9765-9ea675ab1955', 'order', 'failed-payment', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b60c-7f84-813a-9c1e1b532103","ce.partitionkey":"failed-payment","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:02.445010Z","ce.type":"paid","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a317d', '2027-01-05 13:32:02.792404+00', 1, 'retry', '2027-01-05 14:32:03.471422+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: java.lang.IllegalStateException: Cannot book the payment.', 'java.lang.IllegalStateException: Cannot book the payment.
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
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 4, '02d3eee3-221c-3545-9949-270ff719af03', 'order', 'failed-change', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b5e7-768f-9fc5-0bde146f8226","ce.partitionkey":"failed-change","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:02.407480Z","ce.type":"changed","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a317d', '2027-01-05 13:32:02.779598+00', 1, 'retry', '2027-01-05 14:32:03.949055+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: java.lang.IllegalStateException: Cannot book the change.', 'java.lang.IllegalStateException: Cannot book the change.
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
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 14, 'cf01b397-ce94-3fc7-99c5-65f982f9a6b6', 'order', 'failed-change', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b8e1-7d9a-800c-f6f4f34808a5","ce.partitionkey":"failed-change","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:03.169962Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a327d', '2027-01-05 13:32:03.310256+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 4, 13, '1b1c02e2-bcba-36ba-8c7e-7da6815a4c6f', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b8c5-7b53-bf20-1292fd31ffc5","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:03.141817Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-05 13:32:03.303053+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 16, 'ffac3e57-b9e0-3493-a32b-19d703ce99f4', 'order', 'failed-payment', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b90a-74b2-9496-4aed965f1fc7","ce.partitionkey":"failed-payment","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:03.210334Z","ce.type":"paid","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a327d', '2027-01-05 13:32:03.358768+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 4, 15, 'b3bb0534-6509-3a22-af70-facdfc3c4dcf', 'order', 'quarantined', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b8d1-795e-b422-9a031f33963d","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:03.153625Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a337d', '2027-01-05 13:32:03.337793+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 7, 18, '7346e99c-db89-3a0c-a744-625d28b8c7cf', 'order', 'failed-payment', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b91b-79a8-8e3d-46cee5f5fa30","ce.partitionkey":"failed-payment","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-payment","ce.time":"2027-01-05T13:32:03.227676Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a337d', '2027-01-05 13:32:03.373419+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@ledger', 5, 17, 'c39382a7-aae1-363d-83ec-8213d6cf3789', 'order', 'failed-change', 'changed', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b8f0-75bf-bb76-c6735ad89c48","ce.partitionkey":"failed-change","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"shop","ce.specversion":"1.0","ce.subject":"failed-change","ce.time":"2027-01-05T13:32:03.184397Z","ce.type":"changed","outbox.failure":"untried","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a337d', '2027-01-05 13:32:03.36433+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'quarantined', 4, 'e47e902d-71f1-3bc5-81dd-383afd8d9b68', 1, 0, TRUE, '2027-01-05 14:32:02.802055+01');
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'failed-payment', 7, 'f1b97310-9621-348b-9765-9ea675ab1955', 1, 0, TRUE, '2027-01-05 14:32:02.816422+01');
INSERT INTO outbox_blocked VALUES ('orders@ledger', 'order', 'failed-change', 5, '02d3eee3-221c-3545-9949-270ff719af03', 1, 0, TRUE, '2027-01-05 14:32:02.802055+01');
INSERT INTO outbox_quarantine VALUES ('orders@ledger', 4, 6, 'e47e902d-71f1-3bc5-81dd-383afd8d9b68', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e60c-b562-7dea-8eeb-bb5079930d1e","ce.partitionkey":"quarantined","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2027-01-05T13:32:02.274993Z","ce.type":"changed","outbox.failure":"permanent Invalid é 漢 🎉\norg.eeoutbox.PermanentFailureException\n\tat org.eeoutbox.jpa.capture.UntriedShop$Ledger.on(UntriedShop.java:27)\n\tat org.eeoutbox.jpa.capture.UntriedShop$Ledger$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.proceed(IdempotentInterceptor.java:174)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:149)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:331)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:309)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:73)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:309)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:267)\n\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Attempt.run(OwnTransaction.java:80)\n\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction.lambda$call$0(OwnTransaction.java:31)\n\tat org.eeoutbox.jpa.inbox.transaction.ContainerTransaction.required(ContainerTransaction.java:20)\n\tat org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)\n\t... 80 more","outbox.method":"org.eeoutbox.jpa.capture.UntriedShop$Ledger.on"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-05 13:32:02.803829+00', 1, '2027-01-05 14:32:02.802055+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.UntriedShop$Ledger.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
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
INSERT INTO outbox_published VALUES ('orders', 5, 2, '01a2e60c-b5e7-768f-9fc5-0bde146f8226', 'order', 'failed-change', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a317d', '2027-01-05 13:32:02.40748+00', 1, '2027-01-05 14:32:02.502392+01');
INSERT INTO outbox_published VALUES ('orders', 7, 3, '01a2e60c-b60c-7f84-813a-9c1e1b532103', 'order', 'failed-payment', 'paid', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a317d', '2027-01-05 13:32:02.44501+00', 1, '2027-01-05 14:32:02.459661+01');
INSERT INTO outbox_published VALUES ('orders', 4, 1, '01a2e60c-b562-7dea-8eeb-bb5079930d1e', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-05 13:32:02.274993+00', 1, '2027-01-05 14:32:02.459661+01');
INSERT INTO outbox_published VALUES ('orders', 4, 7, '01a2e60c-b8c5-7b53-bf20-1292fd31ffc5', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-05 13:32:03.141817+00', 1, '2027-01-05 14:32:03.218865+01');
INSERT INTO outbox_published VALUES ('orders', 4, 8, '01a2e60c-b8d1-795e-b422-9a031f33963d', 'order', 'quarantined', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a337d', '2027-01-05 13:32:03.153625+00', 1, '2027-01-05 14:32:03.218865+01');
INSERT INTO outbox_published VALUES ('orders', 7, 11, '01a2e60c-b90a-74b2-9496-4aed965f1fc7', 'order', 'failed-payment', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a327d', '2027-01-05 13:32:03.210334+00', 1, '2027-01-05 14:32:03.34507+01');
INSERT INTO outbox_published VALUES ('orders', 7, 12, '01a2e60c-b91b-79a8-8e3d-46cee5f5fa30', 'order', 'failed-payment', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d7061796d656e74222c226e756d626572223a337d', '2027-01-05 13:32:03.227676+00', 1, '2027-01-05 14:32:03.34507+01');
INSERT INTO outbox_published VALUES ('orders', 5, 9, '01a2e60c-b8e1-7d9a-800c-f6f4f34808a5', 'order', 'failed-change', 'paid', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a327d', '2027-01-05 13:32:03.169962+00', 1, '2027-01-05 14:32:03.224528+01');
INSERT INTO outbox_published VALUES ('orders', 5, 10, '01a2e60c-b8f0-75bf-bb76-c6735ad89c48', 'order', 'failed-change', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a226661696c65642d6368616e6765222c226e756d626572223a337d', '2027-01-05 13:32:03.184397+00', 1, '2027-01-05 14:32:03.224528+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.inbox.retention', '', 1209600000, 1799155921388, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.audit.retention', '', 31536000000, 1799155921388, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.retention', '', 604800000, 1799155921388, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.retention', 'orders', 604800000, 1799155921388, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#e5991a06', 'outbox.aggregate.retention', 'orders', 7776000000, 1799155921388, '9999-01-01');
INSERT INTO outbox_consumer VALUES ('orders', 'ledger', TRUE, '2027-01-05 14:32:02.034962+01', 'changed
paid', '2027-01-05 14:32:02.034962+01');
INSERT INTO outbox_subscription VALUES ('orders', 'ledger', TRUE, TRUE, '2027-01-05 13:32:01.722746+00', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'ledger', 'changed', 'CATCH_UP', '2027-01-05 13:32:01.641+00', '2027-01-05 13:02:03.495838+00', '2027-01-05 13:32:01.641+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'ledger', 'paid', 'CATCH_UP', '2027-01-05 13:32:01.641+00', '2027-01-05 13:02:03.495838+00', '2027-01-05 13:32:01.641+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@ledger', 'ledger', '*', 'CATCH_UP', '1970-01-01 00:00:00+00', '2027-01-05 14:32:02.034962+01', '1970-01-01 00:00:00+00', NULL, NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-05 13:34:34.062331+00');
INSERT INTO outbox_served VALUES ('orders@ledger', '2027-01-05 13:34:34.062331+00');
INSERT INTO outbox_report VALUES ('68b98325-bc00-1f31-b7c0-53020c764ac8', 'orders', '', '7985@vm', '2027-01-05 13:32:02.112012+00', '2027-01-05 14:32:03.506431+01', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b98325-bc00-1f31-b7c0-53020c764ac8', 'orders', 'ledger', '7985@vm', '2027-01-05 13:32:02.112012+00', '2027-01-05 14:32:03.506431+01', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_node_consumer VALUES ('68b98325-bc00-1f31-b7c0-53020c764ac8', 'orders', 'ledger', 'name:shop', '2027-01-05 13:32:01.728299+00', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.UntriedShop%24Ledger.on', 'changed/
paid/');
ALTER SEQUENCE outbox_position RESTART WITH 19;
