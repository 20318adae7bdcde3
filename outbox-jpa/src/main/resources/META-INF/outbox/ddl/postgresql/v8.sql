-- EE Outbox, PostgreSQL 15 and later, schema version 8. Only adds to version 7, so running nodes keep working.
-- Run it once after v7.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- The event types that each local consumer takes, with * for any. Nodes that have the consumer write the remedy, when the
-- newest of them started, and when one last ran. A node without it writes missed_until when it delivers such an event
-- after expected_from, and in replaces the name of a consumer of its own that the newer nodes lack.
CREATE TABLE outbox_rollout (
  channel       varchar(100) NOT NULL,
  consumer      varchar(255) NOT NULL,
  type          varchar(255) NOT NULL,
  remedy        varchar(30) NOT NULL,
  started_at    timestamp with time zone NOT NULL,
  seen_at       timestamp with time zone NOT NULL,
  expected_from timestamp with time zone NOT NULL,
  missed_until  timestamp with time zone,
  replaces      varchar(255),
  CONSTRAINT outbox_rollout_pk PRIMARY KEY (channel, consumer, type)
);

-- Until when a channel counts as having a relay. Running relays renew their channels' rows.
CREATE TABLE outbox_served (
  channel     varchar(100) NOT NULL,
  valid_until timestamp with time zone NOT NULL,
  CONSTRAINT outbox_served_pk PRIMARY KEY (channel)
);

-- One row for each run of a node with consumers. The node renews it while it runs, and deletes it at a clean stop.
CREATE TABLE outbox_node (
  id        uuid NOT NULL,
  consumers text NOT NULL,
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
