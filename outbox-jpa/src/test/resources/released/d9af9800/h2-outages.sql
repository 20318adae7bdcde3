-- Written by compatibility/data/record on 2026-12-31. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2026-12-31 17:14:52.565685+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-31 17:14:52.644556+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-31 17:14:52.796716+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-31 17:14:52.796716+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-31 17:14:52.925901+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-31 17:14:53.160841+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-31 17:14:53.50801+01');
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
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 7522313758741734569);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 8801017807053711272);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 841796247598852846);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 2376176723448909964);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 2995996310672176780);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 1343610078531917139);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 2957317409701735049);
INSERT INTO outbox_shard VALUES ('orders@shipping', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments', 1, 8456083366533142988);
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
INSERT INTO outbox_shard VALUES ('shipments@tracking', 1, 6937115376638299324);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 3, 2838500519947251129);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 7, 0);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'hanging', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'hanging', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'diverted', 2, NULL, NULL);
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
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 1, 2, 'b8a599f8-2a6a-3aa3-9a93-a4710b71d2ff', 'order', 'hanging', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce2-1cde-724f-93b4-da5c7d9f8486","ce.partitionkey":"hanging","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"hanging","ce.time":"2026-12-31T16:15:00.318784Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a2268616e67696e67222c226e756d626572223a317d', '2026-12-31 16:15:10.270545+00', 1, 'running', '2026-12-31 17:15:38.727626+01', 0, 'running', 'Its consumers are being called.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 3, 6, '1fdad1c4-12e1-34ae-8057-b16ce320ce9e', 'order', 'diverted', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce2-4559-78bc-815d-798ba2dd09da","ce.partitionkey":"diverted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"diverted","ce.time":"2026-12-31T16:15:10.681647Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a226469766572746564222c226e756d626572223a317d', '2026-12-31 16:15:10.953973+00', 1, 'running', '2026-12-31 17:15:39.226885+01', 0, 'running', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.track has been running for 8 s.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 1, 7, 'ba7a7ff1-30a4-3c47-8f7f-6df752a291ab', 'order', 'hanging', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce2-450c-79c6-84d6-3a63a6ae8336","ce.partitionkey":"hanging","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"hanging","ce.time":"2026-12-31T16:15:10.604794Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a2268616e67696e67222c226e756d626572223a327d', '2026-12-31 16:15:11.264514+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 3, 8, '3b41677e-d798-38aa-9678-ceef99ece9ab', 'order', 'diverted', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce2-45b1-7428-898b-0e5e12b7c7f7","ce.partitionkey":"diverted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"diverted","ce.time":"2026-12-31T16:15:10.769375Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a226469766572746564222c226e756d626572223a327d', '2026-12-31 16:15:11.42354+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 2, 10, '5ad73563-d4f3-3203-b8ca-67d6969f4ef4', 'order', 'order-1', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-4948-775a-83d2-0364caa51b49","ce.partitionkey":"order-1","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-1","ce.time":"2026-12-31T16:15:11.688662Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d31222c226e756d626572223a317d', '2026-12-31 16:15:12.120095+00', 1, 'retry', '2026-12-31 17:55:10.542282+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 12, 'a20f356c-39a2-3155-aace-f5c011d1d4e0', 'order', 'order-2', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-4c12-73ed-956d-854e65e95ab4","ce.partitionkey":"order-2","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-2","ce.time":"2026-12-31T16:15:12.402379Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d32222c226e756d626572223a317d', '2026-12-31 16:15:12.897993+00', 1, 'retry', '2026-12-31 18:12:50.306105+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 7, 14, '77d99ebb-38c4-3450-8b9c-27feb0f8c6ec', 'order', 'order-3', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-4ec6-72cd-ad46-c6d615eaafa4","ce.partitionkey":"order-3","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-3","ce.time":"2026-12-31T16:15:13.094329Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d33222c226e756d626572223a317d', '2026-12-31 16:15:13.406355+00', 1, 'retry', '2026-12-31 18:09:22.832008+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 16, 'd5dcd7d8-8693-395f-8195-0a57b5b9ff22', 'order', 'order-4', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-50c5-7bcb-8652-f17819ab3cfc","ce.partitionkey":"order-4","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-4","ce.time":"2026-12-31T16:15:13.610304Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d34222c226e756d626572223a317d', '2026-12-31 16:15:13.898135+00', 1, 'retry', '2026-12-31 17:55:08.989267+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 18, 'c3449748-3f5e-3006-ae8b-4ac1086bbdcf', 'order', 'order-5', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-526f-71f6-9911-8405745ba822","ce.partitionkey":"order-5","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-5","ce.time":"2026-12-31T16:15:14.031220Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d35222c226e756d626572223a317d', '2026-12-31 16:15:14.22765+00', 1, 'retry', '2026-12-31 18:03:24.870438+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 3, 20, '53fff2d5-2297-3c9f-92f4-7610d7f7eb16', 'order', 'order-6', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-53fc-7810-9533-d0e5f0b10601","ce.partitionkey":"order-6","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-6","ce.time":"2026-12-31T16:15:14.428674Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d36222c226e756d626572223a317d', '2026-12-31 16:15:14.641035+00', 1, 'retry', '2026-12-31 17:15:21.903857+01', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 1, 22, 'b279dd2c-c502-3c6d-b9c3-089192ef6046', 'order', 'order-7', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-5582-75f8-9f4d-676c5f2e2851","ce.partitionkey":"order-7","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-7","ce.time":"2026-12-31T16:15:14.818485Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d37222c226e756d626572223a317d', '2026-12-31 16:15:15.021312+00', 1, 'retry', '2026-12-31 17:15:22.089017+01', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 0, 24, '50a4c6ae-d8de-3bd7-9501-c77223fbf4d0', 'order', 'order-8', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-569c-7cbd-bf06-9611f1bb0e88","ce.partitionkey":"order-8","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-8","ce.time":"2026-12-31T16:15:15.100983Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d38222c226e756d626572223a317d', '2026-12-31 16:15:15.313803+00', 1, 'retry', '2026-12-31 17:15:21.738327+01', 0, 'circuit-open', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 26, '765972d3-c008-3c72-9df0-132726181328', 'order', 'order-9', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-57b5-7e5d-98e1-c9365e9e6b04","ce.partitionkey":"order-9","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-9","ce.time":"2026-12-31T16:15:15.381991Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d39222c226e756d626572223a317d', '2026-12-31 16:15:15.669392+00', 1, 'running', '2026-12-31 17:15:38.069475+01', 0, 'running', 'It is next, and waits because its consumer''s calls are slow or failing.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 2, 28, 'f2833945-4cc8-30f9-848f-2bee5020b4b0', 'order', 'order-1', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-592d-78af-97b4-47bfc59fc69a","ce.partitionkey":"order-1","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-1","ce.time":"2026-12-31T16:15:15.757632Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d31222c226e756d626572223a327d', '2026-12-31 16:15:16.080954+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 30, 'ee399e66-7e30-3c54-af27-562cb7dd4076', 'order', 'order-2', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-5ad8-73bb-845e-cbff7ce28b08","ce.partitionkey":"order-2","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-2","ce.time":"2026-12-31T16:15:16.184390Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d32222c226e756d626572223a327d', '2026-12-31 16:15:16.424969+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 7, 32, '3d6ee262-a803-36b9-9b69-368fbee1e31a', 'order', 'order-3', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-5c5f-7dda-b625-8259fe0ffdbb","ce.partitionkey":"order-3","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-3","ce.time":"2026-12-31T16:15:16.575975Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d33222c226e756d626572223a327d', '2026-12-31 16:15:17.044318+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 36, '58028f48-75cb-3ac0-894b-0943aedaff0f', 'order', 'order-5', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-5fac-79c5-aced-6dc333b2116b","ce.partitionkey":"order-5","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-5","ce.time":"2026-12-31T16:15:17.420698Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d35222c226e756d626572223a327d', '2026-12-31 16:15:17.713964+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 34, '8d919bc6-ae6d-329e-be64-86d1ed47e94c', 'order', 'order-4', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-5e8f-7dc7-9893-a015ea549c7c","ce.partitionkey":"order-4","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-4","ce.time":"2026-12-31T16:15:17.136017Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d34222c226e756d626572223a327d', '2026-12-31 16:15:17.371452+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 3, 38, '5ee997d5-bd74-356d-8a52-218edc91e0c0', 'order', 'order-6', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-615f-71f0-a1d1-81c69465edec","ce.partitionkey":"order-6","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-6","ce.time":"2026-12-31T16:15:17.880340Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d36222c226e756d626572223a327d', '2026-12-31 16:15:18.227576+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 1, 40, '939af4ba-e463-3606-9f7d-23c4e705e13b', 'order', 'order-7', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-6303-7d0e-ab6c-88d6ce827d80","ce.partitionkey":"order-7","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-7","ce.time":"2026-12-31T16:15:18.275958Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d37222c226e756d626572223a327d', '2026-12-31 16:15:18.613951+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 0, 42, 'b23e9956-e7ed-3c6a-b524-47f6098623e3', 'order', 'order-8', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-6499-7cfd-a284-92db9c68a673","ce.partitionkey":"order-8","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-8","ce.time":"2026-12-31T16:15:18.681918Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d38222c226e756d626572223a327d', '2026-12-31 16:15:18.929282+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 44, '4e0dbfc8-ccca-339b-99d3-2ed56486ed0b', 'order', 'order-9', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce2-65ec-7393-b9a7-0b052f7aed57","ce.partitionkey":"order-9","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-9","ce.time":"2026-12-31T16:15:19.020391Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d39222c226e756d626572223a327d', '2026-12-31 16:15:19.346602+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('shipments@tracking', 'order', 'hanging', 1, 'b8a599f8-2a6a-3aa3-9a93-a4710b71d2ff', 1, 0, TRUE, '2026-12-31 17:15:10.3374+01');
INSERT INTO outbox_blocked VALUES ('shipments@tracking', 'order', 'diverted', 3, '1fdad1c4-12e1-34ae-8057-b16ce320ce9e', 1, 0, TRUE, '2026-12-31 17:15:10.977085+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-1', 2, '5ad73563-d4f3-3203-b8ca-67d6969f4ef4', 1, 0, TRUE, '2026-12-31 17:15:12.171282+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-2', 4, 'a20f356c-39a2-3155-aace-f5c011d1d4e0', 1, 0, TRUE, '2026-12-31 17:15:12.944105+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-3', 7, '77d99ebb-38c4-3450-8b9c-27feb0f8c6ec', 1, 0, TRUE, '2026-12-31 17:15:13.434008+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-4', 6, 'd5dcd7d8-8693-395f-8195-0a57b5b9ff22', 1, 0, TRUE, '2026-12-31 17:15:13.917267+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-5', 6, 'c3449748-3f5e-3006-ae8b-4ac1086bbdcf', 1, 0, TRUE, '2026-12-31 17:15:14.248438+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-6', 3, '53fff2d5-2297-3c9f-92f4-7610d7f7eb16', 1, 0, TRUE, '2026-12-31 17:15:14.648737+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-7', 1, 'b279dd2c-c502-3c6d-b9c3-089192ef6046', 1, 0, TRUE, '2026-12-31 17:15:15.051086+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-8', 0, '50a4c6ae-d8de-3bd7-9501-c77223fbf4d0', 1, 0, TRUE, '2026-12-31 17:15:15.326297+01');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-9', 4, '765972d3-c008-3c72-9df0-132726181328', 1, 0, TRUE, '2026-12-31 17:15:15.711802+01');
INSERT INTO outbox_published VALUES ('shipments', 1, 1, '01a2cce2-1cde-724f-93b4-da5c7d9f8486', 'order', 'hanging', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2268616e67696e67222c226e756d626572223a317d', '2026-12-31 16:15:00.318784+00', 1, '2026-12-31 17:15:10.555392+01');
INSERT INTO outbox_published VALUES ('shipments', 3, 4, '01a2cce2-4559-78bc-815d-798ba2dd09da', 'order', 'diverted', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226469766572746564222c226e756d626572223a317d', '2026-12-31 16:15:10.681647+00', 1, '2026-12-31 17:15:10.753578+01');
INSERT INTO outbox_published VALUES ('shipments', 1, 3, '01a2cce2-450c-79c6-84d6-3a63a6ae8336', 'order', 'hanging', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2268616e67696e67222c226e756d626572223a327d', '2026-12-31 16:15:10.604794+00', 1, '2026-12-31 17:15:10.751568+01');
INSERT INTO outbox_published VALUES ('shipments', 3, 5, '01a2cce2-45b1-7428-898b-0e5e12b7c7f7', 'order', 'diverted', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226469766572746564222c226e756d626572223a327d', '2026-12-31 16:15:10.769375+00', 1, '2026-12-31 17:15:11.079904+01');
INSERT INTO outbox_published VALUES ('orders', 2, 9, '01a2cce2-4948-775a-83d2-0364caa51b49', 'order', 'order-1', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d31222c226e756d626572223a317d', '2026-12-31 16:15:11.688662+00', 1, '2026-12-31 17:15:11.798585+01');
INSERT INTO outbox_published VALUES ('orders', 4, 11, '01a2cce2-4c12-73ed-956d-854e65e95ab4', 'order', 'order-2', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d32222c226e756d626572223a317d', '2026-12-31 16:15:12.402379+00', 1, '2026-12-31 17:15:12.557673+01');
INSERT INTO outbox_published VALUES ('orders', 7, 13, '01a2cce2-4ec6-72cd-ad46-c6d615eaafa4', 'order', 'order-3', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d33222c226e756d626572223a317d', '2026-12-31 16:15:13.094329+00', 1, '2026-12-31 17:15:13.225824+01');
INSERT INTO outbox_published VALUES ('orders', 6, 15, '01a2cce2-50c5-7bcb-8652-f17819ab3cfc', 'order', 'order-4', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d34222c226e756d626572223a317d', '2026-12-31 16:15:13.610304+00', 1, '2026-12-31 17:15:13.774459+01');
INSERT INTO outbox_published VALUES ('orders', 6, 17, '01a2cce2-526f-71f6-9911-8405745ba822', 'order', 'order-5', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d35222c226e756d626572223a317d', '2026-12-31 16:15:14.03122+00', 1, '2026-12-31 17:15:14.13351+01');
INSERT INTO outbox_published VALUES ('orders', 3, 19, '01a2cce2-53fc-7810-9533-d0e5f0b10601', 'order', 'order-6', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d36222c226e756d626572223a317d', '2026-12-31 16:15:14.428674+00', 1, '2026-12-31 17:15:14.517145+01');
INSERT INTO outbox_published VALUES ('orders', 1, 21, '01a2cce2-5582-75f8-9f4d-676c5f2e2851', 'order', 'order-7', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d37222c226e756d626572223a317d', '2026-12-31 16:15:14.818485+00', 1, '2026-12-31 17:15:14.884959+01');
INSERT INTO outbox_published VALUES ('orders', 0, 23, '01a2cce2-569c-7cbd-bf06-9611f1bb0e88', 'order', 'order-8', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d38222c226e756d626572223a317d', '2026-12-31 16:15:15.100983+00', 1, '2026-12-31 17:15:15.192662+01');
INSERT INTO outbox_published VALUES ('orders', 4, 25, '01a2cce2-57b5-7e5d-98e1-c9365e9e6b04', 'order', 'order-9', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d39222c226e756d626572223a317d', '2026-12-31 16:15:15.381991+00', 1, '2026-12-31 17:15:15.491129+01');
INSERT INTO outbox_published VALUES ('orders', 2, 27, '01a2cce2-592d-78af-97b4-47bfc59fc69a', 'order', 'order-1', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d31222c226e756d626572223a327d', '2026-12-31 16:15:15.757632+00', 1, '2026-12-31 17:15:15.854247+01');
INSERT INTO outbox_published VALUES ('orders', 4, 29, '01a2cce2-5ad8-73bb-845e-cbff7ce28b08', 'order', 'order-2', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d32222c226e756d626572223a327d', '2026-12-31 16:15:16.18439+00', 1, '2026-12-31 17:15:16.249119+01');
INSERT INTO outbox_published VALUES ('orders', 7, 31, '01a2cce2-5c5f-7dda-b625-8259fe0ffdbb', 'order', 'order-3', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d33222c226e756d626572223a327d', '2026-12-31 16:15:16.575975+00', 1, '2026-12-31 17:15:16.734122+01');
INSERT INTO outbox_published VALUES ('orders', 6, 33, '01a2cce2-5e8f-7dc7-9893-a015ea549c7c', 'order', 'order-4', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d34222c226e756d626572223a327d', '2026-12-31 16:15:17.136017+00', 1, '2026-12-31 17:15:17.267033+01');
INSERT INTO outbox_published VALUES ('orders', 6, 35, '01a2cce2-5fac-79c5-aced-6dc333b2116b', 'order', 'order-5', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d35222c226e756d626572223a327d', '2026-12-31 16:15:17.420698+00', 1, '2026-12-31 17:15:17.519438+01');
INSERT INTO outbox_published VALUES ('orders', 3, 37, '01a2cce2-615f-71f0-a1d1-81c69465edec', 'order', 'order-6', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d36222c226e756d626572223a327d', '2026-12-31 16:15:17.88034+00', 1, '2026-12-31 17:15:18.054924+01');
INSERT INTO outbox_published VALUES ('orders', 1, 39, '01a2cce2-6303-7d0e-ab6c-88d6ce827d80', 'order', 'order-7', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d37222c226e756d626572223a327d', '2026-12-31 16:15:18.275958+00', 1, '2026-12-31 17:15:18.504989+01');
INSERT INTO outbox_published VALUES ('orders', 0, 41, '01a2cce2-6499-7cfd-a284-92db9c68a673', 'order', 'order-8', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d38222c226e756d626572223a327d', '2026-12-31 16:15:18.681918+00', 1, '2026-12-31 17:15:18.824551+01');
INSERT INTO outbox_published VALUES ('orders', 4, 43, '01a2cce2-65ec-7393-b9a7-0b052f7aed57', 'order', 'order-9', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d39222c226e756d626572223a327d', '2026-12-31 16:15:19.020391+00', 1, '2026-12-31 17:15:19.158667+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce2-1cde-724f-93b4-da5c7d9f8486', '2026-12-31 17:15:03.652675+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce2-4559-78bc-815d-798ba2dd09da', '2026-12-31 17:15:10.833808+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce2-450c-79c6-84d6-3a63a6ae8336', '2026-12-31 17:15:10.890081+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce2-45b1-7428-898b-0e5e12b7c7f7', '2026-12-31 17:15:11.207571+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-4948-775a-83d2-0364caa51b49', '2026-12-31 17:15:12.269866+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-4c12-73ed-956d-854e65e95ab4', '2026-12-31 17:15:12.971616+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-4ec6-72cd-ad46-c6d615eaafa4', '2026-12-31 17:15:13.443837+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-50c5-7bcb-8652-f17819ab3cfc', '2026-12-31 17:15:13.937277+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-526f-71f6-9911-8405745ba822', '2026-12-31 17:15:14.258525+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-53fc-7810-9533-d0e5f0b10601', '2026-12-31 17:15:14.713291+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-5582-75f8-9f4d-676c5f2e2851', '2026-12-31 17:15:14.937841+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-569c-7cbd-bf06-9611f1bb0e88', '2026-12-31 17:15:15.253435+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-57b5-7e5d-98e1-c9365e9e6b04', '2026-12-31 17:15:15.549461+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-592d-78af-97b4-47bfc59fc69a', '2026-12-31 17:15:15.922443+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-5ad8-73bb-845e-cbff7ce28b08', '2026-12-31 17:15:16.337646+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-5c5f-7dda-b625-8259fe0ffdbb', '2026-12-31 17:15:16.840827+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-5e8f-7dc7-9893-a015ea549c7c', '2026-12-31 17:15:17.282195+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-5fac-79c5-aced-6dc333b2116b', '2026-12-31 17:15:17.63037+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-615f-71f0-a1d1-81c69465edec', '2026-12-31 17:15:18.077602+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-6303-7d0e-ab6c-88d6ce827d80', '2026-12-31 17:15:18.543816+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-6499-7cfd-a284-92db9c68a673', '2026-12-31 17:15:18.842949+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce2-65ec-7393-b9a7-0b052f7aed57', '2026-12-31 17:15:19.231266+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.inbox.retention', '', 1209600000, 1798733694316, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.audit.retention', '', 31536000000, 1798733694316, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', '', 604800000, 1798733694316, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', 'orders', 604800000, 1798733694316, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798733694316, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', 'shipments', 604800000, 1798733694316, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798733694316, '9999-01-01');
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
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-31 17:14:58.140051+01', 'placed', '2026-12-31 17:14:58.140051+01');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-31 17:14:58.140051+01', 'placed', '2026-12-31 17:14:58.140051+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-31 17:14:58.140051+01', 'shipped', '2026-12-31 17:14:58.140051+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-31 17:14:58.140051+01', 'shipped', '2026-12-31 17:14:58.140051+01');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2026-12-31 16:14:56.613222+00', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, TRUE, '2026-12-31 16:14:56.613222+00', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-31 16:14:56.613222+00', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-31 16:14:56.613222+00', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 45;
