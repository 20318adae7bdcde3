-- Written by compatibility/data/record on 2026-12-29. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00');
INSERT INTO outbox_schema VALUES (1, '2026-12-29 14:05:00.335118');
INSERT INTO outbox_schema VALUES (2, '2026-12-29 14:05:00.387561');
INSERT INTO outbox_schema VALUES (3, '2026-12-29 14:05:00.471625');
INSERT INTO outbox_schema VALUES (4, '2026-12-29 14:05:00.473958');
INSERT INTO outbox_schema VALUES (5, '2026-12-29 14:05:00.501404');
INSERT INTO outbox_schema VALUES (6, '2026-12-29 14:05:00.770458');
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
INSERT INTO outbox_shard VALUES ('orders@mailer', 4, 4809241573228016617);
INSERT INTO outbox_shard VALUES ('orders@mailer', 5, 8341587275888318486);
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
INSERT INTO outbox_shard VALUES ('shipments', 4, 5151885208268562911);
INSERT INTO outbox_shard VALUES ('shipments', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'a%2Fb%25 é漢/42', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'acme/42', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@mailer', 'order', 'a%2Fb%25 é漢/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@mailer', 'order', 'acme/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'a%2Fb%25 é漢/42', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'acme/42', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'initech/42', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'a%2Fb%25 é漢/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'acme/42', 2, NULL, NULL);
INSERT INTO outbox_event VALUES ('shipments', 5, 17, X'01a2c21e6c547731b1ffcc97b55d010b', 'order', 'acme/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2270656e64696e67227d', '2026-12-29 14:05:03.444560', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 15, X'243a6df6ff9d3788a885a67bdc9ffa75', 'order', 'a%2Fb%25 é漢/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"feecdb60-ba2d-3d70-b601-2d242b676c7d","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:05:03.358863866Z","ce.type":"paid","outbox.failure":"permanent Invalid é 漢 🎉\\norg.eeoutbox.PermanentFailureException\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.paid(TenantShop.java:82)\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor114.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)\\n\\tat org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)\\n\\tat org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)\\n\\tat org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor107.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor106.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\\n\\t... 74 more","outbox.key":"a%2Fb%25 é漢/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:05:03.405024', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 16, X'e353fa499f6231c899d999b38948cc97', 'order', 'initech/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d91489de-2016-3f84-9a1d-0bfcc4b8ec2f","ce.outboxtenant":"initech","ce.partitionkey":"initech/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/initech","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:05:03.414470119Z","ce.type":"paid","outbox.key":"initech/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"initech"}', X'7b226964223a223432222c226e6f7465223a22756e6b6e6f776e2074656e616e74227d', '2026-12-29 14:05:03.432515', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 5, 14, X'eefc9f369f06305ba328d6fa6fbe426b', 'order', 'acme/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"1e638cbb-bc93-3218-ba5e-4ee0ad600b54","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:05:03.308572822Z","ce.type":"paid","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.key":"acme/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:05:03.349085', 1);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 8, X'01a2c21e675476d5acee94a53ca25239', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:05:02.167071', 1, 'retry', '2026-12-30 02:05:02.743836', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.shipped: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 10, X'01a2c21e677e7f68b7e08ec49a745c9e', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:05:02.207087', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 4000000000000000, X'01a2c21e6c7b7b53ae8ff6e1f393f0c9', 'order', 'acme/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b22647565223a22323032372d30312d32385431343a30353a30332e3436363332343835305a222c226964223a223432227d', '2026-12-29 14:05:03.483791', 1, 'scheduled', '2027-01-28 14:05:03.466325', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 4000000000000001, X'01a2c21e6c8a7725b2a4c60982ed0b4f', 'order', 'a%2Fb%25 é漢/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b22647565223a22323032372d30312d32385431343a30353a30332e3436363332343835305a222c226964223a223432227d', '2026-12-29 14:05:03.498537', 1, 'scheduled', '2027-01-28 14:05:03.466325', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 11, X'0f7115c61eec392ab0b59f329eadd0e5', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-6643-7c11-ac33-506502f76d7b","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:05:01.895185Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:05:02.508162', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 4, 13, X'2670910114fc3881ab0480e6f455e433', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-66f4-77e6-b63b-d7773396c446","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:05:02.068586Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:05:03.082762', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 9, X'dea110804c2c3301a627a05a84292503', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-660d-7435-8112-0ce0320b9de4","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:05:01.837338Z","ce.type":"placed","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:05:02.222259', 1, 'retry', '2026-12-30 02:05:02.416009', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL);
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'a%2Fb%25 é漢/42', 4, X'22792eadf5c43091b55cc793b2df578c', 1, 0, TRUE, '2026-12-29 14:05:02.741834');
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'acme/42', 5, X'dea110804c2c3301a627a05a84292503', 1, 0, TRUE, '2026-12-29 14:05:02.376103');
INSERT INTO outbox_blocked VALUES ('shipments', 'order', 'a%2Fb%25 é漢/42', 4, X'01a2c21e675476d5acee94a53ca25239', 1, 0, TRUE, '2026-12-29 14:05:02.656057');
INSERT INTO outbox_quarantine VALUES ('orders@mailer', 4, 12, X'22792eadf5c43091b55cc793b2df578c', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-66a2-7a50-b149-f54a42d1c5da","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:05:01.986719Z","ce.type":"placed","outbox.failure":"permanent Invalid é 漢 🎉\\norg.eeoutbox.PermanentFailureException\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.placed(TenantShop.java:70)\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor114.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)\\n\\tat org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)\\n\\tat org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)\\n\\tat org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor107.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor106.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\\n\\t... 74 more","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:05:02.642911', 1, '2026-12-29 14:05:02.729110', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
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
	at jdk.internal.reflect.GeneratedMethodAccessor114.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)
	at org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)
	at org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)
	at org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor107.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor106.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	... 74 more');
INSERT INTO outbox_published VALUES ('orders', 5, 1, X'01a2c21e656f7325a7e99a65e77a58e0', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:05:01.679314', 1, '2026-12-29 14:05:02.269378');
INSERT INTO outbox_published VALUES ('orders', 5, 2, X'01a2c21e660d743581120ce0320b9de4', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:05:01.837338', 1, '2026-12-29 14:05:02.269378');
INSERT INTO outbox_published VALUES ('shipments', 5, 7, X'01a2c21e67227870b99bfcaeebe530e8', 'order', 'acme/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:05:02.114643', 1, '2026-12-29 14:05:02.507291');
INSERT INTO outbox_published VALUES ('orders', 5, 3, X'01a2c21e66437c11ac33506502f76d7b', 'order', 'acme/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:05:01.895185', 1, '2026-12-29 14:05:02.543828');
INSERT INTO outbox_published VALUES ('orders', 4, 4, X'01a2c21e6673794b9c6d32712fa33bce', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:05:01.939650', 1, '2026-12-29 14:05:03.110122');
INSERT INTO outbox_published VALUES ('orders', 4, 5, X'01a2c21e66a27a50b149f54a42d1c5da', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:05:01.986719', 1, '2026-12-29 14:05:03.110122');
INSERT INTO outbox_published VALUES ('orders', 4, 6, X'01a2c21e66f477e6b63bd7773396c446', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:05:02.068586', 1, '2026-12-29 14:05:03.110122');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c21e-656f-7325-a7e9-9a65e77a58e0', '2026-12-29 14:05:02.057651');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c21e-6673-794b-9c6d-32712fa33bce', '2026-12-29 14:05:02.263467');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c21e-6722-7870-b99b-fcaeebe530e8', '2026-12-29 14:05:02.452647');
INSERT INTO outbox_inbox VALUES ('billing', 'f31b288d-1fb2-3e18-a7d4-a15aef10f530', '2026-12-29 14:05:03.300841');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.audit.retention', '', 31536000000, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.inbox.retention', '', 1209600000, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', '', 604800000, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'deadlines', 604800000, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'orders', 604800000, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'shipments', 604800000, 1798553101094, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/a%2Fb%25%20%C3%A9%E6%BC%A2#payments', 'order', 'a%2Fb%25 é漢/42', 0, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/acme#payments', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2#orders', 'order', 'a%2Fb%25 é漢/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/acme#orders', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox/acme#shipments', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Consumers', FALSE, '2026-12-29 14:05:01.717297');
INSERT INTO outbox_consumer VALUES ('orders', 'mailer', TRUE, '2026-12-29 14:05:01.724799');
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-29 14:05:01.746083');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-29 14:05:01.763596');
