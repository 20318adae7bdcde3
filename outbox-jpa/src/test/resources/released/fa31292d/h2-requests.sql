-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 10:17:57.401834+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 10:17:57.42021+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 10:17:57.445419+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 10:17:57.445419+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 10:17:57.469227+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 10:17:57.533338+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 10:17:57.605617+01');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@tracking', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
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
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'done', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'retry', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'pending', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'copy', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'copy', 1, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 2, '01a2c63d-f7c3-7544-b0a5-784096e4030d', 'order', 'retry', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63d-f382-7915-baae-f596b39e218b","outbox.reprocess":"01a2c63d-f7c3-7544-b0a5-784096e4030d","outbox.row":"2026-12-30T09:17:58.530714Z 1 0"}', X'7b226964223a227265747279227d', '2026-12-30 10:17:59.598917+01', 2, 'replay', '2026-12-30 11:00:11.227642+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: java.lang.IllegalStateException: Cannot bill.; root cause: java.io.IOException: No printer é 漢 🎉', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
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
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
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
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	... 27 more
Caused by: java.io.IOException: No printer é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	... 76 more
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
	... 4 more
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 4, '01a2c63d-fa55-72ab-832f-053efd7abb9b', 'order', 'pending', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63d-f3b8-79ee-9848-4580276d2b2d","outbox.reprocess":"01a2c63d-fa55-72ab-832f-053efd7abb9b","outbox.row":"2026-12-30T09:17:58.584741Z 1 0"}', X'7b226964223a2270656e64696e67227d', '2026-12-30 10:18:00.275527+01', 2, 'replay', '2026-12-30 10:18:00.275527+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 7, 6, '01a2c63d-fa7d-7e5f-b4e5-0164732b447c', 'order', 'copy', 'shipped', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c63d-f3e9-7d76-92d5-9f889694aae2","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-30T09:17:58.633965Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped","outbox.reprocess":"01a2c63d-fa7d-7e5f-b4e5-0164732b447c"}', X'7b226964223a22636f7079227d', '2026-12-30 10:18:00.310668+01', 2, 'replay', '2026-12-30 10:18:00.310668+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@billing', 4, 3, '01a2c63d-f7de-7d98-b408-fd25b3e84753', 'order', 'quarantined', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63d-f39a-7294-a276-f5fd858ff6e5","outbox.reprocess":"01a2c63d-f7de-7d98-b408-fd25b3e84753","outbox.row":"2026-12-30T09:17:58.554300Z 1 0"}', X'7b226964223a2271756172616e74696e6564227d', '2026-12-30 10:17:59.64455+01', 2, '2026-12-30 10:17:59.92738+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:42)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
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
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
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
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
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
INSERT INTO outbox_published VALUES ('shipments', 7, 5, '01a2c63d-f3e9-7d76-92d5-9f889694aae2', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22636f7079227d', '2026-12-30 09:17:58.633965+00', 1, '2026-12-30 10:17:58.714617+01');
INSERT INTO outbox_published VALUES ('orders', 4, 3, '01a2c63d-f39a-7294-a276-f5fd858ff6e5', 'order', 'quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564227d', '2026-12-30 09:17:58.5543+00', 1, '2026-12-30 10:17:58.646902+01');
INSERT INTO outbox_published VALUES ('orders', 6, 1, '01a2c63d-f333-7faf-a652-bb27e54196b9', 'order', 'done', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22646f6e65227d', '2026-12-30 09:17:58.452466+00', 1, '2026-12-30 10:17:58.58993+01');
INSERT INTO outbox_published VALUES ('orders', 6, 2, '01a2c63d-f382-7915-baae-f596b39e218b', 'order', 'retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227265747279227d', '2026-12-30 09:17:58.530714+00', 1, '2026-12-30 10:17:58.58993+01');
INSERT INTO outbox_published VALUES ('orders', 6, 4, '01a2c63d-f3b8-79ee-9848-4580276d2b2d', 'order', 'pending', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67227d', '2026-12-30 09:17:58.584741+00', 1, '2026-12-30 10:17:58.58993+01');
INSERT INTO outbox_published VALUES ('shipments@tracking', 7, 6, '18db0e46-c93c-3d13-b8f7-1257a8baf9f5', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c63d-f3e9-7d76-92d5-9f889694aae2","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-30T09:17:58.633965Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped"}', X'7b226964223a22636f7079227d', '2026-12-30 09:17:59.110172+00', 1, '2026-12-30 10:17:59.161277+01');
INSERT INTO outbox_published VALUES ('orders@billing', 6, 1, '01a2c63d-f773-7637-b3e6-9c5a7166790d', 'order', 'done', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63d-f333-7faf-a652-bb27e54196b9","outbox.reprocess":"01a2c63d-f773-7637-b3e6-9c5a7166790d","outbox.row":"2026-12-30T09:17:58.452466Z 1 0"}', X'7b226964223a22646f6e65227d', '2026-12-30 10:17:59.490939+01', 1, '2026-12-30 10:17:59.660642+01');
INSERT INTO outbox_audit VALUES ('01a2c63d-f7a0-73bd-ba50-cb410cc80877', '2026-12-30 10:17:59.490939+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'done', '01a2c63d-f773-7637-b3e6-9c5a7166790d', 'The consumer ''billing'' will process event 01a2c63d-f333-7faf-a652-bb27e54196b9 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63d-f773-7637-b3e6-9c5a7166790d on orders@billing.', NULL, NULL, NULL, '01a2c63d-f333-7faf-a652-bb27e54196b9', TRUE, NULL, NULL, '01a2c63d-f333-7faf-a652-bb27e54196b9', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63d-f7c9-7547-8d64-4e50bb7ebe3c', '2026-12-30 10:17:59.598917+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'retry', '01a2c63d-f7c3-7544-b0a5-784096e4030d', 'The consumer ''billing'' will process event 01a2c63d-f382-7915-baae-f596b39e218b again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63d-f7c3-7544-b0a5-784096e4030d on orders@billing.', NULL, NULL, NULL, '01a2c63d-f382-7915-baae-f596b39e218b', TRUE, NULL, NULL, '01a2c63d-f382-7915-baae-f596b39e218b', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63d-f7eb-731b-be18-1be7f414b49e', '2026-12-30 10:17:59.64455+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'quarantined', '01a2c63d-f7de-7d98-b408-fd25b3e84753', 'The consumer ''billing'' will process event 01a2c63d-f39a-7294-a276-f5fd858ff6e5 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63d-f7de-7d98-b408-fd25b3e84753 on orders@billing.', NULL, NULL, NULL, '01a2c63d-f39a-7294-a276-f5fd858ff6e5', TRUE, NULL, NULL, '01a2c63d-f39a-7294-a276-f5fd858ff6e5', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63d-fa68-7274-a4a9-6856cecb9fb5', '2026-12-30 10:18:00.275527+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'pending', '01a2c63d-fa55-72ab-832f-053efd7abb9b', 'The consumer ''billing'' will process event 01a2c63d-f3b8-79ee-9848-4580276d2b2d again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63d-fa55-72ab-832f-053efd7abb9b on orders@billing.', NULL, NULL, NULL, '01a2c63d-f3b8-79ee-9848-4580276d2b2d', TRUE, NULL, NULL, '01a2c63d-f3b8-79ee-9848-4580276d2b2d', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63d-fa8a-7c33-9231-0dc236d8cdff', '2026-12-30 10:18:00.310668+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'shipments@tracking', 'order', 'copy', '01a2c63d-fa7d-7e5f-b4e5-0164732b447c', 'The consumer ''tracking'' will process event 01a2c63d-f3e9-7d76-92d5-9f889694aae2 again now, so its effect will happen again, possibly after that of later events. It gets the content of its last copy, 18db0e46-c93c-3d13-b8f7-1257a8baf9f5. The request is event 01a2c63d-fa7d-7e5f-b4e5-0164732b447c on shipments@tracking.', NULL, NULL, NULL, '01a2c63d-f3e9-7d76-92d5-9f889694aae2', TRUE, NULL, NULL, '01a2c63d-f3e9-7d76-92d5-9f889694aae2', 'tracking');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63d-f382-7915-baae-f596b39e218b', '2026-12-30 10:17:58.907691+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63d-f333-7faf-a652-bb27e54196b9', '2026-12-30 10:17:59.690388+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63d-f39a-7294-a276-f5fd858ff6e5', '2026-12-30 10:17:59.183082+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63d-f3b8-79ee-9848-4580276d2b2d', '2026-12-30 10:17:59.201871+01');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c63d-f3e9-7d76-92d5-9f889694aae2', '2026-12-30 10:17:59.277152+01');
INSERT INTO outbox_inbox VALUES ('billing', 'reprocess:01a2c63d-f773-7637-b3e6-9c5a7166790d', '2026-12-30 10:17:59.690388+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.inbox.retention', '', 1209600000, 1798622277786, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.audit.retention', '', 31536000000, 1798622277786, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', '', 604800000, 1798622277786, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'orders', 604800000, 1798622277786, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622277786, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'shipments', 604800000, 1798622277786, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798622277786, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, 1, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox#shipments', 'order', 'copy', 1, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-30 10:17:58.24446+01', 'placed', '2026-12-30 10:17:58.24446+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 10:17:58.24446+01', 'shipped', '2026-12-30 10:17:58.24446+01');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-30 10:18:00.170693+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-30 10:18:00.170693+01', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 7;
