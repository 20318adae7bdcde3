-- EE Outbox, MySQL 8.4 and later, schema version 11. Only adds to version 10, so running nodes keep working.
-- Run it after v10.sql, as the owner of the schema. It can be repeated. A statement ends with a semicolon at the end of a line.

-- Since when other nodes park copies for the consumer also while it is down, until an operator forgets it.
-- Null if a release without it removes it.
-- MySQL has no ADD COLUMN IF NOT EXISTS.
SET @add_columns = IF((SELECT MAX(version) FROM outbox_schema) = 10, 'ALTER TABLE outbox_subscription ADD COLUMN kept_since datetime(6)', 'DO 0');
PREPARE add_columns FROM @add_columns;
EXECUTE add_columns;
DEALLOCATE PREPARE add_columns;

-- Set on a consumer's parking channel while a catch-up queues the missed events: since when, by whom, and the options of
-- outboxctl catch-up that select them. Until then, all of the consumer's new events are parked, and none is delivered.
SET @add_columns = IF((SELECT MAX(version) FROM outbox_schema) = 10, 'ALTER TABLE outbox_channel ADD COLUMN catch_up_since datetime(6), ADD COLUMN catch_up_by varchar(255), ADD COLUMN catch_up_options text', 'DO 0');
PREPARE add_columns FROM @add_columns;
EXECUTE add_columns;
DEALLOCATE PREPARE add_columns;

INSERT INTO outbox_schema (version) SELECT 11 FROM outbox_schema HAVING MAX(version) = 10;
