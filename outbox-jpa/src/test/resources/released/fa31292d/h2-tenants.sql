-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00+00');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 10:17:12.54286+01');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 10:17:12.590735+01');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 10:17:12.620244+01');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 10:17:12.620244+01');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 10:17:12.649622+01');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 10:17:12.761992+01');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 10:17:12.919702+01');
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
INSERT INTO outbox_shard VALUES ('orders@mailer', 4, 4576043326750040983);
INSERT INTO outbox_shard VALUES ('orders@mailer', 5, 2043796152953424821);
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
INSERT INTO outbox_shard VALUES ('shipments', 4, 3798073609675230068);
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
INSERT INTO outbox_event VALUES ('payments@billing', 5, 14, '7c0359b5-5f91-3e29-85e5-9550d7fe9e77', 'order', 'acme/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"1e638cbb-bc93-3218-ba5e-4ee0ad600b54","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-30T09:17:16.548365027Z","ce.type":"paid","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.key":"acme/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-30 09:17:16.589436+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 15, '7ff3274d-ff79-3bc2-ac16-b0821d027dd3', 'order', 'a%2Fb%25 é漢/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"feecdb60-ba2d-3d70-b601-2d242b676c7d","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-30T09:17:16.597738204Z","ce.type":"paid","outbox.failure":"permanent Invalid é 漢 🎉\norg.eeoutbox.PermanentFailureException\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.paid(TenantShop.java:82)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:126)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:289)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$13(TransactionalInbox.java:267)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.with(TenantHook.java:125)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.consuming(TenantHook.java:43)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:69)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:267)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$12(TransactionalInbox.java:226)\n\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)\n\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)\n\t... 77 more","outbox.key":"a%2Fb%25 é漢/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-30 09:17:16.631706+00', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 4, 16, '20725142-255f-3b00-851f-2d729cc8eefa', 'order', 'initech/42', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d91489de-2016-3f84-9a1d-0bfcc4b8ec2f","ce.outboxtenant":"initech","ce.partitionkey":"initech/42","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/bank/initech","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-30T09:17:16.638798182Z","ce.type":"paid","outbox.key":"initech/42","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.paid","outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"-1","outbox.topic":"payments","outbox_extensions":"outboxtenant","outboxtenant":"initech"}', X'7b226964223a223432222c226e6f7465223a22756e6b6e6f776e2074656e616e74227d', '2026-12-30 09:17:16.648412+00', 1);
INSERT INTO outbox_event VALUES ('shipments', 5, 17, '01a2c63d-4fed-7499-b8b8-c1cf21eef560', 'order', 'acme/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2270656e64696e67227d', '2026-12-30 09:17:16.653441+00', 1);
INSERT INTO outbox_waiting VALUES ('shipments', 4, 8, '01a2c63d-4a57-7812-9269-e596f5fd2435', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-30 09:17:15.225267+00', 1, 'retry', '2026-12-30 22:17:15.821184+01', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.shipped: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL, 'tracking');
INSERT INTO outbox_waiting VALUES ('shipments', 4, 9, '01a2c63d-4a89-7157-b8bd-26aa2b323fc3', 'order', 'a%2Fb%25 é漢/42', 'shipped', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-30 09:17:15.276178+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 10, '5c063071-0877-30ae-a6ba-e6a09edeca48', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63d-495d-7962-b07e-41d09cad9319","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-30T09:17:14.973836Z","ce.type":"placed","outbox.failure":"43200000 Rate limit é 漢 🎉","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-30 09:17:16.105638+00', 1, 'retry', '2026-12-30 22:17:16.219967+01', 0, 'retry-after', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.RetryAfterException: Rate limit é 漢 🎉', NULL, 'mailer');
INSERT INTO outbox_waiting VALUES ('orders@mailer', 5, 12, '43e1232f-c668-3cf2-9931-4353c7990083', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63d-4979-76dd-a759-5aab1f232997","ce.outboxtenant":"acme","ce.partitionkey":"acme/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/acme","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-30T09:17:15.001544Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-30 09:17:16.326255+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@mailer', 4, 13, '77b43c90-2c89-3399-a0d8-ac8ed28ad2cd', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63d-49cc-78d1-a3c4-baa3744c1e4b","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-30T09:17:15.084723Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-30 09:17:16.374761+00', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 18, '01a2c63d-5012-711b-a3c8-ab80a144a60c', 'order', 'acme/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b22647565223a22323032372d30312d32395430393a31373a31362e3636343835343030325a222c226964223a223432227d', '2026-12-30 09:17:16.690161+00', 1, 'scheduled', '2027-01-29 09:17:16.664854+00', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 19, '01a2c63d-501a-7ff3-a692-7c778a08af73', 'order', 'a%2Fb%25 é漢/42', 'overdue', 1, NULL, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b22647565223a22323032372d30312d32395430393a31373a31362e3636343835343030325a222c226964223a223432227d', '2026-12-30 09:17:16.700204+00', 1, 'scheduled', '2027-01-29 09:17:16.664854+00', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_blocked VALUES ('shipments', 'order', 'a%2Fb%25 é漢/42', 4, '01a2c63d-4a57-7812-9269-e596f5fd2435', 1, 0, TRUE, '2026-12-30 10:17:15.345184+01');
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'acme/42', 5, '5c063071-0877-30ae-a6ba-e6a09edeca48', 1, 0, TRUE, '2026-12-30 10:17:16.118967+01');
INSERT INTO outbox_blocked VALUES ('orders@mailer', 'order', 'a%2Fb%25 é漢/42', 4, 'b727fcd6-87a9-3f52-8096-ea7e29da34c2', 1, 0, TRUE, '2026-12-30 10:17:16.1602+01');
INSERT INTO outbox_quarantine VALUES ('orders@mailer', 4, 11, 'b727fcd6-87a9-3f52-8096-ea7e29da34c2', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63d-499e-79ec-8335-c851c0bda507","ce.outboxtenant":"a/b% é漢","ce.partitionkey":"a%2Fb%25 é漢/42","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2","ce.specversion":"1.0","ce.subject":"42","ce.time":"2026-12-30T09:17:15.038793Z","ce.type":"placed","outbox.failure":"permanent Invalid é 漢 🎉\norg.eeoutbox.PermanentFailureException\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers.placed(TenantShop.java:70)\n\tat org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:126)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:289)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$13(TransactionalInbox.java:267)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.with(TenantHook.java:125)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.consuming(TenantHook.java:43)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:69)\n\tat org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:267)\n\tat org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$12(TransactionalInbox.java:226)\n\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)\n\tat org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)\n\tat org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)\n\tat com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)\n\tat jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.lang.reflect.Method.invoke(Method.java:569)\n\tat org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)\n\tat org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)\n\t... 77 more","outbox.method":"org.eeoutbox.jpa.capture.TenantShop$Consumers.placed","outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-30 09:17:16.129703+00', 1, '2026-12-30 10:17:16.1602+01', 1, 'PermanentFailureException', 'org.eeoutbox.jpa.capture.TenantShop$Consumers.placed: org.eeoutbox.PermanentFailureException: Invalid é 漢 🎉', 'org.eeoutbox.PermanentFailureException
	at org.eeoutbox.jpa.capture.TenantShop$Consumers.end(TenantShop.java:92)
	at org.eeoutbox.jpa.capture.TenantShop$Consumers.placed(TenantShop.java:70)
	at org.eeoutbox.jpa.capture.TenantShop$Consumers$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.lambda$typed$3(IdempotentInterceptor.java:126)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:289)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$13(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.with(TenantHook.java:125)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.consuming(TenantHook.java:43)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:69)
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
	... 77 more', 'mailer');
INSERT INTO outbox_published VALUES ('shipments', 5, 7, '01a2c63d-4a17-7161-962e-f6967291e5c0', 'order', 'acme/42', 'shipped', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-30 09:17:15.15926+00', 1, '2026-12-30 10:17:15.265654+01');
INSERT INTO outbox_published VALUES ('orders', 5, 1, '01a2c63d-4872-7e15-a25a-dd4b97054da1', 'order', 'acme/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-30 09:17:14.747718+00', 1, '2026-12-30 10:17:15.052153+01');
INSERT INTO outbox_published VALUES ('orders', 5, 2, '01a2c63d-495d-7962-b07e-41d09cad9319', 'order', 'acme/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a2277616974227d', '2026-12-30 09:17:14.973836+00', 1, '2026-12-30 10:17:15.052153+01');
INSERT INTO outbox_published VALUES ('orders', 5, 3, '01a2c63d-4979-76dd-a759-5aab1f232997', 'order', 'acme/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"acme"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-30 09:17:15.001544+00', 1, '2026-12-30 10:17:15.052153+01');
INSERT INTO outbox_published VALUES ('orders', 4, 4, '01a2c63d-498a-79b6-b913-f47992f8f3b1', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 1, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a226669727374227d', '2026-12-30 09:17:15.018761+00', 1, '2026-12-30 10:17:15.099064+01');
INSERT INTO outbox_published VALUES ('orders', 4, 5, '01a2c63d-499e-79ec-8335-c851c0bda507', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 2, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a2272656a656374227d', '2026-12-30 09:17:15.038793+00', 1, '2026-12-30 10:17:15.099064+01');
INSERT INTO outbox_published VALUES ('orders', 4, 6, '01a2c63d-49cc-78d1-a3c4-baa3744c1e4b', 'order', 'a%2Fb%25 é漢/42', 'placed', 1, 3, NULL, 'application/json', '{"outbox_extensions":"outboxtenant","outboxtenant":"a/b% é漢"}', X'7b226964223a223432222c226e6f7465223a22626568696e64227d', '2026-12-30 09:17:15.084723+00', 1, '2026-12-30 10:17:15.099064+01');
INSERT INTO outbox_inbox VALUES ('tracking', '01a2c63d-4a17-7161-962e-f6967291e5c0', '2026-12-30 10:17:15.650021+01');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c63d-4872-7e15-a25a-dd4b97054da1', '2026-12-30 10:17:15.652501+01');
INSERT INTO outbox_inbox VALUES ('mailer', '01a2c63d-498a-79b6-b913-f47992f8f3b1', '2026-12-30 10:17:15.675937+01');
INSERT INTO outbox_inbox VALUES ('billing', 'f31b288d-1fb2-3e18-a7d4-a15aef10f530', '2026-12-30 10:17:16.532637+01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.inbox.retention', '', 1209600000, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.audit.retention', '', 31536000000, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', '', 604800000, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'deadlines', 604800000, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'orders', 604800000, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.retention', 'shipments', 604800000, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#eeb1f8f2', 'outbox.aggregate.retention', 'shipments', 9223372036854775807, 1798622233266, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('tracking', '/outbox/acme#shipments', 'order', 'acme/42', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/acme#orders', 'order', 'acme/42', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('mailer', '/outbox/a%2Fb%25%20%C3%A9%E6%BC%A2#orders', 'order', 'a%2Fb%25 é漢/42', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/acme#payments', 'order', 'acme/42', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank/a%2Fb%25%20%C3%A9%E6%BC%A2#payments', 'order', 'a%2Fb%25 é漢/42', 0, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Consumers', FALSE, '2026-12-30 10:17:14.16052+01', 'overdue', '2026-12-30 10:17:14.16052+01');
INSERT INTO outbox_consumer VALUES ('orders', 'mailer', TRUE, '2026-12-30 10:17:14.16052+01', 'placed', '2026-12-30 10:17:14.16052+01');
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-30 10:17:14.16052+01', 'paid', '2026-12-30 10:17:14.16052+01');
INSERT INTO outbox_consumer VALUES ('shipments', 'tracking', TRUE, '2026-12-30 10:17:14.16052+01', 'shipped', '2026-12-30 10:17:14.16052+01');
INSERT INTO outbox_subscription VALUES ('deadlines', 'Consumers', TRUE, FALSE, '2026-12-30 10:17:16.457203+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'mailer', TRUE, TRUE, '2026-12-30 10:17:16.457203+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('payments', 'billing', FALSE, TRUE, '2026-12-30 10:17:16.457203+01', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('shipments', 'tracking', TRUE, FALSE, '2026-12-30 10:17:16.457203+01', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 20;
