-- Written by compatibility/data/record on 2026-12-31. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2026-12-31 16:17:13.429766');
INSERT INTO outbox_schema VALUES (2, '2026-12-31 16:17:13.534141');
INSERT INTO outbox_schema VALUES (3, '2026-12-31 16:17:13.615022');
INSERT INTO outbox_schema VALUES (4, '2026-12-31 16:17:13.620266');
INSERT INTO outbox_schema VALUES (5, '2026-12-31 16:17:13.681578');
INSERT INTO outbox_schema VALUES (6, '2026-12-31 16:17:13.794973');
INSERT INTO outbox_schema VALUES (7, '2026-12-31 16:17:13.998154');
INSERT INTO outbox_channel VALUES ('accounts', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@mail', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@tracking', 8, NULL);
INSERT INTO outbox_shard VALUES ('accounts', 0, 0);
INSERT INTO outbox_shard VALUES ('accounts', 1, 0);
INSERT INTO outbox_shard VALUES ('accounts', 2, 0);
INSERT INTO outbox_shard VALUES ('accounts', 3, 0);
INSERT INTO outbox_shard VALUES ('accounts', 4, 0);
INSERT INTO outbox_shard VALUES ('accounts', 5, 0);
INSERT INTO outbox_shard VALUES ('accounts', 6, 0);
INSERT INTO outbox_shard VALUES ('accounts', 7, 0);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 2186999115180712250);
INSERT INTO outbox_shard VALUES ('orders', 5, 7645343524690125539);
INSERT INTO outbox_shard VALUES ('orders', 6, 526123081162272808);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments', 1, 0);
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
INSERT INTO outbox_shard VALUES ('shipments@tracking', 1, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 7, 0);
INSERT INTO outbox_aggregate VALUES ('accounts', 'order', 'held', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'billing-quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'billing-retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'shipping-quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'shipping-retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'parked', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', '-', '-', 0, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'parked', 3, NULL, NULL);
INSERT INTO outbox_event VALUES ('accounts', 3, 9, '01a2cce4-3b8f-7e8f-b3e9-7a43be623d20', 'order', 'held', 'invoiced', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a317d', '2026-12-31 16:17:19.248085', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 13, '01a2cce4-3e97-7a6b-bb47-d7d58d04818a', 'order', 'held', 'invoiced', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a327d', '2026-12-31 16:17:20.047634', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 16, '01a2cce4-4094-70d0-baef-c4fceac267f7', 'order', 'held', 'invoiced', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a337d', '2026-12-31 16:17:20.547341', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 21, '9cf948b8-e300-3325-bd12-6c7ea1287d2d', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce4-4152-7f27-80bf-7df4b9db7ed6","ce.partitionkey":"parked","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-31T16:17:20.723091Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-31 16:17:22.392764', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 12, '77b0e183-fc4d-3110-9b94-a79227942a58', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce4-3c78-7ecd-8cc3-555744e9c025","ce.partitionkey":"parked","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-31T16:17:19.481056Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-31 16:17:20.029403', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 19, '8f6a36c3-7f64-3391-a324-b0b9703c2be9', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce4-3f69-7b4a-b889-72b4d1895398","ce.partitionkey":"parked","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-31T16:17:20.233858Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-31 16:17:21.254959', 1);
INSERT INTO outbox_waiting VALUES ('orders', 6, 1, '01a2cce4-2d78-71c2-9ea7-b58097356f5d', 'order', 'billing-retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a317d', '2026-12-31 16:17:15.641529', 1, 'retry', '2026-12-31 17:12:39.422419', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.PauseShop$Orders.failIfNamed(PauseShop.java:46)
	at org.eeoutbox.jpa.capture.PauseShop$Orders.bill(PauseShop.java:34)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor99.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor104.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor103.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor102.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.EventDelivery.call(EventDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.EventDelivery.serve(EventDelivery.java:125)
	at org.eeoutbox.relay.delivery.call.EventDelivery.giveTurns(EventDelivery.java:96)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders', 6, 2, '01a2cce4-2e45-7dea-8817-98336f0c215a', 'order', 'billing-retry', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a327d', '2026-12-31 16:17:15.846044', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 5, 4, '01a2cce4-3029-7806-b0ca-d7975a275ab3', 'order', 'billing-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-31 16:17:16.329676', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 5, '01a2cce4-3120-706d-bde1-2f5b2aebb378', 'order', 'shipping-retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d7265747279222c226e756d626572223a317d', '2026-12-31 16:17:16.576136', 1, 'retry', '2026-12-31 16:58:45.097022', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.PauseShop$Orders.failIfNamed(PauseShop.java:46)
	at org.eeoutbox.jpa.capture.PauseShop$Orders.ship(PauseShop.java:40)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.ship$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor99.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor104.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor103.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor102.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.ship(Unknown Source)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldClientProxy.ship(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.EventDelivery.call(EventDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.EventDelivery.serve(EventDelivery.java:125)
	at org.eeoutbox.relay.delivery.call.EventDelivery.giveTurns(EventDelivery.java:96)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'shipping');
INSERT INTO outbox_waiting VALUES ('orders', 4, 6, '01a2cce4-32ca-7455-9b8e-2e9ab138ee87', 'order', 'shipping-retry', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d7265747279222c226e756d626572223a327d', '2026-12-31 16:17:17.030418', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 8, '01a2cce4-3477-7051-afc3-f71a8fe7894f', 'order', 'shipping-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-31 16:17:17.431178', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 5, 23, 'c51c0048-9c8d-354d-9214-b23158d11e46', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-31T16:17:24.006828Z","ce.id":"01a2cce4-429a-7b64-a5ec-2749cb4890ca","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-31T16:17:21.050859Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33315431363a31373a32342e3030363832383537305a222c226964223a22647565222c226e756d626572223a337d', '2026-12-31 16:17:24.539250', 1, 'delayed', '2026-12-31 16:17:24.533874', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 5, 22, '38acb3ea-2be6-33cc-86f3-cd05616d801b', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-31T16:17:22.379602Z","ce.id":"01a2cce4-4018-7b94-ab5c-05dac686abbd","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-31T16:17:20.408981Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33315431363a31373a32322e3337393630323436385a222c226964223a22647565222c226e756d626572223a327d', '2026-12-31 16:17:23.358303', 1, 'delayed', '2026-12-31 16:17:23.357318', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 5, 20, '6ccbbe0e-606e-3c5b-b8d2-df22cdc9a631', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-31T16:17:20.642328Z","ce.id":"01a2cce4-3dea-7cff-be7e-8140606bb730","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-31T16:17:19.850928Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33315431363a31373a32302e3634323332383731325a222c226964223a22647565222c226e756d626572223a317d', '2026-12-31 16:17:21.626058', 1, 'delayed', '2026-12-31 16:17:21.617988', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-quarantined', 5, '01a2cce4-2ecf-74b0-ac7a-6a2153b6b11e', 1, 0, TRUE, '2026-12-31 16:17:17.240065');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-retry', 6, '01a2cce4-2d78-71c2-9ea7-b58097356f5d', 1, 0, TRUE, '2026-12-31 16:17:17.240479');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-quarantined', 4, '01a2cce4-33e8-77ea-b3c9-6f02c3737f04', 1, 0, TRUE, '2026-12-31 16:17:18.223784');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-retry', 4, '01a2cce4-3120-706d-bde1-2f5b2aebb378', 1, 0, TRUE, '2026-12-31 16:17:17.774178');
INSERT INTO outbox_quarantine VALUES ('orders', 5, 3, '01a2cce4-2ecf-74b0-ac7a-6a2153b6b11e', 'order', 'billing-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-31 16:17:15.983462', 1, '2026-12-31 16:17:17.166526', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.PauseShop$Orders.failIfNamed(PauseShop.java:48)
	at org.eeoutbox.jpa.capture.PauseShop$Orders.bill(PauseShop.java:34)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor99.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor104.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor103.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor102.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.EventDelivery.call(EventDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.EventDelivery.serve(EventDelivery.java:125)
	at org.eeoutbox.relay.delivery.call.EventDelivery.giveTurns(EventDelivery.java:96)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_quarantine VALUES ('orders', 4, 7, '01a2cce4-33e8-77ea-b3c9-6f02c3737f04', 'order', 'shipping-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-31 16:17:17.288639', 1, '2026-12-31 16:17:18.164705', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.PauseShop$Orders.failIfNamed(PauseShop.java:48)
	at org.eeoutbox.jpa.capture.PauseShop$Orders.ship(PauseShop.java:40)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.ship$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor99.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor104.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor103.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor102.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.ship(Unknown Source)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldClientProxy.ship(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.EventDelivery.call(EventDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.EventDelivery.serve(EventDelivery.java:125)
	at org.eeoutbox.relay.delivery.call.EventDelivery.giveTurns(EventDelivery.java:96)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'shipping');
INSERT INTO outbox_published VALUES ('shipments', 3, 10, '01a2cce4-3c78-7ecd-8cc3-555744e9c025', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-31 16:17:19.481056', 1, '2026-12-31 16:17:20.100091');
INSERT INTO outbox_published VALUES ('shipments', 3, 14, '01a2cce4-3f69-7b4a-b889-72b4d1895398', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-31 16:17:20.233858', 1, '2026-12-31 16:17:21.332470');
INSERT INTO outbox_published VALUES ('shipments', 5, 11, '01a2cce4-3dea-7cff-be7e-8140606bb730', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33315431363a31373a32302e3634323332383731325a222c226964223a22647565222c226e756d626572223a317d', '2026-12-31 16:17:19.850928', 1, '2026-12-31 16:17:21.761083');
INSERT INTO outbox_published VALUES ('shipments', 3, 17, '01a2cce4-4152-7f27-80bf-7df4b9db7ed6', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-31 16:17:20.723091', 1, '2026-12-31 16:17:22.520553');
INSERT INTO outbox_published VALUES ('shipments', 5, 15, '01a2cce4-4018-7b94-ab5c-05dac686abbd', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33315431363a31373a32322e3337393630323436385a222c226964223a22647565222c226e756d626572223a327d', '2026-12-31 16:17:20.408981', 1, '2026-12-31 16:17:23.482574');
INSERT INTO outbox_published VALUES ('shipments', 5, 18, '01a2cce4-429a-7b64-a5ec-2749cb4890ca', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33315431363a31373a32342e3030363832383537305a222c226964223a22647565222c226e756d626572223a337d', '2026-12-31 16:17:21.050859', 1, '2026-12-31 16:17:24.605028');
INSERT INTO outbox_audit VALUES ('01a2cce4-396c-70c3-b6be-15a05709d54d', '2026-12-31 16:17:18.711509', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2cce4-39cc-7907-846e-59d81e2e01ae', '2026-12-31 16:17:18.810511', 'Zoë', 'resume-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2cce4-3a40-7c79-a1aa-e03f2ff49e8e', '2026-12-31 16:17:18.920539', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@tracking', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2cce4-3aa8-70e9-941b-2e86bbdc813a', '2026-12-31 16:17:19.029558', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'accounts@archive', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce4-2d78-71c2-9ea7-b58097356f5d', '2026-12-31 16:17:16.906921');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce4-2ecf-74b0-ac7a-6a2153b6b11e', '2026-12-31 16:17:16.926913');
INSERT INTO outbox_inbox VALUES ('billing', '01a2cce4-3120-706d-bde1-2f5b2aebb378', '2026-12-31 16:17:17.397530');
INSERT INTO outbox_inbox VALUES ('billing', '01a2cce4-33e8-77ea-b3c9-6f02c3737f04', '2026-12-31 16:17:17.929018');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce4-3c78-7ecd-8cc3-555744e9c025', '2026-12-31 16:17:19.864678');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce4-3f69-7b4a-b889-72b4d1895398', '2026-12-31 16:17:20.605439');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce4-4152-7f27-80bf-7df4b9db7ed6', '2026-12-31 16:17:21.784734');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'accounts', 9223372036854775807, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.audit.retention', '', 31536000000, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.inbox.retention', '', 1209600000, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', '', 604800000, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'accounts', 604800000, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'orders', 604800000, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'shipments', 604800000, 1798733834492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-quarantined', 1, NULL, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-retry', 1, NULL, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'parked', 3, 2, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-quarantined', 1, NULL, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-retry', 1, NULL, '2026-12-31');
INSERT INTO outbox_consumer VALUES ('accounts', 'archive', TRUE, '2026-12-31 16:17:15.704385', 'invoiced', '2026-12-31 16:17:15.704385');
INSERT INTO outbox_consumer VALUES ('accounts', 'ledger', TRUE, '2026-12-31 16:17:15.721787', 'invoiced', '2026-12-31 16:17:15.721787');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-31 16:17:15.732308', 'placed', '2026-12-31 16:17:15.732308');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-31 16:17:15.760744', 'placed', '2026-12-31 16:17:15.760744');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-31 16:17:15.768857', 'shipped', '2026-12-31 16:17:15.768857');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-31 16:17:15.780488', 'overdue
shipped', '2026-12-31 16:17:15.780488');
INSERT INTO outbox_subscription VALUES ('accounts', 'archive', TRUE, FALSE, '2026-12-31 16:17:14.852423', '2026-12-31 16:17:19.003249', 'Zoë', 'é 漢 🎉');
INSERT INTO outbox_subscription VALUES ('accounts', 'ledger', TRUE, FALSE, '2026-12-31 16:17:14.852423', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-31 16:17:14.852423', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, FALSE, '2026-12-31 16:17:14.852423', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-31 16:17:14.852423', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-31 16:17:14.852423', '2026-12-31 16:17:18.896162', 'Zoë', 'é 漢 🎉');
ALTER SEQUENCE outbox_position RESTART WITH 24;
