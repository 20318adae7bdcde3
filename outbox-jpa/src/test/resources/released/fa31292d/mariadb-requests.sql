-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 09:18:21.923649');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 09:18:22.027321');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 09:18:22.185223');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 09:18:22.186239');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 09:18:22.303900');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 09:18:24.067759');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 09:18:24.286786');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@tracking', 8, NULL);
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
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'done', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'pending', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'quarantined', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'retry', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'copy', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'copy', 1, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 2, '01a2c63e-5dea-7966-9e35-16a6442fe1c9', 'order', 'retry', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-59cc-73b5-bd28-2b513c1571f6","outbox.reprocess":"01a2c63e-5dea-7966-9e35-16a6442fe1c9","outbox.row":"2026-12-30T09:18:24.716349Z 1 0"}', X'7b226964223a227265747279227d', '2026-12-30 09:18:25.794707', 2, 'replay', '2026-12-30 10:15:58.908121', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: java.lang.IllegalStateException: Cannot bill.; root cause: java.io.IOException: No printer é 漢 🎉', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor97.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor96.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.eeoutbox.relay.consumer.ConsumerBean.lambda$invoke$8(ConsumerBean.java:201)
	at org.eeoutbox.internal.consumer.CurrentDelivery.call(CurrentDelivery.java:45)
	at org.eeoutbox.relay.consumer.ConsumerBean.invoke(ConsumerBean.java:201)
	... 19 more
Caused by: java.io.IOException: No printer é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor97.invoke(Unknown Source)
	... 77 more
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 4, '01a2c63e-610c-7879-9eb8-4d1f9a2e4d97', 'order', 'pending', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-5a6e-7249-a28a-fb05e891097d","outbox.reprocess":"01a2c63e-610c-7879-9eb8-4d1f9a2e4d97","outbox.row":"2026-12-30T09:18:24.878256Z 1 0"}', X'7b226964223a2270656e64696e67227d', '2026-12-30 09:18:26.590186', 2, 'replay', '2026-12-30 09:18:26.590186', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 7, 6, '01a2c63e-6178-7496-8fe5-c10fbcd6bbc3', 'order', 'copy', 'shipped', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c63e-5ad4-7d6e-bad7-20556d5271bf","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-30T09:18:24.981029Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped","outbox.reprocess":"01a2c63e-6178-7496-8fe5-c10fbcd6bbc3"}', X'7b226964223a22636f7079227d', '2026-12-30 09:18:26.699831', 2, 'replay', '2026-12-30 09:18:26.699831', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@billing', 4, 3, '01a2c63e-5ecf-7baa-aa92-7881a1f5912d', 'order', 'quarantined', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-5a28-7f08-9760-48cb96d75f7c","outbox.reprocess":"01a2c63e-5ecf-7baa-aa92-7881a1f5912d","outbox.row":"2026-12-30T09:18:24.809163Z 1 0"}', X'7b226964223a2271756172616e74696e6564227d', '2026-12-30 09:18:26.029439', 2, '2026-12-30 09:18:26.145081', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:42)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor97.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor96.invoke(Unknown Source)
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
INSERT INTO outbox_published VALUES ('orders', 6, 1, '01a2c63e-599d-78bd-8dd1-d643808f5663', 'order', 'done', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22646f6e65227d', '2026-12-30 09:18:24.669682', 1, '2026-12-30 09:18:25.008218');
INSERT INTO outbox_published VALUES ('orders', 6, 2, '01a2c63e-59cc-73b5-bd28-2b513c1571f6', 'order', 'retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227265747279227d', '2026-12-30 09:18:24.716349', 1, '2026-12-30 09:18:25.008218');
INSERT INTO outbox_published VALUES ('orders', 6, 4, '01a2c63e-5a6e-7249-a28a-fb05e891097d', 'order', 'pending', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67227d', '2026-12-30 09:18:24.878256', 1, '2026-12-30 09:18:25.143977');
INSERT INTO outbox_published VALUES ('orders', 4, 3, '01a2c63e-5a28-7f08-9760-48cb96d75f7c', 'order', 'quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564227d', '2026-12-30 09:18:24.809163', 1, '2026-12-30 09:18:25.295064');
INSERT INTO outbox_published VALUES ('shipments', 7, 5, '01a2c63e-5ad4-7d6e-bad7-20556d5271bf', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22636f7079227d', '2026-12-30 09:18:24.981029', 1, '2026-12-30 09:18:25.300591');
INSERT INTO outbox_published VALUES ('shipments@tracking', 7, 6, '83b2350f-d903-3f0f-a12e-d6c45adb6687', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c63e-5ad4-7d6e-bad7-20556d5271bf","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-30T09:18:24.981029Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped"}', X'7b226964223a22636f7079227d', '2026-12-30 09:18:25.254377', 1, '2026-12-30 09:18:25.404624');
INSERT INTO outbox_published VALUES ('orders@billing', 6, 1, '01a2c63e-5d70-7b24-9c57-19ed4098fe47', 'order', 'done', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c63e-599d-78bd-8dd1-d643808f5663","outbox.reprocess":"01a2c63e-5d70-7b24-9c57-19ed4098fe47","outbox.row":"2026-12-30T09:18:24.669682Z 1 0"}', X'7b226964223a22646f6e65227d', '2026-12-30 09:18:25.671650', 1, '2026-12-30 09:18:25.875547');
INSERT INTO outbox_audit VALUES ('01a2c63e-5da2-766a-b46d-9b43a295d752', '2026-12-30 09:18:25.698781', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'done', '01a2c63e-5d70-7b24-9c57-19ed4098fe47', 'The consumer ''billing'' will process event 01a2c63e-599d-78bd-8dd1-d643808f5663 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-5d70-7b24-9c57-19ed4098fe47 on orders@billing.', NULL, NULL, NULL, '01a2c63e-599d-78bd-8dd1-d643808f5663', TRUE, NULL, NULL, '01a2c63e-599d-78bd-8dd1-d643808f5663', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63e-5e1f-75ba-b2c6-7283ea10be7f', '2026-12-30 09:18:25.826709', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'retry', '01a2c63e-5dea-7966-9e35-16a6442fe1c9', 'The consumer ''billing'' will process event 01a2c63e-59cc-73b5-bd28-2b513c1571f6 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-5dea-7966-9e35-16a6442fe1c9 on orders@billing.', NULL, NULL, NULL, '01a2c63e-59cc-73b5-bd28-2b513c1571f6', TRUE, NULL, NULL, '01a2c63e-59cc-73b5-bd28-2b513c1571f6', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63e-5f02-7667-8fab-0e71b076cb5e', '2026-12-30 09:18:26.051763', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'quarantined', '01a2c63e-5ecf-7baa-aa92-7881a1f5912d', 'The consumer ''billing'' will process event 01a2c63e-5a28-7f08-9760-48cb96d75f7c again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-5ecf-7baa-aa92-7881a1f5912d on orders@billing.', NULL, NULL, NULL, '01a2c63e-5a28-7f08-9760-48cb96d75f7c', TRUE, NULL, NULL, '01a2c63e-5a28-7f08-9760-48cb96d75f7c', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63e-6135-7b98-90f2-0b79a9fb176c', '2026-12-30 09:18:26.615358', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'pending', '01a2c63e-610c-7879-9eb8-4d1f9a2e4d97', 'The consumer ''billing'' will process event 01a2c63e-5a6e-7249-a28a-fb05e891097d again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c63e-610c-7879-9eb8-4d1f9a2e4d97 on orders@billing.', NULL, NULL, NULL, '01a2c63e-5a6e-7249-a28a-fb05e891097d', TRUE, NULL, NULL, '01a2c63e-5a6e-7249-a28a-fb05e891097d', 'billing');
INSERT INTO outbox_audit VALUES ('01a2c63e-6193-71fe-8ba0-8775ac4efcba', '2026-12-30 09:18:26.707458', 'Zoë', 'reprocess', 'é 漢 🎉', 'shipments@tracking', 'order', 'copy', '01a2c63e-6178-7496-8fe5-c10fbcd6bbc3', 'The consumer ''tracking'' will process event 01a2c63e-5ad4-7d6e-bad7-20556d5271bf again now, so its effect will happen again, possibly after that of later events. It gets the content of its last copy, 83b2350f-d903-3f0f-a12e-d6c45adb6687. The request is event 01a2c63e-6178-7496-8fe5-c10fbcd6bbc3 on shipments@tracking.', NULL, NULL, NULL, '01a2c63e-5ad4-7d6e-bad7-20556d5271bf', TRUE, NULL, NULL, '01a2c63e-5ad4-7d6e-bad7-20556d5271bf', 'tracking');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-59cc-73b5-bd28-2b513c1571f6', '2026-12-30 09:18:24.915477');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-599d-78bd-8dd1-d643808f5663', '2026-12-30 09:18:24.960448');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-5a6e-7249-a28a-fb05e891097d', '2026-12-30 09:18:25.116988');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c63e-5a28-7f08-9760-48cb96d75f7c', '2026-12-30 09:18:25.239039');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c63e-5ad4-7d6e-bad7-20556d5271bf', '2026-12-30 09:18:25.373427');
INSERT INTO outbox_inbox VALUES ('billing', 'reprocess:01a2c63e-5d70-7b24-9c57-19ed4098fe47', '2026-12-30 09:18:25.859803');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622304380, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798622304380, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.audit.retention', '', 31536000000, 1798622304380, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.inbox.retention', '', 1209600000, 1798622304380, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', '', 604800000, 1798622304380, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'orders', 604800000, 1798622304380, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'shipments', 604800000, 1798622304380, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, 1, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox#shipments', 'order', 'copy', 1, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-30 09:18:24.627019', 'placed', '2026-12-30 09:18:24.627019');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 09:18:24.632529', 'shipped', '2026-12-30 09:18:24.632529');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, FALSE, '2026-12-30 09:18:26.419387', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-30 09:18:26.427340', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 7;
