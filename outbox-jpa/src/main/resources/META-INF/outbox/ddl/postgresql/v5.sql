-- EE Outbox, PostgreSQL 15 and later, schema version 5. Only adds to version 4, so running nodes keep working.
-- Run it once after v4.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- For a parked copy that was skipped or discarded: its number among its aggregate's copies, and the source and
-- sequence that its producer gave it. The consumer's order check does not wait for that event.
ALTER TABLE outbox_audit ADD COLUMN copy_sequence bigint, ADD COLUMN origin_source varchar(255), ADD COLUMN origin_sequence bigint;

CREATE INDEX outbox_audit_origin ON outbox_audit (aggregateid, origin_sequence);

-- Finds an aggregate's pending copies on a consumer's channel, such as orders@billing. Other events are not in it.
-- This comes late, because capture waits for its lock.
CREATE INDEX outbox_event_parked ON outbox_event (aggregateid, position) WHERE channel LIKE '%@%';

INSERT INTO outbox_schema (version) VALUES (5);
