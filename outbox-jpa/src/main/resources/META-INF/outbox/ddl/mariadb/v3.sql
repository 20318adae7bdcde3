-- EE Outbox, MariaDB 10.11 and later, schema version 3. Only adds to version 2, so running nodes keep working.
-- Run it once after v2.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- For look-ups in the history.
CREATE INDEX outbox_published_id ON outbox_published (id);
CREATE INDEX outbox_published_aggregate ON outbox_published (aggregateid, position);

-- For counter expiry: the value that retention last saw, and since when. Capture writes neither.
-- This comes late, because capture waits for its lock.
ALTER TABLE outbox_aggregate ADD COLUMN idle_sequence bigint, ADD COLUMN idle_since datetime(6);

-- Not versions but sequence floors, as microseconds since 1970: -2 for new counters, -1 for existing ones.
INSERT INTO outbox_schema (version, applied_at) VALUES (-2, '1970-01-01 00:00:00'), (-1, '1970-01-01 00:00:00');

INSERT INTO outbox_schema (version) VALUES (3);
