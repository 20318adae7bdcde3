-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 09:16:51.400801');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 09:16:51.429830');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 09:16:51.496269');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 09:16:51.498468');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 09:16:51.532664');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 09:16:51.625997');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 09:16:51.742997');
INSERT INTO outbox_channel VALUES ('deadlines', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@Mailer', 8, NULL);
INSERT INTO outbox_channel VALUES ('partner@Importer', 8, NULL);
INSERT INTO outbox_channel VALUES ('payments@billing', 8, NULL);
INSERT INTO outbox_shard VALUES ('deadlines', 0, 0);
INSERT INTO outbox_shard VALUES ('deadlines', 1, 0);
INSERT INTO outbox_shard VALUES ('deadlines', 2, 0);
INSERT INTO outbox_shard VALUES ('deadlines', 3, 0);
INSERT INTO outbox_shard VALUES ('deadlines', 4, 0);
INSERT INTO outbox_shard VALUES ('deadlines', 5, 0);
INSERT INTO outbox_shard VALUES ('deadlines', 6, 0);
INSERT INTO outbox_shard VALUES ('deadlines', 7, 0);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 0, 680170723089144116);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 7, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 0, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 1, 8046258426944739531);
INSERT INTO outbox_shard VALUES ('partner@Importer', 2, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 3, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 4, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 5, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 6, 2449995536632423414);
INSERT INTO outbox_shard VALUES ('partner@Importer', 7, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 0, 2056428159508214867);
INSERT INTO outbox_shard VALUES ('payments@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 3, 3465006727550838135);
INSERT INTO outbox_shard VALUES ('payments@billing', 4, 8771102025273672840);
INSERT INTO outbox_shard VALUES ('payments@billing', 5, 4980535269815643827);
INSERT INTO outbox_shard VALUES ('payments@billing', 6, 6029599417187360092);
INSERT INTO outbox_shard VALUES ('payments@billing', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'encrypted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@Mailer', 'order', 'encrypted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', '-', '-', 0, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', 'key', 'key-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', 'key', 'key-8', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'delivered', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'discarded', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'discarded-last', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'gap', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'pending', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'quarantined', 5, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'repaired', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'skipped', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'skipped-last', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'twice', 3, NULL, NULL);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 13, X'08b00921a6aa33cf9802074ffcc375cf', 'order', 'skipped', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"bffc020b-874c-3ef0-ba08-b36433777ec3","ce.partitionkey":"skipped","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:54.151410061Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"18","outbox.partition":"0","outbox.timestamp":"1798622214151","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642034227d', '2026-12-30 09:16:54.182288', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 12, X'0a6494414a5a3a11bbedbbd5532aebe3', 'order', 'skipped', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"700d3e66-9e0f-36ba-9fc9-9341ff689cd7","ce.partitionkey":"skipped","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:54.077299902Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"17","outbox.partition":"0","outbox.timestamp":"1798622214077","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642033227d', '2026-12-30 09:16:54.145666', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 19, X'3ab57d1b664f3ba296ccab4350419825', 'order', 'twice', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c1af52ab-4ce6-341e-b764-14b2a33a616e","ce.partitionkey":"twice","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"twice","ce.time":"2026-12-30T09:16:55.038207735Z","ce.type":"paid","outbox.key":"twice","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"26","outbox.partition":"0","outbox.timestamp":"1798622215038","outbox.topic":"payments"}', X'7b226e616d65223a2274776963652034227d', '2026-12-30 09:16:55.069871', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 34, X'72556c81e9b236e8a5dedc8c2d5bc927', 'order', 'pending', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2857fa74-12c3-3a71-9c1d-ac9ab56ab182","ce.partitionkey":"pending","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-30T09:16:58.160748379Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"37","outbox.partition":"0","outbox.timestamp":"1798622218160","outbox.topic":"payments"}', X'7b226e616d65223a2270656e64696e672033227d', '2026-12-30 09:16:59.355971', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 33, X'c8c14306ab5e3e0493f7b18f0ac8318b', 'order', 'pending', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c6e353fe-a16e-3d91-9a19-e38c0ddced91","ce.partitionkey":"pending","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-30T09:16:58.095066468Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"36","outbox.partition":"0","outbox.timestamp":"1798622218095","outbox.topic":"payments"}', X'7b226e616d65223a2270656e64696e672032227d', '2026-12-30 09:16:58.147644', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 15, X'd379ee8da2aa3666a4582c2fa557bb8b', 'order', 'discarded', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"b81adb1b-f738-34ba-8fbd-69c31559cb34","ce.partitionkey":"discarded","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-30T09:16:54.483020344Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"21","outbox.partition":"0","outbox.timestamp":"1798622214483","outbox.topic":"payments"}', X'7b226e616d65223a226469736361726465642033227d', '2026-12-30 09:16:54.595651', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 16, X'f631b113858b3dc3a5cd36df27cd5df2', 'order', 'discarded', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"913e2c12-db67-382f-a357-0485c9a08c8a","ce.partitionkey":"discarded","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-30T09:16:54.604871274Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"22","outbox.partition":"0","outbox.timestamp":"1798622214604","outbox.topic":"payments"}', X'7b226e616d65223a226469736361726465642034227d', '2026-12-30 09:16:54.660014', 1);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 4000000000000000, X'01a2c63d0d497a1cad0c631b75233c84', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032362d31322d33305431303a31363a35392e3538353438363034315a222c226964223a22647565227d', '2026-12-30 09:16:59.593737', 1, 'scheduled', '2026-12-30 10:16:59.585486', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 4000000000000001, X'01a2c63d0d517bd18a8e4463333fe0d9', 'order', 'later', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032372d30312d32395430393a31363a35392e3538353437373239325a222c226964223a226c61746572227d', '2026-12-30 09:16:59.601805', 1, 'scheduled', '2027-01-29 09:16:59.585477', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 4000000000000002, X'01a2c63d0d5677559079738142ebc03e', 'order', 'cancellable', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032372d30312d32395430393a31363a35392e3538353437373239325a222c226964223a2263616e63656c6c61626c65227d', '2026-12-30 09:16:59.606512', 1, 'scheduled', '2027-01-29 09:16:59.585477', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 5, 28, X'1691cd2f49d536a2936847b419749d04', 'record', 'without key', 'unknown', 1, NULL, NULL, 'application/octet-stream', '{"outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"1798622217165","outbox.topic":"partner","outbox.unknown-to":"Importer"}', X'6b65796c657373', '2026-12-30 09:16:57.176598', 1, 'retry', '2026-12-30 09:48:11.601881', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor116.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor115.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_waiting VALUES ('partner@Importer', 6, 27, X'188b32d159c33354a4f28b220f3ca616', 'key', 'key-8', 'offered', 1, 1, NULL, 'application/octet-stream', '{"ce.id":"42","ce.source":"/partner","ce.specversion":"1.0","ce.type":"offered","outbox.key":"key-8","outbox.method":"org.eeoutbox.jpa.capture.Shop$Importer.record","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622217022","outbox.topic":"partner"}', X'c3a920e6bca220f09f8e89', '2026-12-30 09:16:57.046232', 1, 'retry', '2026-12-30 10:14:55.240750', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor116.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor115.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 3, X'22de6f799ae8331fb9262d44855102b6', 'order', 'retry', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"038c1f3c-472a-3b7f-9b84-7137b90f7b3f","ce.partitionkey":"retry","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-30T09:16:52.866512940Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"5","outbox.partition":"0","outbox.timestamp":"1798622212866","outbox.topic":"payments"}', X'7b226e616d65223a2272657472792032227d', '2026-12-30 09:16:52.917185', 1, 'retry', '2026-12-30 09:48:38.475810', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 20, X'41e26baa2a1035b5ab64e806ce21fcb4', 'order', 'quarantined', 'noted', 1, 4, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"77c2b730-1a5b-3f3e-a518-4febe41bfa64","ce.partitionkey":"quarantined","ce.previoussequence":"4","ce.schemaversion":"1","ce.sequence":"5","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:55.724139950Z","ce.type":"noted","outbox.key":"quarantined","outbox.offset":"27","outbox.partition":"0","outbox.timestamp":"1798622215724","outbox.topic":"payments","outbox.unknown-to":"billing"}', X'7b226e616d65223a2271756172616e74696e65642035227d', '2026-12-30 09:16:55.754851', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 6, X'457e3c2a33c23cf9bb01c5a184fecc3f', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2c72bbda-9dbd-3095-a7ba-ad395afcb5ec","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:53.214617499Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"9","outbox.partition":"0","outbox.timestamp":"1798622213214","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642033227d', '2026-12-30 09:16:53.307221', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 1, 26, X'63c4169895b5321d8fefe5561eaa98f6', 'key', 'key-7', 'unknown', 1, 2, NULL, 'application/octet-stream', '{"outbox.key":"key-7","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622216994","outbox.topic":"partner","outbox.unknown-to":"Importer"}', X'626568696e64', '2026-12-30 09:16:57.013719', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 21, X'7d75ffb4bb943bf1aa8704850b83e295', 'order', 'quarantined', 'paid', 1, 5, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"14864239-5198-387e-a01b-65971f8b120b","ce.partitionkey":"quarantined","ce.previoussequence":"5","ce.schemaversion":"1","ce.sequence":"6","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:55.760899608Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"28","outbox.partition":"0","outbox.timestamp":"1798622215760","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642036227d', '2026-12-30 09:16:55.784561', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 7, X'7d8c834dcf153a93ae2ababb2537af10', 'order', 'quarantined', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d18d2c7f-da3b-3813-9332-aca87e0145bb","ce.partitionkey":"quarantined","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:53.315297387Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"10","outbox.partition":"0","outbox.timestamp":"1798622213315","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642034227d', '2026-12-30 09:16:53.344714', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 8, X'8a779e9d457834c896418dc564635f74', 'order', 'repaired', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"470fd8bf-cdab-3a21-b145-dc7992522425","ce.partitionkey":"repaired","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:53.611697041Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"12","outbox.partition":"0","outbox.timestamp":"1798622213611","outbox.topic":"payments"}', X'7b226e616d65223a227265706169726564203220627920616e206f70657261746f72227d', '2026-12-30 09:16:53.637759', 1, 'retry', '2026-12-30 09:16:59.397011', 0, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 4, X'907756a6a3033e4a89544c7dc959f8d5', 'order', 'retry', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f0bd67be-880b-39c8-98d6-e400e304cccc","ce.partitionkey":"retry","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-30T09:16:52.931921740Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"6","outbox.partition":"0","outbox.timestamp":"1798622212931","outbox.topic":"payments"}', X'7b226e616d65223a2272657472792033227d', '2026-12-30 09:16:53.044310', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@Mailer', 0, 32, X'b78b2bbd7ffd3d8f97a92d8220b124a4', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63d-05bc-7670-86f3-a4e83d7df3f7","ce.partitionkey":"encrypted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-30T09:16:57.660458Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', X'026b31b36a3cdca7627230246bf6ed0b419fd39592ac1eccaacdcb0acd1b9ff35d047f202177d8e211e5bba147fb3fc2174c210b52281370dbe9f6003740d59515f4d39c2ff1f8b0d16c', '2026-12-30 09:16:57.740780', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 9, X'c1408c101018332bad6df9fa4fd072c8', 'order', 'repaired', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"6ba895d7-b7ed-31a0-aa61-7d9dde19ede3","ce.partitionkey":"repaired","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:53.643590807Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"13","outbox.partition":"0","outbox.timestamp":"1798622213643","outbox.topic":"payments"}', X'7b226e616d65223a2272657061697265642033227d', '2026-12-30 09:16:53.745692', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 2, X'c61781e8222a3953b97f27c67ece87b6', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:52.319473057Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622212319","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642033227d', '2026-12-30 09:16:52.485589', 1, 'replay', '2026-12-30 09:16:59.566422', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 1, X'ee83fffc5947308b95726bdb2c4c8d82', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:52.213886592Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622212213","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642032227d', '2026-12-30 09:16:52.289911', 1, 'replay', '2026-12-30 09:16:59.566422', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 10, X'f2a999b0d60d3dbea79f4878f2a4ba88', 'order', 'repaired', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5ba65f9e-5f41-3bdc-83a0-cc9efcdffe4e","ce.partitionkey":"repaired","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:53.755076666Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"14","outbox.partition":"0","outbox.timestamp":"1798622213755","outbox.topic":"payments"}', X'7b226e616d65223a2272657061697265642034227d', '2026-12-30 09:16:53.786414', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders@Mailer', 'order', 'encrypted', 0, X'da9a8dbc0ef3317297832ccee2b8360c', 1, 0, TRUE, '2026-12-30 09:16:57.470923');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-7', 1, X'dd419db992e73e19b9b6059da72a3984', 1, 0, TRUE, '2026-12-30 09:16:56.765234');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-8', 6, X'188b32d159c33354a4f28b220f3ca616', 1, 0, TRUE, '2026-12-30 09:16:57.078119');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded', 3, X'3e7c7cb8c40631beaa0e49375dbf711c', 1, 0, FALSE, '2026-12-30 09:16:59.495580');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded-last', 0, X'c02fc01f08103f41a369c9865c246d76', 1, 0, FALSE, '2026-12-30 09:16:59.527893');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'gap', 0, X'dcb3864b1c2837198a9ae61aab26c930', 1, 0, TRUE, '2026-12-30 09:16:56.474863');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'quarantined', 4, X'71ec7198a2ba3c93b713b833f43d60c1', 1, 0, TRUE, '2026-12-30 09:16:53.281453');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'repaired', 6, X'8a779e9d457834c896418dc564635f74', 1, 0, TRUE, '2026-12-30 09:16:53.702522');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'retry', 6, X'22de6f799ae8331fb9262d44855102b6', 1, 0, TRUE, '2026-12-30 09:16:53.008137');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped', 0, X'0b1d7f9334003fae89d489768c6abf6c', 1, 0, FALSE, '2026-12-30 09:16:59.432536');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped-last', 5, X'01f5f7c3ffab330095ee025a42971e77', 1, 0, FALSE, '2026-12-30 09:16:59.459113');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'twice', 0, X'36f833fd0fa5389e9845b49a2b012640', 2, 0, FALSE, '2026-12-30 09:16:59.555462');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 5, 22, X'01f5f7c3ffab330095ee025a42971e77', 'order', 'skipped-last', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f691cd5f-c1b7-39ed-b48c-481c5d33062b","ce.partitionkey":"skipped-last","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped-last","ce.time":"2026-12-30T09:16:55.815052236Z","ce.type":"paid","outbox.key":"skipped-last","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"30","outbox.partition":"0","outbox.timestamp":"1798622215815","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642d6c6173742032227d', '2026-12-30 09:16:55.847027', 1, '2026-12-30 09:16:56.061066', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 11, X'0b1d7f9334003fae89d489768c6abf6c', 'order', 'skipped', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5b2e4ebf-2b73-3ede-943d-9f82e9b3235a","ce.partitionkey":"skipped","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:54.048939075Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"16","outbox.partition":"0","outbox.timestamp":"1798622214048","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642032227d', '2026-12-30 09:16:54.070594', 1, '2026-12-30 09:16:54.391686', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 4, 5, X'71ec7198a2ba3c93b713b833f43d60c1', 'order', 'quarantined', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"25aea5f8-b4f3-3499-b6c4-a2373548e541","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:53.169454179Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"8","outbox.partition":"0","outbox.timestamp":"1798622213169","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642032227d', '2026-12-30 09:16:53.202187', 1, '2026-12-30 09:16:53.566113', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_quarantine VALUES ('orders@Mailer', 0, 30, X'da9a8dbc0ef3317297832ccee2b8360c', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63d-045e-723b-8de2-4e804f2219cf","ce.partitionkey":"encrypted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-30T09:16:57.310208Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', X'026b31d82e9bd88c5634e1b80cfe188e8aca767b84b61ed0219fd3e982313828f78a05d7723496d7b9c118ab49cf135c91addec57ae045b0feff88d59d828fcb7054f92dd4ed70cc6130', '2026-12-30 09:16:57.395709', 1, '2026-12-30 09:16:57.618791', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Mailer.placed: org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)', 'org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)
	at org.eeoutbox.jpa.capture.Shop$Mailer.placed(Shop.java:56)
	at org.eeoutbox.jpa.capture.Shop$Mailer$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Mailer$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Mailer$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'Mailer');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 24, X'dcb3864b1c2837198a9ae61aab26c930', 'order', 'gap', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"ece84f4e-3a51-37f8-89f0-977869c562fd","ce.partitionkey":"gap","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"gap","ce.time":"2026-12-30T09:16:56.415364023Z","ce.type":"paid","outbox.key":"gap","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"34","outbox.partition":"0","outbox.timestamp":"1798622216415","outbox.topic":"payments"}', X'7b226e616d65223a226761702033227d', '2026-12-30 09:16:56.441581', 1, '2026-12-30 09:16:56.642056', 2, 'OutboxOrderException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).', 'org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).
	at org.eeoutbox.jpa.inbox.TransactionalInbox.enforceOrder(TransactionalInbox.java:211)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:284)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$13(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$12(TransactionalInbox.java:226)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_quarantine VALUES ('partner@Importer', 1, 25, X'dd419db992e73e19b9b6059da72a3984', 'key', 'key-7', 'unknown', 1, 1, NULL, 'application/octet-stream', '{"hop":"b","outbox.header.1":"odd+name=é 漢 🎉","outbox.key":"key-7","outbox.offset":"1","outbox.partition":"0","outbox.raw.0":"signature:/wA=","outbox.raw.1":"hop:YQ==","outbox.raw.2":"hop:Yg==","outbox.timestamp":"1798622216690","outbox.topic":"partner","outbox.unknown-to":"Importer","signature":"�\\u0000"}', X'00c3ff', '2026-12-30 09:16:56.713271', 1, '2026-12-30 09:16:56.952554', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor116.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor115.invoke(Unknown Source)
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
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:158)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:122)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:49)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:274)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:248)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:190)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_published VALUES ('payments@billing', 3, 1, X'ee83fffc5947308b95726bdb2c4c8d82', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:52.213886592Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622212213","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642032227d', '2026-12-30 09:16:52.289911', 1, '2026-12-30 09:16:52.706023');
INSERT INTO outbox_published VALUES ('payments@billing', 3, 2, X'c61781e8222a3953b97f27c67ece87b6', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:52.319473057Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622212319","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642033227d', '2026-12-30 09:16:52.485589', 1, '2026-12-30 09:16:52.760487');
INSERT INTO outbox_published VALUES ('orders', 0, 29, X'01a2c63d045e723b8de24e804f2219cf', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, X'026b31d82e9bd88c5634e1b80cfe188e8aca767b84b61ed0219fd3e982313828f78a05d7723496d7b9c118ab49cf135c91addec57ae045b0feff88d59d828fcb7054f92dd4ed70cc6130', '2026-12-30 09:16:57.310208', 1, '2026-12-30 09:16:57.424546');
INSERT INTO outbox_published VALUES ('orders', 0, 31, X'01a2c63d05bc767086f3a4e83d7df3f7', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, X'026b31b36a3cdca7627230246bf6ed0b419fd39592ac1eccaacdcb0acd1b9ff35d047f202177d8e211e5bba147fb3fc2174c210b52281370dbe9f6003740d59515f4d39c2ff1f8b0d16c', '2026-12-30 09:16:57.660458', 1, '2026-12-30 09:16:57.751518');
INSERT INTO outbox_audit VALUES (X'01a2c63cf21e770ca45c9ca8a8ea595c', '2026-12-30 09:16:52.639015', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'delivered', X'ee83fffc5947308b95726bdb2c4c8d82', 'Event 11eca64e-1536-39bc-a15f-af5341733146 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '11eca64e-1536-39bc-a15f-af5341733146', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63cf5687808b5f61486e3a1992b', '2026-12-30 09:16:53.483099', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'quarantined', X'71ec7198a2ba3c93b713b833f43d60c1', 'Event 25aea5f8-b4f3-3499-b6c4-a2373548e541 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '25aea5f8-b4f3-3499-b6c4-a2373548e541', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63cf7297e4eb7e9f6938cc7c9be', '2026-12-30 09:16:53.930352', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', X'8a779e9d457834c896418dc564635f74', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63cf8af73e3baf3cede0d5a4dce', '2026-12-30 09:16:54.320201', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', X'0b1d7f9334003fae89d489768c6abf6c', 'Event 5b2e4ebf-2b73-3ede-943d-9f82e9b3235a for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63cfa927a5db0574aa7f2b88227', '2026-12-30 09:16:54.807580', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', X'3e7c7cb8c40631beaa0e49375dbf711c', 'Event 64aa96b8-56b5-3ae1-a680-e323ccba93f6 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '64aa96b8-56b5-3ae1-a680-e323ccba93f6', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63cfc2b71cead8a8d2cec50314b', '2026-12-30 09:16:55.211760', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', X'51c59366382435f5bc6d6cc9b768913a', 'Event 42e2ad50-32db-33cd-81dc-c506eba2ffe0 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '42e2ad50-32db-33cd-81dc-c506eba2ffe0', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63cfcb678e6a0eefb70d9c83062', '2026-12-30 09:16:55.351185', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', X'51c59366382435f5bc6d6cc9b768913a', 'Event 51c59366-3824-35f5-bc6d-6cc9b768913a of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 2. It was a parked copy of event 42e2ad50-32db-33cd-81dc-c506eba2ffe0. Other consumers are not affected.', 1, '/bank#payments', 2, '42e2ad50-32db-33cd-81dc-c506eba2ffe0', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63cfd58727199f6a0b2132858e3', '2026-12-30 09:16:55.512566', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', X'36f833fd0fa5389e9845b49a2b012640', 'Event 7cc94b4f-e81e-32ab-848e-7ca7d77b9f06 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63cff48754c82096b3fe166ab39', '2026-12-30 09:16:56.009107', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', X'01f5f7c3ffab330095ee025a42971e77', 'Event f691cd5f-c1b7-39ed-b48c-481c5d33062b for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d00617bf6b9af424c9fb2fc02', '2026-12-30 09:16:56.290230', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', X'c02fc01f08103f41a369c9865c246d76', 'Event b0c2fbce-30d4-37b4-8efc-9fb64752906e for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d01857db6a4bb6092a59c7ea0', '2026-12-30 09:16:56.582561', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'gap', X'dcb3864b1c2837198a9ae61aab26c930', 'Event ece84f4e-3a51-37f8-89f0-977869c562fd for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'ece84f4e-3a51-37f8-89f0-977869c562fd', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d02b37d438c22f535456a3808', '2026-12-30 09:16:56.884643', 'Zoë', 'release', 'é 漢 🎉', 'partner@Importer', 'key', 'key-7', X'dd419db992e73e19b9b6059da72a3984', 'Event dd419db9-92e7-3e19-b9b6-059da72a3984 for the consumer ''Importer'' will be retried now, followed by its successors.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d055175c3930338c6c13c7524', '2026-12-30 09:16:57.553794', 'Zoë', 'release', 'é 漢 🎉', 'orders@Mailer', 'order', 'encrypted', X'da9a8dbc0ef3317297832ccee2b8360c', 'Event 01a2c63d-045e-723b-8de2-4e804f2219cf for the consumer ''Mailer'' will be retried now, followed by its successors.', NULL, NULL, NULL, '01a2c63d-045e-723b-8de2-4e804f2219cf', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d0c7573108cbe73dacd1a8600', '2026-12-30 09:16:59.381567', 'Zoë', 'repair', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', X'8a779e9d457834c896418dc564635f74', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' was repaired: payload (21 bytes before, 36 bytes now).', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d0c8f761eba2df00e94d6bb87', '2026-12-30 09:16:59.407765', 'Zoë', 'republish', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', X'8a779e9d457834c896418dc564635f74', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d0cb272549aadd4dec3794ef1', '2026-12-30 09:16:59.442650', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', X'0b1d7f9334003fae89d489768c6abf6c', 'Event 5b2e4ebf-2b73-3ede-943d-9f82e9b3235a for the consumer ''billing'' was skipped and is quarantined; events unblocked: 2.', 1, '/bank#payments', 2, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d0cc971afacc722c4f8469a6f', '2026-12-30 09:16:59.465532', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', X'01f5f7c3ffab330095ee025a42971e77', 'Event f691cd5f-c1b7-39ed-b48c-481c5d33062b for the consumer ''billing'' was skipped and is quarantined; events unblocked: 0.', 1, '/bank#payments', 2, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d0cec7bec9b5a7126e0ff188a', '2026-12-30 09:16:59.501185', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', X'3e7c7cb8c40631beaa0e49375dbf711c', 'Event 3e7c7cb8-c406-31be-aa0e-49375dbf711c of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 2. It was a parked copy of event 64aa96b8-56b5-3ae1-a680-e323ccba93f6. Other consumers are not affected.', 1, '/bank#payments', 2, '64aa96b8-56b5-3ae1-a680-e323ccba93f6', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d0d0a7941ae6ee2508f82ab0c', '2026-12-30 09:16:59.531092', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', X'c02fc01f08103f41a369c9865c246d76', 'Event c02fc01f-0810-3f41-a369-c9865c246d76 of type paid is deleted and will not be sent to the consumer ''billing''. It was a parked copy of event b0c2fbce-30d4-37b4-8efc-9fb64752906e. Other consumers are not affected.', 1, '/bank#payments', 2, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d0d287c0491042e1d481bda83', '2026-12-30 09:16:59.561210', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', X'36f833fd0fa5389e9845b49a2b012640', 'Event 36f833fd-0fa5-389e-9845-b49a2b012640 of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 1. It was a parked copy of event 7cc94b4f-e81e-32ab-848e-7ca7d77b9f06. Other consumers are not affected.', 2, '/bank#payments', 3, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES (X'01a2c63d0d3b79cb9942fa411f5c2fbe', '2026-12-30 09:16:59.580624', 'Zoë', 'replay', 'é 漢 🎉', NULL, NULL, NULL, NULL, '2 events published from 2026-12-30T09:16:52.706023Z to 2026-12-30T09:16:52.760487Z are sent again, from event ee83fffc-5947-308b-9572-6bdb2c4c8d82 to c61781e8-222a-3953-b97f-27c67ece87b6.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '5f1ab097-32c7-386a-9ede-8d54c86ffb1d', '2026-12-30 09:16:52.195172');
INSERT INTO outbox_inbox VALUES ('billing', '11eca64e-1536-39bc-a15f-af5341733146', '2026-12-30 09:16:52.680956');
INSERT INTO outbox_inbox VALUES ('billing', '42afbf5d-3bcc-3aab-88a5-249974e8ce3f', '2026-12-30 09:16:52.744757');
INSERT INTO outbox_inbox VALUES ('billing', 'e8b2a689-6142-3ec1-8e38-91a6ad141537', '2026-12-30 09:16:52.859885');
INSERT INTO outbox_inbox VALUES ('billing', '7addd06a-54f9-3721-b4eb-58ced2516209', '2026-12-30 09:16:53.163190');
INSERT INTO outbox_inbox VALUES ('billing', '5deaff3c-7e35-3d65-922b-4e65ac320cc1', '2026-12-30 09:16:53.601473');
INSERT INTO outbox_inbox VALUES ('billing', '3511cf6d-875a-3e93-a0fe-29e18db27eb5', '2026-12-30 09:16:54.042513');
INSERT INTO outbox_inbox VALUES ('billing', '983a0549-9db1-3217-9bb9-e8af1aaac21c', '2026-12-30 09:16:54.436015');
INSERT INTO outbox_inbox VALUES ('billing', 'f8665d97-2504-30f0-8937-3755d4ed44a5', '2026-12-30 09:16:54.925133');
INSERT INTO outbox_inbox VALUES ('billing', '536b0e00-3f4b-3b94-853a-fa35df6449f5', '2026-12-30 09:16:55.802351');
INSERT INTO outbox_inbox VALUES ('billing', '0f975484-1ba5-3d43-b3bf-fc5e43d8b354', '2026-12-30 09:16:56.120808');
INSERT INTO outbox_inbox VALUES ('billing', '44f4c553-73e0-391c-b314-70b4e19fa8d6', '2026-12-30 09:16:56.405340');
INSERT INTO outbox_inbox VALUES ('billing', 'b8a7d4a9-5583-3d92-aaac-00b04259978c', '2026-12-30 09:16:58.080398');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622219640, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.archive', 'accounting.Archive', 0, 1798622219640, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.audit.retention', '', 2592000000, 1798622219640, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.inbox.retention', '', 2592000000, 1798622219640, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', '', 2592000000, 1798622219640, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', 'orders', 2592000000, 1798622219640, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798622219629, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622219629, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.audit.retention', '', 31536000000, 1798622219629, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.inbox.retention', '', 1209600000, 1798622219629, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', '', 604800000, 1798622219629, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'deadlines', 604800000, 1798622219629, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'orders', 604800000, 1798622219629, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'delivered', 3, 2, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded-last', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'gap', 1, 1, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'pending', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'repaired', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped-last', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'twice', 1, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Mailer', FALSE, '2026-12-30 09:16:52.130989', 'overdue', '2026-12-30 09:16:52.130989');
INSERT INTO outbox_consumer VALUES ('orders', 'Mailer', FALSE, '2026-12-30 09:16:52.140770', 'placed', '2026-12-30 09:16:52.140770');
INSERT INTO outbox_consumer VALUES ('partner', 'Importer', FALSE, '2026-12-30 09:16:52.154652', NULL, NULL);
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-30 09:16:52.162534', 'paid', '2026-12-30 09:16:52.162534');
INSERT INTO outbox_subscription VALUES ('deadlines', 'Mailer', TRUE, FALSE, '2026-12-30 09:16:57.994081', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'Mailer', TRUE, TRUE, '2026-12-30 09:16:57.995204', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('partner', 'Importer', FALSE, TRUE, '2026-12-30 09:16:57.996333', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('payments', 'billing', FALSE, TRUE, '2026-12-30 09:16:57.997289', NULL, NULL, NULL);
