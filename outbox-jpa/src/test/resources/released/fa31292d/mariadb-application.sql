-- Written by compatibility/data/record on 2026-12-30. Do not edit.
DELETE FROM outbox_schema;
INSERT INTO outbox_schema VALUES (-2, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (-1, '1970-01-01 00:00:00.000000');
INSERT INTO outbox_schema VALUES (1, '2026-12-30 09:16:34.315431');
INSERT INTO outbox_schema VALUES (2, '2026-12-30 09:16:34.334154');
INSERT INTO outbox_schema VALUES (3, '2026-12-30 09:16:34.355526');
INSERT INTO outbox_schema VALUES (4, '2026-12-30 09:16:34.356631');
INSERT INTO outbox_schema VALUES (5, '2026-12-30 09:16:34.372475');
INSERT INTO outbox_schema VALUES (6, '2026-12-30 09:16:34.406009');
INSERT INTO outbox_schema VALUES (7, '2026-12-30 09:16:34.434905');
INSERT INTO outbox_channel VALUES ('deadlines', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders', 8, NULL);
INSERT INTO outbox_channel VALUES ('orders@Mailer', 8, NULL);
INSERT INTO outbox_channel VALUES ('partner@Importer', 8, NULL);
INSERT INTO outbox_channel VALUES ('payments@billing', 8, NULL);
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
INSERT INTO outbox_shard VALUES ('orders@Mailer', 0, 7378621403875007800);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 1, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 2, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 3, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 4, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 5, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 6, 0);
INSERT INTO outbox_shard VALUES ('orders@Mailer', 7, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 0, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 1, 8109683538152153277);
INSERT INTO outbox_shard VALUES ('partner@Importer', 2, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 3, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 4, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 5, 0);
INSERT INTO outbox_shard VALUES ('partner@Importer', 6, 5780652215384063349);
INSERT INTO outbox_shard VALUES ('partner@Importer', 7, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 0, 5152948958687222031);
INSERT INTO outbox_shard VALUES ('payments@billing', 1, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 2, 0);
INSERT INTO outbox_shard VALUES ('payments@billing', 3, 2261520575956263803);
INSERT INTO outbox_shard VALUES ('payments@billing', 4, 1644062889975365922);
INSERT INTO outbox_shard VALUES ('payments@billing', 5, 3432010275407883247);
INSERT INTO outbox_shard VALUES ('payments@billing', 6, 23205505781942504);
INSERT INTO outbox_shard VALUES ('payments@billing', 7, 0);
INSERT INTO outbox_aggregate VALUES ('orders', 'order', 'encrypted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('orders@Mailer', 'order', 'encrypted', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', '-', '-', 0, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', 'key', 'key-7', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('partner@Importer', 'key', 'key-8', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'delivered', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'discarded', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'discarded-last', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'gap', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'pending', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'quarantined', 5, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'repaired', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'retry', 2, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'skipped', 3, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'skipped-last', 1, NULL, NULL);
INSERT INTO outbox_aggregate VALUES ('payments@billing', 'order', 'twice', 3, NULL, NULL);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 19, 'db71115e-cf42-35d0-8f48-184982d37b41', 'order', 'twice', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c1af52ab-4ce6-341e-b764-14b2a33a616e","ce.partitionkey":"twice","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"twice","ce.time":"2026-12-30T09:16:37.493183178Z","ce.type":"paid","outbox.key":"twice","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"26","outbox.partition":"0","outbox.timestamp":"1798622197493","outbox.topic":"payments"}', X'7b226e616d65223a2274776963652034227d', '2026-12-30 09:16:37.515760', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 13, 'ed4e9e1f-fb2f-33e1-ad70-37b14e689680', 'order', 'skipped', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"bffc020b-874c-3ef0-ba08-b36433777ec3","ce.partitionkey":"skipped","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:36.816337053Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"18","outbox.partition":"0","outbox.timestamp":"1798622196816","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642034227d', '2026-12-30 09:16:36.829525', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 33, '6e60b59d-5bb1-33e8-85ff-3e9c019ba9a2', 'order', 'pending', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"c6e353fe-a16e-3d91-9a19-e38c0ddced91","ce.partitionkey":"pending","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-30T09:16:39.826209179Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"36","outbox.partition":"0","outbox.timestamp":"1798622199826","outbox.topic":"payments"}', X'7b226e616d65223a2270656e64696e672032227d', '2026-12-30 09:16:39.845088', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 15, '83456a06-df8b-31e7-ae66-9549003ee15f', 'order', 'discarded', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"b81adb1b-f738-34ba-8fbd-69c31559cb34","ce.partitionkey":"discarded","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-30T09:16:37.106178759Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"21","outbox.partition":"0","outbox.timestamp":"1798622197106","outbox.topic":"payments"}', X'7b226e616d65223a226469736361726465642033227d', '2026-12-30 09:16:37.165351', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 6, 34, 'b1891ba6-583e-30c6-a422-98ee444b4653', 'order', 'pending', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2857fa74-12c3-3a71-9c1d-ac9ab56ab182","ce.partitionkey":"pending","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"pending","ce.time":"2026-12-30T09:16:39.848788578Z","ce.type":"paid","outbox.key":"pending","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"37","outbox.partition":"0","outbox.timestamp":"1798622199848","outbox.topic":"payments"}', X'7b226e616d65223a2270656e64696e672033227d', '2026-12-30 09:16:40.989305', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 3, 16, '761c3c30-1391-362f-bb64-bf86d07fde40', 'order', 'discarded', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"913e2c12-db67-382f-a357-0485c9a08c8a","ce.partitionkey":"discarded","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"discarded","ce.time":"2026-12-30T09:16:37.169716550Z","ce.type":"paid","outbox.key":"discarded","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"22","outbox.partition":"0","outbox.timestamp":"1798622197169","outbox.topic":"payments"}', X'7b226e616d65223a226469736361726465642034227d', '2026-12-30 09:16:37.187625', 1);
INSERT INTO outbox_event VALUES ('payments@billing', 0, 12, 'ceafd190-3f2a-3ba0-87ba-f0710b031b3b', 'order', 'skipped', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"700d3e66-9e0f-36ba-9fc9-9341ff689cd7","ce.partitionkey":"skipped","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:36.758364175Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"17","outbox.partition":"0","outbox.timestamp":"1798622196758","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642033227d', '2026-12-30 09:16:36.813925', 1);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 35, '01a2c63c-c53d-747e-a840-44a6c76984b4', 'order', 'due', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032362d31322d33305431303a31363a34312e3133363030313531315a222c226964223a22647565227d', '2026-12-30 09:16:41.149369', 1, 'scheduled', '2026-12-30 10:16:41.136001', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 36, '01a2c63c-c546-7363-ab56-7455f12ddda1', 'order', 'later', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032372d30312d32395430393a31363a34312e3133353938353936385a222c226964223a226c61746572227d', '2026-12-30 09:16:41.158356', 1, 'scheduled', '2027-01-29 09:16:41.135985', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('deadlines', -1, 37, '01a2c63c-c54e-7968-b8ac-e05eed91bc7f', 'order', 'cancellable', 'overdue', 1, NULL, NULL, 'application/json', NULL, X'7b22647565223a22323032372d30312d32395430393a31363a34312e3133353938353936385a222c226964223a2263616e63656c6c61626c65227d', '2026-12-30 09:16:41.166674', 1, 'scheduled', '2027-01-29 09:16:41.135985', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 1, 26, '0e7a0dd5-ac51-3d32-b2ef-06706b209b6d', 'key', 'key-7', 'unknown', 1, 2, NULL, 'application/octet-stream', '{"outbox.key":"key-7","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622199057","outbox.topic":"partner","outbox.unknown-to":"Importer"}', X'626568696e64', '2026-12-30 09:16:39.071946', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 21, '83ce41e2-a386-352a-bac8-1e06cd20466a', 'order', 'quarantined', 'paid', 1, 5, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"14864239-5198-387e-a01b-65971f8b120b","ce.partitionkey":"quarantined","ce.previoussequence":"5","ce.schemaversion":"1","ce.sequence":"6","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:37.993341041Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"28","outbox.partition":"0","outbox.timestamp":"1798622197993","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642036227d', '2026-12-30 09:16:38.025777', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 6, 'fd0ec0a6-7ec1-3594-93f2-56d14829e2d6', 'order', 'quarantined', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"2c72bbda-9dbd-3095-a7ba-ad395afcb5ec","ce.partitionkey":"quarantined","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:35.189858206Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"9","outbox.partition":"0","outbox.timestamp":"1798622195189","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642033227d', '2026-12-30 09:16:35.298665', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 10, '6aad3d1f-3c31-3b30-955d-5a075d47dac9', 'order', 'repaired', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5ba65f9e-5f41-3bdc-83a0-cc9efcdffe4e","ce.partitionkey":"repaired","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:36.483002278Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"14","outbox.partition":"0","outbox.timestamp":"1798622196483","outbox.topic":"payments"}', X'7b226e616d65223a2272657061697265642034227d', '2026-12-30 09:16:36.499444', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 7, '4ac4acfd-2b02-3646-8327-635dbc2edb1c', 'order', 'quarantined', 'paid', 1, 3, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"d18d2c7f-da3b-3813-9332-aca87e0145bb","ce.partitionkey":"quarantined","ce.previoussequence":"3","ce.schemaversion":"1","ce.sequence":"4","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:35.303197447Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"10","outbox.partition":"0","outbox.timestamp":"1798622195303","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642034227d', '2026-12-30 09:16:35.322037', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('orders@Mailer', 0, 32, 'c9251d74-752b-356b-bc49-8800b9e1d774', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63c-bf09-7d3e-963c-5ed4c0978ede","ce.partitionkey":"encrypted","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-30T09:16:39.561915Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', X'026b316e3bea6afd6aa24372be8145ceaaceefa4b5664d29b2abaa5b3fd3fa791bf4299342220841af40053989cb5e164072e77ebd13a7fbca537625a2c821a7a94d2bb1cb0e77a3c826', '2026-12-30 09:16:39.605325', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 2, '79d88cca-d1cd-3df3-9b50-8f6e1213ae3d', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:34.660307459Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622194660","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642033227d', '2026-12-30 09:16:34.715010', 1, 'replay', '2026-12-30 09:16:41.123768', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 4, 20, 'd011eaec-a8c4-3b64-bb9c-958acad3be99', 'order', 'quarantined', 'noted', 1, 4, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"77c2b730-1a5b-3f3e-a518-4febe41bfa64","ce.partitionkey":"quarantined","ce.previoussequence":"4","ce.schemaversion":"1","ce.sequence":"5","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:37.974841748Z","ce.type":"noted","outbox.key":"quarantined","outbox.offset":"27","outbox.partition":"0","outbox.timestamp":"1798622197974","outbox.topic":"payments","outbox.unknown-to":"billing"}', X'7b226e616d65223a2271756172616e74696e65642035227d', '2026-12-30 09:16:37.990390', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 4, '4326d66d-02d4-3922-9b6e-9699d41884b4', 'order', 'retry', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f0bd67be-880b-39c8-98d6-e400e304cccc","ce.partitionkey":"retry","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-30T09:16:34.972208753Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"6","outbox.partition":"0","outbox.timestamp":"1798622194972","outbox.topic":"payments"}', X'7b226e616d65223a2272657472792033227d', '2026-12-30 09:16:35.035836', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 3, 1, '410137c1-cef3-34f2-9828-a86fbcf01c97', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:34.632581823Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622194632","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642032227d', '2026-12-30 09:16:34.653106', 1, 'replay', '2026-12-30 09:16:41.123768', 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('partner@Importer', 5, 28, '4d077e08-696e-321a-b32c-b1010ed41095', 'record', 'without key', 'unknown', 1, NULL, NULL, 'application/octet-stream', '{"outbox.offset":"4","outbox.partition":"0","outbox.timestamp":"1798622199204","outbox.topic":"partner","outbox.unknown-to":"Importer"}', X'6b65796c657373', '2026-12-30 09:16:39.208547', 1, 'retry', '2026-12-30 09:58:56.393488', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor116.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor115.invoke(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 3, 'e018fe8a-b2f0-3131-a7dc-cee2e918db40', 'order', 'retry', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"038c1f3c-472a-3b7f-9b84-7137b90f7b3f","ce.partitionkey":"retry","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"retry","ce.time":"2026-12-30T09:16:34.950978636Z","ce.type":"paid","outbox.key":"retry","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"5","outbox.partition":"0","outbox.timestamp":"1798622194951","outbox.topic":"payments"}', X'7b226e616d65223a2272657472792032227d', '2026-12-30 09:16:34.968606', 1, 'retry', '2026-12-30 09:48:35.912781', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
INSERT INTO outbox_waiting VALUES ('partner@Importer', 6, 27, 'f7c7e6f0-45e3-3c6f-8167-e5815c55615a', 'key', 'key-8', 'offered', 1, 1, NULL, 'application/octet-stream', '{"ce.id":"42","ce.source":"/partner","ce.specversion":"1.0","ce.type":"offered","outbox.key":"key-8","outbox.method":"org.eeoutbox.jpa.capture.Shop$Importer.record","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622199077","outbox.topic":"partner"}', X'c3a920e6bca220f09f8e89', '2026-12-30 09:16:39.097884', 1, 'retry', '2026-12-30 09:59:55.456770', 1, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor116.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor115.invoke(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 9, '130d4553-9aa7-3edd-a4b1-f55c7c572136', 'order', 'repaired', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"6ba895d7-b7ed-31a0-aa61-7d9dde19ede3","ce.partitionkey":"repaired","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:36.427930408Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"13","outbox.partition":"0","outbox.timestamp":"1798622196427","outbox.topic":"payments"}', X'7b226e616d65223a2272657061697265642033227d', '2026-12-30 09:16:36.480135', 1, 'blocked', NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO outbox_waiting VALUES ('payments@billing', 6, 8, '57bb88cf-5108-35b9-a1ef-fe57acb83721', 'order', 'repaired', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"470fd8bf-cdab-3a21-b145-dc7992522425","ce.partitionkey":"repaired","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"repaired","ce.time":"2026-12-30T09:16:36.394800484Z","ce.type":"paid","outbox.key":"repaired","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"12","outbox.partition":"0","outbox.timestamp":"1798622196394","outbox.topic":"payments"}', X'7b226e616d65223a227265706169726564203220627920616e206f70657261746f72227d', '2026-12-30 09:16:36.424567', 1, 'retry', '2026-12-30 09:16:41.015635', 0, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
INSERT INTO outbox_blocked VALUES ('orders@Mailer', 'order', 'encrypted', 0, '54911b61-3f9a-3ace-8043-b53eaf976fe2', 1, 0, TRUE, '2026-12-30 09:16:39.423164');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-7', 1, '850b8e03-4ebf-3c3f-b690-a15f5446a92b', 1, 0, TRUE, '2026-12-30 09:16:38.829971');
INSERT INTO outbox_blocked VALUES ('partner@Importer', 'key', 'key-8', 6, 'f7c7e6f0-45e3-3c6f-8167-e5815c55615a', 1, 0, TRUE, '2026-12-30 09:16:39.117471');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded', 3, '63dd3eba-d670-3441-8cbb-5862111f7ebc', 1, 0, FALSE, '2026-12-30 09:16:41.075549');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'discarded-last', 0, '2885155d-6d3f-3e60-99fb-f2932faec4ca', 1, 0, FALSE, '2026-12-30 09:16:41.097542');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'gap', 0, '0ac30d50-a28e-3412-a12a-70d41c0c5a4e', 1, 0, TRUE, '2026-12-30 09:16:38.594156');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'quarantined', 4, '7197022c-12f4-3e69-9622-94ba0218d92d', 1, 0, TRUE, '2026-12-30 09:16:35.269582');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'repaired', 6, '57bb88cf-5108-35b9-a1ef-fe57acb83721', 1, 0, TRUE, '2026-12-30 09:16:36.456982');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'retry', 6, 'e018fe8a-b2f0-3131-a7dc-cee2e918db40', 1, 0, TRUE, '2026-12-30 09:16:35.006360');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped', 0, 'c8ad26f4-2ed7-3125-90b8-6a8b7dc2312c', 1, 0, FALSE, '2026-12-30 09:16:41.034598');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'skipped-last', 5, '2741bd6e-a5f2-334d-9e33-9bfd381c27ba', 1, 0, FALSE, '2026-12-30 09:16:41.053486');
INSERT INTO outbox_blocked VALUES ('payments@billing', 'order', 'twice', 0, '0b416913-512b-3229-8b9c-f1c3d1f45b13', 2, 0, FALSE, '2026-12-30 09:16:41.116935');
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 11, 'c8ad26f4-2ed7-3125-90b8-6a8b7dc2312c', 'order', 'skipped', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"5b2e4ebf-2b73-3ede-943d-9f82e9b3235a","ce.partitionkey":"skipped","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped","ce.time":"2026-12-30T09:16:36.728261809Z","ce.type":"paid","outbox.key":"skipped","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"16","outbox.partition":"0","outbox.timestamp":"1798622196728","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642032227d', '2026-12-30 09:16:36.753528', 1, '2026-12-30 09:16:37.024338', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
INSERT INTO outbox_quarantine VALUES ('payments@billing', 0, 24, '0ac30d50-a28e-3412-a12a-70d41c0c5a4e', 'order', 'gap', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"ece84f4e-3a51-37f8-89f0-977869c562fd","ce.partitionkey":"gap","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"gap","ce.time":"2026-12-30T09:16:38.554995165Z","ce.type":"paid","outbox.key":"gap","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"34","outbox.partition":"0","outbox.timestamp":"1798622198555","outbox.topic":"payments"}', X'7b226e616d65223a226761702033227d', '2026-12-30 09:16:38.572311', 1, '2026-12-30 09:16:38.762072', 2, 'OutboxOrderException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).', 'org.eeoutbox.OutboxOrderException: Event ece84f4e-3a51-37f8-89f0-977869c562fd, sequence 3, arrived before its predecessor, sequence 2 (consumer ''billing''). It is rejected (outbox.inbox.billing.order).
	at org.eeoutbox.jpa.inbox.TransactionalInbox.enforceOrder(TransactionalInbox.java:211)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.receiveAndCall(TransactionalInbox.java:284)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inTransaction$13(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook.inInbox(TenantHook.java:64)
	at org.eeoutbox.jpa.inbox.tenant.TenantHook$Proxy$_$$_WeldClientProxy.inInbox(Unknown Source)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.inTransaction(TransactionalInbox.java:267)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.lambda$inOwnTransaction$12(TransactionalInbox.java:226)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction.call(OwnTransaction.java:19)
	at org.eeoutbox.jpa.inbox.transaction.OwnTransaction$Proxy$_$$_WeldSubclass.call$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
INSERT INTO outbox_quarantine VALUES ('payments@billing', 4, 5, '7197022c-12f4-3e69-9622-94ba0218d92d', 'order', 'quarantined', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"25aea5f8-b4f3-3499-b6c4-a2373548e541","ce.partitionkey":"quarantined","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"quarantined","ce.time":"2026-12-30T09:16:35.153736695Z","ce.type":"paid","outbox.key":"quarantined","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"8","outbox.partition":"0","outbox.timestamp":"1798622195153","outbox.topic":"payments"}', X'7b226e616d65223a2271756172616e74696e65642032227d', '2026-12-30 09:16:35.185959', 1, '2026-12-30 09:16:36.272338', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
INSERT INTO outbox_quarantine VALUES ('payments@billing', 5, 22, '2741bd6e-a5f2-334d-9e33-9bfd381c27ba', 'order', 'skipped-last', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"f691cd5f-c1b7-39ed-b48c-481c5d33062b","ce.partitionkey":"skipped-last","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"skipped-last","ce.time":"2026-12-30T09:16:38.044215544Z","ce.type":"paid","outbox.key":"skipped-last","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"30","outbox.partition":"0","outbox.timestamp":"1798622198044","outbox.topic":"payments"}', X'7b226e616d65223a22736b69707065642d6c6173742032227d', '2026-12-30 09:16:38.067544', 1, '2026-12-30 09:16:38.229382', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Billing.paid: java.lang.IllegalStateException: Cannot bill.', 'java.lang.IllegalStateException: Cannot bill.
	at org.eeoutbox.jpa.capture.Shop$Billing.paid(Shop.java:39)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor61.invoke(Unknown Source)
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
	at jdk.internal.reflect.GeneratedMethodAccessor53.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:181)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.invokeInOurTx(TransactionalInterceptorBase.java:169)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.doIntercept(TransactionalInterceptorRequired.java:37)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorBase.intercept(TransactionalInterceptorBase.java:74)
	at com.arjuna.ats.jta.cdi.transactional.TransactionalInterceptorRequired.intercept(TransactionalInterceptorRequired.java:31)
	at jdk.internal.reflect.GeneratedMethodAccessor52.invoke(Unknown Source)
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
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:86)
	at org.eeoutbox.jpa.inbox.TransactionalInbox.process(TransactionalInbox.java:80)
	at org.eeoutbox.jpa.inbox.TransactionalInbox$Proxy$_$$_WeldClientProxy.process(Unknown Source)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.typed(IdempotentInterceptor.java:134)
	at org.eeoutbox.jpa.inbox.IdempotentInterceptor.once(IdempotentInterceptor.java:67)
	at jdk.internal.reflect.GeneratedMethodAccessor59.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.NonTerminalAroundInvokeInvocationContext.proceedInternal(NonTerminalAroundInvokeInvocationContext.java:72)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.TenantInterceptor.enter(TenantInterceptor.java:56)
	at jdk.internal.reflect.GeneratedMethodAccessor57.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldSubclass.paid(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Billing$Proxy$_$$_WeldClientProxy.paid(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor56.invoke(Unknown Source)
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
INSERT INTO outbox_quarantine VALUES ('partner@Importer', 1, 25, '850b8e03-4ebf-3c3f-b690-a15f5446a92b', 'key', 'key-7', 'unknown', 1, 1, NULL, 'application/octet-stream', '{"hop":"b","outbox.header.1":"odd+name=é 漢 🎉","outbox.key":"key-7","outbox.offset":"1","outbox.partition":"0","outbox.raw.0":"signature:/wA=","outbox.raw.1":"hop:YQ==","outbox.raw.2":"hop:Yg==","outbox.timestamp":"1798622198806","outbox.topic":"partner","outbox.unknown-to":"Importer","signature":"�\\u0000"}', X'00c3ff', '2026-12-30 09:16:38.814582', 1, '2026-12-30 09:16:39.049926', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Importer.record: java.lang.IllegalStateException: Cannot import.', 'java.lang.IllegalStateException: Cannot import.
	at org.eeoutbox.jpa.capture.Shop$Importer.record(Shop.java:48)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record$$super(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor116.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldSubclass.record(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Importer$Proxy$_$$_WeldClientProxy.record(Unknown Source)
	at jdk.internal.reflect.GeneratedMethodAccessor115.invoke(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'Importer');
INSERT INTO outbox_quarantine VALUES ('orders@Mailer', 0, 30, '54911b61-3f9a-3ace-8043-b53eaf976fe2', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', '{"ce.aggregatetype":"order","ce.channel":"orders","ce.id":"01a2c63c-be20-7a24-a04f-ce357fe16940","ce.partitionkey":"encrypted","ce.previoussequence":"0","ce.schemaversion":"1","ce.sequence":"1","ce.source":"/outbox","ce.specversion":"1.0","ce.subject":"encrypted","ce.time":"2026-12-30T09:16:39.328693Z","ce.type":"placed","outbox.method":"org.eeoutbox.jpa.capture.Shop$Mailer.placed"}', X'026b3105480ab4e0b46c567102ce6861999e4896af3df0aa5d5053c7ac087e09359c19c41fd7e2982fee79b95b3ab5fda06633d700b5f9c5f64f0436a5259f00de93792ef1150a5e479c', '2026-12-30 09:16:39.394622', 1, '2026-12-30 09:16:39.498457', 2, 'IllegalStateException', 'org.eeoutbox.jpa.capture.Shop$Mailer.placed: org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)', 'org.eeoutbox.relay.engine.RedactedException: java.lang.IllegalStateException (message withheld: the event is encrypted)
	at org.eeoutbox.jpa.capture.Shop$Mailer.placed(Shop.java:56)
	at org.eeoutbox.jpa.capture.Shop$Mailer$Proxy$_$$_WeldSubclass.placed$$super(Unknown Source)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(NativeMethodAccessorImpl.java)
	at jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.proxy.TerminalAroundInvokeInvocationContext.proceedInternal(TerminalAroundInvokeInvocationContext.java:55)
	at org.jboss.weld.interceptor.proxy.AroundInvokeInvocationContext.proceed(AroundInvokeInvocationContext.java:86)
	at org.eeoutbox.jpa.inbox.transaction.TransactionWatch.watch(TransactionWatch.java:45)
	at jdk.internal.reflect.GeneratedMethodAccessor58.invoke(Unknown Source)
	at jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.lang.reflect.Method.invoke(Method.java:569)
	at org.jboss.weld.interceptor.reader.SimpleInterceptorInvocation$SimpleMethodInvocation.invoke(SimpleInterceptorInvocation.java:75)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeAroundInvoke(InterceptorMethodHandler.java:90)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.executeInterception(InterceptorMethodHandler.java:73)
	at org.jboss.weld.interceptor.proxy.InterceptorMethodHandler.invoke(InterceptorMethodHandler.java:56)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:80)
	at org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.invoke(CombinedInterceptorAndDecoratorStackMethodHandler.java:68)
	at org.eeoutbox.jpa.capture.Shop$Mailer$Proxy$_$$_WeldSubclass.placed(Unknown Source)
	at org.eeoutbox.jpa.capture.Shop$Mailer$Proxy$_$$_WeldClientProxy.placed(Unknown Source)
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
	at java.lang.Thread.run(Thread.java:840)', 'Mailer');
INSERT INTO outbox_published VALUES ('payments@billing', 3, 1, '410137c1-cef3-34f2-9828-a86fbcf01c97', 'order', 'delivered', 'paid', 1, 1, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"11eca64e-1536-39bc-a15f-af5341733146","ce.partitionkey":"delivered","ce.previoussequence":"1","ce.schemaversion":"1","ce.sequence":"2","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:34.632581823Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"2","outbox.partition":"0","outbox.timestamp":"1798622194632","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642032227d', '2026-12-30 09:16:34.653106', 1, '2026-12-30 09:16:34.859050');
INSERT INTO outbox_published VALUES ('payments@billing', 3, 2, '79d88cca-d1cd-3df3-9b50-8f6e1213ae3d', 'order', 'delivered', 'paid', 1, 2, NULL, 'application/json', '{"ce.aggregatetype":"order","ce.channel":"payments","ce.id":"42afbf5d-3bcc-3aab-88a5-249974e8ce3f","ce.partitionkey":"delivered","ce.previoussequence":"2","ce.schemaversion":"1","ce.sequence":"3","ce.source":"/bank","ce.specversion":"1.0","ce.subject":"delivered","ce.time":"2026-12-30T09:16:34.660307459Z","ce.type":"paid","outbox.key":"delivered","outbox.method":"org.eeoutbox.jpa.capture.Shop$Billing.paid","outbox.offset":"3","outbox.partition":"0","outbox.timestamp":"1798622194660","outbox.topic":"payments"}', X'7b226e616d65223a2264656c6976657265642033227d', '2026-12-30 09:16:34.715010', 1, '2026-12-30 09:16:34.907901');
INSERT INTO outbox_published VALUES ('orders', 0, 29, '01a2c63c-be20-7a24-a04f-ce357fe16940', 'order', 'encrypted', 'placed', 1, 1, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, X'026b3105480ab4e0b46c567102ce6861999e4896af3df0aa5d5053c7ac087e09359c19c41fd7e2982fee79b95b3ab5fda06633d700b5f9c5f64f0436a5259f00de93792ef1150a5e479c', '2026-12-30 09:16:39.328693', 1, '2026-12-30 09:16:39.401854');
INSERT INTO outbox_published VALUES ('orders', 0, 31, '01a2c63c-bf09-7d3e-963c-5ed4c0978ede', 'order', 'encrypted', 'placed', 1, 2, NULL, 'application/vnd.eeoutbox.aes-gcm', NULL, X'026b316e3bea6afd6aa24372be8145ceaaceefa4b5664d29b2abaa5b3fd3fa791bf4299342220841af40053989cb5e164072e77ebd13a7fbca537625a2c821a7a94d2bb1cb0e77a3c826', '2026-12-30 09:16:39.561915', 1, '2026-12-30 09:16:39.608732');
INSERT INTO outbox_audit VALUES ('01a2c63c-ac93-72f2-a004-e6478953e61b', '2026-12-30 09:16:34.835590', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'delivered', '410137c1-cef3-34f2-9828-a86fbcf01c97', 'Event 11eca64e-1536-39bc-a15f-af5341733146 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '11eca64e-1536-39bc-a15f-af5341733146', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-b0de-74ec-8d17-39933bf32c2d', '2026-12-30 09:16:35.935024', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'quarantined', '7197022c-12f4-3e69-9622-94ba0218d92d', 'Event 25aea5f8-b4f3-3499-b6c4-a2373548e541 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '25aea5f8-b4f3-3499-b6c4-a2373548e541', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-b387-79de-bb8e-02f2af831e75', '2026-12-30 09:16:36.615811', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', '57bb88cf-5108-35b9-a1ef-fe57acb83721', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-b4db-76a3-a601-7db52c7f3df8', '2026-12-30 09:16:36.955594', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', 'c8ad26f4-2ed7-3125-90b8-6a8b7dc2312c', 'Event 5b2e4ebf-2b73-3ede-943d-9f82e9b3235a for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-b63c-7bcc-9029-399d084bd6d5', '2026-12-30 09:16:37.308954', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', '63dd3eba-d670-3441-8cbb-5862111f7ebc', 'Event 64aa96b8-56b5-3ae1-a680-e323ccba93f6 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '64aa96b8-56b5-3ae1-a680-e323ccba93f6', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-b781-7524-91f1-bc8c0358eb88', '2026-12-30 09:16:37.633722', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'dde90e5d-7855-3127-a96d-46d733d2057a', 'Event 42e2ad50-32db-33cd-81dc-c506eba2ffe0 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '42e2ad50-32db-33cd-81dc-c506eba2ffe0', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-b7f9-7e5f-8d45-4cfd3979ee17', '2026-12-30 09:16:37.754232', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', 'dde90e5d-7855-3127-a96d-46d733d2057a', 'Event dde90e5d-7855-3127-a96d-46d733d2057a of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 2. It was a parked copy of event 42e2ad50-32db-33cd-81dc-c506eba2ffe0. Other consumers are not affected.', 1, '/bank#payments', 2, '42e2ad50-32db-33cd-81dc-c506eba2ffe0', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-b86c-7561-b1aa-496433079a92', '2026-12-30 09:16:37.868504', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'twice', '0b416913-512b-3229-8b9c-f1c3d1f45b13', 'Event 7cc94b4f-e81e-32ab-848e-7ca7d77b9f06 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-b9a6-7d24-8b4c-ca75781f3ba0', '2026-12-30 09:16:38.182982', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', '2741bd6e-a5f2-334d-9e33-9bfd381c27ba', 'Event f691cd5f-c1b7-39ed-b48c-481c5d33062b for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-baab-7cf1-8bef-66c4a48f8cab', '2026-12-30 09:16:38.444183', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', '2885155d-6d3f-3e60-99fb-f2932faec4ca', 'Event b0c2fbce-30d4-37b4-8efc-9fb64752906e for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-bba9-765e-84ff-5428630960bc', '2026-12-30 09:16:38.697598', 'Zoë', 'release', 'é 漢 🎉', 'payments@billing', 'order', 'gap', '0ac30d50-a28e-3412-a12a-70d41c0c5a4e', 'Event ece84f4e-3a51-37f8-89f0-977869c562fd for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, 'ece84f4e-3a51-37f8-89f0-977869c562fd', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-bc97-7903-9f33-f5801c1968c0', '2026-12-30 09:16:38.935893', 'Zoë', 'release', 'é 漢 🎉', 'partner@Importer', 'key', 'key-7', '850b8e03-4ebf-3c3f-b690-a15f5446a92b', 'Event 850b8e03-4ebf-3c3f-b690-a15f5446a92b for the consumer ''Importer'' will be retried now, followed by its successors.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-be9d-7953-ac46-656bc370fdb3', '2026-12-30 09:16:39.453898', 'Zoë', 'release', 'é 漢 🎉', 'orders@Mailer', 'order', 'encrypted', '54911b61-3f9a-3ace-8043-b53eaf976fe2', 'Event 01a2c63c-be20-7a24-a04f-ce357fe16940 for the consumer ''Mailer'' will be retried now, followed by its successors.', NULL, NULL, NULL, '01a2c63c-be20-7a24-a04f-ce357fe16940', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-c4ae-7cf6-8132-ca599ac77115', '2026-12-30 09:16:41.007068', 'Zoë', 'repair', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', '57bb88cf-5108-35b9-a1ef-fe57acb83721', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' was repaired: payload (21 bytes before, 36 bytes now).', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-c4bc-79e1-8ec0-630f73e6f840', '2026-12-30 09:16:41.020916', 'Zoë', 'republish', 'é 漢 🎉', 'payments@billing', 'order', 'repaired', '57bb88cf-5108-35b9-a1ef-fe57acb83721', 'Event 470fd8bf-cdab-3a21-b145-dc7992522425 for the consumer ''billing'' will be retried now, followed by its successors.', NULL, NULL, NULL, '470fd8bf-cdab-3a21-b145-dc7992522425', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-c4d1-792f-8874-7ca4f1f023e5', '2026-12-30 09:16:41.041925', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped', 'c8ad26f4-2ed7-3125-90b8-6a8b7dc2312c', 'Event 5b2e4ebf-2b73-3ede-943d-9f82e9b3235a for the consumer ''billing'' was skipped and is quarantined; events unblocked: 2.', 1, '/bank#payments', 2, '5b2e4ebf-2b73-3ede-943d-9f82e9b3235a', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-c4e1-7baf-a833-2171189886d3', '2026-12-30 09:16:41.057957', 'Zoë', 'skip', 'é 漢 🎉', 'payments@billing', 'order', 'skipped-last', '2741bd6e-a5f2-334d-9e33-9bfd381c27ba', 'Event f691cd5f-c1b7-39ed-b48c-481c5d33062b for the consumer ''billing'' was skipped and is quarantined; events unblocked: 0.', 1, '/bank#payments', 2, 'f691cd5f-c1b7-39ed-b48c-481c5d33062b', TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-c4f8-73c9-9d36-0826951c367f', '2026-12-30 09:16:41.080508', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded', '63dd3eba-d670-3441-8cbb-5862111f7ebc', 'Event 63dd3eba-d670-3441-8cbb-5862111f7ebc of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 2. It was a parked copy of event 64aa96b8-56b5-3ae1-a680-e323ccba93f6. Other consumers are not affected.', 1, '/bank#payments', 2, '64aa96b8-56b5-3ae1-a680-e323ccba93f6', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-c50b-76c1-83f6-6b7096bb3d27', '2026-12-30 09:16:41.099653', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'discarded-last', '2885155d-6d3f-3e60-99fb-f2932faec4ca', 'Event 2885155d-6d3f-3e60-99fb-f2932faec4ca of type paid is deleted and will not be sent to the consumer ''billing''. It was a parked copy of event b0c2fbce-30d4-37b4-8efc-9fb64752906e. Other consumers are not affected.', 1, '/bank#payments', 2, 'b0c2fbce-30d4-37b4-8efc-9fb64752906e', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-c520-7a65-9ee5-f679c83f3945', '2026-12-30 09:16:41.120968', 'Zoë', 'discard', 'é 漢 🎉', 'payments@billing', 'order', 'twice', '0b416913-512b-3229-8b9c-f1c3d1f45b13', 'Event 0b416913-512b-3229-8b9c-f1c3d1f45b13 of type paid is deleted and will not be sent to the consumer ''billing''; events unblocked: 1. It was a parked copy of event 7cc94b4f-e81e-32ab-848e-7ca7d77b9f06. Other consumers are not affected.', 2, '/bank#payments', 3, '7cc94b4f-e81e-32ab-848e-7ca7d77b9f06', TRUE, 'paid', NULL, NULL, NULL);
INSERT INTO outbox_audit VALUES ('01a2c63c-c52c-71b8-a575-652b846d1a6d', '2026-12-30 09:16:41.132813', 'Zoë', 'replay', 'é 漢 🎉', NULL, NULL, NULL, NULL, '2 events published from 2026-12-30T09:16:34.859050Z to 2026-12-30T09:16:34.907901Z are sent again, from event 410137c1-cef3-34f2-9828-a86fbcf01c97 to 79d88cca-d1cd-3df3-9b50-8f6e1213ae3d.', NULL, NULL, NULL, NULL, TRUE, NULL, NULL, NULL, NULL);
INSERT INTO outbox_inbox VALUES ('billing', '5f1ab097-32c7-386a-9ede-8d54c86ffb1d', '2026-12-30 09:16:34.622245');
INSERT INTO outbox_inbox VALUES ('billing', '11eca64e-1536-39bc-a15f-af5341733146', '2026-12-30 09:16:34.851656');
INSERT INTO outbox_inbox VALUES ('billing', '42afbf5d-3bcc-3aab-88a5-249974e8ce3f', '2026-12-30 09:16:34.903854');
INSERT INTO outbox_inbox VALUES ('billing', 'e8b2a689-6142-3ec1-8e38-91a6ad141537', '2026-12-30 09:16:34.944144');
INSERT INTO outbox_inbox VALUES ('billing', '7addd06a-54f9-3721-b4eb-58ced2516209', '2026-12-30 09:16:35.146829');
INSERT INTO outbox_inbox VALUES ('billing', '5deaff3c-7e35-3d65-922b-4e65ac320cc1', '2026-12-30 09:16:36.389139');
INSERT INTO outbox_inbox VALUES ('billing', '3511cf6d-875a-3e93-a0fe-29e18db27eb5', '2026-12-30 09:16:36.723441');
INSERT INTO outbox_inbox VALUES ('billing', '983a0549-9db1-3217-9bb9-e8af1aaac21c', '2026-12-30 09:16:37.070631');
INSERT INTO outbox_inbox VALUES ('billing', 'f8665d97-2504-30f0-8937-3755d4ed44a5', '2026-12-30 09:16:37.418185');
INSERT INTO outbox_inbox VALUES ('billing', '536b0e00-3f4b-3b94-853a-fa35df6449f5', '2026-12-30 09:16:38.035997');
INSERT INTO outbox_inbox VALUES ('billing', '0f975484-1ba5-3d43-b3bf-fc5e43d8b354', '2026-12-30 09:16:38.294250');
INSERT INTO outbox_inbox VALUES ('billing', '44f4c553-73e0-391c-b314-70b4e19fa8d6', '2026-12-30 09:16:38.552388');
INSERT INTO outbox_inbox VALUES ('billing', 'b8a7d4a9-5583-3d92-aaac-00b04259978c', '2026-12-30 09:16:39.819237');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622201210, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.archive', 'accounting.Archive', 0, 1798622201210, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.audit.retention', '', 2592000000, 1798622201210, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.inbox.retention', '', 2592000000, 1798622201210, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', '', 2592000000, 1798622201210, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'accounting#9688ba2e', 'outbox.retention', 'orders', 2592000000, 1798622201210, '2027-02-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'deadlines', 9223372036854775807, 1798622201201, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.aggregate.retention', 'orders', 9223372036854775807, 1798622201201, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.audit.retention', '', 31536000000, 1798622201201, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.inbox.retention', '', 1209600000, 1798622201201, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', '', 604800000, 1798622201201, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'deadlines', 604800000, 1798622201201, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('', 'application#1d583947', 'outbox.retention', 'orders', 604800000, 1798622201201, '9999-01-01');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'delivered', 3, 2, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'discarded-last', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'gap', 1, 1, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'pending', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'quarantined', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'repaired', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'retry', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'skipped-last', 1, NULL, '2026-12-30');
INSERT INTO outbox_inbox_sequence VALUES ('billing', '/bank#payments', 'order', 'twice', 1, NULL, '2026-12-30');
INSERT INTO outbox_consumer VALUES ('deadlines', 'Mailer', FALSE, '2026-12-30 09:16:34.610325', 'overdue', '2026-12-30 09:16:34.610325');
INSERT INTO outbox_consumer VALUES ('orders', 'Mailer', FALSE, '2026-12-30 09:16:34.611101', 'placed', '2026-12-30 09:16:34.611101');
INSERT INTO outbox_consumer VALUES ('partner', 'Importer', FALSE, '2026-12-30 09:16:34.615742', NULL, NULL);
INSERT INTO outbox_consumer VALUES ('payments', 'billing', TRUE, '2026-12-30 09:16:34.616310', 'paid', '2026-12-30 09:16:34.616310');
INSERT INTO outbox_subscription VALUES ('deadlines', 'Mailer', TRUE, FALSE, '2026-12-30 09:16:39.785639', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('orders', 'Mailer', TRUE, TRUE, '2026-12-30 09:16:39.786055', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('partner', 'Importer', FALSE, TRUE, '2026-12-30 09:16:39.786259', NULL, NULL, NULL);
INSERT INTO outbox_subscription VALUES ('payments', 'billing', FALSE, TRUE, '2026-12-30 09:16:39.786415', NULL, NULL, NULL);
ALTER SEQUENCE outbox_position RESTART WITH 39;
