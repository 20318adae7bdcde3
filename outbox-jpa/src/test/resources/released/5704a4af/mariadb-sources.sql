-- Written by compatibility/data/record on 2027-01-04. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2027-01-04 19:01:19.282900');
INSERT INTO outbox_schema VALUES (2, '2027-01-04 19:01:19.295810');
INSERT INTO outbox_schema VALUES (3, '2027-01-04 19:01:19.362816');
INSERT INTO outbox_schema VALUES (4, '2027-01-04 19:01:19.367817');
INSERT INTO outbox_schema VALUES (5, '2027-01-04 19:01:19.420686');
INSERT INTO outbox_schema VALUES (6, '2027-01-04 19:01:19.448308');
INSERT INTO outbox_schema VALUES (7, '2027-01-04 19:01:19.548283');
INSERT INTO outbox_schema VALUES (8, '2027-01-04 19:01:19.585894');
INSERT INTO outbox_schema VALUES (9, '2027-01-04 19:01:19.592325');
INSERT INTO outbox_schema VALUES (10, '2027-01-04 19:01:19.609268');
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
INSERT INTO outbox_event VALUES ('orders@audit', 3, 5, '461a304f-e8ec-3037-8211-0eeba62935a6', 'order', 'parked', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e214-44b2-7a01-b59b-a60737b98f95","ce.partitionkey":"parked","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2027-01-04T19:01:48.850686Z","ce.type":"changed","outbox.method":"*"}', X'7b226964223a227061726b6564222c226e756d626572223a317d', '2027-01-04 19:01:49.012379', 1);
INSERT INTO outbox_event VALUES ('orders@audit', 3, 6, 'c77917ec-f4da-3ff0-8e1a-59c3bafb3b64', 'order', 'parked', 'changed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e214-44f6-7876-a345-feb26691ec63","ce.partitionkey":"parked","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2027-01-04T19:01:48.918599Z","ce.type":"changed","outbox.method":"*"}', X'7b226964223a227061726b6564222c226e756d626572223a327d', '2027-01-04 19:01:49.094417', 1);
INSERT INTO outbox_waiting VALUES ('orders@audit', 4, 2, '01a2e213-e5ad-7ca3-a2dc-5a667f0bfcfd', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2e213-d442-7570-8f0b-e4923bd2245f","outbox.missed":"true","outbox.reprocess":"01a2e213-e5ad-7ca3-a2dc-5a667f0bfcfd","outbox.row":"2027-01-04T19:01:20.066375Z 2 1"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-04 19:01:24.531922', 3, 'replay', '2027-01-04 19:01:54.830193', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@audit', 4, 1, '01a2e213-e5a2-7795-ad61-7a762394f44d', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2e213-d3ff-765d-a3e5-e2f0f31c6ebb","outbox.missed":"hold","outbox.reprocess":"01a2e213-e5a2-7795-ad61-7a762394f44d","outbox.row":"2027-01-04T19:01:19.999458Z 1 0"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-04 19:01:24.521169', 3, '2027-01-04 19:01:24.784282', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.ReportShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:48)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:60)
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
INSERT INTO outbox_published VALUES ('orders', 4, 1, '01a2e213-d3ff-765d-a3e5-e2f0f31c6ebb', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-04 19:01:19.999458', 1, '2027-01-04 19:01:20.256970');
INSERT INTO outbox_published VALUES ('orders', 4, 2, '01a2e213-d442-7570-8f0b-e4923bd2245f', 'order', 'quarantined', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-04 19:01:20.066375', 1, '2027-01-04 19:01:20.256970');
INSERT INTO outbox_published VALUES ('orders', 3, 3, '01a2e214-44b2-7a01-b59b-a60737b98f95', 'order', 'parked', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a317d', '2027-01-04 19:01:48.850686', 1, '2027-01-04 19:01:49.133139');
INSERT INTO outbox_published VALUES ('orders', 3, 4, '01a2e214-44f6-7876-a345-feb26691ec63', 'order', 'parked', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a327d', '2027-01-04 19:01:48.918599', 1, '2027-01-04 19:01:49.133139');
INSERT INTO outbox_audit VALUES ('01a2e213-e5b4-7874-b5d8-3c0fdb330a9f', '2027-01-04 19:01:24.536357', 'Zoë', 'catch-up', 'new worker', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 2 missed events of the channel ''orders'', from event 01a2e213-d3ff-765d-a3e5-e2f0f31c6ebb to 01a2e213-d442-7570-8f0b-e4923bd2245f.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2e213-d3ff-765d-a3e5-e2f0f31c6ebb', '2027-01-04 19:01:20.234404');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e213-d442-7570-8f0b-e4923bd2245f', '2027-01-04 19:01:20.244520');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e214-44b2-7a01-b59b-a60737b98f95', '2027-01-04 19:01:49.048312');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e214-44f6-7876-a345-feb26691ec63', '2027-01-04 19:01:49.118373');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.aggregate.retention', 'orders', 7776000000, 1799089305733, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.audit.retention', '', 31536000000, 1799089305733, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.inbox.retention', '', 1209600000, 1799089305733, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.retention', '', 604800000, 1799089305733, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.retention', 'orders', 604800000, 1799089305733, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.aggregate.retention', 'orders', 7776000000, 1799089281149, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.audit.retention', '', 31536000000, 1799089281149, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.inbox.retention', '', 1209600000, 1799089281149, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.retention', '', 604800000, 1799089281149, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.retention', 'orders', 604800000, 1799089281149, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', 'shop#orders', 'order', 'parked', 2, 1, '2027-01-04');
INSERT INTO outbox_inbox_sequence VALUES ('billing', 'shop#orders', 'order', 'quarantined', 2, 1, '2027-01-04');
INSERT INTO outbox_consumer VALUES ('orders', 'audit', TRUE, '2027-01-04 19:01:24.312838', 'changed', '2027-01-04 19:01:24.312838');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2027-01-04 19:01:48.900603', 'changed', '2027-01-04 19:01:48.900603');
INSERT INTO outbox_subscription VALUES ('orders', 'audit', TRUE, TRUE, '2027-01-04 19:01:21.205883', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2027-01-04 19:01:45.769126', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'audit', 'changed', 'CATCH_UP', '2027-01-04 19:01:24.230000', '2027-01-04 18:31:25.000014', '2027-01-04 19:01:24.230000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'billing', 'changed', 'CATCH_UP', '2027-01-04 19:01:48.789000', '2027-01-04 18:31:49.307090', '2027-01-04 19:01:19.812000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@audit', 'audit', '*', 'CATCH_UP', '1970-01-01 00:00:00.000000', '2027-01-04 19:01:24.312399', '1970-01-01 00:00:00.000000', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@billing', 'billing', '*', 'CATCH_UP', '1970-01-01 00:00:00.000000', '2027-01-04 19:01:48.897072', '1970-01-01 00:00:00.000000', NULL, NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-04 19:04:20.930266');
INSERT INTO outbox_served VALUES ('orders@audit', '2027-01-04 19:03:56.321141');
INSERT INTO outbox_served VALUES ('orders@billing', '2027-01-04 19:04:20.930266');
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-ae1d-291a0d04d1af', 'orders', '', '18502@vm', '2027-01-04 19:01:24.324955', '2027-01-04 19:01:45.005900', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-ae1d-291a0d04d1af', 'orders', 'audit', '18502@vm', '2027-01-04 19:01:24.324955', '2027-01-04 19:01:45.005900', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-a475-dce8bd10d375', 'orders', '', '18502@vm', '2027-01-04 19:01:48.941384', '2027-01-04 19:01:52.396615', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-a475-dce8bd10d375', 'orders', 'billing', '18502@vm', '2027-01-04 19:01:48.941384', '2027-01-04 19:01:52.396615', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_report VALUES ('195e156b-1af4-4a65-8e69-e4bb68ccfa55', 'payments', '', '4@payments-4', '2027-01-04 19:01:52.447632', '2027-01-04 19:01:52.453781', FALSE, 'kafka payments', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'TimeoutException', NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-abc3-f3fb8d571119', 'orders', '', '18502@vm', '2027-01-04 19:01:20.103106', '2027-01-04 19:01:20.424387', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-abc3-f3fb8d571119', 'orders', 'billing', '18502@vm', '2027-01-04 19:01:20.103106', '2027-01-04 19:01:20.424387', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_node_consumer VALUES ('68b88496-aa00-4846-ae1d-291a0d04d1af', 'orders', 'audit', '/worker', '2027-01-04 19:01:21.220361', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Audit.on', 'changed/');
INSERT INTO outbox_node_consumer VALUES ('68b88496-aa00-4846-a475-dce8bd10d375', 'orders', 'billing', 'name:shop', '2027-01-04 19:01:45.775543', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Billing.on', 'changed/');
INSERT INTO outbox_node_consumer VALUES ('68b88496-aa00-4846-abc3-f3fb8d571119', 'orders', 'billing', 'name:shop', '2027-01-04 19:01:19.837495', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Billing.on', 'changed/');
ALTER SEQUENCE outbox_position RESTART WITH 7;
