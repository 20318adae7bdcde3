-- Written by compatibility/data/record on 2026-12-31. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2026-12-31 16:17:55.553312');
INSERT INTO outbox_schema VALUES (2, '2026-12-31 16:17:55.794068');
INSERT INTO outbox_schema VALUES (3, '2026-12-31 16:17:56.343895');
INSERT INTO outbox_schema VALUES (4, '2026-12-31 16:17:56.372310');
INSERT INTO outbox_schema VALUES (5, '2026-12-31 16:17:56.606032');
INSERT INTO outbox_schema VALUES (6, '2026-12-31 16:17:57.128494');
INSERT INTO outbox_schema VALUES (7, '2026-12-31 16:17:57.871037');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@shipping', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@mail', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@tracking', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 9079261806488234044);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 6697483061039891961);
INSERT INTO outbox_shard VALUES ('orders', 3, 7024644052462633086);
INSERT INTO outbox_shard VALUES ('orders', 4, 457735331810504949);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 5668518753423980794);
INSERT INTO outbox_shard VALUES ('orders', 7, 292169222066431231);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 1143111489000440938);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 4740191971337411570);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 5822918993994170319);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 2467825070933014433);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 4614664824526611264);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 4668222887292931820);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 7857565338396641617);
INSERT INTO outbox_shard VALUES ('orders@shipping', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments', 1, 4618707661787767727);
INSERT INTO outbox_shard VALUES ('shipments', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments', 3, 6337327677583538565);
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
INSERT INTO outbox_shard VALUES ('shipments@tracking', 1, 2617824003986757874);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 3, 4211582504796941521);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-1', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-2', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-3', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-4', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-5', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-6', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-8', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-9', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-1', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-2', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-3', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-4', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-5', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-6', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-8', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-9', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'diverted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'hanging', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'diverted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'hanging', 2, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 2, 10, X'034b89f2de183b358cfd34b4f886dcc3', 'order', 'order-1', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-06bd-7fdd-859b-53a92354d9b8","ce.partitionkey":"order-1","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-1","ce.time":"2026-12-31T16:18:11.262142Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d31222c226e756d626572223a317d', '2026-12-31 16:18:11.997185', 1, 'retry', '2026-12-31 17:00:43.917434', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 36, X'05b7c4377dcc36819df30e7f379ebbf4', 'order', 'order-5', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-6155-787e-8865-536752551aa6","ce.partitionkey":"order-5","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-5","ce.time":"2026-12-31T16:18:34.453680Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d35222c226e756d626572223a327d', '2026-12-31 16:18:35.940169', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 1, 2, X'171f4d3ddae8310f91912d81184c2167', 'order', 'hanging', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce4-dee8-7533-8bac-106947851988","ce.partitionkey":"hanging","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"hanging","ce.time":"2026-12-31T16:18:01.064448Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a2268616e67696e67222c226e756d626572223a317d', '2026-12-31 16:18:07.957501', 1, 'running', '2026-12-31 16:19:08.753985', 0, 'running', 'Its consumers are being called.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 3, 38, X'1b8000686518373aac4dd42f15c1e621', 'order', 'order-6', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-6e73-79ae-9ce4-1550894b023e","ce.partitionkey":"order-6","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-6","ce.time":"2026-12-31T16:18:37.887036Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d36222c226e756d626572223a327d', '2026-12-31 16:18:40.134020', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 1, 6, X'3bc31f685da03739add2f3cb00d5a703', 'order', 'hanging', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce4-fb30-7429-9c4f-04f769b821d6","ce.partitionkey":"hanging","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"hanging","ce.time":"2026-12-31T16:18:08.309510Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a2268616e67696e67222c226e756d626572223a327d', '2026-12-31 16:18:09.147339', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 1, 22, X'4b37c77a02d538f2be6395c6bfd87587', 'order', 'order-7', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-234d-7664-9d74-ce914ce30b95","ce.partitionkey":"order-7","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-7","ce.time":"2026-12-31T16:18:18.573489Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d37222c226e756d626572223a317d', '2026-12-31 16:18:19.471334', 1, 'retry', '2026-12-31 16:18:58.193394', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 7, 14, X'5004c38aa42c3f969de6f8a8169970e3', 'order', 'order-3', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-1069-7f3a-ae76-00267a5cf9d0","ce.partitionkey":"order-3","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-3","ce.time":"2026-12-31T16:18:13.751515Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d33222c226e756d626572223a317d', '2026-12-31 16:18:14.227721', 1, 'retry', '2026-12-31 16:57:37.682858', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 30, X'5a099a8ada783d0683179e2133758856', 'order', 'order-2', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-438a-7ad6-973b-c7b2f2f5e32e","ce.partitionkey":"order-2","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-2","ce.time":"2026-12-31T16:18:26.826827Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d32222c226e756d626572223a327d', '2026-12-31 16:18:29.011212', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 2, 28, X'60442d7ae39d34ef9a35584873259e57', 'order', 'order-1', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-37a8-7026-931b-d7c5987d9add","ce.partitionkey":"order-1","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-1","ce.time":"2026-12-31T16:18:23.784142Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d31222c226e756d626572223a327d', '2026-12-31 16:18:25.356846', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 7, 32, X'744bc43135a13c5e869d4022a5fd283a', 'order', 'order-3', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-4e86-7fdf-9950-62a8e9f8c881","ce.partitionkey":"order-3","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-3","ce.time":"2026-12-31T16:18:29.639105Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d33222c226e756d626572223a327d', '2026-12-31 16:18:31.099835', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 26, X'7a7513c08f2a359e8a4aa4d47074df02', 'order', 'order-9', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-2e35-757b-a2c7-d22d51ce8dcc","ce.partitionkey":"order-9","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-9","ce.time":"2026-12-31T16:18:21.365441Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d39222c226e756d626572223a317d', '2026-12-31 16:18:22.748251', 1, 'retry', '2026-12-31 16:18:55.328718', 0, 'circuit-open', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 12, X'7bd32fadd8373673a718b3a6c7e6a3a2', 'order', 'order-2', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-0b51-765a-994c-0db266ddf978","ce.partitionkey":"order-2","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-2","ce.time":"2026-12-31T16:18:12.433484Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d32222c226e756d626572223a317d', '2026-12-31 16:18:13.303641', 1, 'retry', '2026-12-31 16:59:06.495561', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 0, 24, X'7ee33d6904fb3d648f88c4eeda3a54a7', 'order', 'order-8', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-285d-700d-b13d-d9d7bd25caf3","ce.partitionkey":"order-8","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-8","ce.time":"2026-12-31T16:18:19.869122Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d38222c226e756d626572223a317d', '2026-12-31 16:18:20.961717', 1, 'retry', '2026-12-31 16:18:56.185392', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 3, 20, X'84cb753d6d0239958d8073d1c7d33ef3', 'order', 'order-6', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-1f40-7046-9177-6daee3928d47","ce.partitionkey":"order-6","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-6","ce.time":"2026-12-31T16:18:17.536098Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d36222c226e756d626572223a317d', '2026-12-31 16:18:18.273412', 1, 'retry', '2026-12-31 16:18:57.530604', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 44, X'91e3357dbab93e63bc32e04def3b21da', 'order', 'order-9', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-9165-7b8b-a59a-df8260c95fe1","ce.partitionkey":"order-9","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-9","ce.time":"2026-12-31T16:18:46.757842Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d39222c226e756d626572223a327d', '2026-12-31 16:18:48.037517', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 16, X'b169d1aa2d953903b91e5430010620e4', 'order', 'order-4', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-142a-7a31-bf0e-69d6bd37dffa","ce.partitionkey":"order-4","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-4","ce.time":"2026-12-31T16:18:14.698729Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d34222c226e756d626572223a317d', '2026-12-31 16:18:15.645314', 1, 'retry', '2026-12-31 17:06:06.397214', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 0, 42, X'be0d37302d2b3bdeb920a98676c22e7e', 'order', 'order-8', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-86be-749c-9787-30a25893552d","ce.partitionkey":"order-8","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-8","ce.time":"2026-12-31T16:18:44.030446Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d38222c226e756d626572223a327d', '2026-12-31 16:18:45.885669', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 3, 7, X'c33d9f28e83c3e569a90d967ac50942c', 'order', 'diverted', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce4-fbef-73dc-ab77-7498212ad4a5","ce.partitionkey":"diverted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"diverted","ce.time":"2026-12-31T16:18:08.500796Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a226469766572746564222c226e756d626572223a317d', '2026-12-31 16:18:10.080618', 1, 'running', '2026-12-31 16:19:08.897839', 0, 'running', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.track has been running for 38 s.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 18, X'cd3d30ba8cac3e169565aeff281e91a7', 'order', 'order-5', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-1932-7ed7-9e27-12858f120156","ce.partitionkey":"order-5","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-5","ce.time":"2026-12-31T16:18:15.987066Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d35222c226e756d626572223a317d', '2026-12-31 16:18:17.194525', 1, 'retry', '2026-12-31 17:16:15.945541', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 34, X'e7ef164f85873d6ca396d7801eae48e8', 'order', 'order-4', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-57a6-7294-8a3a-d41781a8d4cd","ce.partitionkey":"order-4","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-4","ce.time":"2026-12-31T16:18:31.974245Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d34222c226e756d626572223a327d', '2026-12-31 16:18:33.442276', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 3, 8, X'e8cdb02a125f3e98a18c516c4f759038', 'order', 'diverted', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce4-fc64-7ccf-9435-e44deb11b9ae","ce.partitionkey":"diverted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"diverted","ce.time":"2026-12-31T16:18:08.612924Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a226469766572746564222c226e756d626572223a327d', '2026-12-31 16:18:10.966446', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 1, 40, X'f2b8f8156ee9322ea7bfcecbe24eb17f', 'order', 'order-7', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce5-7e13-7177-9f2f-3a6e0339736e","ce.partitionkey":"order-7","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-7","ce.time":"2026-12-31T16:18:41.811207Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d37222c226e756d626572223a327d', '2026-12-31 16:18:43.615933', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-1', 2, X'034b89f2de183b358cfd34b4f886dcc3', 1, 0, TRUE, '2026-12-31 16:18:12.848426');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-2', 4, X'7bd32fadd8373673a718b3a6c7e6a3a2', 1, 0, TRUE, '2026-12-31 16:18:13.888721');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-3', 7, X'5004c38aa42c3f969de6f8a8169970e3', 1, 0, TRUE, '2026-12-31 16:18:15.053068');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-4', 6, X'b169d1aa2d953903b91e5430010620e4', 1, 0, TRUE, '2026-12-31 16:18:16.255415');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-5', 6, X'cd3d30ba8cac3e169565aeff281e91a7', 1, 0, TRUE, '2026-12-31 16:18:17.724285');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-6', 3, X'84cb753d6d0239958d8073d1c7d33ef3', 1, 0, TRUE, '2026-12-31 16:18:18.789090');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-7', 1, X'4b37c77a02d538f2be6395c6bfd87587', 1, 0, TRUE, '2026-12-31 16:18:20.196088');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-8', 0, X'7ee33d6904fb3d648f88c4eeda3a54a7', 1, 0, TRUE, '2026-12-31 16:18:21.785120');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-9', 4, X'7a7513c08f2a359e8a4aa4d47074df02', 1, 0, TRUE, '2026-12-31 16:18:24.125580');
INSERT INTO outbox_blocked VALUES ('shipments@tracking', 'order', 'diverted', 3, X'c33d9f28e83c3e569a90d967ac50942c', 1, 0, TRUE, '2026-12-31 16:18:10.432291');
INSERT INTO outbox_blocked VALUES ('shipments@tracking', 'order', 'hanging', 1, X'171f4d3ddae8310f91912d81184c2167', 1, 0, TRUE, '2026-12-31 16:18:08.361638');
INSERT INTO outbox_published VALUES ('shipments', 1, 1, X'01a2cce4dee875338bac106947851988', 'order', 'hanging', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2268616e67696e67222c226e756d626572223a317d', '2026-12-31 16:18:01.064448', 1, '2026-12-31 16:18:08.185622');
INSERT INTO outbox_published VALUES ('shipments', 1, 3, X'01a2cce4fb3074299c4f04f769b821d6', 'order', 'hanging', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2268616e67696e67222c226e756d626572223a327d', '2026-12-31 16:18:08.309510', 1, '2026-12-31 16:18:09.284987');
INSERT INTO outbox_published VALUES ('shipments', 3, 4, X'01a2cce4fbef73dcab777498212ad4a5', 'order', 'diverted', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226469766572746564222c226e756d626572223a317d', '2026-12-31 16:18:08.500796', 1, '2026-12-31 16:18:10.257685');
INSERT INTO outbox_published VALUES ('shipments', 3, 5, X'01a2cce4fc647ccf9435e44deb11b9ae', 'order', 'diverted', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226469766572746564222c226e756d626572223a327d', '2026-12-31 16:18:08.612924', 1, '2026-12-31 16:18:11.042963');
INSERT INTO outbox_published VALUES ('orders', 2, 9, X'01a2cce506bd7fdd859b53a92354d9b8', 'order', 'order-1', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d31222c226e756d626572223a317d', '2026-12-31 16:18:11.262142', 1, '2026-12-31 16:18:12.362964');
INSERT INTO outbox_published VALUES ('orders', 4, 11, X'01a2cce50b51765a994c0db266ddf978', 'order', 'order-2', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d32222c226e756d626572223a317d', '2026-12-31 16:18:12.433484', 1, '2026-12-31 16:18:13.572327');
INSERT INTO outbox_published VALUES ('orders', 7, 13, X'01a2cce510697f3aae7600267a5cf9d0', 'order', 'order-3', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d33222c226e756d626572223a317d', '2026-12-31 16:18:13.751515', 1, '2026-12-31 16:18:14.508197');
INSERT INTO outbox_published VALUES ('orders', 6, 15, X'01a2cce5142a7a31bf0e69d6bd37dffa', 'order', 'order-4', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d34222c226e756d626572223a317d', '2026-12-31 16:18:14.698729', 1, '2026-12-31 16:18:15.823684');
INSERT INTO outbox_published VALUES ('orders', 6, 17, X'01a2cce519327ed79e2712858f120156', 'order', 'order-5', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d35222c226e756d626572223a317d', '2026-12-31 16:18:15.987066', 1, '2026-12-31 16:18:17.436262');
INSERT INTO outbox_published VALUES ('orders', 3, 19, X'01a2cce51f40704691776daee3928d47', 'order', 'order-6', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d36222c226e756d626572223a317d', '2026-12-31 16:18:17.536098', 1, '2026-12-31 16:18:18.366083');
INSERT INTO outbox_published VALUES ('orders', 1, 21, X'01a2cce5234d76649d74ce914ce30b95', 'order', 'order-7', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d37222c226e756d626572223a317d', '2026-12-31 16:18:18.573489', 1, '2026-12-31 16:18:19.721080');
INSERT INTO outbox_published VALUES ('orders', 0, 23, X'01a2cce5285d700db13dd9d7bd25caf3', 'order', 'order-8', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d38222c226e756d626572223a317d', '2026-12-31 16:18:19.869122', 1, '2026-12-31 16:18:21.210282');
INSERT INTO outbox_published VALUES ('orders', 4, 25, X'01a2cce52e35757ba2c7d22d51ce8dcc', 'order', 'order-9', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d39222c226e756d626572223a317d', '2026-12-31 16:18:21.365441', 1, '2026-12-31 16:18:23.558556');
INSERT INTO outbox_published VALUES ('orders', 2, 27, X'01a2cce537a87026931bd7c5987d9add', 'order', 'order-1', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d31222c226e756d626572223a327d', '2026-12-31 16:18:23.784142', 1, '2026-12-31 16:18:26.496629');
INSERT INTO outbox_published VALUES ('orders', 4, 29, X'01a2cce5438a7ad6973bc7b2f2f5e32e', 'order', 'order-2', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d32222c226e756d626572223a327d', '2026-12-31 16:18:26.826827', 1, '2026-12-31 16:18:29.489933');
INSERT INTO outbox_published VALUES ('orders', 7, 31, X'01a2cce54e867fdf995062a8e9f8c881', 'order', 'order-3', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d33222c226e756d626572223a327d', '2026-12-31 16:18:29.639105', 1, '2026-12-31 16:18:31.637916');
INSERT INTO outbox_published VALUES ('orders', 6, 33, X'01a2cce557a672948a3ad41781a8d4cd', 'order', 'order-4', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d34222c226e756d626572223a327d', '2026-12-31 16:18:31.974245', 1, '2026-12-31 16:18:34.129623');
INSERT INTO outbox_published VALUES ('orders', 6, 35, X'01a2cce56155787e8865536752551aa6', 'order', 'order-5', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d35222c226e756d626572223a327d', '2026-12-31 16:18:34.453680', 1, '2026-12-31 16:18:37.379354');
INSERT INTO outbox_published VALUES ('orders', 3, 37, X'01a2cce56e7379ae9ce41550894b023e', 'order', 'order-6', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d36222c226e756d626572223a327d', '2026-12-31 16:18:37.887036', 1, '2026-12-31 16:18:41.348304');
INSERT INTO outbox_published VALUES ('orders', 1, 39, X'01a2cce57e1371779f2f3a6e0339736e', 'order', 'order-7', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d37222c226e756d626572223a327d', '2026-12-31 16:18:41.811207', 1, '2026-12-31 16:18:43.705445');
INSERT INTO outbox_published VALUES ('orders', 0, 41, X'01a2cce586be749c978730a25893552d', 'order', 'order-8', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d38222c226e756d626572223a327d', '2026-12-31 16:18:44.030446', 1, '2026-12-31 16:18:46.528458');
INSERT INTO outbox_published VALUES ('orders', 4, 43, X'01a2cce591657b8ba59adf8260c95fe1', 'order', 'order-9', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d39222c226e756d626572223a327d', '2026-12-31 16:18:46.757842', 1, '2026-12-31 16:18:48.157410');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce4-dee8-7533-8bac-106947851988', '2026-12-31 16:18:02.545433');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce4-fb30-7429-9c4f-04f769b821d6', '2026-12-31 16:18:08.687104');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce4-fbef-73dc-ab77-7498212ad4a5', '2026-12-31 16:18:09.944154');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce4-fc64-7ccf-9435-e44deb11b9ae', '2026-12-31 16:18:10.592994');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-06bd-7fdd-859b-53a92354d9b8', '2026-12-31 16:18:12.254688');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-0b51-765a-994c-0db266ddf978', '2026-12-31 16:18:13.445867');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-1069-7f3a-ae76-00267a5cf9d0', '2026-12-31 16:18:14.385982');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-142a-7a31-bf0e-69d6bd37dffa', '2026-12-31 16:18:15.332233');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-1932-7ed7-9e27-12858f120156', '2026-12-31 16:18:16.644434');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-1f40-7046-9177-6daee3928d47', '2026-12-31 16:18:17.936877');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-234d-7664-9d74-ce914ce30b95', '2026-12-31 16:18:19.206731');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-285d-700d-b13d-d9d7bd25caf3', '2026-12-31 16:18:20.389308');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-2e35-757b-a2c7-d22d51ce8dcc', '2026-12-31 16:18:22.081433');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-37a8-7026-931b-d7c5987d9add', '2026-12-31 16:18:24.612275');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-438a-7ad6-973b-c7b2f2f5e32e', '2026-12-31 16:18:28.008165');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-4e86-7fdf-9950-62a8e9f8c881', '2026-12-31 16:18:30.277810');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-57a6-7294-8a3a-d41781a8d4cd', '2026-12-31 16:18:32.644319');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-6155-787e-8865-536752551aa6', '2026-12-31 16:18:35.260398');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-6e73-79ae-9ce4-1550894b023e', '2026-12-31 16:18:39.008311');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-7e13-7177-9f2f-3a6e0339736e', '2026-12-31 16:18:42.926882');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-86be-749c-9787-30a25893552d', '2026-12-31 16:18:45.138876');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce5-9165-7b8b-a59a-df8260c95fe1', '2026-12-31 16:18:47.362101');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798733878953, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798733878953, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.audit.retention', '', 31536000000, 1798733878953, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.inbox.retention', '', 1209600000, 1798733878953, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', '', 604800000, 1798733878953, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', 'orders', 604800000, 1798733878953, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', 'shipments', 604800000, 1798733878953, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'diverted', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'hanging', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-1', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-2', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-3', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-4', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-5', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-6', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-7', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-8', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-9', 2, 1, '2026-12-31');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-31 16:18:01.198584', 'placed', '2026-12-31 16:18:01.198584');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-31 16:18:01.281577', 'placed', '2026-12-31 16:18:01.281577');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-31 16:18:01.345491', 'shipped', '2026-12-31 16:18:01.345491');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-31 16:18:01.372576', 'shipped', '2026-12-31 16:18:01.372576');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2026-12-31 16:17:59.443842', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, TRUE, '2026-12-31 16:17:59.443842', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-31 16:17:59.443842', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-31 16:17:59.443842', NULL, NULL, NULL);
