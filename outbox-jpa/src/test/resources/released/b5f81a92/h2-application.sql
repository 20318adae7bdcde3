-- Written by compatibility/data/record on 2026-12-29. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2026-12-29 15:00:27.679589+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-29 15:00:27.697991+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-29 15:00:27.744223+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-29 15:00:27.744223+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-29 15:00:27.779219+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-29 15:00:27.861995+01');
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
INSERT INTO outbox_shard VALUES ('orders@Mailer', 0, 8313777300389241431);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 7, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 0, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 1, 370057658384036307);
INSERT INTO outbox_shard VALUES ('partner@Importer', 2, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 3, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 4, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 5, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 6, 6218327456137900980);
INSERT INTO outbox_shard VALUES ('partner@Importer', 7, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 0, 8777814810500486986);
INSERT INTO outbox_shard VALUES ('payments@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 3, 8519197764460097458);
INSERT INTO outbox_shard VALUES ('payments@billing', 4, 7914523712524441226);
INSERT INTO outbox_shard VALUES ('payments@billing', 5, 1885854722883984671);
INSERT INTO outbox_shard VALUES ('payments@billing', 6, 3109624226309755358);
INSERT INTO outbox_shard VALUES ('payments@billing', 7, 0);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'delivered', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'quarantined', 5, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'repaired', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'skipped', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'discarded', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'twice', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'skipped-last', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'discarded-last', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'gap', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', 'key', 'key-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', 'key', 'key-8', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', '-', '-', 0, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'encrypted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@Mailer', 'order', 'encrypted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'pending', 2, NULL, NULL);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 33, '2ed5ce56-f890-36bb-b8ac-4a5afac92459', 'order', 'pending', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c6e353fe-a16e-3d91-9a19-e38c0ddced91","ce.partitionkey":"pending","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-29T14:00:39.997875443Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"36","outbox.partition":"0","outbox.timestamp":"1798552839997","outbox.topic":"payments"}', X'7b226e616d65223a2270656e64696e672032227d', '2026-12-29 14:00:40.038551+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 34, '8c341f0a-fc93-39f0-b5f5-08b8f6a54522', 'order', 'pending', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2857fa74-12c3-3a71-9c1d-ac9ab56ab182","ce.partitionkey":"pending","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-29T14:00:40.044575346Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"37","outbox.partition":"0","outbox.timestamp":"1798552840044","outbox.topic":"payments"}', X'7b226e616d65223a2270656e64696e672033227d', '2026-12-29 14:00:41.309491+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 12, 'f379bf63-94fe-31e6-92eb-4c3ac63b880b', 'order', 'skipped', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"700d3e66-9e0f-36ba-9fc9-9341ff689cd7","ce.partitionkey":"skipped","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-29T14:00:34.386192003Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"17","outbox.partition":"0","outbox.timestamp":"1798552834386","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642033227d', '2026-12-29 14:00:34.546998+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 13, '5cd0a86b-c08d-3da4-8def-10c0fab3ba45', 'order', 'skipped', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"bffc020b-874c-3ef0-ba08-b36433777ec3","ce.partitionkey":"skipped","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-29T14:00:34.555670500Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"18","outbox.partition":"0","outbox.timestamp":"1798552834555","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642034227d', '2026-12-29 14:00:34.595685+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 15, '0fa0bae1-f75e-3005-ad9f-14f97f715b3f', 'order', 'discarded', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"b81adb1b-f738-34ba-8fbd-69c31559cb34","ce.partitionkey":"discarded","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-29T14:00:35.091694542Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"21","outbox.partition":"0","outbox.timestamp":"1798552835091","outbox.topic":"payments"}', X'7b226e616d65223a226469736361726465642033227d', '2026-12-29 14:00:35.282088+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 16, '69c582d3-fa12-37c3-b046-af82323ce4f8', 'order', 'discarded', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"913e2c12-db67-382f-a357-0485c9a08c8a","ce.partitionkey":"discarded","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-29T14:00:35.323100725Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"22","outbox.partition":"0","outbox.timestamp":"1798552835323","outbox.topic":"payments"}', X'7b226e616d65223a226469736361726465642034227d', '2026-12-29 14:00:35.36616+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 19, '279e32f3-9309-30de-a9d8-3855b6838139', 'order', 'twice', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c1af52ab-4ce6-341e-b764-14b2a33a616e","ce.partitionkey":"twice","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"twice","ce.time":"2026-12-29T14:00:36.015747331Z","ce.type":"paid","outbox.key":"twice","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"26","outbox.partition":"0","outbox.timestamp":"1798552836015","outbox.topic":"payments"}', X'7b226e616d65223a2274776963652034227d', '2026-12-29 14:00:36.10075+00', 1);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 3, '732622c3-d124-3a6b-be7f-74ab33c64b02', 'order', 'retry', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"038c1f3c-472a-3b7f-9b84-7137b90f7b3f","ce.partitionkey":"retry","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-29T14:00:32.476636243Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"5","outbox.partition":"0","outbox.timestamp":"1798552832476","outbox.topic":"payments"}', X'7b226e616d65223a2272657472792032227d', '2026-12-29 14:00:32.579035+00', 1, 'retry', '2026-12-29 15:58:41.545026+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:67)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:107)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:81)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:75)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:120)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:59)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:54)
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
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 4, '0c7da756-29ca-357a-9c21-cb77ee16e78c', 'order', 'retry', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f0bd67be-880b-39c8-98d6-e400e304cccc","ce.partitionkey":"retry","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-29T14:00:32.598650958Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"6","outbox.partition":"0","outbox.timestamp":"1798552832598","outbox.topic":"payments"}', X'7b226e616d65223a2272657472792033227d', '2026-12-29 14:00:32.750251+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 6, 'e64a5b73-e0dd-3e98-881f-23486708a1a3', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2c72bbda-9dbd-3095-a7ba-ad395afcb5ec","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-29T14:00:33.035731539Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"9","outbox.partition":"0","outbox.timestamp":"1798552833035","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642033227d', '2026-12-29 14:00:33.301841+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 7, 'dd757bc7-8827-3ce3-8568-530b0c3e8d69', 'order', 'quarantined', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d18d2c7f-da3b-3813-9332-aca87e0145bb","ce.partitionkey":"quarantined","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-29T14:00:33.322537739Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"10","outbox.partition":"0","outbox.timestamp":"1798552833322","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642034227d', '2026-12-29 14:00:33.373444+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 9, '01d5e6bf-177a-3a29-8dd8-6a1cbf7bb6eb', 'order', 'repaired', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"6ba895d7-b7ed-31a0-aa61-7d9dde19ede3","ce.partitionkey":"repaired","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-29T14:00:33.776223422Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"13","outbox.partition":"0","outbox.timestamp":"1798552833776","outbox.topic":"payments"}', X'7b226e616d65223a2272657061697265642033227d', '2026-12-29 14:00:33.848893+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 10, '5f3ff9c3-8762-3ebf-adfb-f592d33a7378', 'order', 'repaired', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5ba65f9e-5f41-3bdc-83a0-cc9efcdffe4e","ce.partitionkey":"repaired","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-29T14:00:33.859697598Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"14","outbox.partition":"0","outbox.timestamp":"1798552833859","outbox.topic":"payments"}', X'7b226e616d65223a2272657061697265642034227d', '2026-12-29 14:00:33.904849+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 20, '60686b2f-1ab7-3c00-a6ce-6a03b2c6ad1e', 'order', 'quarantined', 'noted', 1, 4, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"77c2b730-1a5b-3f3e-a518-4febe41bfa64","ce.partitionkey":"quarantined","ce.previoussequence":"4","ce.schemaversion":"1","ce.sequence":"5","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-29T14:00:36.880229998Z","ce.type":"noted","outbox.key":"quarantined","outbox.offset":"27","outbox.partition":"0","outbox.timestamp":"1798552836880","outbox.topic":"payments","outbox.unknown-to":"billing"}', X'7b226e616d65223a2271756172616e74696e65642035227d', '2026-12-29 14:00:36.938535+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 21, '6c8ac073-b2ac-36a5-b154-524e55e65f7f', 'order', 'quarantined', 'paid', 1, 5, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"14864239-5198-387e-a01b-65971f8b120b","ce.partitionkey":"quarantined","ce.previoussequence":"5","ce.schemaversion":"1","ce.sequence":"6","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-29T14:00:36.952724492Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"28","outbox.partition":"0","outbox.timestamp":"1798552836952","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642036227d', '2026-12-29 14:00:37.007987+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 1, 26, 'cf92db3d-5b2e-39dc-b341-9157c0e5d333', 'key', 'key-7', 'unknown', 1, 2, NULL, 'application/octet-stream', '{"outbox.key":"key-7","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798552838571","outbox.topic":"partner","outbox.unknown-to":"Importer"}', X'626568696e64', '2026-12-29 14:00:38.60457+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 6, 27, '20f5e1b3-7a42-31df-aaec-d4ed67c78308', 'key', 'key-8', 'offered', 1, 1, NULL, 'application/octet-stream', '{"ce.id":"42","ce.source":"/partner","ce.specversion":"1.0","ce.type":"offered","outbox.key":"key-8","outbox.method":"org.eeoutbox.jpa.capture.Shop$Importer.record","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798552838617","outbox.topic":"partner"}', X'c3a920e6bca220f09f8e89', '2026-12-29 14:00:38.639147+00', 1, 'retry', '2026-12-29 15:48:10.324566+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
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
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_waiting VALUES ('partner@Importer', 5, 28, '00d73bc9-6b62-3ee0-90e1-e61089ac34f1', 'record', 'without key', 'unknown', 1, NULL, NULL, 'application/octet-stream', '{"outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"1798552838760","outbox.topic":"partner","outbox.unknown-to":"Importer"}', X'6b65796c657373', '2026-12-29 14:00:38.782788+00', 1, 'retry', '2026-12-29 15:36:20.864225+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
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
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_waiting VALUES ('orders@Mailer', 0, 32, '07e58d0b-b0d6-358d-9613-c60fe7e63006', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21a-6615-7eb4-82da-fc12a8f07f2f","ce.partitionkey":"encrypted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-29T14:00:39.702005Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', X'026b3105bfdfe54ea896d455e6c91489efe66e4318b3290fe81bffeec61c21f4efd343a90849d91e1d644971ee4362c7b5a022e7c34c3b506dae1be59c64dbdde237e4a416da1e7af82c', '2026-12-29 14:00:39.797534+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 8, 'e1707164-089c-3aed-a7fc-8c0e400bd55d', 'order', 'repaired', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"470fd8bf-cdab-3a21-b145-dc7992522425","ce.partitionkey":"repaired","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-29T14:00:33.642877256Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"12","outbox.partition":"0","outbox.timestamp":"1798552833642","outbox.topic":"payments"}', X'7b226e616d65223a227265706169726564203220627920616e206f70657261746f72227d', '2026-12-29 14:00:33.745767+00', 1, 'retry', '2026-12-29 15:00:41.338328+01', 0, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:67)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor51.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:107)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:81)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:75)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:120)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:59)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:54)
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
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 1, '3359c6af-f12b-3bbf-a47b-1a2e5f4f5d60', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-29T14:00:30.523071347Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798552830523","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642032227d', '2026-12-29 14:00:30.866541+00', 1, 'replay', '2026-12-29 14:00:41.449004+00', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 2, '979de638-1a10-3366-9fc7-86caabacb4e7', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-29T14:00:30.944249592Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798552830944","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642033227d', '2026-12-29 14:00:31.634878+00', 1, 'replay', '2026-12-29 14:00:41.449004+00', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 35, '01a2c21a-6d39-7da3-99ea-23a1dad05b83', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032362d31322d32395431353a30303a34312e3439323838363030335a222c226964223a22647565227d', '2026-12-29 14:00:41.529994+00', 1, 'scheduled', '2026-12-29 15:00:41.492886+00', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 36, '01a2c21a-6d4a-7cbb-a3d0-da3fa3ca03c0', 'order', 'later', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032372d30312d32385431343a30303a34312e3439323834363231395a222c226964223a226c61746572227d', '2026-12-29 14:00:41.546903+00', 1, 'scheduled', '2027-01-28 14:00:41.492846+00', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 37, '01a2c21a-6d61-7434-aa65-05a502359c3c', 'order', 'cancellable', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032372d30312d32385431343a30303a34312e3439323834363231395a222c226964223a2263616e63656c6c61626c65227d', '2026-12-29 14:00:41.569394+00', 1, 'scheduled', '2027-01-28 14:00:41.492846+00', 0, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'retry', 6, '732622c3-d124-3a6b-be7f-74ab33c64b02', 1, 0, TRUE, '2026-12-29 15:00:32.596026+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'quarantined', 4, 'ecf0a5b6-a9c7-36a9-b91d-e868e9e49fd0', 1, 0, TRUE, '2026-12-29 15:00:33.029361+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'repaired', 6, 'e1707164-089c-3aed-a7fc-8c0e400bd55d', 1, 0, TRUE, '2026-12-29 15:00:33.769225+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped', 0, '80091914-33a6-3432-b96a-d73c4a141a58', 1, 0, FALSE, '2026-12-29 15:00:41.373147+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded', 3, '83a3fc67-5c2b-3cf6-908c-ced289917da4', 1, 0, FALSE, '2026-12-29 15:00:41.407873+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'twice', 0, 'a8c2f52e-b9fd-3c2c-8ac7-d681d8e5a7d6', 2, 0, FALSE, '2026-12-29 15:00:41.441191+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped-last', 5, 'fbf10262-0938-3a4a-87bd-97b492e8e7ef', 1, 0, FALSE, '2026-12-29 15:00:41.393972+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded-last', 0, '352bde79-2457-32d9-88f8-7ee0ac6fd989', 1, 0, FALSE, '2026-12-29 15:00:41.425001+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'gap', 0, 'dbd099da-75a7-3ed9-988a-bc1434471b1d', 1, 0, TRUE, '2026-12-29 15:00:37.855453+01');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-7', 1, '1a70a64e-5de7-32a3-b580-1fb4fc53fc17', 1, 0, TRUE, '2026-12-29 15:00:38.332125+01');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-8', 6, '20f5e1b3-7a42-31df-aaec-d4ed67c78308', 1, 0, TRUE, '2026-12-29 15:00:38.646566+01');
INSERT INTO outbox_blocked VALUES ('orders@Mailer', 'order', 'encrypted', 0, '72d020c1-d0ce-3598-8e4d-db43bd5d5150', 1, 0, TRUE, '2026-12-29 15:00:39.428295+01');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 4, 5, 'ecf0a5b6-a9c7-36a9-b91d-e868e9e49fd0', 'order', 'quarantined', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"25aea5f8-b4f3-3499-b6c4-a2373548e541","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-29T14:00:32.909150296Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"8","outbox.partition":"0","outbox.timestamp":"1798552832909","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642032227d', '2026-12-29 14:00:33.017357+00', 1, '2026-12-29 15:00:33.507702+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:67)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor51.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:107)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:81)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:75)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:120)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:59)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:54)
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
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 11, '80091914-33a6-3432-b96a-d73c4a141a58', 'order', 'skipped', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5b2e4ebf-2b73-3ede-943d-9f82e9b3235a","ce.partitionkey":"skipped","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-29T14:00:34.279119375Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"16","outbox.partition":"0","outbox.timestamp":"1798552834279","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642032227d', '2026-12-29 14:00:34.355003+00', 1, '2026-12-29 15:00:34.789006+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor64.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor62.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor51.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:107)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:81)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:75)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:120)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:59)
	at jdk.internal.reflect.GeneratedMethodAccessor60.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:54)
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
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 5, 22, 'fbf10262-0938-3a4a-87bd-97b492e8e7ef', 'order', 'skipped-last', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f691cd5f-c1b7-39ed-b48c-481c5d33062b","ce.partitionkey":"skipped-last","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped-last","ce.time":"2026-12-29T14:00:37.062668935Z","ce.type":"paid","outbox.key":"skipped-last","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"30","outbox.partition":"0","outbox.timestamp":"1798552837062","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642d6c6173742032227d', '2026-12-29 14:00:37.118897+00', 1, '2026-12-29 15:00:37.312585+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor64.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor62.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor51.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:107)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:81)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:75)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:120)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:59)
	at jdk.internal.reflect.GeneratedMethodAccessor60.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:54)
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
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 24, 'dbd099da-75a7-3ed9-988a-bc1434471b1d', 'order', 'gap', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"ece84f4e-3a51-37f8-89f0-977869c562fd","ce.partitionkey":"gap","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"gap","ce.time":"2026-12-29T14:00:37.747274520Z","ce.type":"paid","outbox.key":"gap","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"34","outbox.partition":"0","outbox.timestamp":"1798552837747","outbox.topic":"payments"}', X'7b226e616d65223a226761702033227d', '2026-12-29 14:00:37.843242+00', 1, '2026-12-29 15:00:38.032423+01', 2, 'OutboxOrderException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3 of order gap, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).', 'org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3 of order gap, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).
	at org.eeoutbox.jpa.inbox.TransactionalInbox.enforceOrder(TransactionalInbox.java:196)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:263)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor62.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor51.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:107)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:81)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:75)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:120)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:59)
	at jdk.internal.reflect.GeneratedMethodAccessor60.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:54)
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
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_quarantine VALUES ('partner@Importer', 1, 25, '1a70a64e-5de7-32a3-b580-1fb4fc53fc17', 'key', 'key-7', 'unknown', 1, 1, NULL, 'application/octet-stream', '{"hop":"b","outbox.header.1":"odd+name=é 漢 🎉","outbox.key":"key-7","outbox.offset":"1","outbox.partition":"0","outbox.raw.0":"signature:/wA=","outbox.raw.1":"hop:YQ==","outbox.raw.2":"hop:Yg==","outbox.timestamp":"1798552838211","outbox.topic":"partner","outbox.unknown-to":"Importer","signature":"�\u0000"}', X'00c3ff', '2026-12-29 14:00:38.304905+00', 1, '2026-12-29 15:00:38.480644+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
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
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_quarantine VALUES ('orders@Mailer', 0, 30, '72d020c1-d0ce-3598-8e4d-db43bd5d5150', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21a-6435-7877-bb32-a4a9e180f2b4","ce.partitionkey":"encrypted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-29T14:00:39.222056Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', X'026b3192fb1cc35731cf62e426b12179a8dd6e4d626bfff6344146439c9c10f2342f0c1962abfac754515f28665fc1742850aabfe9dda007ac83550ba647b1a9aea3c7092fb10647c5e4', '2026-12-29 14:00:39.415029+00', 1, '2026-12-29 15:00:39.600371+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Mailer.placed: org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)', 'org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)
	at org.eeoutbox.jpa.capture.Shop$Mailer.placed(Shop.java:56)
	at org.eeoutbox.jpa.capture.Shop$Mailer$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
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
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$call$0(ConsumerBean.java:79)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:34)
	at org.eeoutbox.relay.consumer.ConsumerBean.call(ConsumerBean.java:79)
	at org.eeoutbox.relay.consumer.Invocation.inRequest(Invocation.java:61)
	at org.eeoutbox.relay.consumer.TenantScope$1.call(TenantScope.java:12)
	at org.eeoutbox.relay.consumer.Invocation.run(Invocation.java:36)
	at org.eeoutbox.relay.delivery.call.Caller.invoke(Caller.java:128)
	at org.eeoutbox.relay.delivery.call.Caller.call(Caller.java:89)
	at org.eeoutbox.relay.delivery.call.Turns.call(Turns.java:45)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:99)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.run(CopyDelivery.java:63)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:46)
	at org.eeoutbox.relay.delivery.schedule.Scheduler$Execution.run(Scheduler.java:266)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:243)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:185)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:76)
	at java.lang.Thread.run(Thread.java:840)');
INSERT INTO outbox_published VALUES ('payments@billing', 3, 1, '3359c6af-f12b-3bbf-a47b-1a2e5f4f5d60', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-29T14:00:30.523071347Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798552830523","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642032227d', '2026-12-29 14:00:30.866541+00', 1, '2026-12-29 15:00:32.128343+01');
INSERT INTO outbox_published VALUES ('payments@billing', 3, 2, '979de638-1a10-3366-9fc7-86caabacb4e7', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-29T14:00:30.944249592Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798552830944","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642033227d', '2026-12-29 14:00:31.634878+00', 1, '2026-12-29 15:00:32.333374+01');
INSERT INTO outbox_published VALUES ('orders', 0, 29, '01a2c21a-6435-7877-bb32-a4a9e180f2b4', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, X'026b3192fb1cc35731cf62e426b12179a8dd6e4d626bfff6344146439c9c10f2342f0c1962abfac754515f28665fc1742850aabfe9dda007ac83550ba647b1a9aea3c7092fb10647c5e4', '2026-12-29 14:00:39.222056+00', 1, '2026-12-29 15:00:39.301069+01');
INSERT INTO outbox_published VALUES ('orders', 0, 31, '01a2c21a-6615-7eb4-82da-fc12a8f07f2f', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, X'026b3105bfdfe54ea896d455e6c91489efe66e4318b3290fe81bffeec61c21f4efd343a90849d91e1d644971ee4362c7b5a022e7c34c3b506dae1be59c64dbdde237e4a416da1e7af82c', '2026-12-29 14:00:39.702005+00', 1, '2026-12-29 15:00:39.762211+01');
INSERT INTO outbox_audit VALUES ('01a2c21a-4851-7b80-85f5-bc6b6d9ca969', '2026-12-29 15:00:31.978033+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'delivered', '3359c6af-f12b-3bbf-a47b-1a2e5f4f5d60', 'Event 3359c6af-f12b-3bbf-a47b-1a2e5f4f5d60 will be retried now, followed by its successors.', NULL, NULL, NULL, '11eca64e-1536-39bc-a15f-af5341733146');
INSERT INTO outbox_audit VALUES ('01a2c21a-4dd9-71f6-93b1-9ac5168fd945', '2026-12-29 15:00:33.495856+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'quarantined', 'ecf0a5b6-a9c7-36a9-b91d-e868e9e49fd0', 'Event ecf0a5b6-a9c7-36a9-b91d-e868e9e49fd0 will be retried now, followed by its successors.', NULL, NULL, NULL, '25aea5f8-b4f3-3499-b6c4-a2373548e541');
INSERT INTO outbox_audit VALUES ('01a2c21a-4fe9-76a6-b5e0-5d5aeb898a6c', '2026-12-29 15:00:34.021357+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'e1707164-089c-3aed-a7fc-8c0e400bd55d', 'Event e1707164-089c-3aed-a7fc-8c0e400bd55d will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425');
INSERT INTO outbox_audit VALUES ('01a2c21a-52a5-71ae-a241-fb20673c61ea', '2026-12-29 15:00:34.715001+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', '80091914-33a6-3432-b96a-d73c4a141a58', 'Event 80091914-33a6-3432-b96a-d73c4a141a58 will be retried now, followed by its successors.', NULL, NULL, NULL, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a');
INSERT INTO outbox_audit VALUES ('01a2c21a-55c7-715a-84c3-9da4984c2092', '2026-12-29 15:00:35.514253+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', '83a3fc67-5c2b-3cf6-908c-ced289917da4', 'Event 83a3fc67-5c2b-3cf6-908c-ced289917da4 will be retried now, followed by its successors.', NULL, NULL, NULL, '64aa96b8-56b5-3ae1-a680-e323ccba93f6');
INSERT INTO outbox_audit VALUES ('01a2c21a-5889-77da-81aa-d9e9dc7e3d92', '2026-12-29 15:00:36.219396+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'aafafcdc-f75c-3609-820a-c840c3578f89', 'Event aafafcdc-f75c-3609-820a-c840c3578f89 will be retried now, followed by its successors.', NULL, NULL, NULL, '42e2ad50-32db-33cd-81dc-c506eba2ffe0');
INSERT INTO outbox_audit VALUES ('01a2c21a-592f-7359-bf53-2521ff6ae283', '2026-12-29 15:00:36.396825+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'aafafcdc-f75c-3609-820a-c840c3578f89', 'Event aafafcdc-f75c-3609-820a-c840c3578f89 of type paid is deleted and will not be sent; events unblocked: 2.', 1, '/bank#payments', 2, '42e2ad50-32db-33cd-81dc-c506eba2ffe0');
INSERT INTO outbox_audit VALUES ('01a2c21a-5a2c-7471-893b-de339f7c0696', '2026-12-29 15:00:36.637757+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'a8c2f52e-b9fd-3c2c-8ac7-d681d8e5a7d6', 'Event a8c2f52e-b9fd-3c2c-8ac7-d681d8e5a7d6 will be retried now, followed by its successors.', NULL, NULL, NULL, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06');
INSERT INTO outbox_audit VALUES ('01a2c21a-5c9f-71fb-b1ac-7c1f38e29a7e', '2026-12-29 15:00:37.277722+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', 'fbf10262-0938-3a4a-87bd-97b492e8e7ef', 'Event fbf10262-0938-3a4a-87bd-97b492e8e7ef will be retried now, followed by its successors.', NULL, NULL, NULL, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b');
INSERT INTO outbox_audit VALUES ('01a2c21a-5de2-77d3-9b7c-b9d5dbd8d92e', '2026-12-29 15:00:37.601429+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', '352bde79-2457-32d9-88f8-7ee0ac6fd989', 'Event 352bde79-2457-32d9-88f8-7ee0ac6fd989 will be retried now, followed by its successors.', NULL, NULL, NULL, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e');
INSERT INTO outbox_audit VALUES ('01a2c21a-5f4e-7310-8452-64ca990c96d7', '2026-12-29 15:00:37.965065+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'gap', 'dbd099da-75a7-3ed9-988a-bc1434471b1d', 'Event dbd099da-75a7-3ed9-988a-bc1434471b1d will be retried now, followed by its successors.', NULL, NULL, NULL, 'ece84f4e-3a51-37f8-89f0-977869c562fd');
INSERT INTO outbox_audit VALUES ('01a2c21a-6142-7065-8b1e-55236d89dfa7', '2026-12-29 15:00:38.4643+01', 'Zoë', 'release', 'é 漢 🎉', 'partner@Importer', 'key', 'key-7', '1a70a64e-5de7-32a3-b580-1fb4fc53fc17', 'Event 1a70a64e-5de7-32a3-b580-1fb4fc53fc17 will be retried now, followed by its successors.', NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c21a-65a5-7776-92cb-f5861a7c642c', '2026-12-29 15:00:39.5848+01', 'Zoë', 'release', 'é 漢 🎉', 'orders@Mailer', 'order', 'encrypted', '72d020c1-d0ce-3598-8e4d-db43bd5d5150', 'Event 72d020c1-d0ce-3598-8e4d-db43bd5d5150 will be retried now, followed by its successors.', NULL, NULL, NULL, '01a2c21a-6435-7877-bb32-a4a9e180f2b4');
INSERT INTO outbox_audit VALUES ('01a2c21a-6c77-7c70-941f-e75a218a7154', '2026-12-29 15:00:41.33356+01', 'Zoë', 'repair', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'e1707164-089c-3aed-a7fc-8c0e400bd55d', 'Event e1707164-089c-3aed-a7fc-8c0e400bd55d was repaired: payload (21 bytes before, 36 bytes now).', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425');
INSERT INTO outbox_audit VALUES ('01a2c21a-6c85-7190-ab00-dd274791f528', '2026-12-29 15:00:41.338328+01', 'Zoë', 'republish', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'e1707164-089c-3aed-a7fc-8c0e400bd55d', 'Event e1707164-089c-3aed-a7fc-8c0e400bd55d will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425');
INSERT INTO outbox_audit VALUES ('01a2c21a-6ca9-7224-8234-8f47beaa4410', '2026-12-29 15:00:41.373147+01', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', '80091914-33a6-3432-b96a-d73c4a141a58', 'Event 80091914-33a6-3432-b96a-d73c4a141a58 was skipped and is quarantined; events unblocked: 2.', 1, '/bank#payments', 2, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a');
INSERT INTO outbox_audit VALUES ('01a2c21a-6cb8-71dc-afb3-00720ad9e2df', '2026-12-29 15:00:41.393972+01', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', 'fbf10262-0938-3a4a-87bd-97b492e8e7ef', 'Event fbf10262-0938-3a4a-87bd-97b492e8e7ef was skipped and is quarantined; events unblocked: 0.', 1, '/bank#payments', 2, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b');
INSERT INTO outbox_audit VALUES ('01a2c21a-6cc8-742d-8649-1bce416b5a46', '2026-12-29 15:00:41.407873+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', '83a3fc67-5c2b-3cf6-908c-ced289917da4', 'Event 83a3fc67-5c2b-3cf6-908c-ced289917da4 of type paid is deleted and will not be sent; events unblocked: 2.', 1, '/bank#payments', 2, '64aa96b8-56b5-3ae1-a680-e323ccba93f6');
INSERT INTO outbox_audit VALUES ('01a2c21a-6cd4-7261-ad01-8231aa85870a', '2026-12-29 15:00:41.425001+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', '352bde79-2457-32d9-88f8-7ee0ac6fd989', 'Event 352bde79-2457-32d9-88f8-7ee0ac6fd989 of type paid is deleted and will not be sent.', 1, '/bank#payments', 2, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e');
INSERT INTO outbox_audit VALUES ('01a2c21a-6ce2-7427-b9a0-a46e4ddecb1e', '2026-12-29 15:00:41.441191+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'a8c2f52e-b9fd-3c2c-8ac7-d681d8e5a7d6', 'Event a8c2f52e-b9fd-3c2c-8ac7-d681d8e5a7d6 of type paid is deleted and will not be sent; events unblocked: 1.', 2, '/bank#payments', 3, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06');
INSERT INTO outbox_audit VALUES ('01a2c21a-6d07-77d4-a6e1-019f1e1a033b', '2026-12-29 15:00:41.486402+01', 'Zoë', 'replay', 'é 漢 🎉', NULL, NULL, NULL, NULL, '2 events published from 2026-12-29T14:00:32.128343Z to 2026-12-29T14:00:32.333374Z are sent again, from event 3359c6af-f12b-3bbf-a47b-1a2e5f4f5d60 to 979de638-1a10-3366-9fc7-86caabacb4e7.', NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '5f1ab097-32c7-386a-9ede-8d54c86ffb1d', '2026-12-29 15:00:30.34198+01');
INSERT INTO outbox_inbox VALUES ('billing', '11eca64e-1536-39bc-a15f-af5341733146', '2026-12-29 15:00:32.236009+01');
INSERT INTO outbox_inbox VALUES ('billing', '42afbf5d-3bcc-3aab-88a5-249974e8ce3f', '2026-12-29 15:00:32.373321+01');
INSERT INTO outbox_inbox VALUES ('billing', 'e8b2a689-6142-3ec1-8e38-91a6ad141537', '2026-12-29 15:00:32.438756+01');
INSERT INTO outbox_inbox VALUES ('billing', '7addd06a-54f9-3721-b4eb-58ced2516209', '2026-12-29 15:00:32.886863+01');
INSERT INTO outbox_inbox VALUES ('billing', '5deaff3c-7e35-3d65-922b-4e65ac320cc1', '2026-12-29 15:00:33.628799+01');
INSERT INTO outbox_inbox VALUES ('billing', '3511cf6d-875a-3e93-a0fe-29e18db27eb5', '2026-12-29 15:00:34.258681+01');
INSERT INTO outbox_inbox VALUES ('billing', '983a0549-9db1-3217-9bb9-e8af1aaac21c', '2026-12-29 15:00:34.971396+01');
INSERT INTO outbox_inbox VALUES ('billing', 'f8665d97-2504-30f0-8937-3755d4ed44a5', '2026-12-29 15:00:35.756289+01');
INSERT INTO outbox_inbox VALUES ('billing', '536b0e00-3f4b-3b94-853a-fa35df6449f5', '2026-12-29 15:00:37.040304+01');
INSERT INTO outbox_inbox VALUES ('billing', '0f975484-1ba5-3d43-b3bf-fc5e43d8b354', '2026-12-29 15:00:37.410787+01');
INSERT INTO outbox_inbox VALUES ('billing', '44f4c553-73e0-391c-b314-70b4e19fa8d6', '2026-12-29 15:00:37.722129+01');
INSERT INTO outbox_inbox VALUES ('billing', 'b8a7d4a9-5583-3d92-aaac-00b04259978c', '2026-12-29 15:00:39.960942+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.inbox.retention', '', 1209600000, 1798552841637, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.audit.retention', '', 31536000000, 1798552841637, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', '', 604800000, 1798552841637, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'deadlines', 604800000, 1798552841637, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798552841637, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'orders', 604800000, 1798552841637, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798552841637, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'delivered', 3, 2, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'retry', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'quarantined', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'repaired', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'twice', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped-last', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded-last', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'gap', 1, 1, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'pending', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.inbox.retention', '', 2592000000, 1798552841655, '2027-01-31');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.audit.retention', '', 2592000000, 1798552841655, '2027-01-31');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', '', 2592000000, 1798552841655, '2027-01-31');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', 'orders', 2592000000, 1798552841655, '2027-01-31');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798552841655, '2027-01-31');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.archive', 'accounting.Archive', 0, 1798552841655, '9999-01-01');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Mailer', FALSE, '2026-12-29 15:00:29.168316+01');
INSERT INTO outbox_consumer VALUES ('orders', 'Mailer', FALSE, '2026-12-29 15:00:29.168316+01');
INSERT INTO outbox_consumer VALUES ('partner', 'Importer', FALSE, '2026-12-29 15:00:29.168316+01');
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-29 15:00:29.168316+01');
ALTER SEQUENCE outbox_position RESTART WITH 39;
