-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (1, '2026-12-30 10:34:41.716122+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 10:34:41.716122+01');
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 10:34:41.716122+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 10:34:41.716122+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 10:34:41.716122+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 10:34:41.716122+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 10:34:41.716122+01');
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
INSERT INTO outbox_shard VALUES ('orders', 5, 7828996794658433819);
INSERT INTO outbox_shard VALUES ('orders', 6, 3752379398008844517);
INSERT INTO outbox_shard VALUES ('orders', 4, 9100139880450381858);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'billing-retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'billing-quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'shipping-retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'shipping-quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('accounts', 'order', 'held', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'parked', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'parked', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', '-', '-', 0, NULL, NULL);
INSERT INTO outbox_event VALUES ('accounts', 3, 9, '01a2c64d-48af-7852-9ca6-6224c51a0181', 'order', 'held', 'invoiced', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2268656c64222c226e756d626572223a317d', '2026-12-30 10:34:43.375647+01', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 12, '01a2c64d-4980-7f5b-8220-7db078fb0e5f', 'order', 'held', 'invoiced', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a2268656c64222c226e756d626572223a327d', '2026-12-30 10:34:43.585164+01', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 13, '2c65c083-bfab-3e88-8c30-138b3187f984', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-48de-70d8-962d-0f32ee99e43f","ce.partitionkey":"parked","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:34:43.422222Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', '\x7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-30 10:34:43.61415+01', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 16, '01a2c64d-49e0-7393-8637-98753e76354a', 'order', 'held', 'invoiced', 1, 3, NULL, 'application/json', NULL, '\x7b226964223a2268656c64222c226e756d626572223a337d', '2026-12-30 10:34:43.680421+01', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 19, 'da22edcb-4d2f-38e8-a032-735067b72deb', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-4998-79a0-bea1-f31785e80170","ce.partitionkey":"parked","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:34:43.608719Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', '\x7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-30 10:34:43.860274+01', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 20, '99c190cc-57ff-367d-b45b-aec63b0815e6', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-4a29-759c-be65-70b074e53657","ce.partitionkey":"parked","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:34:43.767410Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', '\x7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-30 10:34:44.01963+01', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 21, 'a3ec463e-4a1a-3337-a165-202f7c904e66', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:34:44.440705Z","ce.id":"01a2c64d-496d-744a-ba17-846fe1d3c0af","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:34:43.565406Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', '\x7b226174223a22323032362d31322d33305430393a33343a34342e3434303730353034315a222c226964223a22647565222c226e756d626572223a317d', '2026-12-30 10:34:44.518081+01', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 22, 'c309a8b1-cdc6-3ec9-853d-68cb408058c5', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:34:45.652724Z","ce.id":"01a2c64d-49cc-7d53-88c9-f5d51174ee37","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:34:43.660950Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', '\x7b226174223a22323032362d31322d33305430393a33343a34352e3635323732333731335a222c226964223a22647565222c226e756d626572223a327d', '2026-12-30 10:34:45.835507+01', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 23, '9c1682d0-68da-374b-a884-8077b1b1b9e0', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:34:46.807381Z","ce.id":"01a2c64d-4a60-7737-8776-3c36bad31993","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:34:43.808606Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', '\x7b226174223a22323032362d31322d33305430393a33343a34362e3830373338303936305a222c226964223a22647565222c226e756d626572223a337d', '2026-12-30 10:34:46.926676+01', 1);
INSERT INTO outbox_waiting VALUES ('orders', 6, 1, '01a2c64d-4452-7bd2-b05a-2f0c53fd6e86', 'order', 'billing-retry', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a317d', '2026-12-30 10:34:42.258885+01', 1, 'retry', '2026-12-30 11:18:08.412527+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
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
INSERT INTO outbox_waiting VALUES ('orders', 5, 4, '01a2c64d-44bd-72b7-86c2-300a4a74be9a', 'order', 'billing-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-30 10:34:42.365433+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 6, 2, '01a2c64d-4487-73bf-b37a-82aa57feeed1', 'order', 'billing-retry', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a327d', '2026-12-30 10:34:42.311715+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 5, '01a2c64d-44e7-70e9-b5c9-8b327bf6d579', 'order', 'shipping-retry', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a227368697070696e672d7265747279222c226e756d626572223a317d', '2026-12-30 10:34:42.407126+01', 1, 'retry', '2026-12-30 11:13:38.702603+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders', 4, 6, '01a2c64d-4504-7db9-aae8-6df58893e248', 'order', 'shipping-retry', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a227368697070696e672d7265747279222c226e756d626572223a327d', '2026-12-30 10:34:42.436961+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 8, '01a2c64d-454c-7517-9a17-6ba52fc6d9b9', 'order', 'shipping-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-30 10:34:42.508397+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-quarantined', 5, '01a2c64d-449b-7621-babd-200a5333973b', 1, 0, TRUE, '2026-12-30 10:34:42.632401+01');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-retry', 6, '01a2c64d-4452-7bd2-b05a-2f0c53fd6e86', 1, 0, TRUE, '2026-12-30 10:34:42.637854+01');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-retry', 4, '01a2c64d-44e7-70e9-b5c9-8b327bf6d579', 1, 0, TRUE, '2026-12-30 10:34:42.765225+01');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-quarantined', 4, '01a2c64d-4521-7535-b5ca-760fe73a425f', 1, 0, TRUE, '2026-12-30 10:34:42.78097+01');
INSERT INTO outbox_quarantine VALUES ('orders', 5, 3, '01a2c64d-449b-7621-babd-200a5333973b', 'order', 'billing-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-30 10:34:42.331466+01', 1, '2026-12-30 10:34:42.627178+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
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
INSERT INTO outbox_quarantine VALUES ('orders', 4, 7, '01a2c64d-4521-7535-b5ca-760fe73a425f', 'order', 'shipping-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-30 10:34:42.465435+01', 1, '2026-12-30 10:34:42.770902+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
INSERT INTO outbox_published VALUES ('shipments', 3, 10, '01a2c64d-48de-70d8-962d-0f32ee99e43f', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-30 10:34:43.422222+01', 1, '2026-12-30 10:34:43.654196+01');
INSERT INTO outbox_published VALUES ('shipments', 3, 14, '01a2c64d-4998-79a0-bea1-f31785e80170', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', NULL, '\x7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-30 10:34:43.608719+01', 1, '2026-12-30 10:34:43.877556+01');
INSERT INTO outbox_published VALUES ('shipments', 3, 17, '01a2c64d-4a29-759c-be65-70b074e53657', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', NULL, '\x7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-30 10:34:43.76741+01', 1, '2026-12-30 10:34:44.046488+01');
INSERT INTO outbox_published VALUES ('shipments', 5, 11, '01a2c64d-496d-744a-ba17-846fe1d3c0af', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, '\x7b226174223a22323032362d31322d33305430393a33343a34342e3434303730353034315a222c226964223a22647565222c226e756d626572223a317d', '2026-12-30 10:34:43.565406+01', 1, '2026-12-30 10:34:44.543847+01');
INSERT INTO outbox_published VALUES ('shipments', 5, 15, '01a2c64d-49cc-7d53-88c9-f5d51174ee37', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, '\x7b226174223a22323032362d31322d33305430393a33343a34352e3635323732333731335a222c226964223a22647565222c226e756d626572223a327d', '2026-12-30 10:34:43.66095+01', 1, '2026-12-30 10:34:45.846164+01');
INSERT INTO outbox_published VALUES ('shipments', 5, 18, '01a2c64d-4a60-7737-8776-3c36bad31993', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, '\x7b226174223a22323032362d31322d33305430393a33343a34362e3830373338303936305a222c226964223a22647565222c226e756d626572223a337d', '2026-12-30 10:34:43.808606+01', 1, '2026-12-30 10:34:46.938139+01');
INSERT INTO outbox_audit VALUES ('01a2c64d-47fa-7ad0-b1b2-54153d77e9f9', '2026-12-30 10:34:43.195886+01', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-480e-7c0d-93f3-73d11e4b928d', '2026-12-30 10:34:43.21525+01', 'Zoë', 'resume-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-481c-7f42-9d5c-570f9cd8779c', '2026-12-30 10:34:43.22954+01', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@tracking', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-482f-79eb-9909-f948f9de5608', '2026-12-30 10:34:43.248197+01', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'accounts@archive', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('shipping', '01a2c64d-449b-7621-babd-200a5333973b', '2026-12-30 10:34:42.58284+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2c64d-4452-7bd2-b05a-2f0c53fd6e86', '2026-12-30 10:34:42.592144+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c64d-44e7-70e9-b5c9-8b327bf6d579', '2026-12-30 10:34:42.64736+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c64d-4521-7535-b5ca-760fe73a425f', '2026-12-30 10:34:42.673133+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-48de-70d8-962d-0f32ee99e43f', '2026-12-30 10:34:43.549192+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-4998-79a0-bea1-f31785e80170', '2026-12-30 10:34:43.753484+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-4a29-759c-be65-70b074e53657', '2026-12-30 10:34:43.90649+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.inbox.retention', '', 1209600000, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.audit.retention', '', 31536000000, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', '', 604800000, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'accounts', 604800000, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'accounts', 9223372036854775807, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'orders', 604800000, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'shipments', 604800000, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798623281977, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'parked', 3, 2, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('accounts', 'archive', TRUE, '2026-12-30 10:34:42.377384+01', 'invoiced', '2026-12-30 10:34:42.377384+01');
INSERT INTO outbox_consumer VALUES ('accounts', 'ledger', TRUE, '2026-12-30 10:34:42.380795+01', 'invoiced', '2026-12-30 10:34:42.380795+01');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-30 10:34:42.388072+01', 'placed', '2026-12-30 10:34:42.388072+01');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-30 10:34:42.38969+01', 'placed', '2026-12-30 10:34:42.38969+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-30 10:34:42.391732+01', 'shipped', '2026-12-30 10:34:42.391732+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 10:34:42.397382+01', 'overdue
shipped', '2026-12-30 10:34:42.397382+01');
INSERT INTO outbox_subscription VALUES ('accounts', 'ledger', TRUE, FALSE, '2026-12-30 10:34:42.048495+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-30 10:34:42.05324+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, FALSE, '2026-12-30 10:34:42.054184+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-30 10:34:42.055826+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-30 10:34:42.05645+01', '2026-12-30 10:34:43.227033+01', 'Zoë', 'é 漢 🎉');
INSERT INTO outbox_subscription VALUES ('accounts', 'archive', TRUE, FALSE, '2026-12-30 10:34:42.045036+01', '2026-12-30 10:34:43.240868+01', 'Zoë', 'é 漢 🎉');
ALTER SEQUENCE outbox_position RESTART WITH 24;
