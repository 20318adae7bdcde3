-- Written by compatibility/data/record on 2027-01-04. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2027-01-04 19:02:02.207498');
INSERT INTO outbox_schema VALUES (2, '2027-01-04 19:02:02.259653');
INSERT INTO outbox_schema VALUES (3, '2027-01-04 19:02:02.318733');
INSERT INTO outbox_schema VALUES (4, '2027-01-04 19:02:02.324067');
INSERT INTO outbox_schema VALUES (5, '2027-01-04 19:02:02.388690');
INSERT INTO outbox_schema VALUES (6, '2027-01-04 19:02:02.551464');
INSERT INTO outbox_schema VALUES (7, '2027-01-04 19:02:02.779298');
INSERT INTO outbox_schema VALUES (8, '2027-01-04 19:02:02.901296');
INSERT INTO outbox_schema VALUES (9, '2027-01-04 19:02:02.948026');
INSERT INTO outbox_schema VALUES (10, '2027-01-04 19:02:03.036023');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@audit', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'parked', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@audit', 'order', 'parked', 2, NULL, NULL);
INSERT INTO outbox_event VALUES ('orders@audit', 3, 5, X'59909a5155473ba28cb896462b288c06', 'order', 'parked', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e214-ee9c-7707-90ba-4d6f72d0bf92","ce.partitionkey":"parked","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2027-01-04T19:02:32.348484Z","ce.type":"changed","outbox.method":"*"}', X'7b226964223a227061726b6564222c226e756d626572223a317d', '2027-01-04 19:02:32.445636', 1);
INSERT INTO outbox_event VALUES ('orders@audit', 3, 6, X'd037913885d43dd0936e62d473d21d9b', 'order', 'parked', 'changed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e214-eea9-715c-88a2-f2d147e065fb","ce.partitionkey":"parked","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2027-01-04T19:02:32.361123Z","ce.type":"changed","outbox.method":"*"}', X'7b226964223a227061726b6564222c226e756d626572223a327d', '2027-01-04 19:02:32.495174', 1);
INSERT INTO outbox_waiting VALUES ('orders@audit', 4, 2, X'01a2e21491ac7a318e62649f5d895918', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2e214-7e54-7aff-b139-94e09e432005","outbox.missed":"true","outbox.reprocess":"01a2e214-91ac-7a31-8e62-649f5d895918","outbox.row":"2027-01-04T19:02:03.604726Z 2 1"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-04 19:02:08.557821', 3, 'replay', '2027-01-04 19:02:38.706260', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@audit', 4, 1, X'01a2e21491a97547a3eece7c51f33a56', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2e214-7e23-787e-93c4-d07295b668da","outbox.missed":"hold","outbox.reprocess":"01a2e214-91a9-7547-a3ee-ce7c51f33a56","outbox.row":"2027-01-04T19:02:03.555660Z 1 0"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-04 19:02:08.554902', 3, '2027-01-04 19:02:08.666411', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.ReportShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.ReportShop$Audit.on(ReportShop.java:37)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.proceed(IdempotentInterceptor.java:174)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:149)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:331)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:309)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:73)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:309)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Attempt.run(OwnTransaction.java:80)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.lambda$call$0(OwnTransaction.java:31)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction.required(ContainerTransaction.java:20)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor124.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor123.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldSubclass.required(Unknown Source)
	at org.eeoutbox.jpa.inbox.transaction.ContainerTransaction$Proxy$_$$_WeldClientProxy.required(Unknown Source)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:30)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:128)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:94)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:87)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:160)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:82)
	at jdk.internal.reflect.GeneratedMethodAccessor127.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.GeneratedMethodAccessor126.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
	at jdk.internal.reflect.GeneratedMethodAccessor125.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldSubclass.on(Unknown Source)
	at org.eeoutbox.jpa.capture.ReportShop$Audit$Proxy$_$$_WeldClientProxy.on(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.callTarget(ConsumerBean.java:269)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:238)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:51)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:238)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$5(ConsumerBean.java:176)
	at org.eeoutbox.relay.consumer.RequestContexts.within(RequestContexts.java:41)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$6(ConsumerBean.java:172)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:172)
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$9(TypedConsumer.java:193)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:31)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:362)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:315)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$takeTurn$1(Recipient.java:193)
	at org.eeoutbox.relay.delivery.call.Recipient.lambda$callUnderCrashGuard$4(Recipient.java:244)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.unrecorded(CrashGuard.java:115)
	at org.eeoutbox.relay.delivery.crash.CrashGuard.run(CrashGuard.java:133)
	at org.eeoutbox.relay.delivery.call.Recipient.callUnderCrashGuard(Recipient.java:249)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:192)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:140)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:238)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:188)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:59)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:43)
	at org.eeoutbox.relay.delivery.schedule.JobRunner.run(JobRunner.java:24)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:186)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:125)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$1(CallThreads.java:119)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$start$2(CallThreads.java:133)
	at java.lang.Thread.run(Thread.java:840)', 'audit');
INSERT INTO outbox_published VALUES ('orders', 4, 1, X'01a2e2147e23787e93c4d07295b668da', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-04 19:02:03.555660', 1, '2027-01-04 19:02:03.948574');
INSERT INTO outbox_published VALUES ('orders', 4, 2, X'01a2e2147e547affb13994e09e432005', 'order', 'quarantined', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-04 19:02:03.604726', 1, '2027-01-04 19:02:03.948574');
INSERT INTO outbox_published VALUES ('orders', 3, 3, X'01a2e214ee9c770790ba4d6f72d0bf92', 'order', 'parked', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a317d', '2027-01-04 19:02:32.348484', 1, '2027-01-04 19:02:32.524031');
INSERT INTO outbox_published VALUES ('orders', 3, 4, X'01a2e214eea9715c88a2f2d147e065fb', 'order', 'parked', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a327d', '2027-01-04 19:02:32.361123', 1, '2027-01-04 19:02:32.524031');
INSERT INTO outbox_audit VALUES (X'01a2e21491ae75dd8d3cb688487b7135', '2027-01-04 19:02:08.559613', 'Zoë', 'catch-up', 'new worker', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 2 missed events of the channel ''orders'', from event 01a2e214-7e23-787e-93c4-d07295b668da to 01a2e214-7e54-7aff-b139-94e09e432005.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2e214-7e23-787e-93c4-d07295b668da', '2027-01-04 19:02:03.858250');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e214-7e54-7aff-b139-94e09e432005', '2027-01-04 19:02:03.905642');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e214-ee9c-7707-90ba-4d6f72d0bf92', '2027-01-04 19:02:32.469252');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e214-eea9-715c-88a2-f2d147e065fb', '2027-01-04 19:02:32.511213');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.aggregate.retention', 'orders', 7776000000, 1799089349260, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.audit.retention', '', 31536000000, 1799089349260, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.inbox.retention', '', 1209600000, 1799089349260, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.retention', '', 604800000, 1799089349260, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.retention', 'orders', 604800000, 1799089349260, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.aggregate.retention', 'orders', 7776000000, 1799089325054, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.audit.retention', '', 31536000000, 1799089325054, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.inbox.retention', '', 1209600000, 1799089325054, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.retention', '', 604800000, 1799089325054, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.retention', 'orders', 604800000, 1799089325054, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', 'shop#orders', 'order', 'parked', 2, 1, '2027-01-04');
INSERT INTO outbox_inbox_sequence VALUES ('billing', 'shop#orders', 'order', 'quarantined', 2, 1, '2027-01-04');
INSERT INTO outbox_consumer VALUES ('orders', 'audit', TRUE, '2027-01-04 19:02:08.440737', 'changed', '2027-01-04 19:02:08.440737');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2027-01-04 19:02:32.397257', 'changed', '2027-01-04 19:02:32.397257');
INSERT INTO outbox_subscription VALUES ('orders', 'audit', TRUE, TRUE, '2027-01-04 19:02:05.147962', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2027-01-04 19:02:29.286729', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'audit', 'changed', 'CATCH_UP', '2027-01-04 19:02:08.258000', '2027-01-04 18:32:08.817705', '2027-01-04 19:02:08.258000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'billing', 'changed', 'CATCH_UP', '2027-01-04 19:02:32.308000', '2027-01-04 18:32:32.689010', '2027-01-04 19:02:03.338000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@audit', 'audit', '*', 'CATCH_UP', '1970-01-01 00:00:00', '2027-01-04 19:02:08.439223', '1970-01-01 00:00:00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@billing', 'billing', '*', 'CATCH_UP', '1970-01-01 00:00:00', '2027-01-04 19:02:32.396172', '1970-01-01 00:00:00', NULL, NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-04 19:05:04.401877');
INSERT INTO outbox_served VALUES ('orders@audit', '2027-01-04 19:04:40.447883');
INSERT INTO outbox_served VALUES ('orders@billing', '2027-01-04 19:05:04.401877');
INSERT INTO outbox_report VALUES (X'2aa48e90db9d418e9c51eed01d7ba432', 'payments', '', '4@payments-4', '2027-01-04 19:02:35.826166', '2027-01-04 19:02:35.828406', FALSE, 'kafka payments', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'TimeoutException', NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES (X'68b88496aa004846929bdb6e1c447e87', 'orders', '', '18502@vm', '2027-01-04 19:02:32.409584', '2027-01-04 19:02:35.769617', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES (X'68b88496aa004846929bdb6e1c447e87', 'orders', 'billing', '18502@vm', '2027-01-04 19:02:32.409584', '2027-01-04 19:02:35.769617', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_report VALUES (X'68b88496aa0048469ad0386741c826c2', 'orders', '', '18502@vm', '2027-01-04 19:02:08.466329', '2027-01-04 19:02:28.823798', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES (X'68b88496aa0048469ad0386741c826c2', 'orders', 'audit', '18502@vm', '2027-01-04 19:02:08.466329', '2027-01-04 19:02:28.823798', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_report VALUES (X'68b88496aa004846aefa033f3cf4e020', 'orders', '', '18502@vm', '2027-01-04 19:02:03.730127', '2027-01-04 19:02:04.164436', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES (X'68b88496aa004846aefa033f3cf4e020', 'orders', 'billing', '18502@vm', '2027-01-04 19:02:03.730127', '2027-01-04 19:02:04.164436', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_node_consumer VALUES (X'68b88496aa004846929bdb6e1c447e87', 'orders', 'billing', 'name:shop', '2027-01-04 19:02:29.294868', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Billing.on', 'changed/');
INSERT INTO outbox_node_consumer VALUES (X'68b88496aa0048469ad0386741c826c2', 'orders', 'audit', '/worker', '2027-01-04 19:02:05.203989', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Audit.on', 'changed/');
INSERT INTO outbox_node_consumer VALUES (X'68b88496aa004846aefa033f3cf4e020', 'orders', 'billing', 'name:shop', '2027-01-04 19:02:03.428020', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Billing.on', 'changed/');
