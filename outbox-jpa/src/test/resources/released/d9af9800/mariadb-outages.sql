-- Written by compatibility/data/record on 2026-12-31. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2026-12-31 16:16:44.255967');
INSERT INTO outbox_schema VALUES (2, '2026-12-31 16:16:44.324234');
INSERT INTO outbox_schema VALUES (3, '2026-12-31 16:16:44.424248');
INSERT INTO outbox_schema VALUES (4, '2026-12-31 16:16:44.425340');
INSERT INTO outbox_schema VALUES (5, '2026-12-31 16:16:44.467632');
INSERT INTO outbox_schema VALUES (6, '2026-12-31 16:16:44.641068');
INSERT INTO outbox_schema VALUES (7, '2026-12-31 16:16:44.745059');
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@billing', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@shipping', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@mail', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments@tracking', 8, NULL);
INSERT INTO outbox_shard VALUES ('orders', 0, 0);
INSERT INTO outbox_shard VALUES ('orders', 1, 0);
INSERT INTO outbox_shard VALUES ('orders', 2, 0);
INSERT INTO outbox_shard VALUES ('orders', 3, 0);
INSERT INTO outbox_shard VALUES ('orders', 4, 0);
INSERT INTO outbox_shard VALUES ('orders', 5, 0);
INSERT INTO outbox_shard VALUES ('orders', 6, 0);
INSERT INTO outbox_shard VALUES ('orders', 7, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 0, 3260829614134238220);
INSERT INTO outbox_shard VALUES ('orders@billing', 1, 2948636577846557871);
INSERT INTO outbox_shard VALUES ('orders@billing', 2, 8385067865608603625);
INSERT INTO outbox_shard VALUES ('orders@billing', 3, 4293444364305125851);
INSERT INTO outbox_shard VALUES ('orders@billing', 4, 2079800663305809180);
INSERT INTO outbox_shard VALUES ('orders@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@billing', 6, 8054303956842708115);
INSERT INTO outbox_shard VALUES ('orders@billing', 7, 1271257539139858463);
INSERT INTO outbox_shard VALUES ('orders@shipping', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@shipping', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments', 1, 1613251299812244261);
INSERT INTO outbox_shard VALUES ('shipments', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 1, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@mail', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 1, 5028847186457303612);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 3, 1447347640160657265);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 4, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments@tracking', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-1', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-2', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-3', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-4', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-5', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-6', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-8', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'order-9', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-1', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-2', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-3', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-4', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-5', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-6', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-8', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@billing', 'order', 'order-9', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'diverted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'hanging', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'diverted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments@tracking', 'order', 'hanging', 2, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 18, '57a70c7f-485a-3455-9ba0-09bdfb0fe00e', 'order', 'order-5', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-e467-7b3f-b896-1c57030977b9","ce.partitionkey":"order-5","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-5","ce.time":"2026-12-31T16:16:56.935876Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d35222c226e756d626572223a317d', '2026-12-31 16:16:57.412937', 1, 'retry', '2026-12-31 16:47:43.187216', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 2, 28, 'b4da92fe-aa16-3fda-96c5-0eb117eb58b9', 'order', 'order-1', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-f165-74f9-89cf-ce75ae2581e5","ce.partitionkey":"order-1","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-1","ce.time":"2026-12-31T16:17:00.261446Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d31222c226e756d626572223a327d', '2026-12-31 16:17:00.581842', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 7, 14, 'd09632c6-8b80-34b0-bbb7-1b22b6c5f37b', 'order', 'order-3', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-dc23-7b73-8ee5-43a90a46923b","ce.partitionkey":"order-3","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-3","ce.time":"2026-12-31T16:16:54.819812Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d33222c226e756d626572223a317d', '2026-12-31 16:16:55.280335', 1, 'retry', '2026-12-31 16:57:55.250751', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 36, '45419364-37c8-3b18-951e-4152138c4e2b', 'order', 'order-5', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-f7c9-761d-b5ed-a1f00413daba","ce.partitionkey":"order-5","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-5","ce.time":"2026-12-31T16:17:01.897476Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d35222c226e756d626572223a327d', '2026-12-31 16:17:02.281637', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 0, 42, 'd5ac57ca-f929-37a9-8e54-44b2057fe896', 'order', 'order-8', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-fe01-72e3-9ce4-aea3946bbe41","ce.partitionkey":"order-8","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-8","ce.time":"2026-12-31T16:17:03.489305Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d38222c226e756d626572223a327d', '2026-12-31 16:17:03.711279', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 2, 10, '0cc50b27-ac62-3ba1-93f4-458180aed1e6', 'order', 'order-1', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-d60e-7efc-a63f-d6edd4b19d52","ce.partitionkey":"order-1","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-1","ce.time":"2026-12-31T16:16:53.263043Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d31222c226e756d626572223a317d', '2026-12-31 16:16:53.741217', 1, 'retry', '2026-12-31 16:49:27.751058', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 34, 'e312c32f-e9d1-3c5d-b8c2-46e3b86b61e1', 'order', 'order-4', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-f5fa-72eb-8ab1-d2554ac05a31","ce.partitionkey":"order-4","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-4","ce.time":"2026-12-31T16:17:01.434261Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d34222c226e756d626572223a327d', '2026-12-31 16:17:01.843651', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 6, 16, '70efbf4c-98ab-32b9-8bb0-64ca9d94c50b', 'order', 'order-4', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-e113-70df-a8e5-650cf74b4f03","ce.partitionkey":"order-4","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-4","ce.time":"2026-12-31T16:16:56.083170Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d34222c226e756d626572223a317d', '2026-12-31 16:16:56.709521', 1, 'retry', '2026-12-31 16:53:43.914251', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 3, 20, 'eaa314b7-1f6e-3209-8e99-780b725976e7', 'order', 'order-6', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-e785-706e-9533-05f22f2cabe6","ce.partitionkey":"order-6","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-6","ce.time":"2026-12-31T16:16:57.733140Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d36222c226e756d626572223a317d', '2026-12-31 16:16:58.185412', 1, 'retry', '2026-12-31 16:17:06.171250', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 44, '22876058-50a5-3763-bc82-805bea2f391c', 'order', 'order-9', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-ffb9-72c1-a5cb-3be9af67051b","ce.partitionkey":"order-9","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-9","ce.time":"2026-12-31T16:17:03.929286Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d39222c226e756d626572223a327d', '2026-12-31 16:17:04.326966', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 7, 32, 'dbfe12e4-661a-3aa3-8503-9e0ee419250e', 'order', 'order-3', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-f461-7803-ab5b-8d22f22f8122","ce.partitionkey":"order-3","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-3","ce.time":"2026-12-31T16:17:01.029748Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d33222c226e756d626572223a327d', '2026-12-31 16:17:01.281858', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 3, 8, '633afb23-f968-3caa-8068-abafaaccb6f4', 'order', 'diverted', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce3-d180-78f2-ba0e-acb87be89691","ce.partitionkey":"diverted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"diverted","ce.time":"2026-12-31T16:16:52.096747Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a226469766572746564222c226e756d626572223a327d', '2026-12-31 16:16:53.025998', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 1, 22, 'cb91af95-8bfd-32ba-9bca-b075aa4070ba', 'order', 'order-7', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-ea49-79d7-bdee-cc71c03e66aa","ce.partitionkey":"order-7","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-7","ce.time":"2026-12-31T16:16:58.441740Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d37222c226e756d626572223a317d', '2026-12-31 16:16:58.819269', 1, 'retry', '2026-12-31 16:17:05.733154', 0, 'circuit-open', 'billing: org.eeoutbox.relay.delivery.isolation.CircuitOpenException: The consumer was not called, since its circuit breaker is open.', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 3, 38, 'ecafd592-e541-3a94-b5b1-bb16990656ed', 'order', 'order-6', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-f9aa-780c-9fc4-c2e80300dfdd","ce.partitionkey":"order-6","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-6","ce.time":"2026-12-31T16:17:02.378649Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d36222c226e756d626572223a327d', '2026-12-31 16:17:02.770697', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 12, '9150ed84-0ac2-316f-b581-cd3d68285f06', 'order', 'order-2', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-d8fc-7bd0-9500-4ffbbba0f847","ce.partitionkey":"order-2","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-2","ce.time":"2026-12-31T16:16:54.012866Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d32222c226e756d626572223a317d', '2026-12-31 16:16:54.550504', 1, 'retry', '2026-12-31 17:01:14.779453', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', 'java.lang.IllegalStateException: Unavailable é 漢 🎉
	at org.eeoutbox.jpa.capture.OutageShop$Consumers.bill(OutageShop.java:28)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor112.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:138)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:326)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$15(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:304)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$14(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor45.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor44.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inOwnTransaction(TransactionalInbox.java:262)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:124)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:91)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:84)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:146)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:72)
	at jdk.internal.reflect.GeneratedMethodAccessor49.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor48.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor47.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldSubclass.bill(Unknown Source)
	at org.eeoutbox.jpa.capture.OutageShop$Consumers$Proxy$_$$_WeldClientProxy.bill(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor111.invoke(Unknown Source)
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
	at org.eeoutbox.relay.consumer.TypedConsumer.lambda$prepare$5(TypedConsumer.java:148)
	at org.eeoutbox.relay.consumer.Call.run(Call.java:30)
	at org.eeoutbox.relay.delivery.call.Recipient.observed(Recipient.java:246)
	at org.eeoutbox.relay.delivery.call.Recipient.callMethods(Recipient.java:201)
	at org.eeoutbox.relay.delivery.call.Recipient.takeTurn(Recipient.java:153)
	at org.eeoutbox.relay.delivery.call.Recipient.call(Recipient.java:118)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.deliver(CopyDelivery.java:175)
	at org.eeoutbox.relay.delivery.call.CopyDelivery.giveTurns(CopyDelivery.java:132)
	at org.eeoutbox.relay.delivery.call.Delivery.run(Delivery.java:53)
	at org.eeoutbox.relay.delivery.local.RowTask.run(RowTask.java:42)
	at org.eeoutbox.relay.delivery.schedule.Execution.run(Execution.java:33)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.execute(Scheduler.java:286)
	at org.eeoutbox.relay.delivery.schedule.Scheduler.serve(Scheduler.java:228)
	at org.eeoutbox.relay.delivery.schedule.CallThreads.lambda$fill$0(CallThreads.java:109)
	at java.lang.Thread.run(Thread.java:840)', 'billing');
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 1, 6, 'bacc1f4f-d2b0-354c-a7a6-cdbab5dc1147', 'order', 'hanging', 'shipped', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce3-d047-793d-9d00-feace11212a5","ce.partitionkey":"hanging","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"hanging","ce.time":"2026-12-31T16:16:51.783671Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a2268616e67696e67222c226e756d626572223a327d', '2026-12-31 16:16:52.301196', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 1, 40, 'cea56ad7-60b9-361b-832f-d9257f47d3cb', 'order', 'order-7', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-fbe0-7525-9d64-44d0c9ca99db","ce.partitionkey":"order-7","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-7","ce.time":"2026-12-31T16:17:02.948141Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d37222c226e756d626572223a327d', '2026-12-31 16:17:03.311914', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 3, 7, 'd52cf67f-d643-39f6-8ca6-d9ed48c88b38', 'order', 'diverted', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce3-d101-7167-8dae-682e4283be2e","ce.partitionkey":"diverted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"diverted","ce.time":"2026-12-31T16:16:51.969197Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a226469766572746564222c226e756d626572223a317d', '2026-12-31 16:16:52.530879', 1, 'running', '2026-12-31 16:17:23.246563', 0, 'running', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.track has been running for 10 s.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 26, 'e9f638ee-3d4e-349a-a441-e2befd43dc0a', 'order', 'order-9', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-ef2d-74e3-b0ac-cb3595047afd","ce.partitionkey":"order-9","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-9","ce.time":"2026-12-31T16:16:59.693390Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d39222c226e756d626572223a317d', '2026-12-31 16:17:00.061590', 1, 'running', '2026-12-31 16:17:24.490934', 0, 'running', 'It is next, and waits because its consumer''s calls are slow or failing.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('shipments@tracking', 1, 2, 'a28e3702-f8b9-3a2a-a582-e3e987a39bbd', 'order', 'hanging', 'shipped', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"shipments","ce.id":"01a2cce3-b8e5-7980-aed8-657b0dbd8445","ce.partitionkey":"hanging","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"hanging","ce.time":"2026-12-31T16:16:45.797713Z","ce.type":"shipped","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.track"}', X'7b226964223a2268616e67696e67222c226e756d626572223a317d', '2026-12-31 16:16:51.629790', 1, 'running', '2026-12-31 16:17:24.034320', 0, 'running', 'Its consumers are being called.', NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@billing', 0, 24, '02e13468-6dd0-34c1-be3c-f07087295db9', 'order', 'order-8', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-ec0f-7c97-b665-7be4d8e39252","ce.partitionkey":"order-8","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-8","ce.time":"2026-12-31T16:16:58.895889Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d38222c226e756d626572223a317d', '2026-12-31 16:16:59.516297', 1, 'retry', '2026-12-31 16:17:05.576314', 0, 'circuit-open', 'org.eeoutbox.jpa.capture.OutageShop$Consumers.bill: java.lang.IllegalStateException: Unavailable é 漢 🎉', NULL, 'billing');
INSERT INTO outbox_waiting VALUES ('orders@billing', 4, 30, '3f6db3d3-97f0-307d-84b1-f1272933d24a', 'order', 'order-2', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2cce3-f2cf-7635-8c74-288761e58a2a","ce.partitionkey":"order-2","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"order-2","ce.time":"2026-12-31T16:17:00.623481Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.OutageShop$Consumers.bill"}', X'7b226964223a226f726465722d32222c226e756d626572223a327d', '2026-12-31 16:17:00.911444', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-1', 2, '0cc50b27-ac62-3ba1-93f4-458180aed1e6', 1, 0, TRUE, '2026-12-31 16:16:54.178485');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-2', 4, '9150ed84-0ac2-316f-b581-cd3d68285f06', 1, 0, TRUE, '2026-12-31 16:16:54.961662');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-3', 7, 'd09632c6-8b80-34b0-bbb7-1b22b6c5f37b', 1, 0, TRUE, '2026-12-31 16:16:56.179223');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-4', 6, '70efbf4c-98ab-32b9-8bb0-64ca9d94c50b', 1, 0, TRUE, '2026-12-31 16:16:57.143578');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-5', 6, '57a70c7f-485a-3455-9ba0-09bdfb0fe00e', 1, 0, TRUE, '2026-12-31 16:16:57.834930');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-6', 3, 'eaa314b7-1f6e-3209-8e99-780b725976e7', 1, 0, TRUE, '2026-12-31 16:16:58.386050');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-7', 1, 'cb91af95-8bfd-32ba-9bca-b075aa4070ba', 1, 0, TRUE, '2026-12-31 16:16:59.357040');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-8', 0, '02e13468-6dd0-34c1-be3c-f07087295db9', 1, 0, TRUE, '2026-12-31 16:16:59.804240');
INSERT INTO outbox_blocked VALUES ('orders@billing', 'order', 'order-9', 4, 'e9f638ee-3d4e-349a-a441-e2befd43dc0a', 1, 0, TRUE, '2026-12-31 16:17:00.294641');
INSERT INTO outbox_blocked VALUES ('shipments@tracking', 'order', 'diverted', 3, 'd52cf67f-d643-39f6-8ca6-d9ed48c88b38', 1, 0, TRUE, '2026-12-31 16:16:52.944007');
INSERT INTO outbox_blocked VALUES ('shipments@tracking', 'order', 'hanging', 1, 'a28e3702-f8b9-3a2a-a582-e3e987a39bbd', 1, 0, TRUE, '2026-12-31 16:16:51.950066');
INSERT INTO outbox_published VALUES ('shipments', 1, 1, '01a2cce3-b8e5-7980-aed8-657b0dbd8445', 'order', 'hanging', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a2268616e67696e67222c226e756d626572223a317d', '2026-12-31 16:16:45.797713', 1, '2026-12-31 16:16:51.707987');
INSERT INTO outbox_published VALUES ('shipments', 1, 3, '01a2cce3-d047-793d-9d00-feace11212a5', 'order', 'hanging', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a2268616e67696e67222c226e756d626572223a327d', '2026-12-31 16:16:51.783671', 1, '2026-12-31 16:16:52.361055');
INSERT INTO outbox_published VALUES ('shipments', 3, 4, '01a2cce3-d101-7167-8dae-682e4283be2e', 'order', 'diverted', 'shipped', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226469766572746564222c226e756d626572223a317d', '2026-12-31 16:16:51.969197', 1, '2026-12-31 16:16:52.630255');
INSERT INTO outbox_published VALUES ('shipments', 3, 5, '01a2cce3-d180-78f2-ba0e-acb87be89691', 'order', 'diverted', 'shipped', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226469766572746564222c226e756d626572223a327d', '2026-12-31 16:16:52.096747', 1, '2026-12-31 16:16:53.082701');
INSERT INTO outbox_published VALUES ('orders', 2, 9, '01a2cce3-d60e-7efc-a63f-d6edd4b19d52', 'order', 'order-1', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d31222c226e756d626572223a317d', '2026-12-31 16:16:53.263043', 1, '2026-12-31 16:16:53.893939');
INSERT INTO outbox_published VALUES ('orders', 4, 11, '01a2cce3-d8fc-7bd0-9500-4ffbbba0f847', 'order', 'order-2', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d32222c226e756d626572223a317d', '2026-12-31 16:16:54.012866', 1, '2026-12-31 16:16:54.732655');
INSERT INTO outbox_published VALUES ('orders', 7, 13, '01a2cce3-dc23-7b73-8ee5-43a90a46923b', 'order', 'order-3', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d33222c226e756d626572223a317d', '2026-12-31 16:16:54.819812', 1, '2026-12-31 16:16:55.745138');
INSERT INTO outbox_published VALUES ('orders', 6, 15, '01a2cce3-e113-70df-a8e5-650cf74b4f03', 'order', 'order-4', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d34222c226e756d626572223a317d', '2026-12-31 16:16:56.083170', 1, '2026-12-31 16:16:56.874341');
INSERT INTO outbox_published VALUES ('orders', 6, 17, '01a2cce3-e467-7b3f-b896-1c57030977b9', 'order', 'order-5', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d35222c226e756d626572223a317d', '2026-12-31 16:16:56.935876', 1, '2026-12-31 16:16:57.620024');
INSERT INTO outbox_published VALUES ('orders', 3, 19, '01a2cce3-e785-706e-9533-05f22f2cabe6', 'order', 'order-6', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d36222c226e756d626572223a317d', '2026-12-31 16:16:57.733140', 1, '2026-12-31 16:16:58.331115');
INSERT INTO outbox_published VALUES ('orders', 1, 21, '01a2cce3-ea49-79d7-bdee-cc71c03e66aa', 'order', 'order-7', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d37222c226e756d626572223a317d', '2026-12-31 16:16:58.441740', 1, '2026-12-31 16:16:58.857267');
INSERT INTO outbox_published VALUES ('orders', 0, 23, '01a2cce3-ec0f-7c97-b665-7be4d8e39252', 'order', 'order-8', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d38222c226e756d626572223a317d', '2026-12-31 16:16:58.895889', 1, '2026-12-31 16:16:59.570304');
INSERT INTO outbox_published VALUES ('orders', 4, 25, '01a2cce3-ef2d-74e3-b0ac-cb3595047afd', 'order', 'order-9', 'placed', 1, 1, NULL, 'application/json', NULL, X'7b226964223a226f726465722d39222c226e756d626572223a317d', '2026-12-31 16:16:59.693390', 1, '2026-12-31 16:17:00.110658');
INSERT INTO outbox_published VALUES ('orders', 2, 27, '01a2cce3-f165-74f9-89cf-ce75ae2581e5', 'order', 'order-1', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d31222c226e756d626572223a327d', '2026-12-31 16:17:00.261446', 1, '2026-12-31 16:17:00.611717');
INSERT INTO outbox_published VALUES ('orders', 4, 29, '01a2cce3-f2cf-7635-8c74-288761e58a2a', 'order', 'order-2', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d32222c226e756d626572223a327d', '2026-12-31 16:17:00.623481', 1, '2026-12-31 16:17:00.931297');
INSERT INTO outbox_published VALUES ('orders', 7, 31, '01a2cce3-f461-7803-ab5b-8d22f22f8122', 'order', 'order-3', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d33222c226e756d626572223a327d', '2026-12-31 16:17:01.029748', 1, '2026-12-31 16:17:01.376573');
INSERT INTO outbox_published VALUES ('orders', 6, 33, '01a2cce3-f5fa-72eb-8ab1-d2554ac05a31', 'order', 'order-4', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d34222c226e756d626572223a327d', '2026-12-31 16:17:01.434261', 1, '2026-12-31 16:17:01.869160');
INSERT INTO outbox_published VALUES ('orders', 6, 35, '01a2cce3-f7c9-761d-b5ed-a1f00413daba', 'order', 'order-5', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d35222c226e756d626572223a327d', '2026-12-31 16:17:01.897476', 1, '2026-12-31 16:17:02.322606');
INSERT INTO outbox_published VALUES ('orders', 3, 37, '01a2cce3-f9aa-780c-9fc4-c2e80300dfdd', 'order', 'order-6', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d36222c226e756d626572223a327d', '2026-12-31 16:17:02.378649', 1, '2026-12-31 16:17:02.817847');
INSERT INTO outbox_published VALUES ('orders', 1, 39, '01a2cce3-fbe0-7525-9d64-44d0c9ca99db', 'order', 'order-7', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d37222c226e756d626572223a327d', '2026-12-31 16:17:02.948141', 1, '2026-12-31 16:17:03.355085');
INSERT INTO outbox_published VALUES ('orders', 0, 41, '01a2cce3-fe01-72e3-9ce4-aea3946bbe41', 'order', 'order-8', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d38222c226e756d626572223a327d', '2026-12-31 16:17:03.489305', 1, '2026-12-31 16:17:03.764750');
INSERT INTO outbox_published VALUES ('orders', 4, 43, '01a2cce3-ffb9-72c1-a5cb-3be9af67051b', 'order', 'order-9', 'placed', 1, 2, NULL, 'application/json', NULL, X'7b226964223a226f726465722d39222c226e756d626572223a327d', '2026-12-31 16:17:03.929286', 1, '2026-12-31 16:17:04.353577');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce3-b8e5-7980-aed8-657b0dbd8445', '2026-12-31 16:16:46.317869');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce3-d047-793d-9d00-feace11212a5', '2026-12-31 16:16:52.102101');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce3-d101-7167-8dae-682e4283be2e', '2026-12-31 16:16:52.292244');
INSERT INTO outbox_inbox VALUES ('mail', '01a2cce3-d180-78f2-ba0e-acb87be89691', '2026-12-31 16:16:52.768612');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-d60e-7efc-a63f-d6edd4b19d52', '2026-12-31 16:16:53.816234');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-d8fc-7bd0-9500-4ffbbba0f847', '2026-12-31 16:16:54.636268');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-dc23-7b73-8ee5-43a90a46923b', '2026-12-31 16:16:55.641816');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-e113-70df-a8e5-650cf74b4f03', '2026-12-31 16:16:56.801399');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-e467-7b3f-b896-1c57030977b9', '2026-12-31 16:16:57.509013');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-e785-706e-9533-05f22f2cabe6', '2026-12-31 16:16:58.262053');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-ea49-79d7-bdee-cc71c03e66aa', '2026-12-31 16:16:58.702184');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-ec0f-7c97-b665-7be4d8e39252', '2026-12-31 16:16:59.353510');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-ef2d-74e3-b0ac-cb3595047afd', '2026-12-31 16:16:59.921434');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-f165-74f9-89cf-ce75ae2581e5', '2026-12-31 16:17:00.449501');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-f2cf-7635-8c74-288761e58a2a', '2026-12-31 16:17:00.784964');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-f461-7803-ab5b-8d22f22f8122', '2026-12-31 16:17:01.134026');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-f5fa-72eb-8ab1-d2554ac05a31', '2026-12-31 16:17:01.655137');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-f7c9-761d-b5ed-a1f00413daba', '2026-12-31 16:17:02.140456');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-f9aa-780c-9fc4-c2e80300dfdd', '2026-12-31 16:17:02.580495');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-fbe0-7525-9d64-44d0c9ca99db', '2026-12-31 16:17:03.132212');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-fe01-72e3-9ce4-aea3946bbe41', '2026-12-31 16:17:03.611546');
INSERT INTO outbox_inbox VALUES ('shipping', '01a2cce3-ffb9-72c1-a5cb-3be9af67051b', '2026-12-31 16:17:04.093979');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798733804988, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798733804988, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.audit.retention', '', 31536000000, 1798733804988, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.inbox.retention', '', 1209600000, 1798733804988, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', '', 604800000, 1798733804988, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', 'orders', 604800000, 1798733804988, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#c8aa9e3f', 'outbox.retention', 'shipments', 604800000, 1798733804988, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'diverted', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('mail', '/outbox#shipments', 'order', 'hanging', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-1', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-2', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-3', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-4', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-5', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-6', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-7', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-8', 2, 1, '2026-12-31');
INSERT INTO outbox_inbox_sequence VALUES ('shipping', '/outbox#orders', 'order', 'order-9', 2, 1, '2026-12-31');
INSERT INTO outbox_consumer VALUES ('orders', 'billing', TRUE, '2026-12-31 16:16:45.829730', 'placed', '2026-12-31 16:16:45.829730');
INSERT INTO outbox_consumer VALUES ('orders', 'shipping', TRUE, '2026-12-31 16:16:45.855521', 'placed', '2026-12-31 16:16:45.855521');
INSERT INTO outbox_consumer VALUES ('shipments', 'mail', TRUE, '2026-12-31 16:16:45.859392', 'shipped', '2026-12-31 16:16:45.859392');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-31 16:16:45.872963', 'shipped', '2026-12-31 16:16:45.872963');
INSERT INTO outbox_subscription VALUES ('orders', 'billing', TRUE, TRUE, '2026-12-31 16:16:45.168843', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'shipping', TRUE, TRUE, '2026-12-31 16:16:45.168843', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'mail', TRUE, TRUE, '2026-12-31 16:16:45.168843', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, TRUE, '2026-12-31 16:16:45.168843', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 45;
