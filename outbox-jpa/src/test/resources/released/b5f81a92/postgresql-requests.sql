-- Written by compatibility/data/record on 2026-12-29. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (1, '2026-12-29 15:05:24.513131+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-29 15:05:24.513131+01');
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-29 15:05:24.513131+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-29 15:05:24.513131+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-29 15:05:24.513131+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-29 15:05:24.513131+01');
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 2, '01a2c21e-c2f2-75b6-af64-0a81bb670650', 'order', 'retry', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c21e-c062-74a2-8b02-2966f39a375e","outbox.reprocess":"01a2c21e-c2f2-75b6-af64-0a81bb670650","outbox.row":"2026-12-29T14:05:24.962465Z 1 0"}', '\x7b226964223a227265747279227d', '2026-12-29 15:05:25.628162+01', 2, 'replay', '2026-12-29 15:45:07.782113+01', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: java.lang.IllegalStateException: Cannot bill.; root cause: java.io.IOException: No printer é 漢 🎉', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor87.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:107)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.reprocess(TransactionalInbox.java:87)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.reprocess(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:116)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:59)
	at jdk.internal.reflect.GeneratedMethodAccessor93.invoke(Unknown Source)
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
	... 27 more
Caused by: java.io.IOException: No printer é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	... 83 more
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
	... 4 more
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 4, '01a2c21e-c478-729f-9898-70462b7cf9ba', 'order', 'pending', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c21e-c07d-7326-b616-34af12de50f6","outbox.reprocess":"01a2c21e-c478-729f-9898-70462b7cf9ba","outbox.row":"2026-12-29T14:05:24.989294Z 1 0"}', '\x7b226964223a2270656e64696e67227d', '2026-12-29 15:05:26.013611+01', 2, 'replay', '2026-12-29 15:05:26.013611+01', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 7, 6, '01a2c21e-c48f-717d-ad42-9460395d0cec', 'order', 'copy', 'shipped', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c21e-c096-7c9a-833e-b8c73a815ca4","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-29T14:05:25.014917Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped","outbox.reprocess":"01a2c21e-c48f-717d-ad42-9460395d0cec"}', '\x7b226964223a22636f7079227d', '2026-12-29 15:05:26.034288+01', 2, 'replay', '2026-12-29 15:05:26.034288+01', 0, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@billing', 4, 3, '01a2c21e-c320-7659-a45e-3d117989143c', 'order', 'quarantined', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c21e-c06e-7439-997b-4c3ed8e29d76","outbox.reprocess":"01a2c21e-c320-7659-a45e-3d117989143c","outbox.row":"2026-12-29T14:05:24.974405Z 1 0"}', '\x7b226964223a2271756172616e74696e6564227d', '2026-12-29 15:05:25.668024+01', 2, '2026-12-29 15:05:25.81558+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:42)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor94.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor87.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldClientProxy.call(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:107)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.reprocess(TransactionalInbox.java:87)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.reprocess(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:116)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:59)
	at jdk.internal.reflect.GeneratedMethodAccessor93.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TransactionWatch.watch(TransactionWatch.java:47)
	at jdk.internal.reflect.GeneratedMethodAccessor91.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:54)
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
INSERT INTO outbox_published VALUES ('orders', 6, 1, '01a2c21e-c03a-7c6a-8d68-ccfa76260fb7', 'order', 'done', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a22646f6e65227d', '2026-12-29 15:05:24.92287+01', 1, '2026-12-29 15:05:25.191236+01');
INSERT INTO outbox_published VALUES ('orders', 6, 2, '01a2c21e-c062-74a2-8b02-2966f39a375e', 'order', 'retry', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a227265747279227d', '2026-12-29 15:05:24.962465+01', 1, '2026-12-29 15:05:25.191236+01');
INSERT INTO outbox_published VALUES ('orders', 6, 4, '01a2c21e-c07d-7326-b616-34af12de50f6', 'order', 'pending', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2270656e64696e67227d', '2026-12-29 15:05:24.989294+01', 1, '2026-12-29 15:05:25.191236+01');
INSERT INTO outbox_published VALUES ('orders', 4, 3, '01a2c21e-c06e-7439-997b-4c3ed8e29d76', 'order', 'quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a2271756172616e74696e6564227d', '2026-12-29 15:05:24.974405+01', 1, '2026-12-29 15:05:25.204333+01');
INSERT INTO outbox_published VALUES ('shipments', 7, 5, '01a2c21e-c096-7c9a-833e-b8c73a815ca4', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', NULL, '\x7b226964223a22636f7079227d', '2026-12-29 15:05:25.014917+01', 1, '2026-12-29 15:05:25.288089+01');
INSERT INTO outbox_published VALUES ('shipments@tracking', 7, 6, '4e96e7db-d343-3271-ab50-5ee56debb622', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c21e-c096-7c9a-833e-b8c73a815ca4","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-29T14:05:25.014917Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped"}', '\x7b226964223a22636f7079227d', '2026-12-29 15:05:25.268237+01', 1, '2026-12-29 15:05:25.321122+01');
INSERT INTO outbox_published VALUES ('orders@billing', 6, 1, '01a2c21e-c29a-78c6-81c3-c0c9d8dbdb68', 'order', 'done', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c21e-c03a-7c6a-8d68-ccfa76260fb7","outbox.reprocess":"01a2c21e-c29a-78c6-81c3-c0c9d8dbdb68","outbox.row":"2026-12-29T14:05:24.922870Z 1 0"}', '\x7b226964223a22646f6e65227d', '2026-12-29 15:05:25.55286+01', 1, '2026-12-29 15:05:25.755531+01');
INSERT INTO outbox_audit VALUES ('01a2c21e-c2b7-7da1-84d6-e9a8a16f38f4', '2026-12-29 15:05:25.561462+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'done', '01a2c21e-c29a-78c6-81c3-c0c9d8dbdb68', 'The consumer ''billing'' will process event 01a2c21e-c03a-7c6a-8d68-ccfa76260fb7 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c21e-c29a-78c6-81c3-c0c9d8dbdb68 on orders@billing.', NULL, NULL, NULL, '01a2c21e-c03a-7c6a-8d68-ccfa76260fb7');
INSERT INTO outbox_audit VALUES ('01a2c21e-c2ff-7ad3-87ed-468808df7cd8', '2026-12-29 15:05:25.63201+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'retry', '01a2c21e-c2f2-75b6-af64-0a81bb670650', 'The consumer ''billing'' will process event 01a2c21e-c062-74a2-8b02-2966f39a375e again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c21e-c2f2-75b6-af64-0a81bb670650 on orders@billing.', NULL, NULL, NULL, '01a2c21e-c062-74a2-8b02-2966f39a375e');
INSERT INTO outbox_audit VALUES ('01a2c21e-c328-7fff-af77-5113bc5116db', '2026-12-29 15:05:25.673261+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'quarantined', '01a2c21e-c320-7659-a45e-3d117989143c', 'The consumer ''billing'' will process event 01a2c21e-c06e-7439-997b-4c3ed8e29d76 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c21e-c320-7659-a45e-3d117989143c on orders@billing.', NULL, NULL, NULL, '01a2c21e-c06e-7439-997b-4c3ed8e29d76');
INSERT INTO outbox_audit VALUES ('01a2c21e-c47e-7eb8-af7e-cc5a0f85a688', '2026-12-29 15:05:26.015163+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'pending', '01a2c21e-c478-729f-9898-70462b7cf9ba', 'The consumer ''billing'' will process event 01a2c21e-c07d-7326-b616-34af12de50f6 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c21e-c478-729f-9898-70462b7cf9ba on orders@billing.', NULL, NULL, NULL, '01a2c21e-c07d-7326-b616-34af12de50f6');
INSERT INTO outbox_audit VALUES ('01a2c21e-c494-7142-8352-c27a2381a7e0', '2026-12-29 15:05:26.036778+01', 'Zoë', 'reprocess', 'é 漢 🎉', 'shipments@tracking', 'order', 'copy', '01a2c21e-c48f-717d-ad42-9460395d0cec', 'The consumer ''tracking'' will process event 01a2c21e-c096-7c9a-833e-b8c73a815ca4 again now, so its effect will happen again, possibly after that of later events. It gets the content of its last copy, 4e96e7db-d343-3271-ab50-5ee56debb622. The request is event 01a2c21e-c48f-717d-ad42-9460395d0cec on shipments@tracking.', NULL, NULL, NULL, '01a2c21e-c096-7c9a-833e-b8c73a815ca4');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c21e-c03a-7c6a-8d68-ccfa76260fb7', '2026-12-29 15:05:25.117323+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c21e-c062-74a2-8b02-2966f39a375e', '2026-12-29 15:05:25.148921+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c21e-c07d-7326-b616-34af12de50f6', '2026-12-29 15:05:25.161328+01');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c21e-c06e-7439-997b-4c3ed8e29d76', '2026-12-29 15:05:25.190752+01');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c21e-c096-7c9a-833e-b8c73a815ca4', '2026-12-29 15:05:25.313469+01');
INSERT INTO outbox_inbox VALUES ('billing', 'reprocess:01a2c21e-c29a-78c6-81c3-c0c9d8dbdb68', '2026-12-29 15:05:25.707656+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.inbox.retention', '', 1209600000, 1798553124756, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.audit.retention', '', 31536000000, 1798553124756, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', '', 604800000, 1798553124756, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'orders', 604800000, 1798553124756, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798553124756, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'shipments', 604800000, 1798553124756, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798553124756, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox#shipments', 'order', 'copy', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, 1, '2026-12-29');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-29 15:05:24.950145+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-29 15:05:24.95085+01');
ALTER SEQUENCE outbox_position RESTART WITH 7;
