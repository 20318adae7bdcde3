-- Written by compatibility/data/record on 2027-01-01. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2027-01-01 18:13:51.965412+01');
INSERT INTO outbox_schema VALUES (2, '2027-01-01 18:13:51.989705+01');
INSERT INTO outbox_schema VALUES (3, '2027-01-01 18:13:52.051791+01');
INSERT INTO outbox_schema VALUES (4, '2027-01-01 18:13:52.051791+01');
INSERT INTO outbox_schema VALUES (5, '2027-01-01 18:13:52.105145+01');
INSERT INTO outbox_schema VALUES (6, '2027-01-01 18:13:52.22293+01');
INSERT INTO outbox_schema VALUES (7, '2027-01-01 18:13:52.331067+01');
INSERT INTO outbox_schema VALUES (8, '2027-01-01 18:13:52.337796+01');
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
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 2, '01a2d23e-7949-7d8c-a99f-27b6ce09468b', 'order', 'retry', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-67e3-7054-9104-b75cd0a32b66","outbox.missed":"true","outbox.reprocess":"01a2d23e-7949-7d8c-a99f-27b6ce09468b","outbox.row":"2027-01-01T17:13:54.915103Z 1 0"}', X'7b226964223a227265747279222c226e756d626572223a317d', '2027-01-01 18:13:59.370236+01', 2, 'replay', '2027-01-01 18:58:34.618812+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.CatchUpShop$Audit.on: java.lang.IllegalStateException: Cannot audit.', 'java.lang.IllegalStateException: Cannot audit.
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
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:47)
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
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 4, '01a2d23e-7b71-7cbf-b998-2f2a45c00a4c', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-6845-75b5-b177-4294c3dbb32e","outbox.missed":"true","outbox.reprocess":"01a2d23e-7b71-7cbf-b998-2f2a45c00a4c","outbox.row":"2027-01-01T17:13:55.013461Z 1 0"}', X'7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-01 18:13:59.922221+01', 2, 'replay', '2027-01-01 18:13:59.922221+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 5, '01a2d23e-7b72-77f3-a5cd-0eaebaaa0646', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-688f-76c4-90b9-62edd2c13dd1","outbox.missed":"true","outbox.reprocess":"01a2d23e-7b72-77f3-a5cd-0eaebaaa0646","outbox.row":"2027-01-01T17:13:55.087497Z 2 1"}', X'7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-01 18:13:59.922221+01', 2, 'replay', '2027-01-01 18:13:59.922221+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 6, '01a2d23e-7b72-7fdb-a5ce-9b484a2a48df', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-68d9-7639-be03-c350282340b5","outbox.missed":"true","outbox.reprocess":"01a2d23e-7b72-7fdb-a5ce-9b484a2a48df","outbox.row":"2027-01-01T17:13:55.161495Z 3 2"}', X'7b226964223a2270656e64696e67222c226e756d626572223a337d', '2027-01-01 18:13:59.922221+01', 2, 'replay', '2027-01-01 18:13:59.922221+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@audit', 4, 3, '01a2d23e-797a-7e57-94b1-da2b7eb96744', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-6816-78f2-b3d1-5d87593f5a28","outbox.missed":"true","outbox.reprocess":"01a2d23e-797a-7e57-94b1-da2b7eb96744","outbox.row":"2027-01-01T17:13:54.966617Z 1 0"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-01 18:13:59.419323+01', 2, '2027-01-01 18:13:59.502255+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.CatchUpShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:47)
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
INSERT INTO outbox_published VALUES ('orders', 4, 3, '01a2d23e-6816-78f2-b3d1-5d87593f5a28', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-01 17:13:54.966617+00', 1, '2027-01-01 18:13:55.074125+01');
INSERT INTO outbox_published VALUES ('orders', 6, 1, '01a2d23e-66d7-7cb1-a45f-d8f66fdc2889', 'order', 'done', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22646f6e65222c226e756d626572223a317d', '2027-01-01 17:13:54.648325+00', 1, '2027-01-01 18:13:54.982361+01');
INSERT INTO outbox_published VALUES ('orders', 6, 2, '01a2d23e-67e3-7054-9104-b75cd0a32b66', 'order', 'retry', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227265747279222c226e756d626572223a317d', '2027-01-01 17:13:54.915103+00', 1, '2027-01-01 18:13:54.982361+01');
INSERT INTO outbox_published VALUES ('orders', 6, 4, '01a2d23e-6845-75b5-b177-4294c3dbb32e', 'order', 'pending', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-01 17:13:55.013461+00', 1, '2027-01-01 18:13:55.872566+01');
INSERT INTO outbox_published VALUES ('orders', 6, 5, '01a2d23e-688f-76c4-90b9-62edd2c13dd1', 'order', 'pending', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-01 17:13:55.087497+00', 1, '2027-01-01 18:13:55.872566+01');
INSERT INTO outbox_published VALUES ('orders', 6, 6, '01a2d23e-68d9-7639-be03-c350282340b5', 'order', 'pending', 'changed', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a337d', '2027-01-01 17:13:55.161495+00', 1, '2027-01-01 18:13:55.872566+01');
INSERT INTO outbox_published VALUES ('orders@audit', 6, 1, '01a2d23e-786a-7ac8-ba77-19bd55e9d75c', 'order', 'done', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d23e-66d7-7cb1-a45f-d8f66fdc2889","outbox.missed":"true","outbox.reprocess":"01a2d23e-786a-7ac8-ba77-19bd55e9d75c","outbox.row":"2027-01-01T17:13:54.648325Z 1 0"}', X'7b226964223a22646f6e65222c226e756d626572223a317d', '2027-01-01 18:13:59.221107+01', 1, '2027-01-01 18:13:59.301245+01');
INSERT INTO outbox_audit VALUES ('01a2d23e-78f1-7023-95f5-2289f6f53c95', '2027-01-01 18:13:59.221107+01', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23e-66d7-7cb1-a45f-d8f66fdc2889 to 01a2d23e-66d7-7cb1-a45f-d8f66fdc2889.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23e-794a-7637-b900-0167910e7e68', '2027-01-01 18:13:59.370236+01', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23e-67e3-7054-9104-b75cd0a32b66 to 01a2d23e-67e3-7054-9104-b75cd0a32b66.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23e-797b-77ae-adb1-98993c5b8d0c', '2027-01-01 18:13:59.419323+01', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 1 missed events of the channel ''orders'', from event 01a2d23e-6816-78f2-b3d1-5d87593f5a28 to 01a2d23e-6816-78f2-b3d1-5d87593f5a28.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d23e-7b73-74b9-a78a-d189073e7225', '2027-01-01 18:13:59.922221+01', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 3 missed events of the channel ''orders'', from event 01a2d23e-6845-75b5-b177-4294c3dbb32e to 01a2d23e-68d9-7639-be03-c350282340b5.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-66d7-7cb1-a45f-d8f66fdc2889', '2027-01-01 18:13:55.523532+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-67e3-7054-9104-b75cd0a32b66', '2027-01-01 18:13:55.52862+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-6816-78f2-b3d1-5d87593f5a28', '2027-01-01 18:13:55.819322+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-6845-75b5-b177-4294c3dbb32e', '2027-01-01 18:13:55.931949+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-688f-76c4-90b9-62edd2c13dd1', '2027-01-01 18:13:55.953697+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d23e-68d9-7639-be03-c350282340b5', '2027-01-01 18:13:55.979003+01');
INSERT INTO outbox_inbox VALUES ('audit', '01a2d23e-66d7-7cb1-a45f-d8f66fdc2889', '2027-01-01 18:13:59.401406+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.inbox.retention', '', 1209600000, 1798823632706, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.audit.retention', '', 31536000000, 1798823632706, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.retention', '', 604800000, 1798823632706, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.retention', 'orders', 604800000, 1798823632706, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#55abdb1b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798823632706, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 3, 2, '2027-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.inbox.retention', '', 1209600000, 1798823638776, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.audit.retention', '', 31536000000, 1798823638776, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.retention', '', 604800000, 1798823638776, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.retention', 'orders', 604800000, 1798823638776, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#81c3afe3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798823638776, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('audit', '/outbox#orders', 'order', 'done', 1, NULL, '2027-01-01');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2027-01-01 18:13:58.868554+01', 'changed', '2027-01-01 18:13:58.868554+01');
INSERT INTO outbox_consumer VALUES ('orders', 'audit', TRUE, '2027-01-01 18:13:58.868554+01', 'changed', '2027-01-01 18:13:58.868554+01');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2027-01-01 17:13:59.842785+00', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'audit', TRUE, TRUE, '2027-01-01 17:13:59.842785+00', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:13:59.833+00', '2027-01-01 16:43:59.953445+00', '2027-01-01 17:13:53.399+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'audit', 'changed', 'CATCH_UP', '2027-01-01 17:13:59.833+00', '2027-01-01 16:43:59.953445+00', '2027-01-01 17:13:58.796+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('local', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:13:50.023+00', '2027-01-01 18:14:00.023681+01', '2027-01-01 17:13:39.956+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('local', 'mail', 'changed', 'CATCH_UP', '2027-01-01 17:13:50.023+00', '2027-01-01 18:14:00.023681+01', '2027-01-01 17:13:50.023+00', '2027-01-01 17:14:00.040677+00', NULL);
INSERT INTO outbox_rollout VALUES ('stores', 'billing', 'changed', 'CATCH_UP_IN_EACH_STORE', '2027-01-01 17:13:50.172+00', '2027-01-01 18:14:00.172588+01', '2027-01-01 17:13:40.084+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('stores', 'mail', 'changed', 'CATCH_UP_IN_EACH_STORE', '2027-01-01 17:13:50.172+00', '2027-01-01 18:14:00.172588+01', '2027-01-01 17:13:50.172+00', '2027-01-01 17:14:00.17666+00', NULL);
INSERT INTO outbox_rollout VALUES ('ordered', 'billing', 'changed', 'RELAX_ORDER_FIRST', '2027-01-01 17:13:50.283+00', '2027-01-01 18:14:00.283746+01', '2027-01-01 17:13:40.177+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('ordered', 'mail', 'changed', 'RELAX_ORDER_FIRST', '2027-01-01 17:13:50.283+00', '2027-01-01 18:14:00.283746+01', '2027-01-01 17:13:50.283+00', '2027-01-01 17:14:00.305468+00', NULL);
INSERT INTO outbox_rollout VALUES ('broker', 'billing', 'changed', 'BROKER', '2027-01-01 17:13:50.425+00', '2027-01-01 18:14:00.425549+01', '2027-01-01 17:13:40.33+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('broker', 'mail', 'changed', 'BROKER', '2027-01-01 17:13:50.425+00', '2027-01-01 18:14:00.425549+01', '2027-01-01 17:13:50.425+00', '2027-01-01 17:14:00.437215+00', NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'Mail', 'changed', 'REPROCESS', '2027-01-01 17:13:30.463+00', '2027-01-01 18:14:00.537751+01', '2027-01-01 17:13:30.463+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'billing', 'changed', 'CATCH_UP', '2027-01-01 17:13:50.549+00', '2027-01-01 18:14:00.549315+01', '2027-01-01 17:13:40.548+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('gained', 'mail', 'changed', 'GAINED_INBOX', '2027-01-01 17:13:50.549+00', '2027-01-01 18:14:00.549315+01', '2027-01-01 17:13:50.549+00', '2027-01-01 17:14:00.549768+00', NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-01 17:16:31.8973+00');
INSERT INTO outbox_served VALUES ('orders@billing', '2027-01-01 17:16:31.8973+00');
INSERT INTO outbox_served VALUES ('orders@audit', '2027-01-01 17:16:31.8973+00');
ALTER SEQUENCE outbox_position RESTART WITH 7;
