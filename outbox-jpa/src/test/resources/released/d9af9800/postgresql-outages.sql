-- Written by compatibility/data/record on 2026-12-31. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (1, '2026-12-31 17:15:39.840854+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-31 17:15:39.840854+01');
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-31 17:15:39.840854+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-31 17:15:39.840854+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-31 17:15:39.840854+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-31 17:15:39.840854+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-31 17:15:39.840854+01');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@shipping', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@mail', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@tracking', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 1, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 1, 4667811533847937457);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 1, 6438651145065174971);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 3, 2742072447548043370);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 3596292919762681920);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 8107307353968377337);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 334342646140751641);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 59594650823711118);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 3085192051825553339);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 6732161492318096967);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 2301694244989805531);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'hanging', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'diverted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'hanging', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'diverted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-1', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-1', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-2', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-2', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-3', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-3', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-4', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-4', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-5', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-5', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-6', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-6', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-8', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-8', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-9', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-9', 2, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 1, 7, '26166895-4758-33e9-9384-032bfcde12a7', 'order', 'hanging', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce2-dbdd-7b04-95b8-eedacb818132","ce.partitionkey":"hanging","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"hanging","ce.time":"2026-12-31T16:15:49.213834Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', '\x7b226964223a2268616e67696e67222c226e756d626572223a327d', '2026-12-31 17:15:49.750913+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 2, 10, '570b4ce8-506a-3d0a-9a41-9b1316ee197b', 'order', 'order-1', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-e049-79b2-a0f6-977fbf1d95dd","ce.partitionkey":"order-1","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-1","ce.time":"2026-12-31T16:15:50.345725Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d31222c226e756d626572223a317d', '2026-12-31 17:15:50.686672+01', 1, 'retry', '2026-12-31 17:48:07.036031+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 3, 8, 'd1ec35c8-5f87-3b6d-a2ef-cf361c12790a', 'order', 'diverted', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce2-dc9e-79eb-b742-29c83a206c65","ce.partitionkey":"diverted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"diverted","ce.time":"2026-12-31T16:15:49.412891Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', '\x7b226964223a226469766572746564222c226e756d626572223a327d', '2026-12-31 17:15:50.142231+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 12, 'b73b0a5d-2268-3be6-9730-74964afd8aa7', 'order', 'order-2', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-e278-7e18-a531-7e9dc2a87757","ce.partitionkey":"order-2","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-2","ce.time":"2026-12-31T16:15:50.904958Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d32222c226e756d626572223a317d', '2026-12-31 17:15:51.275979+01', 1, 'retry', '2026-12-31 17:50:22.960567+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 7, 14, 'b308b6b1-cd46-3322-b7a9-0ee4bd6005b2', 'order', 'order-3', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-e4d9-730c-a411-ec3f89df196a","ce.partitionkey":"order-3","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-3","ce.time":"2026-12-31T16:15:51.513296Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d33222c226e756d626572223a317d', '2026-12-31 17:15:51.824858+01', 1, 'retry', '2026-12-31 17:50:11.695719+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 16, '2b3be9d6-a8ff-3ac3-9035-346e78a761a6', 'order', 'order-4', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-e69b-71c8-bc22-d5373a8a2f1b","ce.partitionkey":"order-4","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-4","ce.time":"2026-12-31T16:15:51.963274Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d34222c226e756d626572223a317d', '2026-12-31 17:15:52.210471+01', 1, 'retry', '2026-12-31 17:54:13.497906+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 18, '5c094f52-3cc2-36be-a1fb-d54c320ed465', 'order', 'order-5', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-e9b0-7da5-912d-b945fdae271f","ce.partitionkey":"order-5","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-5","ce.time":"2026-12-31T16:15:52.752940Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d35222c226e756d626572223a317d', '2026-12-31 17:15:53.097796+01', 1, 'retry', '2026-12-31 18:08:01.990573+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 2, 28, '1184a299-3dff-3a2d-bbdf-a9acacfcbf11', 'order', 'order-1', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-f1f2-73d9-9329-ec374169fd43","ce.partitionkey":"order-1","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-1","ce.time":"2026-12-31T16:15:54.866327Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d31222c226e756d626572223a327d', '2026-12-31 17:15:55.197706+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 30, '839bfde2-1494-3001-8d51-f37f5ac63490', 'order', 'order-2', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-f38b-7c73-9330-a526c9cefca9","ce.partitionkey":"order-2","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-2","ce.time":"2026-12-31T16:15:55.275906Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d32222c226e756d626572223a327d', '2026-12-31 17:15:55.670614+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 7, 32, 'c759e91f-a651-3e76-b10f-7a158a55c622', 'order', 'order-3', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-f537-754b-8bda-1f0089a9ed13","ce.partitionkey":"order-3","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-3","ce.time":"2026-12-31T16:15:55.703424Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d33222c226e756d626572223a327d', '2026-12-31 17:15:55.982834+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 3, 20, '65b3f255-fd45-3ce6-9b4b-0888c7582f86', 'order', 'order-6', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-eb93-7781-83bc-f692583da2f2","ce.partitionkey":"order-6","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-6","ce.time":"2026-12-31T16:15:53.235605Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d36222c226e756d626572223a317d', '2026-12-31 17:15:53.605657+01', 1, 'retry', '2026-12-31 17:16:00.882535+01', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 0, 24, '9a9341d6-6068-38bd-aaee-237ffbedeeee', 'order', 'order-8', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-eee2-71c8-80ba-70d46f0d8420","ce.partitionkey":"order-8","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-8","ce.time":"2026-12-31T16:15:54.082211Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d38222c226e756d626572223a317d', '2026-12-31 17:15:54.298718+01', 1, 'retry', '2026-12-31 17:16:00.937373+01', 0, 'circuit-open', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 3, 38, 'b8b0b1a1-0489-3ed2-babc-f4743e9aa8d2', 'order', 'order-6', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-fabf-7d9c-b837-b80624e8cef6","ce.partitionkey":"order-6","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-6","ce.time":"2026-12-31T16:15:57.120012Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d36222c226e756d626572223a327d', '2026-12-31 17:15:57.565689+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 26, 'afe8e2f6-3162-3185-aa8a-3f7c2f163e74', 'order', 'order-9', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-f03b-7c2d-833e-dbe26cd8549c","ce.partitionkey":"order-9","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-9","ce.time":"2026-12-31T16:15:54.427916Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d39222c226e756d626572223a317d', '2026-12-31 17:15:54.743512+01', 1, 'running', '2026-12-31 17:16:19.046829+01', 0, 'running', 'It is next, and waits because its consumer''s calls are slow or failing.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 34, '33b63925-98e8-308a-818d-4713d3d29895', 'order', 'order-4', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-f6a1-7545-a604-06fc5297cbca","ce.partitionkey":"order-4","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-4","ce.time":"2026-12-31T16:15:56.065423Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d34222c226e756d626572223a327d', '2026-12-31 17:15:56.42839+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 1, 22, '30fb7b51-f35a-3a0a-a74f-672b6b6bbb6b', 'order', 'order-7', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-eddc-7806-9257-23d03f91f690","ce.partitionkey":"order-7","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-7","ce.time":"2026-12-31T16:15:53.820587Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d37222c226e756d626572223a317d', '2026-12-31 17:15:54.058043+01', 1, 'retry', '2026-12-31 17:16:01.183201+01', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 36, 'afa94ade-327d-3659-9a26-e202fb3af550', 'order', 'order-5', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-f851-7804-b330-24bbcf701321","ce.partitionkey":"order-5","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-5","ce.time":"2026-12-31T16:15:56.497632Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d35222c226e756d626572223a327d', '2026-12-31 17:15:57.046123+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 1, 40, '952303ac-4cc2-39e2-a28f-8e4327ad637c', 'order', 'order-7', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-fcfc-7340-b536-60cc4161b59c","ce.partitionkey":"order-7","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-7","ce.time":"2026-12-31T16:15:57.692449Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d37222c226e756d626572223a327d', '2026-12-31 17:15:58.030931+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 0, 42, 'b2aa0f62-0f05-3d76-93d7-1ff4cfbeb3f3', 'order', 'order-8', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-fea9-745b-b48f-2feb94d81902","ce.partitionkey":"order-8","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-8","ce.time":"2026-12-31T16:15:58.121375Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d38222c226e756d626572223a327d', '2026-12-31 17:15:58.445+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 44, '578cb40f-e95f-3a3c-ac9f-2af0845d87b1', 'order', 'order-9', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-008a-7359-89b0-3247bd6a6741","ce.partitionkey":"order-9","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-9","ce.time":"2026-12-31T16:15:58.602300Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', '\x7b226964223a226f726465722d39222c226e756d626572223a327d', '2026-12-31 17:15:58.897595+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 1, 2, 'ca6b184b-fc58-3667-8333-512be98657de', 'order', 'hanging', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce2-c278-71bc-b211-51f91c53a9f4","ce.partitionkey":"hanging","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"hanging","ce.time":"2026-12-31T16:15:42.748328Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', '\x7b226964223a2268616e67696e67222c226e756d626572223a317d', '2026-12-31 17:15:48.98367+01', 1, 'running', '2026-12-31 17:16:17.313067+01', 0, 'running', 'Its consumers are being called.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 3, 6, '0b392488-89dd-3176-96c8-a502b070a736', 'order', 'diverted', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce2-dc46-7c66-8785-1c80b1502d30","ce.partitionkey":"diverted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"diverted","ce.time":"2026-12-31T16:15:49.330434Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', '\x7b226964223a226469766572746564222c226e756d626572223a317d', '2026-12-31 17:15:49.74545+01', 1, 'running', '2026-12-31 17:16:18.167824+01', 0, 'running', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.track has been running for 8 s.', NULL, NULL);
INSERT INTO outbox_blocked VALUES ('shipments@tracking', 'order', 'hanging', 1, 'ca6b184b-fc58-3667-8333-512be98657de', 1, 0, TRUE, '2026-12-31 17:15:49.202529+01');
INSERT INTO outbox_blocked VALUES ('shipments@tracking', 'order', 'diverted', 3, '0b392488-89dd-3176-96c8-a502b070a736', 1, 0, TRUE, '2026-12-31 17:15:50.014861+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-1', 2, '570b4ce8-506a-3d0a-9a41-9b1316ee197b', 1, 0, TRUE, '2026-12-31 17:15:51.040212+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-2', 4, 'b73b0a5d-2268-3be6-9730-74964afd8aa7', 1, 0, TRUE, '2026-12-31 17:15:51.637448+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-3', 7, 'b308b6b1-cd46-3322-b7a9-0ee4bd6005b2', 1, 0, TRUE, '2026-12-31 17:15:52.151976+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-4', 6, '2b3be9d6-a8ff-3ac3-9035-346e78a761a6', 1, 0, TRUE, '2026-12-31 17:15:52.839309+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-5', 6, '5c094f52-3cc2-36be-a1fb-d54c320ed465', 1, 0, TRUE, '2026-12-31 17:15:53.32512+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-6', 3, '65b3f255-fd45-3ce6-9b4b-0888c7582f86', 1, 0, TRUE, '2026-12-31 17:15:53.750912+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-7', 1, '30fb7b51-f35a-3a0a-a74f-672b6b6bbb6b', 1, 0, TRUE, '2026-12-31 17:15:54.217118+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-8', 0, '9a9341d6-6068-38bd-aaee-237ffbedeeee', 1, 0, TRUE, '2026-12-31 17:15:54.48427+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-9', 4, 'afe8e2f6-3162-3185-aa8a-3f7c2f163e74', 1, 0, TRUE, '2026-12-31 17:15:54.929801+01');
INSERT INTO outbox_published VALUES ('shipments', 1, 1, '01a2cce2-c278-71bc-b211-51f91c53a9f4', 'order', 'hanging', 'shipped', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2268616e67696e67222c226e756d626572223a317d', '2026-12-31 17:15:42.748328+01', 1, '2026-12-31 17:15:49.119713+01');
INSERT INTO outbox_published VALUES ('shipments', 1, 3, '01a2cce2-dbdd-7b04-95b8-eedacb818132', 'order', 'hanging', 'shipped', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a2268616e67696e67222c226e756d626572223a327d', '2026-12-31 17:15:49.213834+01', 1, '2026-12-31 17:15:49.807351+01');
INSERT INTO outbox_published VALUES ('shipments', 3, 4, '01a2cce2-dc46-7c66-8785-1c80b1502d30', 'order', 'diverted', 'shipped', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226469766572746564222c226e756d626572223a317d', '2026-12-31 17:15:49.330434+01', 1, '2026-12-31 17:15:49.818158+01');
INSERT INTO outbox_published VALUES ('shipments', 3, 5, '01a2cce2-dc9e-79eb-b742-29c83a206c65', 'order', 'diverted', 'shipped', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226469766572746564222c226e756d626572223a327d', '2026-12-31 17:15:49.412891+01', 1, '2026-12-31 17:15:50.166568+01');
INSERT INTO outbox_published VALUES ('orders', 2, 9, '01a2cce2-e049-79b2-a0f6-977fbf1d95dd', 'order', 'order-1', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d31222c226e756d626572223a317d', '2026-12-31 17:15:50.345725+01', 1, '2026-12-31 17:15:50.794631+01');
INSERT INTO outbox_published VALUES ('orders', 4, 11, '01a2cce2-e278-7e18-a531-7e9dc2a87757', 'order', 'order-2', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d32222c226e756d626572223a317d', '2026-12-31 17:15:50.904958+01', 1, '2026-12-31 17:15:51.412295+01');
INSERT INTO outbox_published VALUES ('orders', 7, 13, '01a2cce2-e4d9-730c-a411-ec3f89df196a', 'order', 'order-3', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d33222c226e756d626572223a317d', '2026-12-31 17:15:51.513296+01', 1, '2026-12-31 17:15:51.934395+01');
INSERT INTO outbox_published VALUES ('orders', 6, 15, '01a2cce2-e69b-71c8-bc22-d5373a8a2f1b', 'order', 'order-4', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d34222c226e756d626572223a317d', '2026-12-31 17:15:51.963274+01', 1, '2026-12-31 17:15:52.298593+01');
INSERT INTO outbox_published VALUES ('orders', 6, 17, '01a2cce2-e9b0-7da5-912d-b945fdae271f', 'order', 'order-5', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d35222c226e756d626572223a317d', '2026-12-31 17:15:52.75294+01', 1, '2026-12-31 17:15:53.169629+01');
INSERT INTO outbox_published VALUES ('orders', 3, 19, '01a2cce2-eb93-7781-83bc-f692583da2f2', 'order', 'order-6', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d36222c226e756d626572223a317d', '2026-12-31 17:15:53.235605+01', 1, '2026-12-31 17:15:53.708648+01');
INSERT INTO outbox_published VALUES ('orders', 1, 21, '01a2cce2-eddc-7806-9257-23d03f91f690', 'order', 'order-7', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d37222c226e756d626572223a317d', '2026-12-31 17:15:53.820587+01', 1, '2026-12-31 17:15:54.065474+01');
INSERT INTO outbox_published VALUES ('orders', 0, 23, '01a2cce2-eee2-71c8-80ba-70d46f0d8420', 'order', 'order-8', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d38222c226e756d626572223a317d', '2026-12-31 17:15:54.082211+01', 1, '2026-12-31 17:15:54.354874+01');
INSERT INTO outbox_published VALUES ('orders', 4, 25, '01a2cce2-f03b-7c2d-833e-dbe26cd8549c', 'order', 'order-9', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d39222c226e756d626572223a317d', '2026-12-31 17:15:54.427916+01', 1, '2026-12-31 17:15:54.793257+01');
INSERT INTO outbox_published VALUES ('orders', 2, 27, '01a2cce2-f1f2-73d9-9329-ec374169fd43', 'order', 'order-1', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d31222c226e756d626572223a327d', '2026-12-31 17:15:54.866327+01', 1, '2026-12-31 17:15:55.233845+01');
INSERT INTO outbox_published VALUES ('orders', 4, 29, '01a2cce2-f38b-7c73-9330-a526c9cefca9', 'order', 'order-2', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d32222c226e756d626572223a327d', '2026-12-31 17:15:55.275906+01', 1, '2026-12-31 17:15:55.682761+01');
INSERT INTO outbox_published VALUES ('orders', 7, 31, '01a2cce2-f537-754b-8bda-1f0089a9ed13', 'order', 'order-3', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d33222c226e756d626572223a327d', '2026-12-31 17:15:55.703424+01', 1, '2026-12-31 17:15:56.005482+01');
INSERT INTO outbox_published VALUES ('orders', 6, 33, '01a2cce2-f6a1-7545-a604-06fc5297cbca', 'order', 'order-4', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d34222c226e756d626572223a327d', '2026-12-31 17:15:56.065423+01', 1, '2026-12-31 17:15:56.462627+01');
INSERT INTO outbox_published VALUES ('orders', 6, 35, '01a2cce2-f851-7804-b330-24bbcf701321', 'order', 'order-5', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d35222c226e756d626572223a327d', '2026-12-31 17:15:56.497632+01', 1, '2026-12-31 17:15:57.088847+01');
INSERT INTO outbox_published VALUES ('orders', 3, 37, '01a2cce2-fabf-7d9c-b837-b80624e8cef6', 'order', 'order-6', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d36222c226e756d626572223a327d', '2026-12-31 17:15:57.120012+01', 1, '2026-12-31 17:15:57.609613+01');
INSERT INTO outbox_published VALUES ('orders', 1, 39, '01a2cce2-fcfc-7340-b536-60cc4161b59c', 'order', 'order-7', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d37222c226e756d626572223a327d', '2026-12-31 17:15:57.692449+01', 1, '2026-12-31 17:15:58.068563+01');
INSERT INTO outbox_published VALUES ('orders', 0, 41, '01a2cce2-fea9-745b-b48f-2feb94d81902', 'order', 'order-8', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d38222c226e756d626572223a327d', '2026-12-31 17:15:58.121375+01', 1, '2026-12-31 17:15:58.459789+01');
INSERT INTO outbox_published VALUES ('orders', 4, 43, '01a2cce3-008a-7359-89b0-3247bd6a6741', 'order', 'order-9', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a226f726465722d39222c226e756d626572223a327d', '2026-12-31 17:15:58.6023+01', 1, '2026-12-31 17:15:58.929429+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce2-c278-71bc-b211-51f91c53a9f4', '2026-12-31 17:15:43.508471+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce2-dbdd-7b04-95b8-eedacb818132', '2026-12-31 17:15:49.418954+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce2-dc46-7c66-8785-1c80b1502d30', '2026-12-31 17:15:49.577423+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce2-dc9e-79eb-b742-29c83a206c65', '2026-12-31 17:15:49.993113+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-e049-79b2-a0f6-977fbf1d95dd', '2026-12-31 17:15:50.755135+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-e278-7e18-a531-7e9dc2a87757', '2026-12-31 17:15:51.33593+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-e4d9-730c-a411-ec3f89df196a', '2026-12-31 17:15:51.881148+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-e69b-71c8-bc22-d5373a8a2f1b', '2026-12-31 17:15:52.239666+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-e9b0-7da5-912d-b945fdae271f', '2026-12-31 17:15:53.129505+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-eb93-7781-83bc-f692583da2f2', '2026-12-31 17:15:53.653886+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-eddc-7806-9257-23d03f91f690', '2026-12-31 17:15:53.963981+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-eee2-71c8-80ba-70d46f0d8420', '2026-12-31 17:15:54.229909+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-f03b-7c2d-833e-dbe26cd8549c', '2026-12-31 17:15:54.602917+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-f1f2-73d9-9329-ec374169fd43', '2026-12-31 17:15:55.016657+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-f38b-7c73-9330-a526c9cefca9', '2026-12-31 17:15:55.455209+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-f537-754b-8bda-1f0089a9ed13', '2026-12-31 17:15:55.85224+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-f6a1-7545-a604-06fc5297cbca', '2026-12-31 17:15:56.237763+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-f851-7804-b330-24bbcf701321', '2026-12-31 17:15:56.768352+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-fabf-7d9c-b837-b80624e8cef6', '2026-12-31 17:15:57.379019+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-fcfc-7340-b536-60cc4161b59c', '2026-12-31 17:15:57.878683+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-fea9-745b-b48f-2feb94d81902', '2026-12-31 17:15:58.281222+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-008a-7359-89b0-3247bd6a6741', '2026-12-31 17:15:58.714347+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.inbox.retention', '', 1209600000, 1798733741162, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.audit.retention', '', 31536000000, 1798733741162, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', '', 604800000, 1798733741162, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', 'orders', 604800000, 1798733741162, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798733741162, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', 'shipments', 604800000, 1798733741162, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798733741162, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'hanging', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'diverted', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-1', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-2', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-3', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-4', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-5', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-6', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-7', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-8', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-9', 2, 1, '2026-12-31');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-31 17:15:43.042356+01', 'placed', '2026-12-31 17:15:43.042356+01');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-31 17:15:43.08345+01', 'placed', '2026-12-31 17:15:43.08345+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-31 17:15:43.105471+01', 'shipped', '2026-12-31 17:15:43.105471+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-31 17:15:43.13937+01', 'shipped', '2026-12-31 17:15:43.13937+01');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2026-12-31 17:15:41.748406+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, TRUE, '2026-12-31 17:15:41.748406+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-31 17:15:41.748406+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-31 17:15:41.748406+01', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 45;
