-- EE Outbox, PostgreSQL 15 and later, schema version 3. Only adds to version 2, so running nodes keep working.
-- Run it once after v2.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- For look-ups in the history. Building an index blocks relays, so ONLY leaves existing partitions alone. New ones get
-- both, and outboxctl doctor prints CREATE INDEX CONCURRENTLY for the others. text_pattern_ops is cheaper to compare.
CREATE INDEX outbox_published_id ON ONLY outbox_published (id);
CREATE INDEX outbox_published_aggregate ON ONLY outbox_published (aggregateid text_pattern_ops, position);

-- The default partition is never replaced, so index it now if that is quick. One line in plain quotes, so that
-- migration tools do not split it.
DO 'BEGIN IF pg_relation_size(''outbox_published_default'') < 32000000 THEN CREATE INDEX outbox_published_default_id ON outbox_published_default (id); CREATE INDEX outbox_published_default_agg ON outbox_published_default (aggregateid text_pattern_ops, position); ALTER INDEX outbox_published_id ATTACH PARTITION outbox_published_default_id; ALTER INDEX outbox_published_aggregate ATTACH PARTITION outbox_published_default_agg; END IF; END';

-- For counter expiry: the value that retention last saw, and since when. Capture writes neither.
-- This comes late, because capture waits for its lock.
ALTER TABLE outbox_aggregate ADD COLUMN idle_sequence bigint, ADD COLUMN idle_since timestamp with time zone;

-- Not versions but sequence floors, as microseconds since 1970: -2 for new counters, -1 for existing ones.
INSERT INTO outbox_schema (version, applied_at) VALUES (-2, '1970-01-01 00:00:00+00'), (-1, '1970-01-01 00:00:00+00');

INSERT INTO outbox_schema (version) VALUES (3);
