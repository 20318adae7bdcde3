-- Written by compatibility/data/record on 2027-01-01. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2027-01-01 17:15:09.628204');
INSERT INTO outbox_schema VALUES (2, '2027-01-01 17:15:09.878054');
INSERT INTO outbox_schema VALUES (3, '2027-01-01 17:15:10.230392');
INSERT INTO outbox_schema VALUES (4, '2027-01-01 17:15:10.244862');
INSERT INTO outbox_schema VALUES (5, '2027-01-01 17:15:10.392166');
INSERT INTO outbox_schema VALUES (6, '2027-01-01 17:15:10.792238');
INSERT INTO outbox_schema VALUES (7, '2027-01-01 17:15:11.134816');
INSERT INTO outbox_schema VALUES (8, '2027-01-01 17:15:11.428658');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@audit', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 8583044950133300097);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 3233676468728067599);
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
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 2, X'01a2d23fafde7487bb1c28c71f3627e8', 'order', 'retry', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-9a21-7fd4-ae75-dbf16301bcad","outbox.missed":"true","outbox.reprocess":"01a2d23f-afde-7487-bb1c-28c71f3627e8","outbox.row":"2027-01-01T17:15:13.314097Z 1 0"}', X'7b226964223a227265747279222c226e756d626572223a317d', '2027-01-01 17:15:18.899278', 2, 'replay', '2027-01-01 18:01:01.905387', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.CatchUpShop$Audit.on: java.lang.IllegalStateException: Cannot audit.', 'java.lang.IllegalStateException: Cannot audit.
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
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 4, X'01a2d23fb76c7091a6492c0334e74a73', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-9acc-7453-88f4-2a5d265b1e91","outbox.missed":"true","outbox.reprocess":"01a2d23f-b76c-7091-a649-2c0334e74a73","outbox.row":"2027-01-01T17:15:13.484398Z 1 0"}', X'7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-01 17:15:20.826449', 2, 'replay', '2027-01-01 17:15:20.826449', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 5, X'01a2d23fb784797983a232d32a78f762', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-9b42-7ca3-8397-2290bcc549e7","outbox.missed":"true","outbox.reprocess":"01a2d23f-b784-7979-83a2-32d32a78f762","outbox.row":"2027-01-01T17:15:13.602863Z 2 1"}', X'7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-01 17:15:20.865428', 2, 'replay', '2027-01-01 17:15:20.865428', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 6, X'01a2d23fb7a87f328eb5c63d71902c36', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-9bd2-72c7-acbc-098259f9465d","outbox.missed":"true","outbox.reprocess":"01a2d23f-b7a8-7f32-8eb5-c63d71902c36","outbox.row":"2027-01-01T17:15:13.746244Z 3 2"}', X'7b226964223a2270656e64696e67222c226e756d626572223a337d', '2027-01-01 17:15:20.890484', 2, 'replay', '2027-01-01 17:15:20.890484', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@audit', 4, 3, X'01a2d23fb1c07d289061963937da95a8', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-9a59-7e34-972f-39ea76bed7a5","outbox.missed":"true","outbox.reprocess":"01a2d23f-b1c0-7d28-9061-963937da95a8","outbox.row":"2027-01-01T17:15:13.369951Z 1 0"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-01 17:15:19.375098', 2, '2027-01-01 17:15:19.792654', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.CatchUpShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
INSERT INTO outbox_published VALUES ('orders', 6, 1, X'01a2d23f98ab7c3aacfdf2474fc8b763', 'order', 'done', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22646f6e65222c226e756d626572223a317d', '2027-01-01 17:15:12.964231', 1, '2027-01-01 17:15:14.437750');
INSERT INTO outbox_published VALUES ('orders', 4, 3, X'01a2d23f9a597e34972f39ea76bed7a5', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-01 17:15:13.369951', 1, '2027-01-01 17:15:14.878608');
INSERT INTO outbox_published VALUES ('orders', 6, 2, X'01a2d23f9a217fd4ae75dbf16301bcad', 'order', 'retry', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227265747279222c226e756d626572223a317d', '2027-01-01 17:15:13.314097', 1, '2027-01-01 17:15:15.558783');
INSERT INTO outbox_published VALUES ('orders', 6, 4, X'01a2d23f9acc745388f42a5d265b1e91', 'order', 'pending', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-01 17:15:13.484398', 1, '2027-01-01 17:15:15.558783');
INSERT INTO outbox_published VALUES ('orders', 6, 5, X'01a2d23f9b427ca383972290bcc549e7', 'order', 'pending', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-01 17:15:13.602863', 1, '2027-01-01 17:15:15.558783');
INSERT INTO outbox_published VALUES ('orders', 6, 6, X'01a2d23f9bd272c7acbc098259f9465d', 'order', 'pending', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a337d', '2027-01-01 17:15:13.746244', 1, '2027-01-01 17:15:15.558783');
INSERT INTO outbox_published VALUES ('orders@audit', 6, 1, X'01a2d23faf027ab1a3ea2a09ae8c0961', 'order', 'done', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23f-98ab-7c3a-acfd-f2474fc8b763","outbox.missed":"true","outbox.reprocess":"01a2d23f-af02-7ab1-a3ea-2a09ae8c0961","outbox.row":"2027-01-01T17:15:12.964231Z 1 0"}', X'7b226964223a22646f6e65222c226e756d626572223a317d', '2027-01-01 17:15:18.664623', 1, '2027-01-01 17:15:19.552999');
INSERT INTO outbox_audit VALUES (X'01a2d23faf087f81b4646f9cc98b791e', '2027-01-01 17:15:18.675516', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23f-98ab-7c3a-acfd-f2474fc8b763 to 01a2d23f-98ab-7c3a-acfd-f2474fc8b763.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2d23faff67101a6cfd8f3f6c9a700', '2027-01-01 17:15:18.936264', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23f-9a21-7fd4-ae75-dbf16301bcad to 01a2d23f-9a21-7fd4-ae75-dbf16301bcad.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2d23fb1dc722c99a08499a0f5772f', '2027-01-01 17:15:19.416974', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23f-9a59-7e34-972f-39ea76bed7a5 to 01a2d23f-9a59-7e34-972f-39ea76bed7a5.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2d23fb7bb70aa88eac738b38c0834', '2027-01-01 17:15:20.914779', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 3 missed events of the channel ''orders'', from event 01a2d23f-9acc-7453-88f4-2a5d265b1e91 to 01a2d23f-9bd2-72c7-acbc-098259f9465d.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-98ab-7c3a-acfd-f2474fc8b763', '2027-01-01 17:15:13.969630');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-9a21-7fd4-ae75-dbf16301bcad', '2027-01-01 17:15:14.681172');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-9a59-7e34-972f-39ea76bed7a5', '2027-01-01 17:15:14.682199');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-9acc-7453-88f4-2a5d265b1e91', '2027-01-01 17:15:14.822720');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-9b42-7ca3-8397-2290bcc549e7', '2027-01-01 17:15:15.031348');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23f-9bd2-72c7-acbc-098259f9465d', '2027-01-01 17:15:15.468182');
INSERT INTO outbox_inbox VALUES ('audit', '01a2d23f-98ab-7c3a-acfd-f2474fc8b763', '2027-01-01 17:15:19.285798');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798823712042, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.audit.retention', '', 31536000000, 1798823712042, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.inbox.retention', '', 1209600000, 1798823712042, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.retention', '', 604800000, 1798823712042, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.retention', 'orders', 604800000, 1798823712042, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798823717596, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.audit.retention', '', 31536000000, 1798823717596, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.inbox.retention', '', 1209600000, 1798823717596, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.retention', '', 604800000, 1798823717596, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.retention', 'orders', 604800000, 1798823717596, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('audit', '/outbox#orders', 'order', 'done', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 3, 2, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2027-01-01');
INSERT INTO outbox_consumer VALUES ('orders', 'audit', TRUE, '2027-01-01 17:15:18.272217', 'changed', '2027-01-01 17:15:18.272217');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2027-01-01 17:15:18.278825', 'changed', '2027-01-01 17:15:18.278825');
INSERT INTO outbox_subscription VALUES ('orders', 'audit', TRUE, TRUE, '2027-01-01 17:15:20.176147', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2027-01-01 17:15:20.176147', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('broker', 'billing', 'changed', 'BROKER', '2027-01-01 17:15:13.227000', '2027-01-01 17:15:23.277674', '2027-01-01 17:15:02.847000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('broker', 'mail', 'changed', 'BROKER', '2027-01-01 17:15:13.227000', '2027-01-01 17:15:23.296212', '2027-01-01 17:15:13.227000', '2027-01-01 17:15:23.332285', NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'Mail', 'changed', 'REPROCESS', '2027-01-01 17:14:53.396000', '2027-01-01 17:15:23.947407', '2027-01-01 17:14:53.396000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:15:14.019000', '2027-01-01 17:15:24.035853', '2027-01-01 17:15:03.969000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'mail', 'changed', 'GAINED_INBOX', '2027-01-01 17:15:14.019000', '2027-01-01 17:15:24.043894', '2027-01-01 17:15:14.019000', '2027-01-01 17:15:24.104369', NULL);
INSERT INTO outbox_rollout VALUES ('local', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:15:11.528000', '2027-01-01 17:15:21.555491', '2027-01-01 17:15:01.116000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('local', 'mail', 'changed', 'CATCH_UP', '2027-01-01 17:15:11.528000', '2027-01-01 17:15:21.571891', '2027-01-01 17:15:11.528000', '2027-01-01 17:15:21.590810', NULL);
INSERT INTO outbox_rollout VALUES ('ordered', 'billing', 'changed', 'RELAX_ORDER_FIRST', '2027-01-01 17:15:12.710000', '2027-01-01 17:15:22.739220', '2027-01-01 17:15:02.265000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('ordered', 'mail', 'changed', 'RELAX_ORDER_FIRST', '2027-01-01 17:15:12.710000', '2027-01-01 17:15:22.748347', '2027-01-01 17:15:12.710000', '2027-01-01 17:15:22.768445', NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'audit', 'changed', 'CATCH_UP', '2027-01-01 17:15:20.129000', '2027-01-01 16:45:21.056774', '2027-01-01 17:15:17.733000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:15:20.129000', '2027-01-01 16:45:21.056774', '2027-01-01 17:15:12.330000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('stores', 'billing', 'changed', 'CATCH_UP_IN_EACH_STORE', '2027-01-01 17:15:12.118000', '2027-01-01 17:15:22.155454', '2027-01-01 17:15:01.648000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('stores', 'mail', 'changed', 'CATCH_UP_IN_EACH_STORE', '2027-01-01 17:15:12.118000', '2027-01-01 17:15:22.160977', '2027-01-01 17:15:12.118000', '2027-01-01 17:15:22.201871', NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-01 17:17:52.627660');
INSERT INTO outbox_served VALUES ('orders@audit', '2027-01-01 17:17:52.627660');
INSERT INTO outbox_served VALUES ('orders@billing', '2027-01-01 17:17:52.627660');
