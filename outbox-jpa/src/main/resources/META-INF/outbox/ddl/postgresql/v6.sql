-- EE Outbox, PostgreSQL 15 and later, schema version 6. Only adds to version 5, so running nodes keep working.
-- Run it once after v5.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- The consumers that relays can call for an event in these tables, and when a relay last said so.
CREATE TABLE outbox_consumer (
  channel    varchar(100) NOT NULL,
  consumer   varchar(255) NOT NULL,
  idempotent boolean NOT NULL,
  seen_at    timestamp with time zone NOT NULL,
  CONSTRAINT outbox_consumer_pk PRIMARY KEY (channel, consumer)
);

-- For an action on a parked copy: the id of the event that was received.
ALTER TABLE outbox_audit ADD COLUMN origin_id varchar(255);

CREATE INDEX outbox_audit_origin_id ON outbox_audit (origin_id);

-- The stack trace that belongs to the error. These come late, because relays wait for their locks.
ALTER TABLE outbox_waiting ADD COLUMN stack_trace text;

ALTER TABLE outbox_quarantine ADD COLUMN stack_trace text;

INSERT INTO outbox_schema (version) VALUES (6);
