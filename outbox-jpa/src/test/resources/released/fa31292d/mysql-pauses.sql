-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 09:35:28.023510');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 09:35:28.080437');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 09:35:28.204669');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 09:35:28.211727');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 09:35:28.279190');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 09:35:28.493805');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 09:35:28.665518');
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
INSERT INTO outbox_shard VALUES ('orders', 4, 7453635144323835853);
INSERT INTO outbox_shard VALUES ('orders', 5, 7822216571146394640);
INSERT INTO outbox_shard VALUES ('orders', 6, 5142010357258606930);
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
INSERT INTO outbox_event VALUES ('accounts', 3, 9, X'01a2c64e00967653844c90db10d27741', 'order', 'held', 'invoiced', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a317d', '2026-12-30 09:35:30.454468', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 11, X'01a2c64e00ec7941b71768ceee1333da', 'order', 'held', 'invoiced', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a327d', '2026-12-30 09:35:30.540636', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 13, X'01a2c64e01457617a0e6ff2288af9b68', 'order', 'held', 'invoiced', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a337d', '2026-12-30 09:35:30.630536', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 16, X'64812e6417003e0e86dba1651703dc2e', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64e-0121-736f-b533-a932283944b7","ce.partitionkey":"parked","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:35:30.593349Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-30 09:35:30.750206', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 17, X'804443b9b46630a387c6b9779e0d3c17', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64e-015e-7cb4-bf93-fcc90f460274","ce.partitionkey":"parked","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:35:30.654900Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-30 09:35:30.833918', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 14, X'821ea506086e32efa516c1a332441b3c', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64e-00a5-7872-b917-adea8f03e7ff","ce.partitionkey":"parked","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:35:30.470918Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-30 09:35:30.637393', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 20, X'eaa4dc6222653c86956d9be70adfd68a', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:35:33.682289Z","ce.id":"01a2c64e-017c-7378-babd-d1edc843ccfb","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:35:30.684272Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33353a33332e3638323238393337335a222c226964223a22647565222c226e756d626572223a337d', '2026-12-30 09:35:33.814742', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 18, X'edb461ba7eef3b8db43d46b80d426ac5', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:35:31.512352Z","ce.id":"01a2c64e-00e4-7b71-a8d9-0b5077163319","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:35:30.532766Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33353a33312e3531323335323435375a222c226964223a22647565222c226e756d626572223a317d', '2026-12-30 09:35:31.633513', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 19, X'fe50ee54c0ec3eb2a95a7a2bc2f807a9', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:35:32.620658Z","ce.id":"01a2c64e-013e-7bbe-a7ee-1f9630091a3e","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:35:30.622792Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33353a33322e3632303635383239325a222c226964223a22647565222c226e756d626572223a327d', '2026-12-30 09:35:32.758410', 1);
INSERT INTO outbox_waiting VALUES ('orders', 6, 1, X'01a2c64dfc5d7d12a339a0eb854f4bbc', 'order', 'billing-retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a317d', '2026-12-30 09:35:29.374123', 1, 'retry', '2026-12-30 10:08:54.974228', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders', 6, 2, X'01a2c64dfc7f7b069af60a5a4e303a75', 'order', 'billing-retry', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a327d', '2026-12-30 09:35:29.407805', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 5, 4, X'01a2c64dfc9b78abbe5465c5ae24b096', 'order', 'billing-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-30 09:35:29.435670', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 5, X'01a2c64dfcae778d9b49119da0b9726c', 'order', 'shipping-retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d7265747279222c226e756d626572223a317d', '2026-12-30 09:35:29.454547', 1, 'retry', '2026-12-30 10:17:49.655031', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders', 4, 6, X'01a2c64dfcc57fb6b5eb0c2893dfe132', 'order', 'shipping-retry', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d7265747279222c226e756d626572223a327d', '2026-12-30 09:35:29.478132', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 8, X'01a2c64dfced7d32ae12f4f55804dcef', 'order', 'shipping-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-30 09:35:29.517943', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-quarantined', 5, X'01a2c64dfc897695abcaad69abffcb8b', 1, 0, TRUE, '2026-12-30 09:35:29.825189');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-retry', 6, X'01a2c64dfc5d7d12a339a0eb854f4bbc', 1, 0, TRUE, '2026-12-30 09:35:29.915291');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-quarantined', 4, X'01a2c64dfcd47449be0adcba494c2edc', 1, 0, TRUE, '2026-12-30 09:35:29.788401');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-retry', 4, X'01a2c64dfcae778d9b49119da0b9726c', 1, 0, TRUE, '2026-12-30 09:35:29.819485');
INSERT INTO outbox_quarantine VALUES ('orders', 5, 3, X'01a2c64dfc897695abcaad69abffcb8b', 'order', 'billing-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-30 09:35:29.417488', 1, '2026-12-30 09:35:29.816818', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
INSERT INTO outbox_quarantine VALUES ('orders', 4, 7, X'01a2c64dfcd47449be0adcba494c2edc', 'order', 'shipping-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-30 09:35:29.492352', 1, '2026-12-30 09:35:29.780048', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
INSERT INTO outbox_published VALUES ('shipments', 3, 10, X'01a2c64e00a57872b917adea8f03e7ff', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-30 09:35:30.470918', 1, '2026-12-30 09:35:30.669536');
INSERT INTO outbox_published VALUES ('shipments', 3, 12, X'01a2c64e0121736fb533a932283944b7', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-30 09:35:30.593349', 1, '2026-12-30 09:35:30.853087');
INSERT INTO outbox_published VALUES ('shipments', 3, 15, X'01a2c64e015e7cb4bf93fcc90f460274', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-30 09:35:30.654900', 1, '2026-12-30 09:35:30.853087');
INSERT INTO outbox_published VALUES ('shipments', 5, 4000000000000000, X'01a2c64e00e47b71a8d90b5077163319', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33353a33312e3531323335323435375a222c226964223a22647565222c226e756d626572223a317d', '2026-12-30 09:35:30.532766', 1, '2026-12-30 09:35:31.655438');
INSERT INTO outbox_published VALUES ('shipments', 5, 4000000000000001, X'01a2c64e013e7bbea7ee1f9630091a3e', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33353a33322e3632303635383239325a222c226964223a22647565222c226e756d626572223a327d', '2026-12-30 09:35:30.622792', 1, '2026-12-30 09:35:32.828302');
INSERT INTO outbox_published VALUES ('shipments', 5, 4000000000000002, X'01a2c64e017c7378babdd1edc843ccfb', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33353a33332e3638323238393337335a222c226964223a22647565222c226e756d626572223a337d', '2026-12-30 09:35:30.684272', 1, '2026-12-30 09:35:33.840221');
INSERT INTO outbox_audit VALUES (X'01a2c64dffe67e78bb842b77b4e23d34', '2026-12-30 09:35:30.279568', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c64dfff07b658077c34de99b72a3', '2026-12-30 09:35:30.289103', 'Zoë', 'resume-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c64dfffd7a8b901d6fcfd5228e87', '2026-12-30 09:35:30.302304', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@tracking', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c64e00187925a15cec31fdf31208', '2026-12-30 09:35:30.333317', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'accounts@archive', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2c64d-fcd4-7449-be0a-dcba494c2edc', '2026-12-30 09:35:29.628139');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c64d-fcae-778d-9b49-119da0b9726c', '2026-12-30 09:35:29.704654');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2c64d-fc89-7695-abca-ad69abffcb8b', '2026-12-30 09:35:29.785375');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2c64d-fc5d-7d12-a339-a0eb854f4bbc', '2026-12-30 09:35:29.889679');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64e-00a5-7872-b917-adea8f03e7ff', '2026-12-30 09:35:30.563636');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64e-0121-736f-b533-a932283944b7', '2026-12-30 09:35:30.707381');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64e-015e-7cb4-bf93-fcc90f460274', '2026-12-30 09:35:30.770689');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'accounts', 9223372036854775807, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.audit.retention', '', 31536000000, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.inbox.retention', '', 1209600000, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', '', 604800000, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'accounts', 604800000, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'orders', 604800000, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'shipments', 604800000, 1798623328863, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'parked', 3, 2, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('accounts', 'archive', TRUE, '2026-12-30 09:35:29.322117', 'invoiced', '2026-12-30 09:35:29.322117');
INSERT INTO outbox_consumer VALUES ('accounts', 'ledger', TRUE, '2026-12-30 09:35:29.326872', 'invoiced', '2026-12-30 09:35:29.326872');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-30 09:35:29.331155', 'placed', '2026-12-30 09:35:29.331155');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-30 09:35:29.338252', 'placed', '2026-12-30 09:35:29.338252');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-30 09:35:29.350504', 'shipped', '2026-12-30 09:35:29.350504');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 09:35:29.356555', 'overdue
shipped', '2026-12-30 09:35:29.356555');
INSERT INTO outbox_subscription VALUES ('accounts', 'archive', TRUE, FALSE, '2026-12-30 09:35:29.115836', '2026-12-30 09:35:30.326121', 'Zoë', 'é 漢 🎉');
INSERT INTO outbox_subscription VALUES ('accounts', 'ledger', TRUE, FALSE, '2026-12-30 09:35:29.120669', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-30 09:35:29.125006', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, FALSE, '2026-12-30 09:35:29.127553', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-30 09:35:29.132740', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-30 09:35:29.142324', '2026-12-30 09:35:30.300921', 'Zoë', 'é 漢 🎉');
