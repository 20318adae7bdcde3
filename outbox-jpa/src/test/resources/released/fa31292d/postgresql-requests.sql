-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (1, '2026-12-30 10:18:04.353819+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 10:18:04.353819+01');
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 10:18:04.353819+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 10:18:04.353819+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 10:18:04.353819+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 10:18:04.353819+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 10:18:04.353819+01');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@tracking', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments', 1, 0);
INSERT INTO outbox_shard VALUES ('shipments', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 1, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'done', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'retry', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'pending', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'copy', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'copy', 1, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 2, '01a2c63e-0e33-7bf9-9a74-9659806ff80e', 'order', 'retry', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-0be6-79cc-a639-432a54217b83","outbox.reprocess":"01a2c63e-0e33-7bf9-9a74-9659806ff80e","outbox.row":"2026-12-30T09:18:04.774725Z 1 0"}', '\x7b226964223a227265747279227d', '2026-12-30 10:18:05.372879+01', 2, 'replay', '2026-12-30 11:09:37.823203+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: java.lang.IllegalStateException: Cannot bill.; root cause: java.io.IOException: No printer é 漢 🎉', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor89.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor88.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.reprocess(TransactionalInbox.java:92)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.reprocess(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:130)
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
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	... 25 more
Caused by: java.io.IOException: No printer é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	... 79 more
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 4, '01a2c63e-1094-7d36-93b1-1e66ad4f37a9', 'order', 'pending', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-0c0c-7d2b-8261-c61bd62661af","outbox.reprocess":"01a2c63e-1094-7d36-93b1-1e66ad4f37a9","outbox.row":"2026-12-30T09:18:04.812900Z 1 0"}', '\x7b226964223a2270656e64696e67227d', '2026-12-30 10:18:05.984305+01', 2, 'replay', '2026-12-30 10:18:05.984305+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 7, 6, '01a2c63e-10d1-7799-a4d4-f07ed0e6e2e2', 'order', 'copy', 'shipped', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c63e-0c26-770f-ab84-f83658ffe2a2","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-30T09:18:04.838558Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped","outbox.reprocess":"01a2c63e-10d1-7799-a4d4-f07ed0e6e2e2"}', '\x7b226964223a22636f7079227d', '2026-12-30 10:18:06.04133+01', 2, 'replay', '2026-12-30 10:18:06.04133+01', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@billing', 4, 3, '01a2c63e-0e91-7646-9386-3dc5d756b5e0', 'order', 'quarantined', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-0bf6-7fc0-9bbd-01091728c7c5","outbox.reprocess":"01a2c63e-0e91-7646-9386-3dc5d756b5e0","outbox.row":"2026-12-30T09:18:04.791060Z 1 0"}', '\x7b226964223a2271756172616e74696e6564227d', '2026-12-30 10:18:05.465398+01', 2, '2026-12-30 10:18:05.5733+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:42)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor89.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor88.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.reprocess(TransactionalInbox.java:92)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.reprocess(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:130)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor92.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor91.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor90.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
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
INSERT INTO outbox_published VALUES ('shipments', 7, 5, '01a2c63e-0c26-770f-ab84-f83658ffe2a2', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a22636f7079227d', '2026-12-30 10:18:04.838558+01', 1, '2026-12-30 10:18:04.981638+01');
INSERT INTO outbox_published VALUES ('orders', 4, 3, '01a2c63e-0bf6-7fc0-9bbd-01091728c7c5', 'order', 'quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2271756172616e74696e6564227d', '2026-12-30 10:18:04.79106+01', 1, '2026-12-30 10:18:04.987493+01');
INSERT INTO outbox_published VALUES ('shipments@tracking', 7, 6, 'a1ea523e-14cc-3add-83a8-af55932a3ed9', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c63e-0c26-770f-ab84-f83658ffe2a2","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-30T09:18:04.838558Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped"}', '\x7b226964223a22636f7079227d', '2026-12-30 10:18:04.968375+01', 1, '2026-12-30 10:18:05.007583+01');
INSERT INTO outbox_published VALUES ('orders', 6, 1, '01a2c63e-0bb2-7266-a1d2-daa8c6744610', 'order', 'done', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a22646f6e65227d', '2026-12-30 10:18:04.722241+01', 1, '2026-12-30 10:18:05.008896+01');
INSERT INTO outbox_published VALUES ('orders', 6, 2, '01a2c63e-0be6-79cc-a639-432a54217b83', 'order', 'retry', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a227265747279227d', '2026-12-30 10:18:04.774725+01', 1, '2026-12-30 10:18:05.008896+01');
INSERT INTO outbox_published VALUES ('orders', 6, 4, '01a2c63e-0c0c-7d2b-8261-c61bd62661af', 'order', 'pending', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2270656e64696e67227d', '2026-12-30 10:18:04.8129+01', 1, '2026-12-30 10:18:05.008896+01');
INSERT INTO outbox_published VALUES ('orders@billing', 6, 1, '01a2c63e-0dc7-752a-b3bc-5591c790371f', 'order', 'done', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-0bb2-7266-a1d2-daa8c6744610","outbox.reprocess":"01a2c63e-0dc7-752a-b3bc-5591c790371f","outbox.row":"2026-12-30T09:18:04.722241Z 1 0"}', '\x7b226964223a22646f6e65227d', '2026-12-30 10:18:05.282471+01', 1, '2026-12-30 10:18:05.492701+01');
INSERT INTO outbox_audit VALUES ('01a2c63e-0dec-710a-ab1c-f239a1197cf7', '2026-12-30 10:18:05.302077+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'done', '01a2c63e-0dc7-752a-b3bc-5591c790371f', 'The consumer ''billing'' will process event 01a2c63e-0bb2-7266-a1d2-daa8c6744610 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-0dc7-752a-b3bc-5591c790371f on orders@billing.', NULL, NULL, NULL, '01a2c63e-0bb2-7266-a1d2-daa8c6744610', TRUE, NULL, NULL, '01a2c63e-0bb2-7266-a1d2-daa8c6744610', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63e-0e4b-7c58-b898-7c5cb9df1a23', '2026-12-30 10:18:05.388422+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'retry', '01a2c63e-0e33-7bf9-9a74-9659806ff80e', 'The consumer ''billing'' will process event 01a2c63e-0be6-79cc-a639-432a54217b83 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-0e33-7bf9-9a74-9659806ff80e on orders@billing.', NULL, NULL, NULL, '01a2c63e-0be6-79cc-a639-432a54217b83', TRUE, NULL, NULL, '01a2c63e-0be6-79cc-a639-432a54217b83', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63e-0ea4-7e23-98be-6618f3602623', '2026-12-30 10:18:05.477431+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'quarantined', '01a2c63e-0e91-7646-9386-3dc5d756b5e0', 'The consumer ''billing'' will process event 01a2c63e-0bf6-7fc0-9bbd-01091728c7c5 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-0e91-7646-9386-3dc5d756b5e0 on orders@billing.', NULL, NULL, NULL, '01a2c63e-0bf6-7fc0-9bbd-01091728c7c5', TRUE, NULL, NULL, '01a2c63e-0bf6-7fc0-9bbd-01091728c7c5', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63e-10a3-782e-876f-ee9040418220', '2026-12-30 10:18:05.989531+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'pending', '01a2c63e-1094-7d36-93b1-1e66ad4f37a9', 'The consumer ''billing'' will process event 01a2c63e-0c0c-7d2b-8261-c61bd62661af again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-1094-7d36-93b1-1e66ad4f37a9 on orders@billing.', NULL, NULL, NULL, '01a2c63e-0c0c-7d2b-8261-c61bd62661af', TRUE, NULL, NULL, '01a2c63e-0c0c-7d2b-8261-c61bd62661af', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63e-10e2-73d6-86dc-e8e801742f08', '2026-12-30 10:18:06.053733+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'shipments@tracking', 'order', 'copy', '01a2c63e-10d1-7799-a4d4-f07ed0e6e2e2', 'The consumer ''tracking'' will process event 01a2c63e-0c26-770f-ab84-f83658ffe2a2 again now, so its effect will happen again, possibly after that of later events. It gets the content of its last copy, a1ea523e-14cc-3add-83a8-af55932a3ed9. The request is event 01a2c63e-10d1-7799-a4d4-f07ed0e6e2e2 on shipments@tracking.', NULL, NULL, NULL, '01a2c63e-0c26-770f-ab84-f83658ffe2a2', TRUE, NULL, NULL, '01a2c63e-0c26-770f-ab84-f83658ffe2a2', 'tracking');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-0bb2-7266-a1d2-daa8c6744610', '2026-12-30 10:18:04.889798+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-0be6-79cc-a639-432a54217b83', '2026-12-30 10:18:04.913992+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-0c0c-7d2b-8261-c61bd62661af', '2026-12-30 10:18:04.944742+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-0bf6-7fc0-9bbd-01091728c7c5', '2026-12-30 10:18:04.974666+01');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c63e-0c26-770f-ab84-f83658ffe2a2', '2026-12-30 10:18:05.000919+01');
INSERT INTO outbox_inbox VALUES ('billing', 'reprocess:01a2c63e-0dc7-752a-b3bc-5591c790371f', '2026-12-30 10:18:05.43041+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.inbox.retention', '', 1209600000, 1798622284559, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.audit.retention', '', 31536000000, 1798622284559, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', '', 604800000, 1798622284559, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'orders', 604800000, 1798622284559, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622284559, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'shipments', 604800000, 1798622284559, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798622284559, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox#shipments', 'order', 'copy', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, 1, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-30 10:18:04.687031+01', 'placed', '2026-12-30 10:18:04.687031+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 10:18:04.689382+01', 'shipped', '2026-12-30 10:18:04.689382+01');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-30 10:18:05.843977+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-30 10:18:05.844531+01', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 7;
