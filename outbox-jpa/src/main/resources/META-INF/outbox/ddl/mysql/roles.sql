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

-- Parks a consumer's failed events.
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

-- For the list of each relay's consumers.
GRANT SELECT, INSERT, UPDATE ON outbox_consumer TO outbox_relay;
GRANT SELECT ON outbox_consumer TO outbox_operator;

-- For pausing a consumer.
GRANT SELECT, INSERT, UPDATE ON outbox_subscription TO outbox_relay;
GRANT SELECT, UPDATE ON outbox_subscription TO outbox_operator;

-- For detecting events that crash a node.
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_node TO outbox_relay;
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_call TO outbox_relay;
GRANT SHOW VIEW ON outbox_call TO outbox_application;

-- For reporting the events that a release leaves behind.
GRANT SELECT, INSERT, UPDATE ON outbox_rollout TO outbox_relay;
GRANT SELECT, INSERT, UPDATE ON outbox_served TO outbox_relay;
GRANT SELECT, UPDATE ON outbox_rollout TO outbox_operator;

-- For the nodes' reports in the status.
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_report TO outbox_relay;
GRANT SELECT, DELETE ON outbox_report TO outbox_operator;
GRANT SELECT ON outbox_node TO outbox_operator;
GRANT SHOW VIEW ON outbox_report TO outbox_application;

-- For parking events for the consumers of other nodes.
GRANT SELECT, INSERT, DELETE ON outbox_node_consumer TO outbox_relay;
GRANT SELECT ON outbox_node_consumer TO outbox_operator;
GRANT SHOW VIEW ON outbox_node_consumer TO outbox_application;
