-- EE Outbox, H2 2.2 and later, schema version 11. Only adds to version 10, so running nodes keep working.
-- Run it after v10.sql, as the owner of the schema. It can be repeated. A statement ends with a semicolon at the end of a line.

-- Since when other nodes park copies for the consumer also while it is down, until an operator forgets it.
-- Null if a release without it removes it.
ALTER TABLE outbox_subscription ADD COLUMN IF NOT EXISTS kept_since timestamp with time zone;

-- Set on a consumer's parking channel while a catch-up queues the missed events: since when, by whom, and the options of
-- outboxctl catch-up that select them. Until then, all of the consumer's new events are parked, and none is delivered.
ALTER TABLE outbox_channel ADD COLUMN IF NOT EXISTS catch_up_since timestamp with time zone;
ALTER TABLE outbox_channel ADD COLUMN IF NOT EXISTS catch_up_by varchar(255);
ALTER TABLE outbox_channel ADD COLUMN IF NOT EXISTS catch_up_options character large object;

INSERT INTO outbox_schema (version) SELECT 11 FROM outbox_schema HAVING MAX(version) = 10;
