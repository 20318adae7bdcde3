-- Written by compatibility/data/record on 2026-12-29. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2026-12-29 14:04:49.217741');
INSERT INTO outbox_schema VALUES (2, '2026-12-29 14:04:49.253626');
INSERT INTO outbox_schema VALUES (3, '2026-12-29 14:04:49.284197');
INSERT INTO outbox_schema VALUES (4, '2026-12-29 14:04:49.285153');
INSERT INTO outbox_schema VALUES (5, '2026-12-29 14:04:49.365934');
INSERT INTO outbox_schema VALUES (6, '2026-12-29 14:04:49.410520');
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
INSERT INTO outbox_shard VALUES ('orders@mailer', 4, 9086031353644810049);
INSERT INTO outbox_shard VALUES ('orders@mailer', 5, 1142611842443971291);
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
INSERT INTO outbox_shard VALUES ('shipments', 4, 4569654564887817686);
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
INSERT INTO outbox_event VALUES ('shipments', 5, 17, '01a2c21e-39bd-7f4c-aaf0-bd92ef7cb5c6', 'order', 'acme/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2270656e64696e67227d', '2026-12-29 14:04:50.494041', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 15, '7e8aa4d4-e1ee-3893-b42f-8907c98cd9ff', 'order', 'a%2Fb%25 é漢/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"feecdb60-ba2d-3d70-b601-2d242b676c7d","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:50.418242651Z","ce.type":"paid","outbox.failure":"permanent Invalid é 漢 🎉\\norg.eeoutbox.PermanentFailureException\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.paid(TenantShop.java:82)\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor114.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)\\n\\tat org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)\\n\\tat org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)\\n\\tat org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor107.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor106.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\\n\\t... 74 more","outbox.key":"a%2Fb%25 é漢/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:04:50.455945', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 5, 14, '7a85ea79-3e9d-30f1-9ab7-ee7878c6ae8a', 'order', 'acme/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"1e638cbb-bc93-3218-ba5e-4ee0ad600b54","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:50.380551051Z","ce.type":"paid","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.key":"acme/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:04:50.409087', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 16, '32edd1e2-3f6c-38f3-b134-fabe277faf91', 'order', 'initech/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d91489de-2016-3f84-9a1d-0bfcc4b8ec2f","ce.outboxtenant":"initech","ce.partitionkey":"initech/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/initech","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:50.466568207Z","ce.type":"paid","outbox.key":"initech/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"initech"}', X'7b226964223a223432222c226e6f7465223a22756e6b6e6f776e2074656e616e74227d', '2026-12-29 14:04:50.483734', 1);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 8, '01a2c21e-37b4-716e-b0c1-a6f82a8da571', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:04:49.972181', 1, 'retry', '2026-12-30 02:04:50.175446', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.shipped: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 9, '01a2c21e-37cf-7c88-92a8-044cfc96c0d0', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:49.999904', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 18, '01a2c21e-39d3-719e-ac60-58f0e8bc09b0', 'order', 'acme/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b22647565223a22323032372d30312d32385431343a30343a35302e3530313136313239375a222c226964223a223432227d', '2026-12-29 14:04:50.515209', 1, 'scheduled', '2027-01-28 14:04:50.501161', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 19, '01a2c21e-39ee-759b-8bcb-bf4e796daf3f', 'order', 'a%2Fb%25 é漢/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b22647565223a22323032372d30312d32385431343a30343a35302e3530313136313239375a222c226964223a223432227d', '2026-12-29 14:04:50.542437', 1, 'scheduled', '2027-01-28 14:04:50.501161', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 4, 12, '39024fbd-b978-342f-8a34-c805f34f2a23', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-374c-7753-857b-a94d0b1e83b4","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:49.868578Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:50.270021', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 13, '6357de55-9099-349b-bf57-e2becbad1d93', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-36fd-799a-8066-5264076569af","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:49.789700Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:50.276619', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 10, '038ef59e-0e5b-3057-a5a0-ff1601fde939', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-36d7-7a6e-983f-bfbd33e4d256","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:49.751739Z","ce.type":"placed","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:04:50.095812', 1, 'retry', '2026-12-30 02:04:50.156925', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL);
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'a%2Fb%25 é漢/42', 4, '42933b9d-eb6f-3b5a-aad3-2b3289060e2c', 1, 0, TRUE, '2026-12-29 14:04:50.236672');
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'acme/42', 5, '038ef59e-0e5b-3057-a5a0-ff1601fde939', 1, 0, TRUE, '2026-12-29 14:04:50.161281');
INSERT INTO outbox_blocked VALUES ('shipments', 'order', 'a%2Fb%25 é漢/42', 4, '01a2c21e-37b4-716e-b0c1-a6f82a8da571', 1, 0, TRUE, '2026-12-29 14:04:50.121001');
INSERT INTO outbox_quarantine VALUES ('orders@mailer', 4, 11, '42933b9d-eb6f-3b5a-aad3-2b3289060e2c', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-3734-7ee0-a4fa-e52473085bbe","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:49.845006Z","ce.type":"placed","outbox.failure":"permanent Invalid é 漢 🎉\\norg.eeoutbox.PermanentFailureException\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.placed(TenantShop.java:70)\\n\\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\\n\\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor114.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)\\n\\tat org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)\\n\\tat org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)\\n\\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)\\n\\tat org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)\\n\\tat org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor107.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\\n\\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\\n\\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\\n\\tat jdk.internal.reflect.GeneratedMethodAccessor106.invoke(Unknown Source)\\n\\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\\n\\tat java.lang.reflect.Method.invoke(Method.java:569)\\n\\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\\n\\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\\n\\t... 74 more","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:04:50.111747', 1, '2026-12-29 14:04:50.209277', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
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
INSERT INTO outbox_published VALUES ('shipments', 5, 7, '01a2c21e-377a-7a7c-ba33-50da7a9aba59', 'order', 'acme/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:04:49.914747', 1, '2026-12-29 14:04:50.085446');
INSERT INTO outbox_published VALUES ('orders', 5, 1, '01a2c21e-368a-74d8-8fb6-a165e8f13b34', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:04:49.674469', 1, '2026-12-29 14:04:50.111312');
INSERT INTO outbox_published VALUES ('orders', 5, 2, '01a2c21e-36d7-7a6e-983f-bfbd33e4d256', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 14:04:49.751739', 1, '2026-12-29 14:04:50.111312');
INSERT INTO outbox_published VALUES ('orders', 4, 4, '01a2c21e-3722-791d-be08-6fec862014ea', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 14:04:49.826712', 1, '2026-12-29 14:04:50.281255');
INSERT INTO outbox_published VALUES ('orders', 4, 5, '01a2c21e-3734-7ee0-a4fa-e52473085bbe', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 14:04:49.845006', 1, '2026-12-29 14:04:50.281255');
INSERT INTO outbox_published VALUES ('orders', 4, 6, '01a2c21e-374c-7753-857b-a94d0b1e83b4', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:49.868578', 1, '2026-12-29 14:04:50.281255');
INSERT INTO outbox_published VALUES ('orders', 5, 3, '01a2c21e-36fd-799a-8066-5264076569af', 'order', 'acme/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 14:04:49.789700', 1, '2026-12-29 14:04:50.296501');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c21e-368a-74d8-8fb6-a165e8f13b34', '2026-12-29 14:04:49.919550');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c21e-3722-791d-be08-6fec862014ea', '2026-12-29 14:04:49.997728');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c21e-377a-7a7c-ba33-50da7a9aba59', '2026-12-29 14:04:50.051992');
INSERT INTO outbox_inbox VALUES ('billing', 'f31b288d-1fb2-3e18-a7d4-a15aef10f530', '2026-12-29 14:04:50.371250');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.audit.retention', '', 31536000000, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.inbox.retention', '', 1209600000, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', '', 604800000, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'deadlines', 604800000, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'orders', 604800000, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'shipments', 604800000, 1798553089472, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/a%2Fb%25%20%C3%A9%E6%BC%A2#payments', 'order', 'a%2Fb%25 é漢/42', 0, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/acme#payments', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2#orders', 'order', 'a%2Fb%25 é漢/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/acme#orders', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox/acme#shipments', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Consumers', FALSE, '2026-12-29 14:04:49.651244');
INSERT INTO outbox_consumer VALUES ('orders', 'mailer', TRUE, '2026-12-29 14:04:49.662472');
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-29 14:04:49.664850');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-29 14:04:49.666050');
ALTER SEQUENCE outbox_position RESTART WITH 20;
