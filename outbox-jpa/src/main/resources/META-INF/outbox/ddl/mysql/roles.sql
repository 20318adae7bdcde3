-- EE Outbox, MySQL 8.4 and later: the privileges that each part of the outbox needs. Run it as an administrator, in
-- the database of the tables, after v1.sql, v2.sql and every later script. It can be run again.
-- Then give the roles to your users:
--   GRANT outbox_application, outbox_relay TO shop;
--   SET DEFAULT ROLE ALL TO shop;
-- SHOW VIEW gives no access to a table's rows. It lists the table in information_schema, for the check at startup.

CREATE ROLE IF NOT EXISTS outbox_application, outbox_relay, outbox_operator, outbox_eraser;

-- Fires and consumes events.
GRANT SELECT ON outbox_schema TO outbox_application;
GRANT SELECT ON outbox_channel TO outbox_application;
GRANT INSERT ON outbox_event TO outbox_application;
GRANT INSERT ON outbox_waiting TO outbox_application;
GRANT INSERT ON outbox_inbox TO outbox_application;
GRANT SELECT, INSERT, UPDATE ON outbox_aggregate TO outbox_application;
GRANT SELECT, INSERT, UPDATE ON outbox_inbox_sequence TO outbox_application;
GRANT SHOW VIEW ON outbox_shard TO outbox_application;
GRANT SHOW VIEW ON outbox_blocked TO outbox_application;
GRANT SHOW VIEW ON outbox_quarantine TO outbox_application;
GRANT SHOW VIEW ON outbox_published TO outbox_application;
GRANT SHOW VIEW ON outbox_audit TO outbox_application;

-- Cancels scheduled events. Cannot read payloads, headers or errors.
GRANT SELECT (id, channel, shard, aggregatetype, aggregateid, type, position, reason, available_at) ON outbox_waiting TO outbox_application;
GRANT DELETE ON outbox_waiting TO outbox_application;

-- Publishes events and removes expired rows.
GRANT SELECT, UPDATE ON outbox_schema TO outbox_relay;
GRANT SELECT, INSERT, UPDATE ON outbox_channel TO outbox_relay;
GRANT SELECT, INSERT, UPDATE ON outbox_shard TO outbox_relay;
GRANT SELECT, INSERT, DELETE ON outbox_event TO outbox_relay;
GRANT SELECT, INSERT, DELETE ON outbox_blocked TO outbox_relay;
GRANT SELECT, INSERT, DELETE ON outbox_published TO outbox_relay;
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_waiting TO outbox_relay;
GRANT SELECT, INSERT ON outbox_quarantine TO outbox_relay;
GRANT SELECT, DELETE ON outbox_audit TO outbox_relay;
GRANT SELECT, DELETE ON outbox_inbox TO outbox_relay;
GRANT SELECT, DELETE ON outbox_inbox_sequence TO outbox_relay;
GRANT SELECT, UPDATE, DELETE ON outbox_aggregate TO outbox_relay;

-- Parks a consumer's failed events (on-failure=quarantine).
GRANT INSERT ON outbox_aggregate TO outbox_relay;

-- Repairs, republishes, discards and replays events. Cannot change or delete audit records.
GRANT SELECT ON outbox_schema TO outbox_operator;
GRANT SELECT ON outbox_published TO outbox_operator;
GRANT SELECT, UPDATE ON outbox_channel TO outbox_operator;
GRANT SELECT, UPDATE ON outbox_shard TO outbox_operator;
GRANT SELECT, INSERT, DELETE ON outbox_event TO outbox_operator;
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_waiting TO outbox_operator;
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_quarantine TO outbox_operator;
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_blocked TO outbox_operator;
GRANT SELECT, INSERT ON outbox_audit TO outbox_operator;
GRANT SHOW VIEW ON outbox_aggregate TO outbox_operator;
GRANT SELECT ON outbox_inbox TO outbox_operator;
GRANT SELECT ON outbox_inbox_sequence TO outbox_operator;

-- For restart-sequences.
GRANT UPDATE (applied_at) ON outbox_schema TO outbox_operator;

-- Erases an aggregate's data, also from the audit. Grant it in addition to the operator's role.
GRANT DELETE ON outbox_published TO outbox_eraser;
GRANT SELECT, DELETE ON outbox_aggregate TO outbox_eraser;
GRANT SELECT, DELETE ON outbox_inbox_sequence TO outbox_eraser;
GRANT UPDATE (aggregateid, reason, detail) ON outbox_audit TO outbox_eraser;

-- For reprocess. The first request for a consumer registers its channel.
GRANT INSERT (channel, shards) ON outbox_channel TO outbox_operator;
GRANT INSERT (channel, shard) ON outbox_shard TO outbox_operator;

-- The table of consumers exists from schema version 6.
SET @has_consumers = (SELECT COUNT(*) FROM outbox_schema WHERE version = 6);
SET @next_grant = IF(@has_consumers, 'GRANT SELECT, INSERT, UPDATE ON outbox_consumer TO outbox_relay', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_consumers, 'GRANT SELECT ON outbox_consumer TO outbox_operator', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;

-- For pausing a consumer, from schema version 7.
SET @has_subscriptions = (SELECT COUNT(*) FROM outbox_schema WHERE version = 7);
SET @next_grant = IF(@has_subscriptions, 'GRANT SELECT, INSERT, UPDATE ON outbox_subscription TO outbox_relay', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_subscriptions, 'GRANT SELECT, UPDATE ON outbox_subscription TO outbox_operator', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;

-- For detecting events that crash a node, from schema version 8.
SET @has_nodes = (SELECT COUNT(*) FROM outbox_schema WHERE version = 8);
SET @next_grant = IF(@has_nodes, 'GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_node TO outbox_relay', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_nodes, 'GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_call TO outbox_relay', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_nodes, 'GRANT SHOW VIEW ON outbox_call TO outbox_application', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;

-- For reporting the events that a release leaves behind, from schema version 8.
SET @next_grant = IF(@has_nodes, 'GRANT SELECT, INSERT, UPDATE ON outbox_rollout TO outbox_relay', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_nodes, 'GRANT SELECT, INSERT, UPDATE ON outbox_served TO outbox_relay', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_nodes, 'GRANT SELECT, UPDATE ON outbox_rollout TO outbox_operator', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;

-- For the nodes' reports in the status, from schema version 9.
SET @has_reports = (SELECT COUNT(*) FROM outbox_schema WHERE version = 9);
SET @next_grant = IF(@has_reports, 'GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_report TO outbox_relay', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_reports, 'GRANT SELECT, DELETE ON outbox_report TO outbox_operator', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_reports, 'GRANT SELECT ON outbox_node TO outbox_operator', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_reports, 'GRANT SHOW VIEW ON outbox_report TO outbox_application', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
DEALLOCATE PREPARE next_grant;

-- For parking events for the consumers of other nodes, from schema version 10.
SET @has_descriptions = (SELECT COUNT(*) FROM outbox_schema WHERE version = 10);
SET @next_grant = IF(@has_descriptions, 'GRANT SELECT, INSERT, DELETE ON outbox_node_consumer TO outbox_relay', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_descriptions, 'GRANT SELECT ON outbox_node_consumer TO outbox_operator', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
SET @next_grant = IF(@has_descriptions, 'GRANT SHOW VIEW ON outbox_node_consumer TO outbox_application', 'DO 0');
PREPARE next_grant FROM @next_grant;
EXECUTE next_grant;
DEALLOCATE PREPARE next_grant;
