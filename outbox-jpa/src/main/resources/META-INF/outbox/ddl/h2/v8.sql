-- EE Outbox, H2 2.2 and later, schema version 8. Only adds to version 7, so running nodes keep working.
-- Run it once after v7.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- One row for each run of a node with consumers. The node renews it while it runs, and deletes it at a clean stop.
CREATE TABLE outbox_node (
  id        uuid NOT NULL,
  consumers character large object NOT NULL,
  seen_at   timestamp with time zone NOT NULL,
  CONSTRAINT outbox_node_pk PRIMARY KEY (id)
);

-- The calls in progress, which are recorded only after an unclean stop. call_key is a hash of the channel, the consumer
-- and the event. crashes counts the earlier recorded calls with that key that never ended.
CREATE TABLE outbox_call (
  call_key   uuid NOT NULL,
  node       uuid NOT NULL,
  crashes    integer NOT NULL,
  started_at timestamp with time zone NOT NULL,
  CONSTRAINT outbox_call_pk PRIMARY KEY (call_key)
);

INSERT INTO outbox_schema (version) VALUES (8);
