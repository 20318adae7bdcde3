-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 09:18:45.839744');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 09:18:45.947632');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 09:18:46.187389');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 09:18:46.199009');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 09:18:46.297831');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 09:18:46.503361');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 09:18:46.821139');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@tracking', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 1811977762594752669);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 448372848053842410);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments', 1, 0);
INSERT INTO outbox_shard VALUES ('shipments', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 1, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'done', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'pending', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'retry', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'copy', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'copy', 1, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 2, X'01a2c63eba767cf4a73355b50d6e12cb', 'order', 'retry', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-b2e0-7231-9e08-f763ea7fc149","outbox.reprocess":"01a2c63e-ba76-7cf4-a733-55b50d6e12cb","outbox.row":"2026-12-30T09:18:47.520270Z 1 0"}', X'7b226964223a227265747279227d', '2026-12-30 09:18:49.522656', 2, 'replay', '2026-12-30 10:05:39.464788', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: java.lang.IllegalStateException: Cannot bill.; root cause: java.io.IOException: No printer é 漢 🎉', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor97.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:126)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:289)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$13(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$12(TransactionalInbox.java:226)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor89.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor88.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:226)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:112)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.reprocess(TransactionalInbox.java:92)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.reprocess(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:130)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor92.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor91.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor90.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor96.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:201)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:45)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:201)
	... 19 more
Caused by: java.io.IOException: No printer é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor97.invoke(Unknown Source)
	... 77 more
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:147)
	at org.eeoutbox.relay.consumer.Requests.within(Requests.java:38)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:143)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:143)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$4(TypedConsumer.java:135)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:152)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:124)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:91)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 4, X'01a2c63ebe317ff3b4b890e8b1a93c84', 'order', 'pending', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-b444-796c-b6cd-4b46122e7c76","outbox.reprocess":"01a2c63e-be31-7ff3-b4b8-90e8b1a93c84","outbox.row":"2026-12-30T09:18:47.876693Z 1 0"}', X'7b226964223a2270656e64696e67227d', '2026-12-30 09:18:50.434440', 2, 'replay', '2026-12-30 09:18:50.434440', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 7, 6, X'01a2c63ebe9c7bc28220cb108407a387', 'order', 'copy', 'shipped', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c63e-b4cd-7544-9799-64e68b8fb6cd","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-30T09:18:48.019026Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped","outbox.reprocess":"01a2c63e-be9c-7bc2-8220-cb108407a387"}', X'7b226964223a22636f7079227d', '2026-12-30 09:18:50.539487', 2, 'replay', '2026-12-30 09:18:50.539487', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@billing', 4, 3, X'01a2c63ebbbe709aa447880811f1de31', 'order', 'quarantined', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-b3ff-79a9-b57b-b58db920580c","outbox.reprocess":"01a2c63e-bbbe-709a-a447-880811f1de31","outbox.row":"2026-12-30T09:18:47.807729Z 1 0"}', X'7b226964223a2271756172616e74696e6564227d', '2026-12-30 09:18:49.827349', 2, '2026-12-30 09:18:50.052355', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:42)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor97.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:126)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:289)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$13(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$12(TransactionalInbox.java:226)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor89.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor88.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:226)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:112)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.reprocess(TransactionalInbox.java:92)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.reprocess(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:130)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor92.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor91.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor90.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor96.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:201)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:45)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:201)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:147)
	at org.eeoutbox.relay.consumer.Requests.within(Requests.java:38)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:143)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:143)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$4(TypedConsumer.java:135)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:152)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:124)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:91)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_published VALUES ('orders', 6, 1, X'01a2c63eb2ab73b08e11e63063a217fd', 'order', 'done', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22646f6e65227d', '2026-12-30 09:18:47.467374', 1, '2026-12-30 09:18:48.374301');
INSERT INTO outbox_published VALUES ('orders', 4, 3, X'01a2c63eb3ff79a9b57bb58db920580c', 'order', 'quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564227d', '2026-12-30 09:18:47.807729', 1, '2026-12-30 09:18:48.411859');
INSERT INTO outbox_published VALUES ('orders', 6, 2, X'01a2c63eb2e072319e08f763ea7fc149', 'order', 'retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227265747279227d', '2026-12-30 09:18:47.520270', 1, '2026-12-30 09:18:48.603469');
INSERT INTO outbox_published VALUES ('orders', 6, 4, X'01a2c63eb444796cb6cd4b46122e7c76', 'order', 'pending', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67227d', '2026-12-30 09:18:47.876693', 1, '2026-12-30 09:18:48.603469');
INSERT INTO outbox_published VALUES ('shipments', 7, 5, X'01a2c63eb4cd7544979964e68b8fb6cd', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22636f7079227d', '2026-12-30 09:18:48.019026', 1, '2026-12-30 09:18:48.910818');
INSERT INTO outbox_published VALUES ('shipments@tracking', 7, 6, X'a9bf8967a919374a846c292f4d6cc235', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c63e-b4cd-7544-9799-64e68b8fb6cd","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-30T09:18:48.019026Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped"}', X'7b226964223a22636f7079227d', '2026-12-30 09:18:48.847554', 1, '2026-12-30 09:18:49.011785');
INSERT INTO outbox_published VALUES ('orders@billing', 6, 1, X'01a2c63eb9aa7b3a948f26dbb1abff49', 'order', 'done', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-b2ab-73b0-8e11-e63063a217fd","outbox.reprocess":"01a2c63e-b9aa-7b3a-948f-26dbb1abff49","outbox.row":"2026-12-30T09:18:47.467374Z 1 0"}', X'7b226964223a22646f6e65227d', '2026-12-30 09:18:49.288549', 1, '2026-12-30 09:18:49.616760');
INSERT INTO outbox_audit VALUES (X'01a2c63eb9db7d6e9b648b38090860c4', '2026-12-30 09:18:49.312257', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'done', X'01a2c63eb9aa7b3a948f26dbb1abff49', 'The consumer ''billing'' will process event 01a2c63e-b2ab-73b0-8e11-e63063a217fd again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-b9aa-7b3a-948f-26dbb1abff49 on orders@billing.', NULL, NULL, NULL, '01a2c63e-b2ab-73b0-8e11-e63063a217fd', TRUE, NULL, NULL, '01a2c63e-b2ab-73b0-8e11-e63063a217fd', 'billing');
INSERT INTO outbox_audit VALUES (X'01a2c63ebae373169c4720b0a15f5026', '2026-12-30 09:18:49.583574', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'retry', X'01a2c63eba767cf4a73355b50d6e12cb', 'The consumer ''billing'' will process event 01a2c63e-b2e0-7231-9e08-f763ea7fc149 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-ba76-7cf4-a733-55b50d6e12cb on orders@billing.', NULL, NULL, NULL, '01a2c63e-b2e0-7231-9e08-f763ea7fc149', TRUE, NULL, NULL, '01a2c63e-b2e0-7231-9e08-f763ea7fc149', 'billing');
INSERT INTO outbox_audit VALUES (X'01a2c63ebc06756baf172eef80f6135c', '2026-12-30 09:18:49.866156', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'quarantined', X'01a2c63ebbbe709aa447880811f1de31', 'The consumer ''billing'' will process event 01a2c63e-b3ff-79a9-b57b-b58db920580c again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-bbbe-709a-a447-880811f1de31 on orders@billing.', NULL, NULL, NULL, '01a2c63e-b3ff-79a9-b57b-b58db920580c', TRUE, NULL, NULL, '01a2c63e-b3ff-79a9-b57b-b58db920580c', 'billing');
INSERT INTO outbox_audit VALUES (X'01a2c63ebe507b5c882b40dbfe1942f2', '2026-12-30 09:18:50.451316', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'pending', X'01a2c63ebe317ff3b4b890e8b1a93c84', 'The consumer ''billing'' will process event 01a2c63e-b444-796c-b6cd-4b46122e7c76 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-be31-7ff3-b4b8-90e8b1a93c84 on orders@billing.', NULL, NULL, NULL, '01a2c63e-b444-796c-b6cd-4b46122e7c76', TRUE, NULL, NULL, '01a2c63e-b444-796c-b6cd-4b46122e7c76', 'billing');
INSERT INTO outbox_audit VALUES (X'01a2c63ebeb97caf845d7c3a3e651a39', '2026-12-30 09:18:50.555418', 'Zoë', 'reprocess', 'é 漢 🎉', 'shipments@tracking', 'order', 'copy', X'01a2c63ebe9c7bc28220cb108407a387', 'The consumer ''tracking'' will process event 01a2c63e-b4cd-7544-9799-64e68b8fb6cd again now, so its effect will happen again, possibly after that of later events. It gets the content of its last copy, a9bf8967-a919-374a-846c-292f4d6cc235. The request is event 01a2c63e-be9c-7bc2-8220-cb108407a387 on shipments@tracking.', NULL, NULL, NULL, '01a2c63e-b4cd-7544-9799-64e68b8fb6cd', TRUE, NULL, NULL, '01a2c63e-b4cd-7544-9799-64e68b8fb6cd', 'tracking');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-b3ff-79a9-b57b-b58db920580c', '2026-12-30 09:18:48.129093');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-b2ab-73b0-8e11-e63063a217fd', '2026-12-30 09:18:48.147675');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-b2e0-7231-9e08-f763ea7fc149', '2026-12-30 09:18:48.506520');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-b444-796c-b6cd-4b46122e7c76', '2026-12-30 09:18:48.528348');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c63e-b4cd-7544-9799-64e68b8fb6cd', '2026-12-30 09:18:48.973348');
INSERT INTO outbox_inbox VALUES ('billing', 'reprocess:01a2c63e-b9aa-7b3a-948f-26dbb1abff49', '2026-12-30 09:18:49.555354');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622327065, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798622327065, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.audit.retention', '', 31536000000, 1798622327065, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.inbox.retention', '', 1209600000, 1798622327065, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', '', 604800000, 1798622327065, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'orders', 604800000, 1798622327065, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'shipments', 604800000, 1798622327065, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, 1, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox#shipments', 'order', 'copy', 1, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-30 09:18:47.439046', 'placed', '2026-12-30 09:18:47.439046');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 09:18:47.450246', 'shipped', '2026-12-30 09:18:47.450246');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-30 09:18:50.245385', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-30 09:18:50.247465', NULL, NULL, NULL);
