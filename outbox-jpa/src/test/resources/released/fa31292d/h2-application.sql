-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 10:16:09.943669+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 10:16:09.964201+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 10:16:09.996584+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 10:16:09.996584+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 10:16:10.02491+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 10:16:10.118688+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 10:16:10.221154+01');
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
INSERT INTO outbox_shard VALUES ('orders@Mailer', 0, 9165195838201269912);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 7, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 0, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 1, 1946001590899908971);
INSERT INTO outbox_shard VALUES ('partner@Importer', 2, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 3, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 4, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 5, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 6, 5044995561204917829);
INSERT INTO outbox_shard VALUES ('partner@Importer', 7, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 0, 572312224341525013);
INSERT INTO outbox_shard VALUES ('payments@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 3, 1598484483281543645);
INSERT INTO outbox_shard VALUES ('payments@billing', 4, 2415977369929317376);
INSERT INTO outbox_shard VALUES ('payments@billing', 5, 8257688351189573756);
INSERT INTO outbox_shard VALUES ('payments@billing', 6, 515087312846162500);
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
INSERT INTO outbox_event VALUES ('payments@billing', 6, 33, '0a989fce-fa64-3ee2-ade6-fd94e3a09c88', 'order', 'pending', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c6e353fe-a16e-3d91-9a19-e38c0ddced91","ce.partitionkey":"pending","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-30T09:16:17.155490337Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"36","outbox.partition":"0","outbox.timestamp":"1798622177155","outbox.topic":"payments"}', X'7b226e616d65223a2270656e64696e672032227d', '2026-12-30 09:16:17.196343+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 34, 'ee22b1b1-05cf-35a0-8c99-6b8a8980a975', 'order', 'pending', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2857fa74-12c3-3a71-9c1d-ac9ab56ab182","ce.partitionkey":"pending","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-30T09:16:17.199629886Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"37","outbox.partition":"0","outbox.timestamp":"1798622177199","outbox.topic":"payments"}', X'7b226e616d65223a2270656e64696e672033227d', '2026-12-30 09:16:18.329133+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 12, '3a6b1dec-f2c4-3b07-8534-a89617432de9', 'order', 'skipped', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"700d3e66-9e0f-36ba-9fc9-9341ff689cd7","ce.partitionkey":"skipped","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:14.032018923Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"17","outbox.partition":"0","outbox.timestamp":"1798622174032","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642033227d', '2026-12-30 09:16:14.081411+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 13, '066f28c9-6c70-3922-be46-6d7aa45e897d', 'order', 'skipped', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"bffc020b-874c-3ef0-ba08-b36433777ec3","ce.partitionkey":"skipped","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:14.087578626Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"18","outbox.partition":"0","outbox.timestamp":"1798622174087","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642034227d', '2026-12-30 09:16:14.103803+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 15, 'ee4795f9-1fcf-3597-9a1b-e4232f5b2b30', 'order', 'discarded', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"b81adb1b-f738-34ba-8fbd-69c31559cb34","ce.partitionkey":"discarded","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-30T09:16:14.351836870Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"21","outbox.partition":"0","outbox.timestamp":"1798622174351","outbox.topic":"payments"}', X'7b226e616d65223a226469736361726465642033227d', '2026-12-30 09:16:14.378599+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 16, '27213472-5a56-3fac-a361-e8afcca830d5', 'order', 'discarded', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"913e2c12-db67-382f-a357-0485c9a08c8a","ce.partitionkey":"discarded","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-30T09:16:14.381524818Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"22","outbox.partition":"0","outbox.timestamp":"1798622174381","outbox.topic":"payments"}', X'7b226e616d65223a226469736361726465642034227d', '2026-12-30 09:16:14.394274+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 19, '0b7e5961-2e33-301f-b95e-95adc7181843', 'order', 'twice', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c1af52ab-4ce6-341e-b764-14b2a33a616e","ce.partitionkey":"twice","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"twice","ce.time":"2026-12-30T09:16:14.679999930Z","ce.type":"paid","outbox.key":"twice","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"26","outbox.partition":"0","outbox.timestamp":"1798622174680","outbox.topic":"payments"}', X'7b226e616d65223a2274776963652034227d', '2026-12-30 09:16:14.693039+00', 1);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 3, '61bf6126-069b-3e8a-9c70-35ccd706772d', 'order', 'retry', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"038c1f3c-472a-3b7f-9b84-7137b90f7b3f","ce.partitionkey":"retry","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-30T09:16:12.884652366Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"5","outbox.partition":"0","outbox.timestamp":"1798622172884","outbox.topic":"payments"}', X'7b226e616d65223a2272657472792032227d', '2026-12-30 09:16:12.919829+00', 1, 'retry', '2026-12-30 11:10:51.447035+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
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
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 4, '47c64503-a31a-3d17-8457-25c1f72dea14', 'order', 'retry', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f0bd67be-880b-39c8-98d6-e400e304cccc","ce.partitionkey":"retry","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-30T09:16:12.928078923Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"6","outbox.partition":"0","outbox.timestamp":"1798622172928","outbox.topic":"payments"}', X'7b226e616d65223a2272657472792033227d', '2026-12-30 09:16:13.072339+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 6, 'ebc65649-3c76-398e-98aa-6a6895c6f713', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2c72bbda-9dbd-3095-a7ba-ad395afcb5ec","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:13.279563477Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"9","outbox.partition":"0","outbox.timestamp":"1798622173279","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642033227d', '2026-12-30 09:16:13.396844+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 7, 'a0385a1e-a246-3e2b-a5d6-ec22bbf3d957', 'order', 'quarantined', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d18d2c7f-da3b-3813-9332-aca87e0145bb","ce.partitionkey":"quarantined","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:13.401580617Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"10","outbox.partition":"0","outbox.timestamp":"1798622173401","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642034227d', '2026-12-30 09:16:13.438881+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 9, '11dda78f-2d9f-3dd8-9b78-df61f07359b5', 'order', 'repaired', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"6ba895d7-b7ed-31a0-aa61-7d9dde19ede3","ce.partitionkey":"repaired","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:13.690708027Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"13","outbox.partition":"0","outbox.timestamp":"1798622173690","outbox.topic":"payments"}', X'7b226e616d65223a2272657061697265642033227d', '2026-12-30 09:16:13.746323+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 10, '67fc17dd-fbb6-303b-b52e-f4e8ff22e973', 'order', 'repaired', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5ba65f9e-5f41-3bdc-83a0-cc9efcdffe4e","ce.partitionkey":"repaired","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:13.749995198Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"14","outbox.partition":"0","outbox.timestamp":"1798622173750","outbox.topic":"payments"}', X'7b226e616d65223a2272657061697265642034227d', '2026-12-30 09:16:13.772984+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 20, 'c9e3e2d6-12e5-37fb-9167-957bbc74d5ae', 'order', 'quarantined', 'noted', 1, 4, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"77c2b730-1a5b-3f3e-a518-4febe41bfa64","ce.partitionkey":"quarantined","ce.previoussequence":"4","ce.schemaversion":"1","ce.sequence":"5","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:15.184739258Z","ce.type":"noted","outbox.key":"quarantined","outbox.offset":"27","outbox.partition":"0","outbox.timestamp":"1798622175184","outbox.topic":"payments","outbox.unknown-to":"billing"}', X'7b226e616d65223a2271756172616e74696e65642035227d', '2026-12-30 09:16:15.208464+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 21, 'f77d46c9-365d-3f9c-83cc-23b60da1d578', 'order', 'quarantined', 'paid', 1, 5, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"14864239-5198-387e-a01b-65971f8b120b","ce.partitionkey":"quarantined","ce.previoussequence":"5","ce.schemaversion":"1","ce.sequence":"6","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:15.214182340Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"28","outbox.partition":"0","outbox.timestamp":"1798622175214","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642036227d', '2026-12-30 09:16:15.241151+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 1, 26, '395c09a7-18f2-3123-96e7-785ae706500a', 'key', 'key-7', 'unknown', 1, 2, NULL, 'application/octet-stream', '{"outbox.key":"key-7","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622176244","outbox.topic":"partner","outbox.unknown-to":"Importer"}', X'626568696e64', '2026-12-30 09:16:16.252373+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 6, 27, 'c6c1b215-a293-3da9-8174-f86dd9a4d0ed', 'key', 'key-8', 'offered', 1, 1, NULL, 'application/octet-stream', '{"ce.id":"42","ce.source":"/partner","ce.specversion":"1.0","ce.type":"offered","outbox.key":"key-8","outbox.method":"org.eeoutbox.jpa.capture.Shop$Importer.record","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622176255","outbox.topic":"partner"}', X'c3a920e6bca220f09f8e89', '2026-12-30 09:16:16.27121+00', 1, 'retry', '2026-12-30 10:47:01.587463+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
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
INSERT INTO outbox_waiting VALUES ('partner@Importer', 5, 28, '5fd10dae-fc2c-3d70-87e2-fdb4dec94a5c', 'record', 'without key', 'unknown', 1, NULL, NULL, 'application/octet-stream', '{"outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"1798622176375","outbox.topic":"partner","outbox.unknown-to":"Importer"}', X'6b65796c657373', '2026-12-30 09:16:16.380328+00', 1, 'retry', '2026-12-30 11:09:05.665605+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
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
INSERT INTO outbox_waiting VALUES ('orders@Mailer', 0, 32, 'c803b760-9dac-324d-b7c9-b8d0baab776f', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63c-6669-7a3d-aa59-ccbe147e8efa","ce.partitionkey":"encrypted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-30T09:16:16.873723Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', X'026b31d207cca0283936643742b6669e6e96e6fd878be3ab14b332151ef3afa9a8d40798998848a6ad87b70c0be4cfff781a31a22f3eb982346aa48826d7aac7378b3cdcc61068fe4763', '2026-12-30 09:16:16.913244+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 8, 'c1aaee14-a39c-3e61-8312-ea3f17adda73', 'order', 'repaired', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"470fd8bf-cdab-3a21-b145-dc7992522425","ce.partitionkey":"repaired","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:13.666822314Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"12","outbox.partition":"0","outbox.timestamp":"1798622173666","outbox.topic":"payments"}', X'7b226e616d65223a227265706169726564203220627920616e206f70657261746f72227d', '2026-12-30 09:16:13.686863+00', 1, 'retry', '2026-12-30 10:16:18.365304+01', 0, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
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
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 2, '42894b84-6074-36ad-88e5-0b2f1077d9f9', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:12.135561733Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622172135","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642033227d', '2026-12-30 09:16:12.43406+00', 1, 'replay', '2026-12-30 09:16:18.472021+00', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 1, 'c585581d-3457-3e36-aac6-1662d6513f7c', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:11.898755069Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622171898","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642032227d', '2026-12-30 09:16:12.098467+00', 1, 'replay', '2026-12-30 09:16:18.472021+00', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 35, '01a2c63c-6ceb-7eee-a22b-3c80c2605a7c', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032362d31322d33305431303a31363a31382e3531313137343139375a222c226964223a22647565227d', '2026-12-30 09:16:18.540116+00', 1, 'scheduled', '2026-12-30 10:16:18.511174+00', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 36, '01a2c63c-6cf4-710e-8b39-a463bd2fe53c', 'order', 'later', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032372d30312d32395430393a31363a31382e3531313132383930365a222c226964223a226c61746572227d', '2026-12-30 09:16:18.548184+00', 1, 'scheduled', '2027-01-29 09:16:18.511129+00', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 37, '01a2c63c-6cf8-7907-a8d4-4aff94748cb2', 'order', 'cancellable', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032372d30312d32395430393a31363a31382e3531313132383930365a222c226964223a2263616e63656c6c61626c65227d', '2026-12-30 09:16:18.552671+00', 1, 'scheduled', '2027-01-29 09:16:18.511129+00', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'retry', 6, '61bf6126-069b-3e8a-9c70-35ccd706772d', 1, 0, TRUE, '2026-12-30 10:16:12.927035+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'quarantined', 4, '7c02c3f7-24ff-36db-b3f5-e258bc33d52b', 1, 0, TRUE, '2026-12-30 10:16:13.281645+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'repaired', 6, 'c1aaee14-a39c-3e61-8312-ea3f17adda73', 1, 0, TRUE, '2026-12-30 10:16:13.690767+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped', 0, '822af012-086f-36ca-9b04-605dc991dbde', 1, 0, FALSE, '2026-12-30 10:16:18.37897+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded', 3, '1388f564-78dd-3aff-bd88-5e6b48aa0d4f', 1, 0, FALSE, '2026-12-30 10:16:18.415414+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'twice', 0, '7b01a162-bd5f-3a50-b124-564768001507', 2, 0, FALSE, '2026-12-30 10:16:18.453928+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped-last', 5, 'fd76da74-adf6-3d7a-9352-e4447ef7ca0f', 1, 0, FALSE, '2026-12-30 10:16:18.397941+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded-last', 0, 'ba2265d6-f075-3ddb-9365-5cfc3caaad09', 1, 0, FALSE, '2026-12-30 10:16:18.429413+01');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'gap', 0, '8a5bae71-006d-3c3c-93be-73928483312c', 1, 0, TRUE, '2026-12-30 10:16:15.792431+01');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-7', 1, '6af0633c-9ab7-3ebe-8b34-75a55e3be483', 1, 0, TRUE, '2026-12-30 10:16:16.028919+01');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-8', 6, 'c6c1b215-a293-3da9-8174-f86dd9a4d0ed', 1, 0, TRUE, '2026-12-30 10:16:16.273463+01');
INSERT INTO outbox_blocked VALUES ('orders@Mailer', 'order', 'encrypted', 0, '941899ea-a399-3c3a-ac24-ef7b6635b6be', 1, 0, TRUE, '2026-12-30 10:16:16.727522+01');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 4, 5, '7c02c3f7-24ff-36db-b3f5-e258bc33d52b', 'order', 'quarantined', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"25aea5f8-b4f3-3499-b6c4-a2373548e541","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:13.220261684Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"8","outbox.partition":"0","outbox.timestamp":"1798622173220","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642032227d', '2026-12-30 09:16:13.272721+00', 1, '2026-12-30 10:16:13.591326+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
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
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 11, '822af012-086f-36ca-9b04-605dc991dbde', 'order', 'skipped', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5b2e4ebf-2b73-3ede-943d-9f82e9b3235a","ce.partitionkey":"skipped","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:14.000689361Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"16","outbox.partition":"0","outbox.timestamp":"1798622174000","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642032227d', '2026-12-30 09:16:14.027097+00', 1, '2026-12-30 10:16:14.228949+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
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
INSERT INTO outbox_quarantine VALUES ('payments@billing', 5, 22, 'fd76da74-adf6-3d7a-9352-e4447ef7ca0f', 'order', 'skipped-last', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f691cd5f-c1b7-39ed-b48c-481c5d33062b","ce.partitionkey":"skipped-last","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped-last","ce.time":"2026-12-30T09:16:15.265444867Z","ce.type":"paid","outbox.key":"skipped-last","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"30","outbox.partition":"0","outbox.timestamp":"1798622175265","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642d6c6173742032227d', '2026-12-30 09:16:15.287237+00', 1, '2026-12-30 10:16:15.427889+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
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
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 24, '8a5bae71-006d-3c3c-93be-73928483312c', 'order', 'gap', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"ece84f4e-3a51-37f8-89f0-977869c562fd","ce.partitionkey":"gap","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"gap","ce.time":"2026-12-30T09:16:15.771988002Z","ce.type":"paid","outbox.key":"gap","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"34","outbox.partition":"0","outbox.timestamp":"1798622175772","outbox.topic":"payments"}', X'7b226e616d65223a226761702033227d', '2026-12-30 09:16:15.790477+00', 1, '2026-12-30 10:16:15.922892+01', 2, 'OutboxOrderException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).', 'org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).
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
INSERT INTO outbox_quarantine VALUES ('partner@Importer', 1, 25, '6af0633c-9ab7-3ebe-8b34-75a55e3be483', 'key', 'key-7', 'unknown', 1, 1, NULL, 'application/octet-stream', '{"hop":"b","outbox.header.1":"odd+name=é 漢 🎉","outbox.key":"key-7","outbox.offset":"1","outbox.partition":"0","outbox.raw.0":"signature:/wA=","outbox.raw.1":"hop:YQ==","outbox.raw.2":"hop:Yg==","outbox.timestamp":"1798622176007","outbox.topic":"partner","outbox.unknown-to":"Importer","signature":"�\u0000"}', X'00c3ff', '2026-12-30 09:16:16.026144+00', 1, '2026-12-30 10:16:16.18853+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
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
INSERT INTO outbox_quarantine VALUES ('orders@Mailer', 0, 30, '941899ea-a399-3c3a-ac24-ef7b6635b6be', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63c-656c-7b5d-9dcc-e5c88e5043ea","ce.partitionkey":"encrypted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-30T09:16:16.621242Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', X'026b31e22df89fd22fa79f5ce5564a9e17aa7938f49b7adef5da50bf86758217575ecd17977691f8c2b0e98dcedd6ffbd7e52e8aa44d47a4416956b234559aa3b6615388e30ed95fb815', '2026-12-30 09:16:16.724461+00', 1, '2026-12-30 10:16:16.784659+01', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Mailer.placed: org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)', 'org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)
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
INSERT INTO outbox_published VALUES ('payments@billing', 3, 1, 'c585581d-3457-3e36-aac6-1662d6513f7c', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:11.898755069Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622171898","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642032227d', '2026-12-30 09:16:12.098467+00', 1, '2026-12-30 10:16:12.679731+01');
INSERT INTO outbox_published VALUES ('payments@billing', 3, 2, '42894b84-6074-36ad-88e5-0b2f1077d9f9', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:12.135561733Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622172135","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642033227d', '2026-12-30 09:16:12.43406+00', 1, '2026-12-30 10:16:12.733874+01');
INSERT INTO outbox_published VALUES ('orders', 0, 29, '01a2c63c-656c-7b5d-9dcc-e5c88e5043ea', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, X'026b31e22df89fd22fa79f5ce5564a9e17aa7938f49b7adef5da50bf86758217575ecd17977691f8c2b0e98dcedd6ffbd7e52e8aa44d47a4416956b234559aa3b6615388e30ed95fb815', '2026-12-30 09:16:16.621242+00', 1, '2026-12-30 10:16:16.679062+01');
INSERT INTO outbox_published VALUES ('orders', 0, 31, '01a2c63c-6669-7a3d-aa59-ccbe147e8efa', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, X'026b31d207cca0283936643742b6669e6e96e6fd878be3ab14b332151ef3afa9a8d40798998848a6ad87b70c0be4cfff781a31a22f3eb982346aa48826d7aac7378b3cdcc61068fe4763', '2026-12-30 09:16:16.873723+00', 1, '2026-12-30 10:16:16.893076+01');
INSERT INTO outbox_audit VALUES ('01a2c63c-55cf-7767-898b-42fa30cb0003', '2026-12-30 10:16:12.601143+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'delivered', 'c585581d-3457-3e36-aac6-1662d6513f7c', 'Event 11eca64e-1536-39bc-a15f-af5341733146 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '11eca64e-1536-39bc-a15f-af5341733146', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-5971-78cd-bae8-6340f09da26a', '2026-12-30 10:16:13.549723+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'quarantined', '7c02c3f7-24ff-36db-b3f5-e258bc33d52b', 'Event 25aea5f8-b4f3-3499-b6c4-a2373548e541 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '25aea5f8-b4f3-3499-b6c4-a2373548e541', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-5abd-7463-9ea2-f086cfbaed43', '2026-12-30 10:16:13.883257+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'c1aaee14-a39c-3e61-8312-ea3f17adda73', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-5c06-779c-b5de-a4b879f7e9af', '2026-12-30 10:16:14.211485+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', '822af012-086f-36ca-9b04-605dc991dbde', 'Event 5b2e4ebf-2b73-3ede-943d-9f82e9b3235a for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-5d2b-70de-b55c-bdc4a43fedfe', '2026-12-30 10:16:14.504321+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', '1388f564-78dd-3aff-bd88-5e6b48aa0d4f', 'Event 64aa96b8-56b5-3ae1-a680-e323ccba93f6 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '64aa96b8-56b5-3ae1-a680-e323ccba93f6', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-5e54-7a2a-aaf9-f871e0aaa2f4', '2026-12-30 10:16:14.802551+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', '72f57435-f8d2-3ef3-9979-52a06febf60e', 'Event 42e2ad50-32db-33cd-81dc-c506eba2ffe0 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '42e2ad50-32db-33cd-81dc-c506eba2ffe0', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-5ef3-7672-9f4d-37440120aad8', '2026-12-30 10:16:14.951933+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', '72f57435-f8d2-3ef3-9979-52a06febf60e', 'Event 72f57435-f8d2-3ef3-9979-52a06febf60e of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 2. It was a parked copy of event 42e2ad50-32db-33cd-81dc-c506eba2ffe0. Other consumers are not affected.', 1, '/bank#payments', 2, '42e2ad50-32db-33cd-81dc-c506eba2ffe0', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-5f68-7d70-b5f2-c27a0d086853', '2026-12-30 10:16:15.077196+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', '7b01a162-bd5f-3a50-b124-564768001507', 'Event 7cc94b4f-e81e-32ab-848e-7ca7d77b9f06 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-60ac-7f89-b96c-d3418c02b477', '2026-12-30 10:16:15.400683+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', 'fd76da74-adf6-3d7a-9352-e4447ef7ca0f', 'Event f691cd5f-c1b7-39ed-b48c-481c5d33062b for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-61a9-797c-8194-69574675cc0b', '2026-12-30 10:16:15.653606+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', 'ba2265d6-f075-3ddb-9365-5cfc3caaad09', 'Event b0c2fbce-30d4-37b4-8efc-9fb64752906e for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-62a0-7884-b639-1f46a68ed408', '2026-12-30 10:16:15.90101+01', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'gap', '8a5bae71-006d-3c3c-93be-73928483312c', 'Event ece84f4e-3a51-37f8-89f0-977869c562fd for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'ece84f4e-3a51-37f8-89f0-977869c562fd', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-638d-7f4c-802c-909d00e2d688', '2026-12-30 10:16:16.137438+01', 'Zoë', 'release', 'é 漢 🎉', 'partner@Importer', 'key', 'key-7', '6af0633c-9ab7-3ebe-8b34-75a55e3be483', 'Event 6af0633c-9ab7-3ebe-8b34-75a55e3be483 for the consumer ''Importer'' will be retried now, followed by its successors.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-65fd-74e1-8be1-f616b2eb86d7', '2026-12-30 10:16:16.762867+01', 'Zoë', 'release', 'é 漢 🎉', 'orders@Mailer', 'order', 'encrypted', '941899ea-a399-3c3a-ac24-ef7b6635b6be', 'Event 01a2c63c-656c-7b5d-9dcc-e5c88e5043ea for the consumer ''Mailer'' will be retried now, followed by its successors.', NULL, NULL, NULL, '01a2c63c-656c-7b5d-9dcc-e5c88e5043ea', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-6c2f-7aa5-990f-61a1f91bf78e', '2026-12-30 10:16:18.343846+01', 'Zoë', 'repair', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'c1aaee14-a39c-3e61-8312-ea3f17adda73', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' was repaired: payload (21 bytes before, 36 bytes now).', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-6c41-7b67-a106-2fbb376eb1da', '2026-12-30 10:16:18.365304+01', 'Zoë', 'republish', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', 'c1aaee14-a39c-3e61-8312-ea3f17adda73', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-6c51-77c6-a270-1f88dda01d18', '2026-12-30 10:16:18.37897+01', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', '822af012-086f-36ca-9b04-605dc991dbde', 'Event 5b2e4ebf-2b73-3ede-943d-9f82e9b3235a for the consumer ''billing'' was skipped and is quarantined; events unblocked: 2.', 1, '/bank#payments', 2, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-6c67-74e9-a1af-1560ab6da43e', '2026-12-30 10:16:18.397941+01', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', 'fd76da74-adf6-3d7a-9352-e4447ef7ca0f', 'Event f691cd5f-c1b7-39ed-b48c-481c5d33062b for the consumer ''billing'' was skipped and is quarantined; events unblocked: 0.', 1, '/bank#payments', 2, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-6c75-7975-9ba9-e3463ed2b7ad', '2026-12-30 10:16:18.415414+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', '1388f564-78dd-3aff-bd88-5e6b48aa0d4f', 'Event 1388f564-78dd-3aff-bd88-5e6b48aa0d4f of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 2. It was a parked copy of event 64aa96b8-56b5-3ae1-a680-e323ccba93f6. Other consumers are not affected.', 1, '/bank#payments', 2, '64aa96b8-56b5-3ae1-a680-e323ccba93f6', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-6c84-728a-9b3b-ee9a6719a299', '2026-12-30 10:16:18.429413+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', 'ba2265d6-f075-3ddb-9365-5cfc3caaad09', 'Event ba2265d6-f075-3ddb-9365-5cfc3caaad09 of type paid is deleted and will not be sent to the consumer ''billing''. It was a parked copy of event b0c2fbce-30d4-37b4-8efc-9fb64752906e. Other consumers are not affected.', 1, '/bank#payments', 2, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-6ca1-7f28-a19d-1da43da75565', '2026-12-30 10:16:18.453928+01', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', '7b01a162-bd5f-3a50-b124-564768001507', 'Event 7b01a162-bd5f-3a50-b124-564768001507 of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 1. It was a parked copy of event 7cc94b4f-e81e-32ab-848e-7ca7d77b9f06. Other consumers are not affected.', 2, '/bank#payments', 3, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-6ccc-754a-b761-2ca769489ead', '2026-12-30 10:16:18.50908+01', 'Zoë', 'replay', 'é 漢 🎉', NULL, NULL, NULL, NULL, '2 events published from 2026-12-30T09:16:12.679731Z to 2026-12-30T09:16:12.733874Z are sent again, from event c585581d-3457-3e36-aac6-1662d6513f7c to 42894b84-6074-36ad-88e5-0b2f1077d9f9.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '5f1ab097-32c7-386a-9ede-8d54c86ffb1d', '2026-12-30 10:16:11.72076+01');
INSERT INTO outbox_inbox VALUES ('billing', '11eca64e-1536-39bc-a15f-af5341733146', '2026-12-30 10:16:12.696264+01');
INSERT INTO outbox_inbox VALUES ('billing', '42afbf5d-3bcc-3aab-88a5-249974e8ce3f', '2026-12-30 10:16:12.770041+01');
INSERT INTO outbox_inbox VALUES ('billing', 'e8b2a689-6142-3ec1-8e38-91a6ad141537', '2026-12-30 10:16:12.877734+01');
INSERT INTO outbox_inbox VALUES ('billing', '7addd06a-54f9-3721-b4eb-58ced2516209', '2026-12-30 10:16:13.197454+01');
INSERT INTO outbox_inbox VALUES ('billing', '5deaff3c-7e35-3d65-922b-4e65ac320cc1', '2026-12-30 10:16:13.66197+01');
INSERT INTO outbox_inbox VALUES ('billing', '3511cf6d-875a-3e93-a0fe-29e18db27eb5', '2026-12-30 10:16:13.994993+01');
INSERT INTO outbox_inbox VALUES ('billing', '983a0549-9db1-3217-9bb9-e8af1aaac21c', '2026-12-30 10:16:14.322855+01');
INSERT INTO outbox_inbox VALUES ('billing', 'f8665d97-2504-30f0-8937-3755d4ed44a5', '2026-12-30 10:16:14.615075+01');
INSERT INTO outbox_inbox VALUES ('billing', '536b0e00-3f4b-3b94-853a-fa35df6449f5', '2026-12-30 10:16:15.253377+01');
INSERT INTO outbox_inbox VALUES ('billing', '0f975484-1ba5-3d43-b3bf-fc5e43d8b354', '2026-12-30 10:16:15.518851+01');
INSERT INTO outbox_inbox VALUES ('billing', '44f4c553-73e0-391c-b314-70b4e19fa8d6', '2026-12-30 10:16:15.767837+01');
INSERT INTO outbox_inbox VALUES ('billing', 'b8a7d4a9-5583-3d92-aaac-00b04259978c', '2026-12-30 10:16:17.13798+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.inbox.retention', '', 1209600000, 1798622178584, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.audit.retention', '', 31536000000, 1798622178584, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', '', 604800000, 1798622178584, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'deadlines', 604800000, 1798622178584, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798622178584, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'orders', 604800000, 1798622178584, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622178584, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'delivered', 3, 2, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'repaired', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'twice', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped-last', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded-last', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'gap', 1, 1, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'pending', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.inbox.retention', '', 2592000000, 1798622178595, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.audit.retention', '', 2592000000, 1798622178595, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', '', 2592000000, 1798622178595, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', 'orders', 2592000000, 1798622178595, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622178595, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.archive', 'accounting.Archive', 0, 1798622178595, '9999-01-01');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Mailer', FALSE, '2026-12-30 10:16:11.185991+01', 'overdue', '2026-12-30 10:16:11.185991+01');
INSERT INTO outbox_consumer VALUES ('orders', 'Mailer', FALSE, '2026-12-30 10:16:11.185991+01', 'placed', '2026-12-30 10:16:11.185991+01');
INSERT INTO outbox_consumer VALUES ('partner', 'Importer', FALSE, '2026-12-30 10:16:11.185991+01', NULL, NULL);
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-30 10:16:11.185991+01', 'paid', '2026-12-30 10:16:11.185991+01');
INSERT INTO outbox_subscription VALUES ('deadlines', 'Mailer', TRUE, FALSE, '2026-12-30 10:16:17.1117+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'Mailer', TRUE, TRUE, '2026-12-30 10:16:17.1117+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('partner', 'Importer', FALSE, TRUE, '2026-12-30 10:16:17.1117+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('payments', 'billing', FALSE, TRUE, '2026-12-30 10:16:17.1117+01', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 39;
