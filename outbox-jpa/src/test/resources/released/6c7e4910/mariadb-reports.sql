-- Written by compatibility/data/record on 2027-01-02. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2027-01-02 15:52:47.134910');
INSERT INTO outbox_schema VALUES (2, '2027-01-02 15:52:47.204082');
INSERT INTO outbox_schema VALUES (3, '2027-01-02 15:52:47.305730');
INSERT INTO outbox_schema VALUES (4, '2027-01-02 15:52:47.306923');
INSERT INTO outbox_schema VALUES (5, '2027-01-02 15:52:47.336957');
INSERT INTO outbox_schema VALUES (6, '2027-01-02 15:52:47.520031');
INSERT INTO outbox_schema VALUES (7, '2027-01-02 15:52:47.670501');
INSERT INTO outbox_schema VALUES (8, '2027-01-02 15:52:47.740450');
INSERT INTO outbox_schema VALUES (9, '2027-01-02 15:52:47.760748');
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
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'pending', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'skipped', 2, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 3, '01a2d71a-9e98-7923-9779-b053132d3fc7', 'order', 'retry', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d71a-82e0-7b14-a4f9-4d93f0e55b2f","outbox.missed":"true","outbox.reprocess":"01a2d71a-9e98-7923-9779-b053132d3fc7","outbox.row":"2027-01-02T15:52:48.608793Z 1 0"}', X'7b226964223a227265747279222c226e756d626572223a317d', '2027-01-02 15:52:55.708239', 3, 'replay', '2027-01-02 16:41:13.628338', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.ReportShop$Audit.on: java.lang.IllegalStateException: Cannot audit.', 'java.lang.IllegalStateException: Cannot audit.
	at org.eeoutbox.jpa.capture.ReportShop$Audit.on(ReportShop.java:35)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor122.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.GeneratedMethodAccessor121.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.GeneratedMethodAccessor120.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldSubclass.on(Unknown Source)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldClientProxy.on(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.callTarget(ConsumerBean.java:271)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:240)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:46)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:240)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:174)
	at org.eeoutbox.relay.consumer.RequestContexts.within(RequestContexts.java:41)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:170)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:170)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$9(TypedConsumer.java:195)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:31)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:353)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:306)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$takeTurn$1(Recipient.java:184)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$callUnderCrashGuard$4(Recipient.java:235)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.unrecorded(CrashGuard.java:114)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.run(CrashGuard.java:132)
	at org.eeoutbox.relay.delivery.call.Recipient.callUnderCrashGuard(Recipient.java:240)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:183)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:140)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:222)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:59)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:45)
	at org.eeoutbox.relay.delivery.schedule.JobRunner.run(JobRunner.java:24)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:127)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$1(CallThreads.java:119)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$start$2(CallThreads.java:133)
	at java.lang.Thread.run(Thread.java:840)', 'audit');
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 4, '01a2d71a-9ea4-7e30-8804-68bc46ce2f35', 'order', 'retry', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d71a-832c-7157-8170-e4f8a45b3dbf","outbox.missed":"true","outbox.reprocess":"01a2d71a-9ea4-7e30-8804-68bc46ce2f35","outbox.row":"2027-01-02T15:52:48.684244Z 2 1"}', X'7b226964223a227265747279222c226e756d626572223a327d', '2027-01-02 15:52:55.736586', 3, 'replay', '2027-01-02 15:53:26.321838', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 4, 6, '01a2d71a-9f6e-7b92-8716-bc9eaa284b8a', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d71a-83f3-7437-a12a-14b6d7636049","outbox.missed":"true","outbox.reprocess":"01a2d71a-9f6e-7b92-8716-bc9eaa284b8a","outbox.row":"2027-01-02T15:52:48.883431Z 2 1"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-02 15:52:55.923149', 3, 'replay', '2027-01-02 15:53:26.492836', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 7, '01a2d71a-a43e-7be7-8de2-413be1752b53', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d71a-8479-7e78-b5b2-21d631c60b4d","outbox.missed":"true","outbox.reprocess":"01a2d71a-a43e-7be7-8de2-413be1752b53","outbox.row":"2027-01-02T15:52:49.018040Z 1 0"}', X'7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-02 15:52:57.166399', 3, 'replay', '2027-01-02 15:52:57.166399', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@audit', 6, 8, '01a2d71a-a450-71de-83a8-99586c348261', 'order', 'pending', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d71a-84fb-7c1c-84fb-a15c5ccfcc94","outbox.missed":"true","outbox.reprocess":"01a2d71a-a450-71de-83a8-99586c348261","outbox.row":"2027-01-02T15:52:49.147851Z 2 1"}', X'7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-02 15:52:57.171033', 3, 'replay', '2027-01-02 15:52:57.171033', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@audit', 0, 1, '01a2d71a-90dd-7792-a723-f1ca32616eec', 'order', 'skipped', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d71a-820c-7eb7-ac4c-6b9b01bf9f79","outbox.missed":"skip","outbox.reprocess":"01a2d71a-90dd-7792-a723-f1ca32616eec","outbox.row":"2027-01-02T15:52:48.397126Z 1 0"}', X'7b226964223a22736b6970706564222c226e756d626572223a317d', '2027-01-02 15:52:52.197108', 3, '2027-01-02 15:52:52.467121', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.ReportShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.ReportShop$Audit.on(ReportShop.java:37)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor122.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.GeneratedMethodAccessor121.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.GeneratedMethodAccessor120.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldSubclass.on(Unknown Source)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldClientProxy.on(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.callTarget(ConsumerBean.java:271)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:240)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:46)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:240)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:174)
	at org.eeoutbox.relay.consumer.RequestContexts.within(RequestContexts.java:41)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:170)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:170)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$9(TypedConsumer.java:195)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:31)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:353)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:306)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$takeTurn$1(Recipient.java:184)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$callUnderCrashGuard$4(Recipient.java:235)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.unrecorded(CrashGuard.java:114)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.run(CrashGuard.java:132)
	at org.eeoutbox.relay.delivery.call.Recipient.callUnderCrashGuard(Recipient.java:240)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:183)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:140)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:222)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:59)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:45)
	at org.eeoutbox.relay.delivery.schedule.JobRunner.run(JobRunner.java:24)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:127)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$1(CallThreads.java:119)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$start$2(CallThreads.java:133)
	at java.lang.Thread.run(Thread.java:840)', 'audit');
INSERT INTO outbox_quarantine VALUES ('orders@audit', 4, 5, '01a2d71a-9f62-7c73-aa9c-20f5f3a94b94', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d71a-8382-7111-a463-f8ed8585977e","outbox.missed":"true","outbox.reprocess":"01a2d71a-9f62-7c73-aa9c-20f5f3a94b94","outbox.row":"2027-01-02T15:52:48.770164Z 1 0"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-02 15:52:55.914670', 3, '2027-01-02 15:52:56.406218', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.ReportShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.ReportShop$Audit.on(ReportShop.java:37)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor122.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.GeneratedMethodAccessor121.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.GeneratedMethodAccessor120.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldSubclass.on(Unknown Source)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldClientProxy.on(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.callTarget(ConsumerBean.java:271)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:240)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:46)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:240)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:174)
	at org.eeoutbox.relay.consumer.RequestContexts.within(RequestContexts.java:41)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:170)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:170)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$9(TypedConsumer.java:195)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:31)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:353)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:306)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$takeTurn$1(Recipient.java:184)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$callUnderCrashGuard$4(Recipient.java:235)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.unrecorded(CrashGuard.java:114)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.run(CrashGuard.java:132)
	at org.eeoutbox.relay.delivery.call.Recipient.callUnderCrashGuard(Recipient.java:240)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:183)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:140)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:222)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:59)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:45)
	at org.eeoutbox.relay.delivery.schedule.JobRunner.run(JobRunner.java:24)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:127)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$1(CallThreads.java:119)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$start$2(CallThreads.java:133)
	at java.lang.Thread.run(Thread.java:840)', 'audit');
INSERT INTO outbox_published VALUES ('orders', 6, 3, '01a2d71a-82e0-7b14-a4f9-4d93f0e55b2f', 'order', 'retry', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227265747279222c226e756d626572223a317d', '2027-01-02 15:52:48.608793', 1, '2027-01-02 15:52:49.072126');
INSERT INTO outbox_published VALUES ('orders', 6, 4, '01a2d71a-832c-7157-8170-e4f8a45b3dbf', 'order', 'retry', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227265747279222c226e756d626572223a327d', '2027-01-02 15:52:48.684244', 1, '2027-01-02 15:52:49.072126');
INSERT INTO outbox_published VALUES ('orders', 0, 1, '01a2d71a-820c-7eb7-ac4c-6b9b01bf9f79', 'order', 'skipped', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22736b6970706564222c226e756d626572223a317d', '2027-01-02 15:52:48.397126', 1, '2027-01-02 15:52:49.233564');
INSERT INTO outbox_published VALUES ('orders', 0, 2, '01a2d71a-8291-7e44-88fa-678bad69501c', 'order', 'skipped', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a22736b6970706564222c226e756d626572223a327d', '2027-01-02 15:52:48.530042', 1, '2027-01-02 15:52:49.233564');
INSERT INTO outbox_published VALUES ('orders', 4, 5, '01a2d71a-8382-7111-a463-f8ed8585977e', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-02 15:52:48.770164', 1, '2027-01-02 15:52:49.374016');
INSERT INTO outbox_published VALUES ('orders', 4, 6, '01a2d71a-83f3-7437-a12a-14b6d7636049', 'order', 'quarantined', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-02 15:52:48.883431', 1, '2027-01-02 15:52:49.374016');
INSERT INTO outbox_published VALUES ('orders', 6, 7, '01a2d71a-8479-7e78-b5b2-21d631c60b4d', 'order', 'pending', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a317d', '2027-01-02 15:52:49.018040', 1, '2027-01-02 15:52:49.406762');
INSERT INTO outbox_published VALUES ('orders', 6, 8, '01a2d71a-84fb-7c1c-84fb-a15c5ccfcc94', 'order', 'pending', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67222c226e756d626572223a327d', '2027-01-02 15:52:49.147851', 1, '2027-01-02 15:52:49.406762');
INSERT INTO outbox_published VALUES ('orders@audit', 0, 2, '01a2d71a-90f3-759b-a554-96c8f1380e62', 'order', 'skipped', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2d71a-8291-7e44-88fa-678bad69501c","outbox.missed":"true","outbox.reprocess":"01a2d71a-90f3-759b-a554-96c8f1380e62","outbox.row":"2027-01-02T15:52:48.530042Z 2 1"}', X'7b226964223a22736b6970706564222c226e756d626572223a327d', '2027-01-02 15:52:52.219444', 1, '2027-01-02 15:52:52.565703');
INSERT INTO outbox_audit VALUES ('01a2d71a-90fd-77a6-8773-3a60a3cc642d', '2027-01-02 15:52:52.234316', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 2 missed events of the channel ''orders'', from event 01a2d71a-820c-7eb7-ac4c-6b9b01bf9f79 to 01a2d71a-8291-7e44-88fa-678bad69501c.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d71a-9eb9-7289-9f82-84ecbfbdc1af', '2027-01-02 15:52:55.746997', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 2 missed events of the channel ''orders'', from event 01a2d71a-82e0-7b14-a4f9-4d93f0e55b2f to 01a2d71a-832c-7157-8170-e4f8a45b3dbf.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d71a-9f75-7d74-8d0d-4a80b02b7938', '2027-01-02 15:52:55.931168', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 2 missed events of the channel ''orders'', from event 01a2d71a-8382-7111-a463-f8ed8585977e to 01a2d71a-83f3-7437-a12a-14b6d7636049.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2d71a-a453-765a-b5a0-1656fb1189d5', '2027-01-02 15:52:57.191046', 'Zoë', 'catch-up', 'é 漢 🎉', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 2 missed events of the channel ''orders'', from event 01a2d71a-8479-7e78-b5b2-21d631c60b4d to 01a2d71a-84fb-7c1c-84fb-a15c5ccfcc94.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2d71a-82e0-7b14-a4f9-4d93f0e55b2f', '2027-01-02 15:52:48.888024');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d71a-832c-7157-8170-e4f8a45b3dbf', '2027-01-02 15:52:48.986848');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d71a-820c-7eb7-ac4c-6b9b01bf9f79', '2027-01-02 15:52:49.111612');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d71a-8291-7e44-88fa-678bad69501c', '2027-01-02 15:52:49.190709');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d71a-8382-7111-a463-f8ed8585977e', '2027-01-02 15:52:49.241604');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d71a-8479-7e78-b5b2-21d631c60b4d', '2027-01-02 15:52:49.325663');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d71a-83f3-7437-a12a-14b6d7636049', '2027-01-02 15:52:49.332955');
INSERT INTO outbox_inbox VALUES ('billing', '01a2d71a-84fb-7c1c-84fb-a15c5ccfcc94', '2027-01-02 15:52:49.375288');
INSERT INTO outbox_inbox VALUES ('audit', '01a2d71a-8291-7e44-88fa-678bad69501c', '2027-01-02 15:52:52.535179');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#0fda9ce5', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798905175130, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#0fda9ce5', 'outbox.audit.retention', '', 31536000000, 1798905175130, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#0fda9ce5', 'outbox.inbox.retention', '', 1209600000, 1798905175130, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#0fda9ce5', 'outbox.retention', '', 604800000, 1798905175130, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#0fda9ce5', 'outbox.retention', 'orders', 604800000, 1798905175130, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798905167890, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.audit.retention', '', 31536000000, 1798905167890, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.inbox.retention', '', 1209600000, 1798905167890, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.retention', '', 604800000, 1798905167890, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.retention', 'orders', 604800000, 1798905167890, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('audit', '/outbox#orders', 'order', 'skipped', 2, NULL, '2027-01-02');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 2, 1, '2027-01-02');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 2, 1, '2027-01-02');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 2, 1, '2027-01-02');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'skipped', 2, 1, '2027-01-02');
INSERT INTO outbox_consumer VALUES ('orders', 'audit', TRUE, '2027-01-02 15:52:55.644268', 'changed', '2027-01-02 15:52:55.644268');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2027-01-02 15:52:55.677094', 'changed', '2027-01-02 15:52:55.677094');
INSERT INTO outbox_subscription VALUES ('orders', 'audit', TRUE, TRUE, '2027-01-02 15:52:56.747346', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2027-01-02 15:52:56.747346', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'audit', 'changed', 'CATCH_UP', '2027-01-02 15:52:56.721000', '2027-01-02 15:22:57.534582', '2027-01-02 15:52:51.573000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'billing', 'changed', 'CATCH_UP', '2027-01-02 15:52:56.721000', '2027-01-02 15:22:57.534582', '2027-01-02 15:52:48.018000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@audit', 'audit', '*', 'CATCH_UP', '1970-01-01 00:00:00.000000', '2027-01-02 15:52:55.636404', '1970-01-01 00:00:00.000000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@billing', 'billing', '*', 'CATCH_UP', '1970-01-01 00:00:00.000000', '2027-01-02 15:52:55.671724', '1970-01-01 00:00:00.000000', NULL, NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-02 15:55:28.945581');
INSERT INTO outbox_served VALUES ('orders@audit', '2027-01-02 15:55:28.945581');
INSERT INTO outbox_served VALUES ('orders@billing', '2027-01-02 15:55:28.945581');
INSERT INTO outbox_report VALUES ('470436a0-eb8a-4f42-aaa9-051ce265fbbf', 'orders', '', '1@shop-1', '2027-01-02 15:52:57.833784', '2027-01-02 15:52:57.872021', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('470436a0-eb8a-4f42-aaa9-051ce265fbbf', 'orders', 'billing', '1@shop-1', '2027-01-02 15:52:57.833784', '2027-01-02 15:52:57.872021', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL);
INSERT INTO outbox_report VALUES ('df0f8f71-f038-44e9-8ef3-7dbf5ff7616b', 'orders', '', '2@shop-2', '2027-01-02 15:52:58.011515', '2027-01-02 15:52:58.021253', FALSE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('df0f8f71-f038-44e9-8ef3-7dbf5ff7616b', 'orders', 'billing', '2@shop-2', '2027-01-02 15:52:58.011515', '2027-01-02 15:52:58.021986', FALSE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL);
INSERT INTO outbox_report VALUES ('df0f8f71-f038-44e9-8ef3-7dbf5ff7616b', 'payments', 'ledger', '2@shop-2', '2027-01-02 15:52:58.011515', '2027-01-02 15:52:58.021986', FALSE, NULL, 'receiving', 1200, 90, 40, 'Ledger.on', 30, TRUE, 2, TRUE, TRUE, 'SQLException', '22001');
ALTER SEQUENCE outbox_position RESTART WITH 9;
