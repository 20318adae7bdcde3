-- Written by compatibility/data/record on 2027-01-01. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (1, '2027-01-01 18:14:08.877997+01');
INSERT INTO outbox_schema VALUES (2, '2027-01-01 18:14:08.877997+01');
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (3, '2027-01-01 18:14:08.877997+01');
INSERT INTO outbox_schema VALUES (4, '2027-01-01 18:14:08.877997+01');
INSERT INTO outbox_schema VALUES (5, '2027-01-01 18:14:08.877997+01');
INSERT INTO outbox_schema VALUES (6, '2027-01-01 18:14:08.877997+01');
INSERT INTO outbox_schema VALUES (7, '2027-01-01 18:14:08.877997+01');
INSERT INTO outbox_schema VALUES (8, '2027-01-01 18:14:08.877997+01');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@audit', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'done', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'retry', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'pending', 3, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 2, '01a2d23e-aafb-77d9-851d-fc92a3221ff5', 'order', 'retry', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-a11a-78ac-8137-28e339559b68","outbox.missed":"true","outbox.reprocess":"01a2d23e-aafb-77d9-851d-fc92a3221ff5","outbox.row":"2027-01-01T17:14:09.562599Z 1 0"}', '\x7b226964223a227265747279222c226e756d626572223a317d', '2027-01-01 18:14:12.096726+01', 2, 'replay', '2027-01-01 18:54:00.369034+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.CatchUpShop$Audit.on: java.lang.IllegalStateException: Cannot audit.', 'java.lang.IllegalStateException: Cannot audit.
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
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 4, '01a2d23e-adf5-7706-a79a-de4777f36e87', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-a152-7d0c-bba9-42ae91610291","outbox.missed":"true","outbox.reprocess":"01a2d23e-adf5-7706-a79a-de4777f36e87","outbox.row":"2027-01-01T17:14:09.618863Z 1 0"}', '\x7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-01 18:14:12.855069+01', 2, 'replay', '2027-01-01 18:14:12.855069+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 5, '01a2d23e-adfc-739f-b4ea-debdae258cbf', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-a17a-78e5-b758-85ad779e65ad","outbox.missed":"true","outbox.reprocess":"01a2d23e-adfc-739f-b4ea-debdae258cbf","outbox.row":"2027-01-01T17:14:09.658604Z 2 1"}', '\x7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-01 18:14:12.861366+01', 2, 'replay', '2027-01-01 18:14:12.861366+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 6, '01a2d23e-adfe-7bb6-8826-3532960e5c1b', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-a19c-7a37-8b42-4d4259e70a5a","outbox.missed":"true","outbox.reprocess":"01a2d23e-adfe-7bb6-8826-3532960e5c1b","outbox.row":"2027-01-01T17:14:09.692724Z 3 2"}', '\x7b226964223a2270656e64696e67222c226e756d626572223a337d', '2027-01-01 18:14:12.865288+01', 2, 'replay', '2027-01-01 18:14:12.865288+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@audit', 4, 3, '01a2d23e-ab4c-7b64-b771-27b4ce2cac36', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-a138-790f-bff3-7b8a29366903","outbox.missed":"true","outbox.reprocess":"01a2d23e-ab4c-7b64-b771-27b4ce2cac36","outbox.row":"2027-01-01T17:14:09.592656Z 1 0"}', '\x7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-01 18:14:12.175727+01', 2, '2027-01-01 18:14:12.345972+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.CatchUpShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
INSERT INTO outbox_published VALUES ('orders', 4, 3, '01a2d23e-a138-790f-bff3-7b8a29366903', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-01 18:14:09.592656+01', 1, '2027-01-01 18:14:09.965287+01');
INSERT INTO outbox_published VALUES ('orders', 6, 1, '01a2d23e-a0c0-707b-849e-eb9f156a9841', 'order', 'done', 'changed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a22646f6e65222c226e756d626572223a317d', '2027-01-01 18:14:09.472138+01', 1, '2027-01-01 18:14:09.968049+01');
INSERT INTO outbox_published VALUES ('orders', 6, 2, '01a2d23e-a11a-78ac-8137-28e339559b68', 'order', 'retry', 'changed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a227265747279222c226e756d626572223a317d', '2027-01-01 18:14:09.562599+01', 1, '2027-01-01 18:14:09.968049+01');
INSERT INTO outbox_published VALUES ('orders', 6, 4, '01a2d23e-a152-7d0c-bba9-42ae91610291', 'order', 'pending', 'changed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-01 18:14:09.618863+01', 1, '2027-01-01 18:14:09.968049+01');
INSERT INTO outbox_published VALUES ('orders', 6, 5, '01a2d23e-a17a-78e5-b758-85ad779e65ad', 'order', 'pending', 'changed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-01 18:14:09.658604+01', 1, '2027-01-01 18:14:10.039386+01');
INSERT INTO outbox_published VALUES ('orders', 6, 6, '01a2d23e-a19c-7a37-8b42-4d4259e70a5a', 'order', 'pending', 'changed', 1, 3, NULL, 'application/json', NULL, '\x7b226964223a2270656e64696e67222c226e756d626572223a337d', '2027-01-01 18:14:09.692724+01', 1, '2027-01-01 18:14:10.039386+01');
INSERT INTO outbox_published VALUES ('orders@audit', 6, 1, '01a2d23e-aa4f-71e0-9dd6-4e0e42c7c0f0', 'order', 'done', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-a0c0-707b-849e-eb9f156a9841","outbox.missed":"true","outbox.reprocess":"01a2d23e-aa4f-71e0-9dd6-4e0e42c7c0f0","outbox.row":"2027-01-01T17:14:09.472138Z 1 0"}', '\x7b226964223a22646f6e65222c226e756d626572223a317d', '2027-01-01 18:14:11.919799+01', 1, '2027-01-01 18:14:12.154435+01');
INSERT INTO outbox_audit VALUES ('01a2d23e-aa53-7f70-9c46-e3e9b8fe48dd', '2027-01-01 18:14:11.925058+01', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23e-a0c0-707b-849e-eb9f156a9841 to 01a2d23e-a0c0-707b-849e-eb9f156a9841.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23e-ab02-78ac-bfc4-04f4ee591c35', '2027-01-01 18:14:12.105715+01', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23e-a11a-78ac-8137-28e339559b68 to 01a2d23e-a11a-78ac-8137-28e339559b68.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23e-ab55-70c4-9fc6-de8804bcd61f', '2027-01-01 18:14:12.188192+01', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23e-a138-790f-bff3-7b8a29366903 to 01a2d23e-a138-790f-bff3-7b8a29366903.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23e-ae02-7684-ab82-e3cbe22fc0fa', '2027-01-01 18:14:12.867521+01', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 3 missed events of the channel ''orders'', from event 01a2d23e-a152-7d0c-bba9-42ae91610291 to 01a2d23e-a19c-7a37-8b42-4d4259e70a5a.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-a0c0-707b-849e-eb9f156a9841', '2027-01-01 18:14:09.851821+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-a11a-78ac-8137-28e339559b68', '2027-01-01 18:14:09.858001+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-a152-7d0c-bba9-42ae91610291', '2027-01-01 18:14:09.917243+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-a138-790f-bff3-7b8a29366903', '2027-01-01 18:14:09.945784+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-a17a-78e5-b758-85ad779e65ad', '2027-01-01 18:14:10.006103+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-a19c-7a37-8b42-4d4259e70a5a', '2027-01-01 18:14:10.028133+01');
INSERT INTO outbox_inbox VALUES ('audit', '01a2d23e-a0c0-707b-849e-eb9f156a9841', '2027-01-01 18:14:12.126789+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.inbox.retention', '', 1209600000, 1798823649207, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.audit.retention', '', 31536000000, 1798823649207, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.retention', '', 604800000, 1798823649207, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.retention', 'orders', 604800000, 1798823649207, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798823649207, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 3, 2, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.inbox.retention', '', 1209600000, 1798823651472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.audit.retention', '', 31536000000, 1798823651472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.retention', '', 604800000, 1798823651472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.retention', 'orders', 604800000, 1798823651472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798823651472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('audit', '/outbox#orders', 'order', 'done', 1, NULL, '2027-01-01');
INSERT INTO outbox_consumer VALUES ('orders', 'audit', TRUE, '2027-01-01 18:14:11.751967+01', 'changed', '2027-01-01 18:14:11.751967+01');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2027-01-01 18:14:11.77028+01', 'changed', '2027-01-01 18:14:11.77028+01');
INSERT INTO outbox_subscription VALUES ('orders', 'audit', TRUE, TRUE, '2027-01-01 18:14:12.652321+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2027-01-01 18:14:12.652321+01', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'audit', 'changed', 'CATCH_UP', '2027-01-01 18:14:12.642+01', '2027-01-01 17:44:12.91209+01', '2027-01-01 18:14:11.532+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'billing', 'changed', 'CATCH_UP', '2027-01-01 18:14:12.642+01', '2027-01-01 17:44:12.91209+01', '2027-01-01 18:14:09.262+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('local', 'billing', 'changed', 'CATCH_UP', '2027-01-01 18:14:03.042+01', '2027-01-01 18:14:13.055902+01', '2027-01-01 18:13:52.93+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('local', 'mail', 'changed', 'CATCH_UP', '2027-01-01 18:14:03.042+01', '2027-01-01 18:14:13.060187+01', '2027-01-01 18:14:03.042+01', '2027-01-01 18:14:13.063252+01', NULL);
INSERT INTO outbox_rollout VALUES ('stores', 'billing', 'changed', 'CATCH_UP_IN_EACH_STORE', '2027-01-01 18:14:03.148+01', '2027-01-01 18:14:13.213425+01', '2027-01-01 18:13:53.076+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('stores', 'mail', 'changed', 'CATCH_UP_IN_EACH_STORE', '2027-01-01 18:14:03.148+01', '2027-01-01 18:14:13.214118+01', '2027-01-01 18:14:03.148+01', '2027-01-01 18:14:13.228789+01', NULL);
INSERT INTO outbox_rollout VALUES ('ordered', 'billing', 'changed', 'RELAX_ORDER_FIRST', '2027-01-01 18:14:03.371+01', '2027-01-01 18:14:13.372666+01', '2027-01-01 18:13:53.271+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('ordered', 'mail', 'changed', 'RELAX_ORDER_FIRST', '2027-01-01 18:14:03.371+01', '2027-01-01 18:14:13.373129+01', '2027-01-01 18:14:03.371+01', '2027-01-01 18:14:13.377035+01', NULL);
INSERT INTO outbox_rollout VALUES ('broker', 'billing', 'changed', 'BROKER', '2027-01-01 18:14:03.46+01', '2027-01-01 18:14:13.472862+01', '2027-01-01 18:13:53.391+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('broker', 'mail', 'changed', 'BROKER', '2027-01-01 18:14:03.46+01', '2027-01-01 18:14:13.473495+01', '2027-01-01 18:14:03.46+01', '2027-01-01 18:14:13.475903+01', NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'Mail', 'changed', 'REPROCESS', '2027-01-01 18:13:43.489+01', '2027-01-01 18:14:13.5393+01', '2027-01-01 18:13:43.489+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'billing', 'changed', 'CATCH_UP', '2027-01-01 18:14:03.568+01', '2027-01-01 18:14:13.57586+01', '2027-01-01 18:13:53.543+01', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'mail', 'changed', 'GAINED_INBOX', '2027-01-01 18:14:03.568+01', '2027-01-01 18:14:13.57989+01', '2027-01-01 18:14:03.568+01', '2027-01-01 18:14:13.588823+01', NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-01 18:16:44.80703+01');
INSERT INTO outbox_served VALUES ('orders@billing', '2027-01-01 18:16:44.80703+01');
INSERT INTO outbox_served VALUES ('orders@audit', '2027-01-01 18:16:44.80703+01');
ALTER SEQUENCE outbox_position RESTART WITH 7;
