-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (1, '2026-12-30 10:16:21.482124+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 10:16:21.482124+01');
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 10:16:21.482124+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 10:16:21.482124+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 10:16:21.482124+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 10:16:21.482124+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 10:16:21.482124+01');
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
INSERT INTO outbox_shard VALUES ('orders@Mailer', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 7, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 0, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 2, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 3, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 4, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 5, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 7, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 7, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 4, 7130281586026519607);
INSERT INTO outbox_shard VALUES ('partner@Importer', 1, 5145591982642076081);
INSERT INTO outbox_shard VALUES ('partner@Importer', 6, 2696208803535098474);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 0, 6885649537074094381);
INSERT INTO outbox_shard VALUES ('payments@billing', 6, 4539271844678548980);
INSERT INTO outbox_shard VALUES ('payments@billing', 5, 309365462207840630);
INSERT INTO outbox_shard VALUES ('payments@billing', 3, 5030933218499429719);
INSERT INTO outbox_shard VALUES ('payments@billing', 0, 2866934814175519353);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'delivered', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'repaired', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'skipped', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'discarded', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'twice', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'quarantined', 5, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'skipped-last', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'discarded-last', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'gap', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', 'key', 'key-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', 'key', 'key-8', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', '-', '-', 0, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'encrypted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@Mailer', 'order', 'encrypted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'pending', 2, NULL, NULL);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 33, '2b881a43-5617-33d1-af09-264a229b0a50', 'order', 'pending', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c6e353fe-a16e-3d91-9a19-e38c0ddced91","ce.partitionkey":"pending","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-30T09:16:26.391539433Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"36","outbox.partition":"0","outbox.timestamp":"1798622186391","outbox.topic":"payments"}', '\x7b226e616d65223a2270656e64696e672032227d', '2026-12-30 10:16:26.406398+01', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 34, 'efac0796-3961-3785-a87d-ee0bd582d277', 'order', 'pending', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2857fa74-12c3-3a71-9c1d-ac9ab56ab182","ce.partitionkey":"pending","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-30T09:16:26.409431522Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"37","outbox.partition":"0","outbox.timestamp":"1798622186409","outbox.topic":"payments"}', '\x7b226e616d65223a2270656e64696e672033227d', '2026-12-30 10:16:27.483339+01', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 12, '8cb6c341-b6b2-3221-91ec-eb7ecab5e9b9', 'order', 'skipped', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"700d3e66-9e0f-36ba-9fc9-9341ff689cd7","ce.partitionkey":"skipped","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:23.224484850Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"17","outbox.partition":"0","outbox.timestamp":"1798622183224","outbox.topic":"payments"}', '\x7b226e616d65223a22736b69707065642033227d', '2026-12-30 10:16:23.323087+01', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 13, 'c9cc7bd7-e940-34a6-b79f-15295e59635c', 'order', 'skipped', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"bffc020b-874c-3ef0-ba08-b36433777ec3","ce.partitionkey":"skipped","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:23.339378754Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"18","outbox.partition":"0","outbox.timestamp":"1798622183339","outbox.topic":"payments"}', '\x7b226e616d65223a22736b69707065642034227d', '2026-12-30 10:16:23.367542+01', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 15, '8e62a8d0-6dab-37ac-80d4-06e4ad1662b5', 'order', 'discarded', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"b81adb1b-f738-34ba-8fbd-69c31559cb34","ce.partitionkey":"discarded","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-30T09:16:23.641513210Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"21","outbox.partition":"0","outbox.timestamp":"1798622183641","outbox.topic":"payments"}', '\x7b226e616d65223a226469736361726465642033227d', '2026-12-30 10:16:23.680471+01', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 16, '04e567d2-d257-3139-9aea-e200b2d712d6', 'order', 'discarded', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"913e2c12-db67-382f-a357-0485c9a08c8a","ce.partitionkey":"discarded","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-30T09:16:23.682929335Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"22","outbox.partition":"0","outbox.timestamp":"1798622183682","outbox.topic":"payments"}', '\x7b226e616d65223a226469736361726465642034227d', '2026-12-30 10:16:23.696477+01', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 19, 'c0684bf1-2050-39c3-9f3d-54e595a77e1d', 'order', 'twice', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c1af52ab-4ce6-341e-b764-14b2a33a616e","ce.partitionkey":"twice","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"twice","ce.time":"2026-12-30T09:16:24.028548857Z","ce.type":"paid","outbox.key":"twice","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"26","outbox.partition":"0","outbox.timestamp":"1798622184028","outbox.topic":"payments"}', '\x7b226e616d65223a2274776963652034227d', '2026-12-30 10:16:24.057177+01', 1);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 3, 'fa76eb28-5d0e-340e-bfc2-77e7ffa94fd7', 'order', 'retry', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"038c1f3c-472a-3b7f-9b84-7137b90f7b3f","ce.partitionkey":"retry","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-30T09:16:22.152708725Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"5","outbox.partition":"0","outbox.timestamp":"1798622182152","outbox.topic":"payments"}', '\x7b226e616d65223a2272657472792032227d', '2026-12-30 10:16:22.169379+01', 1, 'retry', '2026-12-30 11:06:20.453328+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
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
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 4, '2ac72206-3a51-30c8-8e76-b0eaf05cb507', 'order', 'retry', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f0bd67be-880b-39c8-98d6-e400e304cccc","ce.partitionkey":"retry","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-30T09:16:22.172924692Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"6","outbox.partition":"0","outbox.timestamp":"1798622182172","outbox.topic":"payments"}', '\x7b226e616d65223a2272657472792033227d', '2026-12-30 10:16:22.221233+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 6, '5d2e264c-e9f1-338b-9728-69b09437f044', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2c72bbda-9dbd-3095-a7ba-ad395afcb5ec","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:22.373968146Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"9","outbox.partition":"0","outbox.timestamp":"1798622182373","outbox.topic":"payments"}', '\x7b226e616d65223a2271756172616e74696e65642033227d', '2026-12-30 10:16:22.447429+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 7, 'f8c9639c-e7e3-33dd-8986-2b562117a07b', 'order', 'quarantined', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d18d2c7f-da3b-3813-9332-aca87e0145bb","ce.partitionkey":"quarantined","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:22.453919206Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"10","outbox.partition":"0","outbox.timestamp":"1798622182453","outbox.topic":"payments"}', '\x7b226e616d65223a2271756172616e74696e65642034227d', '2026-12-30 10:16:22.490304+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 9, '3e4eae88-f9b9-367a-b211-bcad528016d3', 'order', 'repaired', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"6ba895d7-b7ed-31a0-aa61-7d9dde19ede3","ce.partitionkey":"repaired","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:22.774976458Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"13","outbox.partition":"0","outbox.timestamp":"1798622182774","outbox.topic":"payments"}', '\x7b226e616d65223a2272657061697265642033227d', '2026-12-30 10:16:22.864217+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 10, 'a9355e39-804a-3761-bdad-984672c4576d', 'order', 'repaired', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5ba65f9e-5f41-3bdc-83a0-cc9efcdffe4e","ce.partitionkey":"repaired","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:22.870267360Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"14","outbox.partition":"0","outbox.timestamp":"1798622182870","outbox.topic":"payments"}', '\x7b226e616d65223a2272657061697265642034227d', '2026-12-30 10:16:22.896525+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 1, 26, 'a777fac8-599c-37b8-8796-64d73a27c408', 'key', 'key-7', 'unknown', 1, 2, NULL, 'application/octet-stream', '{"outbox.key":"key-7","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622185666","outbox.topic":"partner","outbox.unknown-to":"Importer"}', '\x626568696e64', '2026-12-30 10:16:25.671959+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 6, 27, '9e662cbe-0e74-33d4-94c5-5b759448f664', 'key', 'key-8', 'offered', 1, 1, NULL, 'application/octet-stream', '{"ce.id":"42","ce.source":"/partner","ce.specversion":"1.0","ce.type":"offered","outbox.key":"key-8","outbox.method":"org.eeoutbox.jpa.capture.Shop$Importer.record","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622185675","outbox.topic":"partner"}', '\xc3a920e6bca220f09f8e89', '2026-12-30 10:16:25.686815+01', 1, 'retry', '2026-12-30 10:56:38.004127+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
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
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_waiting VALUES ('partner@Importer', 5, 28, '1ad8fcfc-c8bf-37bb-98ed-d3597d22daea', 'record', 'without key', 'unknown', 1, NULL, NULL, 'application/octet-stream', '{"outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"1798622185792","outbox.topic":"partner","outbox.unknown-to":"Importer"}', '\x6b65796c657373', '2026-12-30 10:16:25.797714+01', 1, 'retry', '2026-12-30 10:51:57.927323+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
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
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 8, 'e31f8ad6-4897-3c18-ae61-9c585d31ccf6', 'order', 'repaired', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"470fd8bf-cdab-3a21-b145-dc7992522425","ce.partitionkey":"repaired","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:22.740165176Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"12","outbox.partition":"0","outbox.timestamp":"1798622182740","outbox.topic":"payments"}', '\x7b226e616d65223a227265706169726564203220627920616e206f70657261746f72227d', '2026-12-30 10:16:22.768683+01', 1, 'retry', '2026-12-30 10:16:27.5113+01', 0, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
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
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 1, 'a53d3f9f-f617-3bc4-9bef-5d26ee431930', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:21.771954028Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622181771","outbox.topic":"payments"}', '\x7b226e616d65223a2264656c6976657265642032227d', '2026-12-30 10:16:21.817331+01', 1, 'replay', '2026-12-30 10:16:27.588852+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 2, 'c0b8dbe5-f0c6-372e-ab92-22646ec8636f', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:21.832586661Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622181832","outbox.topic":"payments"}', '\x7b226e616d65223a2264656c6976657265642033227d', '2026-12-30 10:16:21.913066+01', 1, 'replay', '2026-12-30 10:16:27.588852+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 35, '01a2c63c-905e-7101-bc21-de98aba4ed93', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, '\x7b22647565223a22323032362d31322d33305431303a31363a32372e3630323037373936395a222c226964223a22647565227d', '2026-12-30 10:16:27.6142+01', 1, 'scheduled', '2026-12-30 11:16:27.602078+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 36, '01a2c63c-9066-7a32-bf61-76c29ab36fb1', 'order', 'later', 'overdue', 1, NULL, NULL, 'application/json', NULL, '\x7b22647565223a22323032372d30312d32395430393a31363a32372e3630323036343231335a222c226964223a226c61746572227d', '2026-12-30 10:16:27.622726+01', 1, 'scheduled', '2027-01-29 10:16:27.602064+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 37, '01a2c63c-906e-75ce-89c1-6593291447cb', 'order', 'cancellable', 'overdue', 1, NULL, NULL, 'application/json', NULL, '\x7b22647565223a22323032372d30312d32395430393a31363a32372e3630323036343231335a222c226964223a2263616e63656c6c61626c65227d', '2026-12-30 10:16:27.63047+01', 1, 'scheduled', '2027-01-29 10:16:27.602064+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@Mailer', 0, 32, 'd0801f3c-c123-3df8-822f-a7df6f9788eb', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63c-8a9e-7df7-b186-2e472ec1046d","ce.partitionkey":"encrypted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-30T09:16:26.142956Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', '\x026b31e433992140d7089f8f450bf48da38bfe9ed9081ec47f1d2521538a6879cbfd32f277356674be2d987f7743867fc6abf27c24fa176c93055aa339a2db29b5dae39b9cd7e96206d3', '2026-12-30 10:16:26.215583+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 20, 'acedf0fb-f156-3dd7-bda1-a538999359f3', 'order', 'quarantined', 'noted', 1, 4, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"77c2b730-1a5b-3f3e-a518-4febe41bfa64","ce.partitionkey":"quarantined","ce.previoussequence":"4","ce.schemaversion":"1","ce.sequence":"5","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:24.674885566Z","ce.type":"noted","outbox.key":"quarantined","outbox.offset":"27","outbox.partition":"0","outbox.timestamp":"1798622184674","outbox.topic":"payments","outbox.unknown-to":"billing"}', '\x7b226e616d65223a2271756172616e74696e65642035227d', '2026-12-30 10:16:24.684426+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 21, '4c79462f-a671-32bf-a7e8-c2b52df539b0', 'order', 'quarantined', 'paid', 1, 5, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"14864239-5198-387e-a01b-65971f8b120b","ce.partitionkey":"quarantined","ce.previoussequence":"5","ce.schemaversion":"1","ce.sequence":"6","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:24.686481059Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"28","outbox.partition":"0","outbox.timestamp":"1798622184686","outbox.topic":"payments"}', '\x7b226e616d65223a2271756172616e74696e65642036227d', '2026-12-30 10:16:24.694028+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'retry', 6, 'fa76eb28-5d0e-340e-bfc2-77e7ffa94fd7', 1, 0, TRUE, '2026-12-30 10:16:22.199616+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'quarantined', 4, 'f4c67cf2-5f24-39f1-a8a1-a43ebc86d920', 1, 0, TRUE, '2026-12-30 10:16:22.416351+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'repaired', 6, 'e31f8ad6-4897-3c18-ae61-9c585d31ccf6', 1, 0, TRUE, '2026-12-30 10:16:22.827852+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'gap', 0, '0615f5c2-5179-3fb8-bb12-6b5fd9c92a40', 1, 0, TRUE, '2026-12-30 10:16:25.224567+01');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-7', 1, '5aa868e3-7c62-3c79-8a2a-265fb7bcdf70', 1, 0, TRUE, '2026-12-30 10:16:25.449102+01');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-8', 6, '9e662cbe-0e74-33d4-94c5-5b759448f664', 1, 0, TRUE, '2026-12-30 10:16:25.699214+01');
INSERT INTO outbox_blocked VALUES ('orders@Mailer', 'order', 'encrypted', 0, 'fbe67f00-7203-3ed1-9ccd-025c8fad3b5b', 1, 0, TRUE, '2026-12-30 10:16:25.958509+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped', 0, '6d3e334d-720d-3d8d-b3e5-8b22c2585de6', 1, 0, FALSE, '2026-12-30 10:16:27.523256+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped-last', 5, 'b9c82abb-f094-3ead-84a3-d75fa7515f50', 1, 0, FALSE, '2026-12-30 10:16:27.532456+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded', 3, '46e8c10a-4a3c-33d1-a461-85c6317db23e', 1, 0, FALSE, '2026-12-30 10:16:27.548096+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded-last', 0, '9d42d911-79a5-3f39-918f-846703508eeb', 1, 0, FALSE, '2026-12-30 10:16:27.5669+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'twice', 0, 'bfd53d70-fac4-348e-a83c-20b736adbc05', 2, 0, FALSE, '2026-12-30 10:16:27.585465+01');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 4, 5, 'f4c67cf2-5f24-39f1-a8a1-a43ebc86d920', 'order', 'quarantined', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"25aea5f8-b4f3-3499-b6c4-a2373548e541","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:22.337674196Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"8","outbox.partition":"0","outbox.timestamp":"1798622182337","outbox.topic":"payments"}', '\x7b226e616d65223a2271756172616e74696e65642032227d', '2026-12-30 10:16:22.368125+01', 1, '2026-12-30 10:16:22.657374+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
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
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 11, '6d3e334d-720d-3d8d-b3e5-8b22c2585de6', 'order', 'skipped', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5b2e4ebf-2b73-3ede-943d-9f82e9b3235a","ce.partitionkey":"skipped","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:23.174297451Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"16","outbox.partition":"0","outbox.timestamp":"1798622183174","outbox.topic":"payments"}', '\x7b226e616d65223a22736b69707065642032227d', '2026-12-30 10:16:23.209983+01', 1, '2026-12-30 10:16:23.559979+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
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
INSERT INTO outbox_quarantine VALUES ('payments@billing', 5, 22, 'b9c82abb-f094-3ead-84a3-d75fa7515f50', 'order', 'skipped-last', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f691cd5f-c1b7-39ed-b48c-481c5d33062b","ce.partitionkey":"skipped-last","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped-last","ce.time":"2026-12-30T09:16:24.706897156Z","ce.type":"paid","outbox.key":"skipped-last","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"30","outbox.partition":"0","outbox.timestamp":"1798622184706","outbox.topic":"payments"}', '\x7b226e616d65223a22736b69707065642d6c6173742032227d', '2026-12-30 10:16:24.717944+01', 1, '2026-12-30 10:16:24.928699+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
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
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 24, '0615f5c2-5179-3fb8-bb12-6b5fd9c92a40', 'order', 'gap', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"ece84f4e-3a51-37f8-89f0-977869c562fd","ce.partitionkey":"gap","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"gap","ce.time":"2026-12-30T09:16:25.197461990Z","ce.type":"paid","outbox.key":"gap","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"34","outbox.partition":"0","outbox.timestamp":"1798622185197","outbox.topic":"payments"}', '\x7b226e616d65223a226761702033227d', '2026-12-30 10:16:25.206727+01', 1, '2026-12-30 10:16:25.351882+01', 2, 'OutboxOrderException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).', 'org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).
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
INSERT INTO outbox_quarantine VALUES ('partner@Importer', 1, 25, '5aa868e3-7c62-3c79-8a2a-265fb7bcdf70', 'key', 'key-7', 'unknown', 1, 1, NULL, 'application/octet-stream', '{"hop":"b","outbox.header.1":"odd+name=é 漢 🎉","outbox.key":"key-7","outbox.offset":"1","outbox.partition":"0","outbox.raw.0":"signature:/wA=","outbox.raw.1":"hop:YQ==","outbox.raw.2":"hop:Yg==","outbox.timestamp":"1798622185426","outbox.topic":"partner","outbox.unknown-to":"Importer","signature":"�\u0000"}', '\x00c3ff', '2026-12-30 10:16:25.43847+01', 1, '2026-12-30 10:16:25.612928+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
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
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_quarantine VALUES ('orders@Mailer', 0, 30, 'fbe67f00-7203-3ed1-9ccd-025c8fad3b5b', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63c-89bb-7de4-be29-9479b3d3a7fc","ce.partitionkey":"encrypted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-30T09:16:25.915964Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', '\x026b31b638f3dbbe22e5dc3df30df7adecbb0f1aa66b1dc29e6a354bf0a42b50f02130a9ae0491f94e36429ee7c73d806ec752169fe093a8ec62c27ad3a62dd6d698b2d729839ab1e88c', '2026-12-30 10:16:25.946475+01', 1, '2026-12-30 10:16:26.097476+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Mailer.placed: org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)', 'org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)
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
INSERT INTO outbox_published VALUES ('payments@billing', 3, 1, 'a53d3f9f-f617-3bc4-9bef-5d26ee431930', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:21.771954028Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622181771","outbox.topic":"payments"}', '\x7b226e616d65223a2264656c6976657265642032227d', '2026-12-30 10:16:21.817331+01', 1, '2026-12-30 10:16:22.089314+01');
INSERT INTO outbox_published VALUES ('payments@billing', 3, 2, 'c0b8dbe5-f0c6-372e-ab92-22646ec8636f', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:21.832586661Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622181832","outbox.topic":"payments"}', '\x7b226e616d65223a2264656c6976657265642033227d', '2026-12-30 10:16:21.913066+01', 1, '2026-12-30 10:16:22.138214+01');
INSERT INTO outbox_published VALUES ('orders', 0, 29, '01a2c63c-89bb-7de4-be29-9479b3d3a7fc', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, '\x026b31b638f3dbbe22e5dc3df30df7adecbb0f1aa66b1dc29e6a354bf0a42b50f02130a9ae0491f94e36429ee7c73d806ec752169fe093a8ec62c27ad3a62dd6d698b2d729839ab1e88c', '2026-12-30 10:16:25.915964+01', 1, '2026-12-30 10:16:25.952331+01');
INSERT INTO outbox_published VALUES ('orders', 0, 31, '01a2c63c-8a9e-7df7-b186-2e472ec1046d', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, '\x026b31e433992140d7089f8f450bf48da38bfe9ed9081ec47f1d2521538a6879cbfd32f277356674be2d987f7743867fc6abf27c24fa176c93055aa339a2db29b5dae39b9cd7e96206d3', '2026-12-30 10:16:26.142956+01', 1, '2026-12-30 10:16:26.220187+01');
INSERT INTO outbox_audit VALUES ('01a2c63c-7a95-7a25-aed4-1186d8cea759', '2026-12-30 10:16:22.038494+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'delivered', 'a53d3f9f-f617-3bc4-9bef-5d26ee431930', 'Event 11eca64e-1536-39bc-a15f-af5341733146 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '11eca64e-1536-39bc-a15f-af5341733146', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-7cdc-7a2b-be0a-f157d0c3482f', '2026-12-30 10:16:22.621136+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'quarantined', 'f4c67cf2-5f24-39f1-a8a1-a43ebc86d920', 'Event 25aea5f8-b4f3-3499-b6c4-a2373548e541 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '25aea5f8-b4f3-3499-b6c4-a2373548e541', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-7e87-7f42-8da9-99f7b43b18f7', '2026-12-30 10:16:23.050143+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'e31f8ad6-4897-3c18-ae61-9c585d31ccf6', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-8047-7db2-8404-0462dcd296de', '2026-12-30 10:16:23.496222+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', '6d3e334d-720d-3d8d-b3e5-8b22c2585de6', 'Event 5b2e4ebf-2b73-3ede-943d-9f82e9b3235a for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-818c-7257-9e46-1ec85cedef3a', '2026-12-30 10:16:23.820513+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', '46e8c10a-4a3c-33d1-a461-85c6317db23e', 'Event 64aa96b8-56b5-3ae1-a680-e323ccba93f6 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '64aa96b8-56b5-3ae1-a680-e323ccba93f6', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-82ef-7445-81f2-f7e8564c39f9', '2026-12-30 10:16:24.175608+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'aaf09337-1f27-3aed-8808-549e34b6746f', 'Event 42e2ad50-32db-33cd-81dc-c506eba2ffe0 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '42e2ad50-32db-33cd-81dc-c506eba2ffe0', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-8393-756f-a9b3-98b73d1e994b', '2026-12-30 10:16:24.341399+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'aaf09337-1f27-3aed-8808-549e34b6746f', 'Event aaf09337-1f27-3aed-8808-549e34b6746f of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 2. It was a parked copy of event 42e2ad50-32db-33cd-81dc-c506eba2ffe0. Other consumers are not affected.', 1, '/bank#payments', 2, '42e2ad50-32db-33cd-81dc-c506eba2ffe0', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-8478-7beb-81c0-dde620a6106d', '2026-12-30 10:16:24.569085+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'bfd53d70-fac4-348e-a83c-20b736adbc05', 'Event 7cc94b4f-e81e-32ab-848e-7ca7d77b9f06 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-858b-7e37-a8b8-597a2b0a478c', '2026-12-30 10:16:24.844211+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', 'b9c82abb-f094-3ead-84a3-d75fa7515f50', 'Event f691cd5f-c1b7-39ed-b48c-481c5d33062b for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-867d-70a1-a540-9ea5b1e9530f', '2026-12-30 10:16:25.085276+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', '9d42d911-79a5-3f39-918f-846703508eeb', 'Event b0c2fbce-30d4-37b4-8efc-9fb64752906e for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-8768-7c05-a264-5ef4bec33b0a', '2026-12-30 10:16:25.32107+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'gap', '0615f5c2-5179-3fb8-bb12-6b5fd9c92a40', 'Event ece84f4e-3a51-37f8-89f0-977869c562fd for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'ece84f4e-3a51-37f8-89f0-977869c562fd', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-885a-72a1-8ec6-c45f24fef59a', '2026-12-30 10:16:25.562873+01', 'Zoë', 'release', 'é 漢 🎉', 'partner@Importer', 'key', 'key-7', '5aa868e3-7c62-3c79-8a2a-265fb7bcdf70', 'Event 5aa868e3-7c62-3c79-8a2a-265fb7bcdf70 for the consumer ''Importer'' will be retried now, followed by its successors.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-8a34-7afe-a78b-c1f8cf67ecf8', '2026-12-30 10:16:26.03692+01', 'Zoë', 'release', 'é 漢 🎉', 'orders@Mailer', 'order', 'encrypted', 'fbe67f00-7203-3ed1-9ccd-025c8fad3b5b', 'Event 01a2c63c-89bb-7de4-be29-9479b3d3a7fc for the consumer ''Mailer'' will be retried now, followed by its successors.', NULL, NULL, NULL, '01a2c63c-89bb-7de4-be29-9479b3d3a7fc', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-8fe8-75fc-bf81-9ef6d5940c29', '2026-12-30 10:16:27.496567+01', 'Zoë', 'repair', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'e31f8ad6-4897-3c18-ae61-9c585d31ccf6', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' was repaired: payload (21 bytes before, 36 bytes now).', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-8ffb-7985-91b2-1de7ef09deb5', '2026-12-30 10:16:27.515858+01', 'Zoë', 'republish', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'e31f8ad6-4897-3c18-ae61-9c585d31ccf6', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-9006-7988-b24f-74a7dc9d8d2a', '2026-12-30 10:16:27.526942+01', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', '6d3e334d-720d-3d8d-b3e5-8b22c2585de6', 'Event 5b2e4ebf-2b73-3ede-943d-9f82e9b3235a for the consumer ''billing'' was skipped and is quarantined; events unblocked: 2.', 1, '/bank#payments', 2, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-900e-7d70-8207-06eb9b676c03', '2026-12-30 10:16:27.535131+01', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', 'b9c82abb-f094-3ead-84a3-d75fa7515f50', 'Event f691cd5f-c1b7-39ed-b48c-481c5d33062b for the consumer ''billing'' was skipped and is quarantined; events unblocked: 0.', 1, '/bank#payments', 2, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-901f-7e3c-bef1-8b29b4034d3c', '2026-12-30 10:16:27.55233+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', '46e8c10a-4a3c-33d1-a461-85c6317db23e', 'Event 46e8c10a-4a3c-33d1-a461-85c6317db23e of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 2. It was a parked copy of event 64aa96b8-56b5-3ae1-a680-e323ccba93f6. Other consumers are not affected.', 1, '/bank#payments', 2, '64aa96b8-56b5-3ae1-a680-e323ccba93f6', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-9031-744c-8b20-b5b2d64273fa', '2026-12-30 10:16:27.569741+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', '9d42d911-79a5-3f39-918f-846703508eeb', 'Event 9d42d911-79a5-3f39-918f-846703508eeb of type paid is deleted and will not be sent to the consumer ''billing''. It was a parked copy of event b0c2fbce-30d4-37b4-8efc-9fb64752906e. Other consumers are not affected.', 1, '/bank#payments', 2, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-9043-70cd-b2e4-e1bb34d413bc', '2026-12-30 10:16:27.587379+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'bfd53d70-fac4-348e-a83c-20b736adbc05', 'Event bfd53d70-fac4-348e-a83c-20b736adbc05 of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 1. It was a parked copy of event 7cc94b4f-e81e-32ab-848e-7ca7d77b9f06. Other consumers are not affected.', 2, '/bank#payments', 3, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-904e-75f7-8b67-0cf2d96a22ad', '2026-12-30 10:16:27.600209+01', 'Zoë', 'replay', 'é 漢 🎉', NULL, NULL, NULL, NULL, '2 events published from 2026-12-30T09:16:22.089314Z to 2026-12-30T09:16:22.138214Z are sent again, from event a53d3f9f-f617-3bc4-9bef-5d26ee431930 to c0b8dbe5-f0c6-372e-ab92-22646ec8636f.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '5f1ab097-32c7-386a-9ede-8d54c86ffb1d', '2026-12-30 10:16:21.755378+01');
INSERT INTO outbox_inbox VALUES ('billing', '11eca64e-1536-39bc-a15f-af5341733146', '2026-12-30 10:16:22.081378+01');
INSERT INTO outbox_inbox VALUES ('billing', '42afbf5d-3bcc-3aab-88a5-249974e8ce3f', '2026-12-30 10:16:22.134207+01');
INSERT INTO outbox_inbox VALUES ('billing', 'e8b2a689-6142-3ec1-8e38-91a6ad141537', '2026-12-30 10:16:22.149572+01');
INSERT INTO outbox_inbox VALUES ('billing', '7addd06a-54f9-3721-b4eb-58ced2516209', '2026-12-30 10:16:22.333555+01');
INSERT INTO outbox_inbox VALUES ('billing', '5deaff3c-7e35-3d65-922b-4e65ac320cc1', '2026-12-30 10:16:22.731248+01');
INSERT INTO outbox_inbox VALUES ('billing', '3511cf6d-875a-3e93-a0fe-29e18db27eb5', '2026-12-30 10:16:23.166829+01');
INSERT INTO outbox_inbox VALUES ('billing', '983a0549-9db1-3217-9bb9-e8af1aaac21c', '2026-12-30 10:16:23.612892+01');
INSERT INTO outbox_inbox VALUES ('billing', 'f8665d97-2504-30f0-8937-3755d4ed44a5', '2026-12-30 10:16:23.938289+01');
INSERT INTO outbox_inbox VALUES ('billing', '536b0e00-3f4b-3b94-853a-fa35df6449f5', '2026-12-30 10:16:24.704307+01');
INSERT INTO outbox_inbox VALUES ('billing', '0f975484-1ba5-3d43-b3bf-fc5e43d8b354', '2026-12-30 10:16:24.95234+01');
INSERT INTO outbox_inbox VALUES ('billing', '44f4c553-73e0-391c-b314-70b4e19fa8d6', '2026-12-30 10:16:25.195322+01');
INSERT INTO outbox_inbox VALUES ('billing', 'b8a7d4a9-5583-3d92-aaac-00b04259978c', '2026-12-30 10:16:26.387726+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.inbox.retention', '', 1209600000, 1798622187649, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.audit.retention', '', 31536000000, 1798622187649, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', '', 604800000, 1798622187649, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'delivered', 3, 2, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'deadlines', 604800000, 1798622187649, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798622187649, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'orders', 604800000, 1798622187649, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622187649, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.inbox.retention', '', 2592000000, 1798622187657, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'repaired', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.audit.retention', '', 2592000000, 1798622187657, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', '', 2592000000, 1798622187657, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', 'orders', 2592000000, 1798622187657, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622187657, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.archive', 'accounting.Archive', 0, 1798622187657, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'twice', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped-last', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded-last', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'gap', 1, 1, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'pending', 1, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Mailer', FALSE, '2026-12-30 10:16:21.749684+01', 'overdue', '2026-12-30 10:16:21.749684+01');
INSERT INTO outbox_consumer VALUES ('orders', 'Mailer', FALSE, '2026-12-30 10:16:21.751324+01', 'placed', '2026-12-30 10:16:21.751324+01');
INSERT INTO outbox_consumer VALUES ('partner', 'Importer', FALSE, '2026-12-30 10:16:21.752422+01', NULL, NULL);
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-30 10:16:21.75313+01', 'paid', '2026-12-30 10:16:21.75313+01');
INSERT INTO outbox_subscription VALUES ('deadlines', 'Mailer', TRUE, FALSE, '2026-12-30 10:16:26.362076+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'Mailer', TRUE, TRUE, '2026-12-30 10:16:26.362444+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('partner', 'Importer', FALSE, TRUE, '2026-12-30 10:16:26.362745+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('payments', 'billing', FALSE, TRUE, '2026-12-30 10:16:26.362994+01', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 39;
