-- Written by compatibility/data/record on 2026-12-29. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2026-12-29 14:05:43.582229');
INSERT INTO outbox_schema VALUES (2, '2026-12-29 14:05:43.613350');
INSERT INTO outbox_schema VALUES (3, '2026-12-29 14:05:43.679917');
INSERT INTO outbox_schema VALUES (4, '2026-12-29 14:05:43.683159');
INSERT INTO outbox_schema VALUES (5, '2026-12-29 14:05:43.725228');
INSERT INTO outbox_schema VALUES (6, '2026-12-29 14:05:43.881006');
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 2, X'01a2c21f120079499d02f1dc4a95615e', 'order', 'retry', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c21f-0ce6-74d7-85f5-6ce68e55bdab","outbox.reprocess":"01a2c21f-1200-7949-9d02-f1dc4a95615e","outbox.row":"2026-12-29T14:05:44.552507Z 1 0"}', X'7b226964223a227265747279227d', '2026-12-29 14:05:45.865907', 2, 'replay', '2026-12-29 15:03:28.162831', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: java.lang.IllegalStateException: Cannot bill.; root cause: java.io.IOException: No printer é 漢 🎉', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor101.invoke(Unknown Source)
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
	... 22 more
Caused by: java.io.IOException: No printer é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:40)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor101.invoke(Unknown Source)
	... 79 more
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
	... 2 more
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
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 4, X'01a2c21f143e752dbabdea1cddb2b73b', 'order', 'pending', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c21f-0d48-7382-ade3-0d3ce9bcb9c5","outbox.reprocess":"01a2c21f-143e-752d-babd-ea1cddb2b73b","outbox.row":"2026-12-29T14:05:44.648353Z 1 0"}', X'7b226964223a2270656e64696e67227d', '2026-12-29 14:05:46.436949', 2, 'replay', '2026-12-29 14:05:46.436949', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 7, 6, X'01a2c21f147c7b72bc0535f0c0ebeed2', 'order', 'copy', 'shipped', 1, NULL, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c21f-0d9a-7786-9bd6-a22d748699dd","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-29T14:05:44.730598Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped","outbox.reprocess":"01a2c21f-147c-7b72-bc05-35f0c0ebeed2"}', X'7b226964223a22636f7079227d', '2026-12-29 14:05:46.502726', 2, 'replay', '2026-12-29 14:05:46.502726', 0, NULL, NULL, NULL);
INSERT INTO outbox_quarantine VALUES ('orders@billing', 4, 3, X'01a2c21f127372b7a9498a209c884bef', 'order', 'quarantined', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c21f-0d18-7abd-a511-0e5045c00604","outbox.reprocess":"01a2c21f-1273-72b7-a949-8a209c884bef","outbox.row":"2026-12-29T14:05:44.600780Z 1 0"}', X'7b226964223a2271756172616e74696e6564227d', '2026-12-29 14:05:46.010369', 2, '2026-12-29 14:05:46.215652', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.RequestShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉
	at org.eeoutbox.jpa.capture.RequestShop$Consumers.placed(RequestShop.java:42)
	at org.eeoutbox.jpa.capture.RequestShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor101.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor100.invoke(Unknown Source)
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
INSERT INTO outbox_published VALUES ('orders', 6, 1, X'01a2c21f0c5b7b2a8c870b1b22de34f6', 'order', 'done', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22646f6e65227d', '2026-12-29 14:05:44.411796', 1, '2026-12-29 14:05:44.974370');
INSERT INTO outbox_published VALUES ('orders', 6, 2, X'01a2c21f0ce674d785f56ce68e55bdab', 'order', 'retry', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a227265747279227d', '2026-12-29 14:05:44.552507', 1, '2026-12-29 14:05:44.974370');
INSERT INTO outbox_published VALUES ('orders', 6, 4, X'01a2c21f0d487382ade30d3ce9bcb9c5', 'order', 'pending', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2270656e64696e67227d', '2026-12-29 14:05:44.648353', 1, '2026-12-29 14:05:45.129132');
INSERT INTO outbox_published VALUES ('orders', 4, 3, X'01a2c21f0d187abda5110e5045c00604', 'order', 'quarantined', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2271756172616e74696e6564227d', '2026-12-29 14:05:44.600780', 1, '2026-12-29 14:05:45.171188');
INSERT INTO outbox_published VALUES ('shipments', 7, 5, X'01a2c21f0d9a77869bd6a22d748699dd', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a22636f7079227d', '2026-12-29 14:05:44.730598', 1, '2026-12-29 14:05:45.341917');
INSERT INTO outbox_published VALUES ('shipments@tracking', 7, 6, X'b4eb3fdee3613c8c90e7f383d70b1b2d', 'order', 'copy', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2c21f-0d9a-7786-9bd6-a22d748699dd","ce.partitionkey":"copy","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"copy","ce.time":"2026-12-29T14:05:44.730598Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.RequestShop$Consumers.shipped"}', X'7b226964223a22636f7079227d', '2026-12-29 14:05:45.304913', 1, '2026-12-29 14:05:45.451945');
INSERT INTO outbox_published VALUES ('orders@billing', 6, 1, X'01a2c21f11797d61b45b10969bee51a8', 'order', 'done', 'placed', 1, NULL, NULL, 'application/json', '{"ce.id":"01a2c21f-0c5b-7b2a-8c87-0b1b22de34f6","outbox.reprocess":"01a2c21f-1179-7d61-b45b-10969bee51a8","outbox.row":"2026-12-29T14:05:44.411796Z 1 0"}', X'7b226964223a22646f6e65227d', '2026-12-29 14:05:45.760119', 1, '2026-12-29 14:05:46.056360');
INSERT INTO outbox_audit VALUES (X'01a2c21f11ae719ab0bc67d9771da8ff', '2026-12-29 14:05:45.776253', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'done', X'01a2c21f11797d61b45b10969bee51a8', 'The consumer ''billing'' will process event 01a2c21f-0c5b-7b2a-8c87-0b1b22de34f6 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c21f-1179-7d61-b45b-10969bee51a8 on orders@billing.', NULL, NULL, NULL, '01a2c21f-0c5b-7b2a-8c87-0b1b22de34f6');
INSERT INTO outbox_audit VALUES (X'01a2c21f12117e1ea12f6c6344837153', '2026-12-29 14:05:45.875866', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'retry', X'01a2c21f120079499d02f1dc4a95615e', 'The consumer ''billing'' will process event 01a2c21f-0ce6-74d7-85f5-6ce68e55bdab again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c21f-1200-7949-9d02-f1dc4a95615e on orders@billing.', NULL, NULL, NULL, '01a2c21f-0ce6-74d7-85f5-6ce68e55bdab');
INSERT INTO outbox_audit VALUES (X'01a2c21f12ad75e4be0b2ce05d412f3d', '2026-12-29 14:05:46.032537', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'quarantined', X'01a2c21f127372b7a9498a209c884bef', 'The consumer ''billing'' will process event 01a2c21f-0d18-7abd-a511-0e5045c00604 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c21f-1273-72b7-a949-8a209c884bef on orders@billing.', NULL, NULL, NULL, '01a2c21f-0d18-7abd-a511-0e5045c00604');
INSERT INTO outbox_audit VALUES (X'01a2c21f144b7ba0afe4a8dbab4d8869', '2026-12-29 14:05:46.446007', 'Zoë', 'reprocess', 'é 漢 🎉', 'orders@billing', 'order', 'pending', X'01a2c21f143e752dbabdea1cddb2b73b', 'The consumer ''billing'' will process event 01a2c21f-0d48-7382-ade3-0d3ce9bcb9c5 again now, so its effect will happen again, possibly after that of later events. The request is event 01a2c21f-143e-752d-babd-ea1cddb2b73b on orders@billing.', NULL, NULL, NULL, '01a2c21f-0d48-7382-ade3-0d3ce9bcb9c5');
INSERT INTO outbox_audit VALUES (X'01a2c21f148b7404aa3479f9ffb39cfa', '2026-12-29 14:05:46.508142', 'Zoë', 'reprocess', 'é 漢 🎉', 'shipments@tracking', 'order', 'copy', X'01a2c21f147c7b72bc0535f0c0ebeed2', 'The consumer ''tracking'' will process event 01a2c21f-0d9a-7786-9bd6-a22d748699dd again now, so its effect will happen again, possibly after that of later events. It gets the content of its last copy, b4eb3fde-e361-3c8c-90e7-f383d70b1b2d. The request is event 01a2c21f-147c-7b72-bc05-35f0c0ebeed2 on shipments@tracking.', NULL, NULL, NULL, '01a2c21f-0d9a-7786-9bd6-a22d748699dd');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c21f-0ce6-74d7-85f5-6ce68e55bdab', '2026-12-29 14:05:44.815201');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c21f-0c5b-7b2a-8c87-0b1b22de34f6', '2026-12-29 14:05:44.928540');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c21f-0d48-7382-ade3-0d3ce9bcb9c5', '2026-12-29 14:05:45.075321');
INSERT INTO outbox_inbox VALUES ('billing', '01a2c21f-0d18-7abd-a511-0e5045c00604', '2026-12-29 14:05:45.121250');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c21f-0d9a-7786-9bd6-a22d748699dd', '2026-12-29 14:05:45.411592');
INSERT INTO outbox_inbox VALUES ('billing', 'reprocess:01a2c21f-1179-7d61-b45b-10969bee51a8', '2026-12-29 14:05:45.990927');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798553144089, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798553144089, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.audit.retention', '', 31536000000, 1798553144089, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.inbox.retention', '', 1209600000, 1798553144089, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', '', 604800000, 1798553144089, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'orders', 604800000, 1798553144089, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#5e716de3', 'outbox.retention', 'shipments', 604800000, 1798553144089, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'done', 1, 1, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'pending', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'quarantined', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/outbox#orders', 'order', 'retry', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox#shipments', 'order', 'copy', 1, NULL, '2026-12-29');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-29 14:05:44.433192');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-29 14:05:44.441006');
