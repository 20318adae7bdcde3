-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 09:35:02.123525');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 09:35:02.208438');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 09:35:02.305226');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 09:35:02.307229');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 09:35:02.385669');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 09:35:02.534158');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 09:35:02.703599');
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
INSERT INTO outbox_shard VALUES ('orders', 4, 3498923657354072010);
INSERT INTO outbox_shard VALUES ('orders', 5, 7021641857896579440);
INSERT INTO outbox_shard VALUES ('orders', 6, 217916754528285160);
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
INSERT INTO outbox_event VALUES ('accounts', 3, 9, '01a2c64d-9c41-79c7-ab5a-ff24f3ee9da0', 'order', 'held', 'invoiced', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a317d', '2026-12-30 09:35:04.769754', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 12, '01a2c64d-9cb8-7533-b984-a9427f629739', 'order', 'held', 'invoiced', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a327d', '2026-12-30 09:35:04.888447', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 15, '01a2c64d-9d2f-72d9-9327-5a08c87f9ec9', 'order', 'held', 'invoiced', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a337d', '2026-12-30 09:35:05.007251', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 23, '73394e0e-7246-3261-b7f9-53975cf03a63', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:35:08.143851Z","ce.id":"01a2c64d-9db8-7bae-84ed-c7be73360378","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:35:05.144892Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33353a30382e3134333835313335345a222c226964223a22647565222c226e756d626572223a337d', '2026-12-30 09:35:08.334313', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 22, '2aed72a3-9c11-38cf-9907-6c6e6a5c5218', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:35:06.966215Z","ce.id":"01a2c64d-9d14-7d28-80a3-ec4b7f0632db","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:35:04.980946Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33353a30362e3936363231353130325a222c226964223a22647565222c226e756d626572223a327d', '2026-12-30 09:35:07.676789', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 17, '4d1e52be-c6be-310c-8714-a259528a3217', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-9c84-7a39-a937-ac76f3773b4f","ce.partitionkey":"parked","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:35:04.836704Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-30 09:35:05.139408', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 21, '614b9732-bb78-3e4a-88ef-a6847c4d2e56', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:35:05.857954Z","ce.id":"01a2c64d-9ca8-734c-b909-49b2bbb53ab7","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:35:04.872313Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33353a30352e3835373935343332365a222c226964223a22647565222c226e756d626572223a317d', '2026-12-30 09:35:06.093679', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 20, 'dada1379-8dd0-3e3e-aaab-dc3b893e98c5', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-9d7d-70e4-a710-fce3b4b16042","ce.partitionkey":"parked","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:35:05.085169Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-30 09:35:05.591712', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 19, 'd4ae532f-243e-3633-8c65-e9e5e6abb38d', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-9ced-72c6-af69-bb89f22ff78c","ce.partitionkey":"parked","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:35:04.941258Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-30 09:35:05.409768', 1);
INSERT INTO outbox_waiting VALUES ('orders', 6, 1, '01a2c64d-964e-73b4-85fa-f1528c2f51ab', 'order', 'billing-retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a317d', '2026-12-30 09:35:03.251354', 1, 'retry', '2026-12-30 10:20:40.626948', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.PauseShop$Orders.failIfNamed(PauseShop.java:46)
	at org.eeoutbox.jpa.capture.PauseShop$Orders.bill(PauseShop.java:34)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor96.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor95.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor99.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor98.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$4(TypedConsumer.java:135)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:152)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:124)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:91)
	at org.eeoutbox.relay.delivery.call.EventDelivery.serve(EventDelivery.java:105)
	at org.eeoutbox.relay.delivery.call.EventDelivery.giveTurns(EventDelivery.java:79)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders', 6, 2, '01a2c64d-968a-7dad-88ee-c89064361b70', 'order', 'billing-retry', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a327d', '2026-12-30 09:35:03.306927', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 5, 4, '01a2c64d-96ce-7511-a709-b5742069ae98', 'order', 'billing-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-30 09:35:03.374408', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 5, '01a2c64d-96fb-7581-9396-0108e3630a42', 'order', 'shipping-retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d7265747279222c226e756d626572223a317d', '2026-12-30 09:35:03.424932', 1, 'retry', '2026-12-30 10:12:57.419725', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.PauseShop$Orders.failIfNamed(PauseShop.java:46)
	at org.eeoutbox.jpa.capture.PauseShop$Orders.ship(PauseShop.java:40)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.ship$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor96.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor95.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor99.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor98.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$4(TypedConsumer.java:135)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:152)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:124)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:91)
	at org.eeoutbox.relay.delivery.call.EventDelivery.serve(EventDelivery.java:105)
	at org.eeoutbox.relay.delivery.call.EventDelivery.giveTurns(EventDelivery.java:79)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'shipping');
INSERT INTO outbox_waiting VALUES ('orders', 4, 6, '01a2c64d-9741-70c3-bf38-311461d4893c', 'order', 'shipping-retry', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d7265747279222c226e756d626572223a327d', '2026-12-30 09:35:03.503511', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 8, '01a2c64d-9824-7b1c-819d-981f2248b907', 'order', 'shipping-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-30 09:35:03.716820', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-quarantined', 5, '01a2c64d-96ad-7982-9dbe-8ad4cfd4f5d8', 1, 0, TRUE, '2026-12-30 09:35:03.800906');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-retry', 6, '01a2c64d-964e-73b4-85fa-f1528c2f51ab', 1, 0, TRUE, '2026-12-30 09:35:03.757710');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-quarantined', 4, '01a2c64d-97bd-7e4c-8bec-0986bc828f01', 1, 0, TRUE, '2026-12-30 09:35:04.104575');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-retry', 4, '01a2c64d-96fb-7581-9396-0108e3630a42', 1, 0, TRUE, '2026-12-30 09:35:04.061854');
INSERT INTO outbox_quarantine VALUES ('orders', 5, 3, '01a2c64d-96ad-7982-9dbe-8ad4cfd4f5d8', 'order', 'billing-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-30 09:35:03.341702', 1, '2026-12-30 09:35:03.763542', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.PauseShop$Orders.failIfNamed(PauseShop.java:48)
	at org.eeoutbox.jpa.capture.PauseShop$Orders.bill(PauseShop.java:34)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor96.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor95.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor99.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor98.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$4(TypedConsumer.java:135)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:152)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:124)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:91)
	at org.eeoutbox.relay.delivery.call.EventDelivery.serve(EventDelivery.java:105)
	at org.eeoutbox.relay.delivery.call.EventDelivery.giveTurns(EventDelivery.java:79)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_quarantine VALUES ('orders', 4, 7, '01a2c64d-97bd-7e4c-8bec-0986bc828f01', 'order', 'shipping-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-30 09:35:03.613977', 1, '2026-12-30 09:35:04.075158', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.PauseShop$Orders.failIfNamed(PauseShop.java:48)
	at org.eeoutbox.jpa.capture.PauseShop$Orders.ship(PauseShop.java:40)
	at org.eeoutbox.jpa.capture.PauseShop$Orders$Proxy$_$$_WeldSubclass.ship$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor96.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor95.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor99.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor98.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$4(TypedConsumer.java:135)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:152)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:124)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:91)
	at org.eeoutbox.relay.delivery.call.EventDelivery.serve(EventDelivery.java:105)
	at org.eeoutbox.relay.delivery.call.EventDelivery.giveTurns(EventDelivery.java:79)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'shipping');
INSERT INTO outbox_published VALUES ('shipments', 3, 10, '01a2c64d-9c84-7a39-a937-ac76f3773b4f', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-30 09:35:04.836704', 1, '2026-12-30 09:35:05.184556');
INSERT INTO outbox_published VALUES ('shipments', 3, 13, '01a2c64d-9ced-72c6-af69-bb89f22ff78c', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-30 09:35:04.941258', 1, '2026-12-30 09:35:05.643344');
INSERT INTO outbox_published VALUES ('shipments', 3, 16, '01a2c64d-9d7d-70e4-a710-fce3b4b16042', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-30 09:35:05.085169', 1, '2026-12-30 09:35:05.643344');
INSERT INTO outbox_published VALUES ('shipments', 5, 11, '01a2c64d-9ca8-734c-b909-49b2bbb53ab7', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33353a30352e3835373935343332365a222c226964223a22647565222c226e756d626572223a317d', '2026-12-30 09:35:04.872313', 1, '2026-12-30 09:35:06.147500');
INSERT INTO outbox_published VALUES ('shipments', 5, 14, '01a2c64d-9d14-7d28-80a3-ec4b7f0632db', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33353a30362e3936363231353130325a222c226964223a22647565222c226e756d626572223a327d', '2026-12-30 09:35:04.980946', 1, '2026-12-30 09:35:07.692593');
INSERT INTO outbox_published VALUES ('shipments', 5, 18, '01a2c64d-9db8-7bae-84ed-c7be73360378', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33353a30382e3134333835313335345a222c226964223a22647565222c226e756d626572223a337d', '2026-12-30 09:35:05.144892', 1, '2026-12-30 09:35:08.352027');
INSERT INTO outbox_audit VALUES ('01a2c64d-9b44-739e-a3cf-330b303de894', '2026-12-30 09:35:04.516599', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-9b5f-7fba-9127-92262f6fa4b8', '2026-12-30 09:35:04.544197', 'Zoë', 'resume-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-9b81-766a-9ede-1456a11b519f', '2026-12-30 09:35:04.579317', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@tracking', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-9b9a-7d1a-bb8a-a39a32a3a250', '2026-12-30 09:35:04.603825', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'accounts@archive', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('shipping', '01a2c64d-964e-73b4-85fa-f1528c2f51ab', '2026-12-30 09:35:03.644739');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2c64d-96ad-7982-9dbe-8ad4cfd4f5d8', '2026-12-30 09:35:03.702076');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c64d-97bd-7e4c-8bec-0986bc828f01', '2026-12-30 09:35:03.883853');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c64d-96fb-7581-9396-0108e3630a42', '2026-12-30 09:35:03.884603');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-9c84-7a39-a937-ac76f3773b4f', '2026-12-30 09:35:05.007345');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-9ced-72c6-af69-bb89f22ff78c', '2026-12-30 09:35:05.275378');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-9d7d-70e4-a710-fce3b4b16042', '2026-12-30 09:35:05.460573');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'accounts', 9223372036854775807, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.audit.retention', '', 31536000000, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.inbox.retention', '', 1209600000, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', '', 604800000, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'accounts', 604800000, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'orders', 604800000, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'shipments', 604800000, 1798623302812, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'parked', 3, 2, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('accounts', 'archive', TRUE, '2026-12-30 09:35:03.273331', 'invoiced', '2026-12-30 09:35:03.273331');
INSERT INTO outbox_consumer VALUES ('accounts', 'ledger', TRUE, '2026-12-30 09:35:03.291988', 'invoiced', '2026-12-30 09:35:03.291988');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-30 09:35:03.299314', 'placed', '2026-12-30 09:35:03.299314');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-30 09:35:03.313878', 'placed', '2026-12-30 09:35:03.313878');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-30 09:35:03.316951', 'shipped', '2026-12-30 09:35:03.316951');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 09:35:03.319468', 'overdue
shipped', '2026-12-30 09:35:03.319468');
INSERT INTO outbox_subscription VALUES ('accounts', 'archive', TRUE, FALSE, '2026-12-30 09:35:02.955320', '2026-12-30 09:35:04.602248', 'Zoë', 'é 漢 🎉');
INSERT INTO outbox_subscription VALUES ('accounts', 'ledger', TRUE, FALSE, '2026-12-30 09:35:02.956024', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-30 09:35:02.959794', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, FALSE, '2026-12-30 09:35:02.960295', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-30 09:35:02.960682', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-30 09:35:02.961042', '2026-12-30 09:35:04.575361', 'Zoë', 'é 漢 🎉');
ALTER SEQUENCE outbox_position RESTART WITH 24;
