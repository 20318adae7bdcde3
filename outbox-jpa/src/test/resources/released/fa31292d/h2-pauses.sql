-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 10:34:29.692506+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 10:34:29.705829+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 10:34:29.723976+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 10:34:29.723976+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 10:34:29.74421+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 10:34:29.793712+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 10:34:29.873372+01');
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
INSERT INTO outbox_shard VALUES ('orders', 4, 1786743234374657015);
INSERT INTO outbox_shard VALUES ('orders', 5, 7053732965738783888);
INSERT INTO outbox_shard VALUES ('orders', 6, 2783495772662851435);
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
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'billing-retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'billing-quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'shipping-retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'shipping-quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('accounts', 'order', 'held', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'parked', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'parked', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', '-', '-', 0, NULL, NULL);
INSERT INTO outbox_event VALUES ('accounts', 3, 9, '01a2c64d-2420-701a-8b2c-355aa3fdda93', 'order', 'held', 'invoiced', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a317d', '2026-12-30 09:34:34.016115+00', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 12, '01a2c64d-24ad-72d3-b38e-cfcd213b6a83', 'order', 'held', 'invoiced', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a327d', '2026-12-30 09:34:34.157253+00', 1);
INSERT INTO outbox_event VALUES ('accounts', 3, 15, '01a2c64d-24e9-7725-828a-877fb30ca3f4', 'order', 'held', 'invoiced', 1, 3, NULL, 'application/json', NULL, X'7b226964223a2268656c64222c226e756d626572223a337d', '2026-12-30 09:34:34.217518+00', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 18, 'bad7ae7c-3db4-376e-b954-b0157e840c10', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-244b-7395-ac2e-a4f080dfbe79","ce.partitionkey":"parked","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:34:34.061568Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-30 09:34:34.321474+00', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 19, '6f15b592-a6eb-34e5-98e7-a8cd8096a493', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-24c5-7b1a-8ae3-3436f5a083a4","ce.partitionkey":"parked","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:34:34.181819Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-30 09:34:34.452165+00', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 3, 20, '13178eb3-6481-3e39-a960-93c305ba9a86', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c64d-2501-7d75-93cf-2fbc63ec5096","ce.partitionkey":"parked","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2026-12-30T09:34:34.241993Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-30 09:34:34.475383+00', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 21, '6d006e8a-f06c-317f-b546-d436d453b975', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:34:35.086475Z","ce.id":"01a2c64d-248c-7e16-9e32-9711dc587186","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:34:34.125015Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33343a33352e3038363437353334345a222c226964223a22647565222c226e756d626572223a317d', '2026-12-30 09:34:35.285105+00', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 22, '044f15a7-1369-303f-8890-2ee63e39c5aa', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:34:36.209456Z","ce.id":"01a2c64d-24e2-7986-91c3-d99f960a5a95","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:34:34.210701Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33343a33362e3230393435353739375a222c226964223a22647565222c226e756d626572223a327d', '2026-12-30 09:34:36.410118+00', 1);
INSERT INTO outbox_event VALUES ('shipments@tracking', 5, 23, '37b4ca5e-2a77-3538-b067-e8d20ca1fc6c', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.availableat":"2026-12-30T09:34:37.266697Z","ce.id":"01a2c64d-2521-77ad-800d-938c6799ffd5","ce.partitionkey":"due","ce.schemaversion":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"due","ce.time":"2026-12-30T09:34:34.273550Z","ce.type":"overdue","outbox.method":"org.eeoutbox.jpa.capture.PauseShop$Shipments.track"}', X'7b226174223a22323032362d31322d33305430393a33343a33372e3236363639363938345a222c226964223a22647565222c226e756d626572223a337d', '2026-12-30 09:34:37.365705+00', 1);
INSERT INTO outbox_waiting VALUES ('orders', 6, 1, '01a2c64d-1bef-77d1-a79f-8ce621c7d387', 'order', 'billing-retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a317d', '2026-12-30 09:34:31.920552+00', 1, 'retry', '2026-12-30 11:29:45.341593+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders', 5, 4, '01a2c64d-1cce-71b3-a67c-3dac995e2d64', 'order', 'billing-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-30 09:34:32.142213+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 6, 2, '01a2c64d-1c91-7c29-ab9b-792fa803a253', 'order', 'billing-retry', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d7265747279222c226e756d626572223a327d', '2026-12-30 09:34:32.083454+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 5, '01a2c64d-1d4c-7b57-a352-11fcaa15be1b', 'order', 'shipping-retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d7265747279222c226e756d626572223a317d', '2026-12-30 09:34:32.268881+00', 1, 'retry', '2026-12-30 11:05:04.024874+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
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
INSERT INTO outbox_waiting VALUES ('orders', 4, 6, '01a2c64d-1db7-7ce5-8318-938d2fc66ca8', 'order', 'shipping-retry', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d7265747279222c226e756d626572223a327d', '2026-12-30 09:34:32.37594+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders', 4, 8, '01a2c64d-1e40-70ef-8e9e-2a0d5bd8e580', 'order', 'shipping-quarantined', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a327d', '2026-12-30 09:34:32.512202+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-quarantined', 5, '01a2c64d-1ca5-7546-a52a-40ed04e5701e', 1, 0, TRUE, '2026-12-30 10:34:32.256621+01');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'billing-retry', 6, '01a2c64d-1bef-77d1-a79f-8ce621c7d387', 1, 0, TRUE, '2026-12-30 10:34:32.202593+01');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-quarantined', 4, '01a2c64d-1e01-77e3-b4be-4f07d35b14fa', 1, 0, TRUE, '2026-12-30 10:34:33.270874+01');
INSERT INTO outbox_blocked VALUES ('orders', 'order', 'shipping-retry', 4, '01a2c64d-1d4c-7b57-a352-11fcaa15be1b', 1, 0, TRUE, '2026-12-30 10:34:33.270874+01');
INSERT INTO outbox_quarantine VALUES ('orders', 5, 3, '01a2c64d-1ca5-7546-a52a-40ed04e5701e', 'order', 'billing-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2262696c6c696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-30 09:34:32.101406+00', 1, '2026-12-30 10:34:32.256621+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.bill: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
INSERT INTO outbox_quarantine VALUES ('orders', 4, 7, '01a2c64d-1e01-77e3-b4be-4f07d35b14fa', 'order', 'shipping-quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227368697070696e672d71756172616e74696e6564222c226e756d626572223a317d', '2026-12-30 09:34:32.449816+00', 1, '2026-12-30 10:34:33.270874+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.PauseShop$Orders.ship: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
INSERT INTO outbox_published VALUES ('shipments', 3, 10, '01a2c64d-244b-7395-ac2e-a4f080dfbe79', 'order', 'parked', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a317d', '2026-12-30 09:34:34.061568+00', 1, '2026-12-30 10:34:34.150558+01');
INSERT INTO outbox_published VALUES ('shipments', 3, 13, '01a2c64d-24c5-7b1a-8ae3-3436f5a083a4', 'order', 'parked', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a327d', '2026-12-30 09:34:34.181819+00', 1, '2026-12-30 10:34:34.364847+01');
INSERT INTO outbox_published VALUES ('shipments', 3, 16, '01a2c64d-2501-7d75-93cf-2fbc63ec5096', 'order', 'parked', 'shipped', 1, 3, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a337d', '2026-12-30 09:34:34.241993+00', 1, '2026-12-30 10:34:34.364847+01');
INSERT INTO outbox_published VALUES ('shipments', 5, 11, '01a2c64d-248c-7e16-9e32-9711dc587186', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33343a33352e3038363437353334345a222c226964223a22647565222c226e756d626572223a317d', '2026-12-30 09:34:34.125015+00', 1, '2026-12-30 10:34:35.197346+01');
INSERT INTO outbox_published VALUES ('shipments', 5, 14, '01a2c64d-24e2-7986-91c3-d99f960a5a95', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33343a33362e3230393435353739375a222c226964223a22647565222c226e756d626572223a327d', '2026-12-30 09:34:34.210701+00', 1, '2026-12-30 10:34:36.278823+01');
INSERT INTO outbox_published VALUES ('shipments', 5, 17, '01a2c64d-2521-77ad-800d-938c6799ffd5', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b226174223a22323032362d31322d33305430393a33343a33372e3236363639363938345a222c226964223a22647565222c226e756d626572223a337d', '2026-12-30 09:34:34.27355+00', 1, '2026-12-30 10:34:37.33226+01');
INSERT INTO outbox_audit VALUES ('01a2c64d-2392-71fa-9550-a9a02e9e2f3a', '2026-12-30 10:34:33.867456+01', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-2397-7fbe-94fb-7194043bb5c8', '2026-12-30 10:34:33.878316+01', 'Zoë', 'resume-consumer', 'é 漢 🎉', 'shipments@mail', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-2399-78db-a4f2-c0691ecfb0a9', '2026-12-30 10:34:33.881139+01', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'shipments@tracking', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c64d-239b-7330-b2df-3cc455a59fc3', '2026-12-30 10:34:33.882374+01', 'Zoë', 'pause-consumer', 'é 漢 🎉', 'accounts@archive', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('shipping', '01a2c64d-1ca5-7546-a52a-40ed04e5701e', '2026-12-30 10:34:32.878116+01');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2c64d-1bef-77d1-a79f-8ce621c7d387', '2026-12-30 10:34:32.924234+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c64d-1d4c-7b57-a352-11fcaa15be1b', '2026-12-30 10:34:33.309414+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c64d-1e01-77e3-b4be-4f07d35b14fa', '2026-12-30 10:34:33.321129+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-244b-7395-ac2e-a4f080dfbe79', '2026-12-30 10:34:34.26911+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-24c5-7b1a-8ae3-3436f5a083a4', '2026-12-30 10:34:34.389058+01');
INSERT INTO outbox_inbox VALUES ('mail', '01a2c64d-2501-7d75-93cf-2fbc63ec5096', '2026-12-30 10:34:34.458041+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.inbox.retention', '', 1209600000, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.audit.retention', '', 31536000000, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', '', 604800000, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'accounts', 604800000, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'accounts', 9223372036854775807, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'orders', 604800000, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.retention', 'shipments', 604800000, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#971f1a2b', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798623270143, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'billing-retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'shipping-retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'parked', 3, 2, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('accounts', 'archive', TRUE, '2026-12-30 10:34:31.521519+01', 'invoiced', '2026-12-30 10:34:31.521519+01');
INSERT INTO outbox_consumer VALUES ('accounts', 'ledger', TRUE, '2026-12-30 10:34:31.521519+01', 'invoiced', '2026-12-30 10:34:31.521519+01');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-30 10:34:31.521519+01', 'placed', '2026-12-30 10:34:31.521519+01');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-30 10:34:31.521519+01', 'placed', '2026-12-30 10:34:31.521519+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-30 10:34:31.521519+01', 'shipped', '2026-12-30 10:34:31.521519+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 10:34:31.521519+01', 'overdue
shipped', '2026-12-30 10:34:31.521519+01');
INSERT INTO outbox_subscription VALUES ('accounts', 'archive', TRUE, FALSE, '2026-12-30 10:34:30.964613+01', '2026-12-30 10:34:33.882374+01', 'Zoë', 'é 漢 🎉');
INSERT INTO outbox_subscription VALUES ('accounts', 'ledger', TRUE, FALSE, '2026-12-30 10:34:30.964613+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-30 10:34:30.964613+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, FALSE, '2026-12-30 10:34:30.964613+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-30 10:34:30.964613+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-30 10:34:30.964613+01', '2026-12-30 10:34:33.881139+01', 'Zoë', 'é 漢 🎉');
ALTER SEQUENCE outbox_position RESTART WITH 24;
