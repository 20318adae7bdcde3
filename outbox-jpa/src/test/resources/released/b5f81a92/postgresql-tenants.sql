-- Written by compatibility/data/record on 2026-12-29. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (1, '2026-12-29 15:04:41.062001+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-29 15:04:41.062001+01');
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 01:00:00+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-29 15:04:41.062001+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-29 15:04:41.062001+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-29 15:04:41.062001+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-29 15:04:41.062001+01');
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
INSERT INTO outbox_shard VALUES ('shipments', 5, 0);
INSERT INTO outbox_shard VALUES ('shipments', 6, 0);
INSERT INTO outbox_shard VALUES ('shipments', 7, 0);
INSERT INTO outbox_shard VALUES ('shipments', 4, 5723721431180873751);
INSERT INTO outbox_shard VALUES ('orders@mailer', 5, 563003219178809136);
INSERT INTO outbox_shard VALUES ('orders@mailer', 4, 8712031833640806876);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'acme/42', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'a%2Fb%25 é漢/42', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'a%2Fb%25 é漢/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@mailer', 'order', 'acme/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@mailer', 'order', 'a%2Fb%25 é漢/42', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'acme/42', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'a%2Fb%25 é漢/42', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'initech/42', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('shipments', 'order', 'acme/42', 2, NULL, NULL);
INSERT INTO outbox_event VALUES ('payments@billing', 5, 14, 'ffb7a42e-a699-343c-895e-a9e83d3fe396', 'order', 'acme/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"1e638cbb-bc93-3218-ba5e-4ee0ad600b54","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:42.212812121Z","ce.type":"paid","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.key":"acme/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 15:04:42.241985+01', 1);
INSERT INTO outbox_event VALUES ('shipments', 5, 17, '01a2c21e-19d8-77f4-b756-c9ff0db1ec66', 'order', 'acme/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b226964223a223432222c226e6f7465223a2270656e64696e67227d', '2026-12-29 15:04:42.328683+01', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 15, 'ffdc1eb0-cecf-395e-9f1b-5384db126f95', 'order', 'a%2Fb%25 é漢/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"feecdb60-ba2d-3d70-b601-2d242b676c7d","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:42.250581617Z","ce.type":"paid","outbox.failure":"permanent Invalid é 漢 🎉\norg.eeoutbox.PermanentFailureException\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.paid(TenantShop.java:82)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)\n\tat org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)\n\tat org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)\n\tat org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)\n\tat jdk.internal.reflect.GeneratedMethodAccessor114.invoke(Unknown Source)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)\n\tat org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)\n\tat org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)\n\tat org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)\n\tat org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\n\tat jdk.internal.reflect.GeneratedMethodAccessor107.invoke(Unknown Source)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\n\tat jdk.internal.reflect.GeneratedMethodAccessor106.invoke(Unknown Source)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\n\t... 74 more","outbox.key":"a%2Fb%25 é漢/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 15:04:42.295684+01', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 16, '66cc0000-4a0a-319b-9e92-efa4d7891bb4', 'order', 'initech/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d91489de-2016-3f84-9a1d-0bfcc4b8ec2f","ce.outboxtenant":"initech","ce.partitionkey":"initech/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/initech","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:42.301993790Z","ce.type":"paid","outbox.key":"initech/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"initech"}', '\x7b226964223a223432222c226e6f7465223a22756e6b6e6f776e2074656e616e74227d', '2026-12-29 15:04:42.318034+01', 1);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 8, '01a2c21e-17ad-7828-80ca-4c2904187a5d', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 15:04:41.773675+01', 1, 'retry', '2026-12-30 03:04:41.999482+01', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.shipped: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 9, '01a2c21e-17ce-7293-8b69-0fcde86d69b3', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 15:04:41.80624+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 10, '9aa79f8d-eac8-3982-8e22-a6337f689806', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-16e4-7092-83e5-57a3f7f58dcf","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:41.572129Z","ce.type":"placed","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 15:04:41.84371+01', 1, 'retry', '2026-12-30 03:04:42.093325+01', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 12, '3e6b0cee-8c3c-3894-b0e3-a12f8b69f52a', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-16f0-718c-b41a-0a10381fd68c","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:41.584236Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 15:04:42.016156+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 4, 13, 'e06e182e-730e-3e85-9764-a0ddd5d0fcce', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-1735-7f30-be73-d3d2d1d32b06","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:41.654041Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 15:04:42.084023+01', 1, 'blocked', NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 18, '01a2c21e-19f7-7f10-9056-fea664ba8eb1', 'order', 'acme/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b22647565223a22323032372d30312d32385431343a30343a34322e3334303930313437375a222c226964223a223432227d', '2026-12-29 15:04:42.360027+01', 1, 'scheduled', '2027-01-28 15:04:42.340901+01', 0, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 19, '01a2c21e-1a00-70b4-a0d9-52b51245695c', 'order', 'a%2Fb%25 é漢/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b22647565223a22323032372d30312d32385431343a30343a34322e3334303930313437375a222c226964223a223432227d', '2026-12-29 15:04:42.368131+01', 1, 'scheduled', '2027-01-28 15:04:42.340901+01', 0, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('shipments', 'order', 'a%2Fb%25 é漢/42', 4, '01a2c21e-17ad-7828-80ca-4c2904187a5d', 1, 0, TRUE, '2026-12-29 15:04:41.930636+01');
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'acme/42', 5, '9aa79f8d-eac8-3982-8e22-a6337f689806', 1, 0, TRUE, '2026-12-29 15:04:41.982131+01');
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'a%2Fb%25 é漢/42', 4, 'c9574840-f3dc-3aca-babe-f8a33deeef84', 1, 0, TRUE, '2026-12-29 15:04:42.054255+01');
INSERT INTO outbox_quarantine VALUES ('orders@mailer', 4, 11, 'c9574840-f3dc-3aca-babe-f8a33deeef84', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c21e-171c-7444-aa8a-1d706f3e179b","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-29T14:04:41.628414Z","ce.type":"placed","outbox.failure":"permanent Invalid é 漢 🎉\norg.eeoutbox.PermanentFailureException\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.placed(TenantShop.java:70)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:114)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:266)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$8(TransactionalInbox.java:246)\n\tat org.eeoutbox.jpa.inbox.TenantHook.with(TenantHook.java:128)\n\tat org.eeoutbox.jpa.inbox.TenantHook.consuming(TenantHook.java:46)\n\tat org.eeoutbox.jpa.inbox.TenantHook.inInbox(TenantHook.java:72)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.bean.proxy.AbstractBeanInstance.invoke(AbstractBeanInstance.java:38)\n\tat org.jboss.weld.bean.proxy.ProxyMethodHandler.invoke(ProxyMethodHandler.java:109)\n\tat org.eeoutbox.jpa.inbox.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:246)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$7(TransactionalInbox.java:206)\n\tat org.eeoutbox.jpa.inbox.OwnTransaction.call(OwnTransaction.java:19)\n\tat org.eeoutbox.jpa.inbox.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\n\tat jdk.internal.reflect.GeneratedMethodAccessor107.invoke(Unknown Source)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\n\tat jdk.internal.reflect.GeneratedMethodAccessor106.invoke(Unknown Source)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\n\t... 79 more","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 15:04:42.00024+01', 1, '2026-12-29 15:04:42.038034+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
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
	... 79 more');
INSERT INTO outbox_published VALUES ('shipments', 5, 7, '01a2c21e-1796-7be9-90ac-c19a3ef8b41d', 'order', 'acme/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 15:04:41.750855+01', 1, '2026-12-29 15:04:41.900329+01');
INSERT INTO outbox_published VALUES ('orders', 4, 4, '01a2c21e-1708-743f-a06a-abb827862155', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 15:04:41.608376+01', 1, '2026-12-29 15:04:42.018973+01');
INSERT INTO outbox_published VALUES ('orders', 4, 5, '01a2c21e-171c-7444-aa8a-1d706f3e179b', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-29 15:04:41.628414+01', 1, '2026-12-29 15:04:42.018973+01');
INSERT INTO outbox_published VALUES ('orders', 5, 1, '01a2c21e-16a2-716d-af4c-44baff0fa17b', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-29 15:04:41.509308+01', 1, '2026-12-29 15:04:42.039414+01');
INSERT INTO outbox_published VALUES ('orders', 5, 2, '01a2c21e-16e4-7092-83e5-57a3f7f58dcf', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-29 15:04:41.572129+01', 1, '2026-12-29 15:04:42.039414+01');
INSERT INTO outbox_published VALUES ('orders', 5, 3, '01a2c21e-16f0-718c-b41a-0a10381fd68c', 'order', 'acme/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', '\x7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 15:04:41.584236+01', 1, '2026-12-29 15:04:42.039414+01');
INSERT INTO outbox_published VALUES ('orders', 4, 6, '01a2c21e-1735-7f30-be73-d3d2d1d32b06', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', '\x7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-29 15:04:41.654041+01', 1, '2026-12-29 15:04:42.090878+01');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c21e-16a2-716d-af4c-44baff0fa17b', '2026-12-29 15:04:41.733818+01');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c21e-1708-743f-a06a-abb827862155', '2026-12-29 15:04:41.737641+01');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c21e-1796-7be9-90ac-c19a3ef8b41d', '2026-12-29 15:04:41.870752+01');
INSERT INTO outbox_inbox VALUES ('billing', 'f31b288d-1fb2-3e18-a7d4-a15aef10f530', '2026-12-29 15:04:42.197379+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.inbox.retention', '', 1209600000, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.audit.retention', '', 31536000000, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', '', 604800000, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'deadlines', 604800000, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'orders', 604800000, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'shipments', 604800000, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798553081313, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/acme#orders', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2#orders', 'order', 'a%2Fb%25 é漢/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox/acme#shipments', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/acme#payments', 'order', 'acme/42', 1, NULL, '2026-12-29');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/a%2Fb%25%20%C3%A9%E6%BC%A2#payments', 'order', 'a%2Fb%25 é漢/42', 0, NULL, '2026-12-29');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Consumers', FALSE, '2026-12-29 15:04:41.527692+01');
INSERT INTO outbox_consumer VALUES ('orders', 'mailer', TRUE, '2026-12-29 15:04:41.529283+01');
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-29 15:04:41.531305+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-29 15:04:41.541221+01');
ALTER SEQUENCE outbox_position RESTART WITH 20;
