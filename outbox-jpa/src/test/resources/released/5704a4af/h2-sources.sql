-- Written by compatibility/data/record on 2027-01-04. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2027-01-04 19:59:55.479659+01');
INSERT INTO outbox_schema VALUES (2, '2027-01-04 19:59:55.513097+01');
INSERT INTO outbox_schema VALUES (3, '2027-01-04 19:59:55.550843+01');
INSERT INTO outbox_schema VALUES (4, '2027-01-04 19:59:55.550843+01');
INSERT INTO outbox_schema VALUES (5, '2027-01-04 19:59:55.590151+01');
INSERT INTO outbox_schema VALUES (6, '2027-01-04 19:59:55.646032+01');
INSERT INTO outbox_schema VALUES (7, '2027-01-04 19:59:55.713746+01');
INSERT INTO outbox_schema VALUES (8, '2027-01-04 19:59:55.726177+01');
INSERT INTO outbox_schema VALUES (9, '2027-01-04 19:59:55.72924+01');
INSERT INTO outbox_schema VALUES (10, '2027-01-04 19:59:55.762747+01');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@audit', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@audit', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'parked', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@audit', 'order', 'parked', 2, NULL, NULL);
INSERT INTO outbox_event VALUES ('orders@audit', 3, 5, '002643d0-263d-3326-b7bf-62d39ee49cb9', 'order', 'parked', 'changed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e213-0ca4-742d-8ed5-72f9a216dee7","ce.partitionkey":"parked","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"shop","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2027-01-04T19:00:28.964312Z","ce.type":"changed","outbox.method":"*"}', X'7b226964223a227061726b6564222c226e756d626572223a317d', '2027-01-04 19:00:29.100822+00', 1);
INSERT INTO outbox_event VALUES ('orders@audit', 3, 6, '6523e38e-57c5-3ef3-a7d5-a54b58f5ccd4', 'order', 'parked', 'changed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2e213-0cd2-7a8f-acf1-06981817b389","ce.partitionkey":"parked","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"shop","ce.specversion":"1.0","ce.subject":"parked","ce.time":"2027-01-04T19:00:29.010711Z","ce.type":"changed","outbox.method":"*"}', X'7b226964223a227061726b6564222c226e756d626572223a327d', '2027-01-04 19:00:29.180295+00', 1);
INSERT INTO outbox_waiting VALUES ('orders@audit', 4, 2, '01a2e212-a891-708e-9067-27939832288d', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2e212-92c5-7b06-821a-c873e5075c34","outbox.missed":"true","outbox.reprocess":"01a2e212-a891-708e-9067-27939832288d","outbox.row":"2027-01-04T18:59:57.765747Z 2 1"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-04 20:00:03.341841+01', 3, 'replay', '2027-01-04 20:00:33.756553+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@audit', 4, 1, '01a2e212-a875-7ad0-be43-70a0e217209e', 'order', 'quarantined', 'changed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2e212-91d6-7a2d-b7ba-02e1a99829a3","outbox.missed":"hold","outbox.reprocess":"01a2e212-a875-7ad0-be43-70a0e217209e","outbox.row":"2027-01-04T18:59:57.526726Z 1 0"}', X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-04 20:00:03.341841+01', 3, '2027-01-04 20:00:03.391963+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.ReportShop$Audit.on: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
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
INSERT INTO outbox_published VALUES ('orders', 4, 1, '01a2e212-91d6-7a2d-b7ba-02e1a99829a3', 'order', 'quarantined', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a317d', '2027-01-04 18:59:57.526726+00', 1, '2027-01-04 19:59:57.805915+01');
INSERT INTO outbox_published VALUES ('orders', 4, 2, '01a2e212-92c5-7b06-821a-c873e5075c34', 'order', 'quarantined', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564222c226e756d626572223a327d', '2027-01-04 18:59:57.765747+00', 1, '2027-01-04 19:59:57.805915+01');
INSERT INTO outbox_published VALUES ('orders', 3, 3, '01a2e213-0ca4-742d-8ed5-72f9a216dee7', 'order', 'parked', 'changed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a317d', '2027-01-04 19:00:28.964312+00', 1, '2027-01-04 20:00:29.038577+01');
INSERT INTO outbox_published VALUES ('orders', 3, 4, '01a2e213-0cd2-7a8f-acf1-06981817b389', 'order', 'parked', 'changed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a227061726b6564222c226e756d626572223a327d', '2027-01-04 19:00:29.010711+00', 1, '2027-01-04 20:00:29.038577+01');
INSERT INTO outbox_audit VALUES ('01a2e212-a8a2-7882-882c-70ef03813778', '2027-01-04 20:00:03.341841+01', 'Zoë', 'catch-up', 'new worker', NULL, NULL, NULL, NULL, 'The consumer ''audit'' gets 2 missed events of the channel ''orders'', from event 01a2e212-91d6-7a2d-b7ba-02e1a99829a3 to 01a2e212-92c5-7b06-821a-c873e5075c34.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '01a2e212-91d6-7a2d-b7ba-02e1a99829a3', '2027-01-04 19:59:58.167958+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e212-92c5-7b06-821a-c873e5075c34', '2027-01-04 19:59:58.302411+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e213-0ca4-742d-8ed5-72f9a216dee7', '2027-01-04 20:00:29.145361+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2e213-0cd2-7a8f-acf1-06981817b389', '2027-01-04 20:00:29.186901+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.inbox.retention', '', 1209600000, 1799089225725, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.audit.retention', '', 31536000000, 1799089225725, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.retention', '', 604800000, 1799089225725, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.retention', 'orders', 604800000, 1799089225725, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7db62f49', 'outbox.aggregate.retention', 'orders', 7776000000, 1799089225725, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', 'shop#orders', 'order', 'quarantined', 2, 1, '2027-01-04');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.inbox.retention', '', 1209600000, 1799089199989, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.audit.retention', '', 31536000000, 1799089199989, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.retention', '', 604800000, 1799089199989, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.retention', 'orders', 604800000, 1799089199989, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#7f31dde1', 'outbox.aggregate.retention', 'orders', 7776000000, 1799089199989, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', 'shop#orders', 'order', 'parked', 2, 1, '2027-01-04');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2027-01-04 20:00:28.95555+01', 'changed', '2027-01-04 20:00:28.95555+01');
INSERT INTO outbox_consumer VALUES ('orders', 'audit', TRUE, '2027-01-04 20:00:03.141349+01', 'changed', '2027-01-04 20:00:03.141349+01');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2027-01-04 19:00:25.810619+00', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'audit', TRUE, TRUE, '2027-01-04 19:00:00.0235+00', NULL, NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'billing', 'changed', 'CATCH_UP', '2027-01-04 19:00:28.825+00', '2027-01-04 18:30:29.353474+00', '2027-01-04 18:59:56.381+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@billing', 'billing', '*', 'CATCH_UP', '1970-01-01 00:00:00+00', '2027-01-04 20:00:28.95555+01', '1970-01-01 00:00:00+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders', 'audit', 'changed', 'CATCH_UP', '2027-01-04 19:00:03.04+00', '2027-01-04 18:30:03.903939+00', '2027-01-04 19:00:03.04+00', NULL, NULL);
INSERT INTO outbox_rollout VALUES ('orders@audit', 'audit', '*', 'CATCH_UP', '1970-01-01 00:00:00+00', '2027-01-04 20:00:03.141349+01', '1970-01-01 00:00:00+00', NULL, NULL);
INSERT INTO outbox_served VALUES ('orders', '2027-01-04 19:03:00.980785+00');
INSERT INTO outbox_served VALUES ('orders@billing', '2027-01-04 19:03:00.980785+00');
INSERT INTO outbox_served VALUES ('orders@audit', '2027-01-04 19:02:35.143092+00');
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-a8a5-d5ee0ad3e06d', 'orders', '', '18502@vm', '2027-01-04 18:59:57.158659+00', '2027-01-04 19:59:58.570716+01', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-a8a5-d5ee0ad3e06d', 'orders', 'billing', '18502@vm', '2027-01-04 18:59:57.158659+00', '2027-01-04 19:59:58.570716+01', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-b5bd-10285fab883f', 'orders', '', '18502@vm', '2027-01-04 19:00:03.166521+00', '2027-01-04 20:00:23.909326+01', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-b5bd-10285fab883f', 'orders', 'audit', '18502@vm', '2027-01-04 19:00:03.166521+00', '2027-01-04 20:00:23.909326+01', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-b627-09018d781de0', 'orders', '', '18502@vm', '2027-01-04 19:00:28.98336+00', '2027-01-04 20:00:32.41659+01', TRUE, 'local', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox_report VALUES ('68b88496-aa00-4846-b627-09018d781de0', 'orders', 'billing', '18502@vm', '2027-01-04 19:00:28.98336+00', '2027-01-04 20:00:32.41659+01', TRUE, NULL, 'local', NULL, 0, 0, NULL, 0, FALSE, 0, FALSE, FALSE, NULL, NULL, 'UNKNOWN', NULL, NULL);
INSERT INTO outbox_report VALUES ('a6a6641c-22bc-42c5-acb7-3e75cd6b9b6f', 'payments', '', '4@payments-4', '2027-01-04 19:00:32.447011+00', '2027-01-04 20:00:32.447557+01', FALSE, 'kafka payments', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'TimeoutException', NULL, NULL, NULL, NULL);
INSERT INTO outbox_node_consumer VALUES ('68b88496-aa00-4846-a8a5-d5ee0ad3e06d', 'orders', 'billing', 'name:shop', '2027-01-04 18:59:56.672683+00', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Billing.on', 'changed/');
INSERT INTO outbox_node_consumer VALUES ('68b88496-aa00-4846-b5bd-10285fab883f', 'orders', 'audit', '/worker', '2027-01-04 19:00:00.025131+00', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Audit.on', 'changed/');
INSERT INTO outbox_node_consumer VALUES ('68b88496-aa00-4846-b627-09018d781de0', 'orders', 'billing', 'name:shop', '2027-01-04 19:00:25.817093+00', 'local', TRUE, TRUE, FALSE, 'org.eeoutbox.jpa.capture.ReportShop%24Billing.on', 'changed/');
ALTER SEQUENCE outbox_position RESTART WITH 7;
