-- Written by compatibility/data/record on 2026-12-29. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2026-12-29 15:04:36.245432+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-29 15:04:36.255472+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-29 15:04:36.276962+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-29 15:04:36.276962+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-29 15:04:36.296804+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-29 15:04:36.342936+01');
INSERT INTO outbox_channel VALUES ('deadlines', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@mailer', 8, NULL);
INSERT INTO outbox_channel VALUES ('payments@billing', 8, NULL);
INSERT INTO outbox_channel VALUES ('shipments', 8, NULL);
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
INSERT INTO outbox_shard VALUES ('orders@mailer', 0, 0);
INSERT INTO outbox_shard VALUES ('orders@mailer', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@mailer', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@mailer', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@mailer', 4, 7270326218852625086);
INSERT INTO outbox_shard VALUES ('orders@mailer', 5, 4663523885830250510);
INSERT INTO outbox_shard VALUES ('orders@mailer', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@mailer', 7, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 0, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 3, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 4, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 5, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 6, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 0, 0);
INSERT INTO outbox_shard VALUES ('shipments', 1, 0);
INSERT INTO outbox_shard VALUES ('shipments', 2, 0);
INSERT INTO outbox_shard VALUES ('shipments', 3, 0);
INSERT INTO outbox_shard VALUES ('shipments', 4, 670191742495931641);
INSERT INTO outbox_shard VALUES ('shipments', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'acme/42', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'a%2Fb%25 é漢/42', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'acme/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'a%2Fb%25 é漢/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@mailer', 'order', 'acme/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@mailer', 'order', 'a%2Fb%25 é漢/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'acme/42', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'a%2Fb%25 é漢/42', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'initech/42', 1, NULL, NULL);
INSERT INTO outbox_event VALUES ('payments@billing', 5, 14, '81690994-7829-3280-8e6a-2501eef8d96f', 'order', 'acme/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"1e638cbb-bc93-3218-ba5e-4ee0ad600b54","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:38.103430227Z","ce.type":"paid","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.key":"acme/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:04:38.168479+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 15, 'fc8a66f2-b7e5-3d07-90b9-b147555a4904', 'order', 'a%2Fb%25 é漢/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"feecdb60-ba2d-3d70-b601-2d242b676c7d","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:38.180709407Z","ce.type":"paid","outbox.failure":"permanent Invalid é 漢 🎉\norg.eeoutbox.PermanentFailureException\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.paid(TenantShop.java:82)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)\n\tat org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)\n\tat org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)\n\tat org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)\n\tat org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)\n\tat org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)\n\tat org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)\n\tat org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\n\t... 81 more","outbox.key":"a%2Fb%25 é漢/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:04:38.216903+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 16, '63934fce-c98a-313c-b424-7e49a302c08e', 'order', 'initech/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d91489de-2016-3f84-9a1d-0bfcc4b8ec2f","ce.outboxtenant":"initech","ce.partitionkey":"initech/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/initech","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:38.227735770Z","ce.type":"paid","outbox.key":"initech/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"initech"}', X'7b226964223a223432222c226e6f7465223a22756e6b6e6f776e2074656e616e74227d', '2026-12-29 14:04:38.241794+00', 1);
INSERT INTO outbox_event VALUES ('shipments', 5, 17, '01a2c21e-09e4-7d83-973a-b4ef7f8e15de', 'order', 'acme/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2270656e64696e67227d', '2026-12-29 14:04:38.244995+00', 1);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 8, '01a2c21e-0631-7f04-8204-b4a70c3302e5', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:04:37.298058+00', 1, 'retry', '2026-12-30 03:04:37.662456+01', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.shipped: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 9, '01a2c21e-0652-75e5-a448-c9987bc17a02', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:37.330458+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 10, '84704b6a-6be8-3e59-b7ea-f8ccb961b9c1', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-05b9-7cc7-8ebe-f3a795c7f68c","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:37.177977Z","ce.type":"placed","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:04:37.801583+00', 1, 'retry', '2026-12-30 03:04:37.836133+01', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 12, '20365d06-8974-3219-b8bb-1aefb0bac2d3', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-05c7-78fe-acf9-d711c2c2524c","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:37.191903Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:37.879072+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 4, 13, 'd4343ca8-7be3-3bce-a6f2-7f36f77f8c12', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-05ed-79e9-8595-8a5bd7e6d692","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:37.229733Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:37.951056+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 18, '01a2c21e-09f3-7ad2-a6fe-742bb0904af3', 'order', 'acme/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b22647565223a22323032372d30312d32385431343a30343a33382e3235303131303434315a222c226964223a223432227d', '2026-12-29 14:04:38.259767+00', 1, 'scheduled', '2027-01-28 14:04:38.25011+00', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 19, '01a2c21e-09fb-732f-8f75-a6b6d9dc48a5', 'order', 'a%2Fb%25 é漢/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b22647565223a22323032372d30312d32385431343a30343a33382e3235303131303434315a222c226964223a223432227d', '2026-12-29 14:04:38.267366+00', 1, 'scheduled', '2027-01-28 14:04:38.25011+00', 0, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('shipments', 'order', 'a%2Fb%25 é漢/42', 4, '01a2c21e-0631-7f04-8204-b4a70c3302e5', 1, 0, TRUE, '2026-12-29 15:04:37.398456+01');
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'acme/42', 5, '84704b6a-6be8-3e59-b7ea-f8ccb961b9c1', 1, 0, TRUE, '2026-12-29 15:04:37.811133+01');
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'a%2Fb%25 é漢/42', 4, 'd6bd320f-2715-38c0-88ae-6e0881b528fe', 1, 0, TRUE, '2026-12-29 15:04:37.83233+01');
INSERT INTO outbox_quarantine VALUES ('orders@mailer', 4, 11, 'd6bd320f-2715-38c0-88ae-6e0881b528fe', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-05de-7523-b8b0-0dd34a4df899","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:37.214474Z","ce.type":"placed","outbox.failure":"permanent Invalid é 漢 🎉\norg.eeoutbox.PermanentFailureException\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.placed(TenantShop.java:70)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)\n\tat org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)\n\tat org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)\n\tat org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)\n\tat org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)\n\tat org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)\n\tat org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)\n\tat org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\n\t... 81 more","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:04:37.813042+00', 1, '2026-12-29 15:04:37.83233+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
	at org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)
	at org.eeoutbox.jpa.capture.TenantShop$Consumers.placed(TenantShop.java:70)
	at org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)
	at org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)
	at org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)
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
	... 81 more');
INSERT INTO outbox_published VALUES ('shipments', 5, 7, '01a2c21e-0610-7880-a494-81428d0d369f', 'order', 'acme/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:04:37.264724+00', 1, '2026-12-29 15:04:37.335997+01');
INSERT INTO outbox_published VALUES ('orders', 5, 1, '01a2c21e-053c-790d-ac31-ac27c5c385f6', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:04:37.053053+00', 1, '2026-12-29 15:04:37.262382+01');
INSERT INTO outbox_published VALUES ('orders', 5, 2, '01a2c21e-05b9-7cc7-8ebe-f3a795c7f68c', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:04:37.177977+00', 1, '2026-12-29 15:04:37.262382+01');
INSERT INTO outbox_published VALUES ('orders', 5, 3, '01a2c21e-05c7-78fe-acf9-d711c2c2524c', 'order', 'acme/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:37.191903+00', 1, '2026-12-29 15:04:37.262382+01');
INSERT INTO outbox_published VALUES ('orders', 4, 4, '01a2c21e-05d2-7f1a-836c-4d55c8c08ba0', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:04:37.203039+00', 1, '2026-12-29 15:04:37.257078+01');
INSERT INTO outbox_published VALUES ('orders', 4, 5, '01a2c21e-05de-7523-b8b0-0dd34a4df899', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:04:37.214474+00', 1, '2026-12-29 15:04:37.257078+01');
INSERT INTO outbox_published VALUES ('orders', 4, 6, '01a2c21e-05ed-79e9-8595-8a5bd7e6d692', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:37.229733+00', 1, '2026-12-29 15:04:37.257078+01');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c21e-053c-790d-ac31-ac27c5c385f6', '2026-12-29 15:04:37.55322+01');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c21e-0610-7880-a494-81428d0d369f', '2026-12-29 15:04:37.558404+01');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c21e-05d2-7f1a-836c-4d55c8c08ba0', '2026-12-29 15:04:37.563641+01');
INSERT INTO outbox_inbox VALUES ('billing', 'f31b288d-1fb2-3e18-a7d4-a15aef10f530', '2026-12-29 15:04:38.093128+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.inbox.retention', '', 1209600000, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.audit.retention', '', 31536000000, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', '', 604800000, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'deadlines', 604800000, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'orders', 604800000, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'shipments', 604800000, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798553076492, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/acme#orders', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox/acme#shipments', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2#orders', 'order', 'a%2Fb%25 é漢/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/acme#payments', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/a%2Fb%25%20%C3%A9%E6%BC%A2#payments', 'order', 'a%2Fb%25 é漢/42', 0, NULL, '2026-12-29');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Consumers', FALSE, '2026-12-29 15:04:36.888627+01');
INSERT INTO outbox_consumer VALUES ('orders', 'mailer', TRUE, '2026-12-29 15:04:36.888627+01');
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-29 15:04:36.888627+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-29 15:04:36.888627+01');
ALTER SEQUENCE outbox_position RESTART WITH 20;
