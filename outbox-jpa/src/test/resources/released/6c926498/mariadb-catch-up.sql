-- Written by compatibility/data/record on 2027-01-01. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2027-01-01 17:14:33.264502');
INSERT INTO outbox_schema VALUES (2, '2027-01-01 17:14:33.298210');
INSERT INTO outbox_schema VALUES (3, '2027-01-01 17:14:33.369370');
INSERT INTO outbox_schema VALUES (4, '2027-01-01 17:14:33.369862');
INSERT INTO outbox_schema VALUES (5, '2027-01-01 17:14:33.459557');
INSERT INTO outbox_schema VALUES (6, '2027-01-01 17:14:33.721842');
INSERT INTO outbox_schema VALUES (7, '2027-01-01 17:14:34.048341');
INSERT INTO outbox_schema VALUES (8, '2027-01-01 17:14:34.179083');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@audit', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'done', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'pending', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'retry', 1, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 2, '01a2d23f-0dd3-72d3-b5da-beac2ac22db4', 'order', 'retry', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-035e-7a4a-b840-8fa6e37f10f6","outbox.missed":"true","outbox.reprocess":"01a2d23f-0dd3-72d3-b5da-beac2ac22db4","outbox.row":"2027-01-01T17:14:34.720034Z 1 0"}', X'7b226964223a227265747279222c226e756d626572223a317d', '2027-01-01 17:14:37.423713', 2, 'replay', '2027-01-01 17:59:37.698109', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.CatchUpShop$Audit.on: java.lang.IllegalStateException: Cannot audit.', 'java.lang.IllegalStateException: Cannot audit.
	at org.eeoutbox.jpa.capture.CatchUpShop$Audit.on(CatchUpShop.java:32)
	at org.eeoutbox.jpa.capture.CatchUpShop$Audit$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor105.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor104.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:128)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:94)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:87)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:160)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:82)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.GeneratedMethodAccessor110.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.GeneratedMethodAccessor109.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.CatchUpShop$Audit$Proxy$_$$_WeldSubclass.on(Unknown Source)
	at org.eeoutbox.jpa.capture.CatchUpShop$Audit$Proxy$_$$_WeldClientProxy.on(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.callTarget(ConsumerBean.java:270)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:239)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:46)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:239)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:173)
	at org.eeoutbox.relay.consumer.RequestContexts.within(RequestContexts.java:41)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:169)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:169)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$9(TypedConsumer.java:190)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:351)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:303)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$takeTurn$1(Recipient.java:181)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$callUnderCrashGuard$4(Recipient.java:232)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.unrecorded(CrashGuard.java:114)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.run(CrashGuard.java:132)
	at org.eeoutbox.relay.delivery.call.Recipient.callUnderCrashGuard(Recipient.java:237)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:180)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:142)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:219)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:59)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.JobRunner.run(JobRunner.java:24)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:181)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:123)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:113)
	at java.lang.Thread.run(Thread.java:840)', 'audit');
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 4, '01a2d23f-12b5-70cf-9db3-e71ebb5822a9', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-03c1-7708-a8df-769436fe4cae","outbox.missed":"true","outbox.reprocess":"01a2d23f-12b5-70cf-9db3-e71ebb5822a9","outbox.row":"2027-01-01T17:14:34.817496Z 1 0"}', X'7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-01 17:14:38.655597', 2, 'replay', '2027-01-01 17:14:38.655597', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 5, '01a2d23f-12c4-7b5f-9c73-60a5fae8cadf', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-042c-7ee3-bbec-89ae8e2e30eb","outbox.missed":"true","outbox.reprocess":"01a2d23f-12c4-7b5f-9c73-60a5fae8cadf","outbox.row":"2027-01-01T17:14:34.932519Z 2 1"}', X'7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-01 17:14:38.661243', 2, 'replay', '2027-01-01 17:14:38.661243', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 6, '01a2d23f-12cd-7db8-a43a-9f3d43e57023', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-049a-7442-b878-542810fe5ec6","outbox.missed":"true","outbox.reprocess":"01a2d23f-12cd-7db8-a43a-9f3d43e57023","outbox.row":"2027-01-01T17:14:35.034363Z 3 2"}', X'7b226964223a2270656e64696e67222c226e756d626572223a337d', '2027-01-01 17:14:38.691618', 2, 'replay', '2027-01-01 17:14:38.691618', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@audit', 4, 3, '01a2d23f-0e6c-75fd-a93a-4c4ae12aabc5', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-0385-79ad-a999-3ac0b023546d","outbox.missed":"true","outbox.reprocess":"01a2d23f-0e6c-75fd-a93a-4c4ae12aabc5","outbox.row":"2027-01-01T17:14:34.757717Z 1 0"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-01 17:14:37.552010', 2, '2027-01-01 17:14:37.891106', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.CatchUpShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.CatchUpShop$Audit.on(CatchUpShop.java:34)
	at org.eeoutbox.jpa.capture.CatchUpShop$Audit$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor105.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor104.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:128)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:94)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:87)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:160)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:82)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.GeneratedMethodAccessor110.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.GeneratedMethodAccessor109.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.CatchUpShop$Audit$Proxy$_$$_WeldSubclass.on(Unknown Source)
	at org.eeoutbox.jpa.capture.CatchUpShop$Audit$Proxy$_$$_WeldClientProxy.on(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.callTarget(ConsumerBean.java:270)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:239)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:46)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:239)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:173)
	at org.eeoutbox.relay.consumer.RequestContexts.within(RequestContexts.java:41)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:169)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:169)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$9(TypedConsumer.java:190)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:351)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:303)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$takeTurn$1(Recipient.java:181)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$callUnderCrashGuard$4(Recipient.java:232)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.unrecorded(CrashGuard.java:114)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.run(CrashGuard.java:132)
	at org.eeoutbox.relay.delivery.call.Recipient.callUnderCrashGuard(Recipient.java:237)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:180)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:142)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:219)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:59)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.JobRunner.run(JobRunner.java:24)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:181)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:123)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:113)
	at java.lang.Thread.run(Thread.java:840)', 'audit');
INSERT INTO outbox_published VALUES ('orders', 6, 1, '01a2d23f-0309-7f76-8704-1dc68cf121c4', 'order', 'done', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22646f6e65222c226e756d626572223a317d', '2027-01-01 17:14:34.634063', 1, '2027-01-01 17:14:34.991986');
INSERT INTO outbox_published VALUES ('orders', 6, 2, '01a2d23f-035e-7a4a-b840-8fa6e37f10f6', 'order', 'retry', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227265747279222c226e756d626572223a317d', '2027-01-01 17:14:34.720034', 1, '2027-01-01 17:14:34.991986');
INSERT INTO outbox_published VALUES ('orders', 4, 3, '01a2d23f-0385-79ad-a999-3ac0b023546d', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-01 17:14:34.757717', 1, '2027-01-01 17:14:35.039840');
INSERT INTO outbox_published VALUES ('orders', 6, 4, '01a2d23f-03c1-7708-a8df-769436fe4cae', 'order', 'pending', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-01 17:14:34.817496', 1, '2027-01-01 17:14:35.258777');
INSERT INTO outbox_published VALUES ('orders', 6, 5, '01a2d23f-042c-7ee3-bbec-89ae8e2e30eb', 'order', 'pending', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-01 17:14:34.932519', 1, '2027-01-01 17:14:35.258777');
INSERT INTO outbox_published VALUES ('orders', 6, 6, '01a2d23f-049a-7442-b878-542810fe5ec6', 'order', 'pending', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a337d', '2027-01-01 17:14:35.034363', 1, '2027-01-01 17:14:35.384339');
INSERT INTO outbox_published VALUES ('orders@audit', 6, 1, '01a2d23f-0d65-7016-9874-e48085f4f959', 'order', 'done', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-0309-7f76-8704-1dc68cf121c4","outbox.missed":"true","outbox.reprocess":"01a2d23f-0d65-7016-9874-e48085f4f959","outbox.row":"2027-01-01T17:14:34.634063Z 1 0"}', X'7b226964223a22646f6e65222c226e756d626572223a317d', '2027-01-01 17:14:37.288901', 1, '2027-01-01 17:14:37.515774');
INSERT INTO outbox_audit VALUES ('01a2d23f-0d69-72bb-b2ca-4f537375b208', '2027-01-01 17:14:37.295977', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23f-0309-7f76-8704-1dc68cf121c4 to 01a2d23f-0309-7f76-8704-1dc68cf121c4.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23f-0df6-7774-aa11-df97f06c14b7', '2027-01-01 17:14:37.431369', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23f-035e-7a4a-b840-8fa6e37f10f6 to 01a2d23f-035e-7a4a-b840-8fa6e37f10f6.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23f-0e73-723b-b0db-be7d54bd3f56', '2027-01-01 17:14:37.559718', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23f-0385-79ad-a999-3ac0b023546d to 01a2d23f-0385-79ad-a999-3ac0b023546d.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23f-12e5-7180-a80b-45355f99a11a', '2027-01-01 17:14:38.708543', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 3 missed events of the channel ''orders'', from event 01a2d23f-03c1-7708-a8df-769436fe4cae to 01a2d23f-049a-7442-b878-542810fe5ec6.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-035e-7a4a-b840-8fa6e37f10f6', '2027-01-01 17:14:34.940087');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-0309-7f76-8704-1dc68cf121c4', '2027-01-01 17:14:34.943630');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-0385-79ad-a999-3ac0b023546d', '2027-01-01 17:14:35.003670');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-03c1-7708-a8df-769436fe4cae', '2027-01-01 17:14:35.178482');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-042c-7ee3-bbec-89ae8e2e30eb', '2027-01-01 17:14:35.238050');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-049a-7442-b878-542810fe5ec6', '2027-01-01 17:14:35.339776');
INSERT INTO outbox_inbox VALUES ('audit', '01a2d23f-0309-7f76-8704-1dc68cf121c4', '2027-01-01 17:14:37.479480');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798823674322, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.audit.retention', '', 31536000000, 1798823674322, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.inbox.retention', '', 1209600000, 1798823674322, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.retention', '', 604800000, 1798823674322, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.retention', 'orders', 604800000, 1798823674322, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798823676764, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.audit.retention', '', 31536000000, 1798823676764, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.inbox.retention', '', 1209600000, 1798823676764, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.retention', '', 604800000, 1798823676764, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.retention', 'orders', 604800000, 1798823676764, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('audit', '/outbox#orders', 'order', 'done', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 3, 2, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2027-01-01');
INSERT INTO outbox_consumer VALUES ('orders', 'audit', TRUE, '2027-01-01 17:14:37.135056', 'changed', '2027-01-01 17:14:37.135056');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2027-01-01 17:14:37.156551', 'changed', '2027-01-01 17:14:37.156551');
INSERT INTO outbox_subscription VALUES ('orders', 'audit', TRUE, TRUE, '2027-01-01 17:14:38.199792', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2027-01-01 17:14:38.199792', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('broker', 'billing', 'changed', 'BROKER', '2027-01-01 17:14:29.620000', '2027-01-01 17:14:39.635565', '2027-01-01 17:14:19.413000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('broker', 'mail', 'changed', 'BROKER', '2027-01-01 17:14:29.620000', '2027-01-01 17:14:39.644745', '2027-01-01 17:14:29.620000', '2027-01-01 17:14:39.657597', NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'Mail', 'changed', 'REPROCESS', '2027-01-01 17:14:09.686000', '2027-01-01 17:14:39.829500', '2027-01-01 17:14:09.686000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:14:29.865000', '2027-01-01 17:14:39.877940', '2027-01-01 17:14:19.836000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'mail', 'changed', 'GAINED_INBOX', '2027-01-01 17:14:29.865000', '2027-01-01 17:14:39.878886', '2027-01-01 17:14:29.865000', '2027-01-01 17:14:39.894306', NULL);
INSERT INTO outbox_rollout VALUES ('local', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:14:28.913000', '2027-01-01 17:14:38.926298', '2027-01-01 17:14:18.804000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('local', 'mail', 'changed', 'CATCH_UP', '2027-01-01 17:14:28.913000', '2027-01-01 17:14:38.932086', '2027-01-01 17:14:28.913000', '2027-01-01 17:14:38.938598', NULL);
INSERT INTO outbox_rollout VALUES ('ordered', 'billing', 'changed', 'RELAX_ORDER_FIRST', '2027-01-01 17:14:29.291000', '2027-01-01 17:14:39.315490', '2027-01-01 17:14:19.125000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('ordered', 'mail', 'changed', 'RELAX_ORDER_FIRST', '2027-01-01 17:14:29.291000', '2027-01-01 17:14:39.321934', '2027-01-01 17:14:29.291000', '2027-01-01 17:14:39.357766', NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'audit', 'changed', 'CATCH_UP', '2027-01-01 17:14:38.162000', '2027-01-01 16:44:38.785333', '2027-01-01 17:14:36.819000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:14:38.162000', '2027-01-01 16:44:38.785333', '2027-01-01 17:14:34.393000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('stores', 'billing', 'changed', 'CATCH_UP_IN_EACH_STORE', '2027-01-01 17:14:29.068000', '2027-01-01 17:14:39.077231', '2027-01-01 17:14:18.971000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('stores', 'mail', 'changed', 'CATCH_UP_IN_EACH_STORE', '2027-01-01 17:14:29.068000', '2027-01-01 17:14:39.086264', '2027-01-01 17:14:29.068000', '2027-01-01 17:14:39.097984', NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-01 17:17:10.501316');
INSERT INTO outbox_served VALUES ('orders@audit', '2027-01-01 17:17:10.501316');
INSERT INTO outbox_served VALUES ('orders@billing', '2027-01-01 17:17:10.501316');
ALTER SEQUENCE outbox_position RESTART WITH 7;
