-- EE Outbox, MySQL 8.4 and later, schema version 8. Only adds to version 7, so running nodes keep working.
-- Run it once after v7.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- One row for each run of a node with consumers. The node renews it while it runs, and deletes it at a clean stop.
CREATE TABLE outbox_node (
  id        binary(16) NOT NULL,
  consumers longtext NOT NULL,
  seen_at   datetime(6) NOT NULL,
  CONSTRAINT outbox_node_pk PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin;

-- The calls in progress, which are recorded only after an unclean stop. call_key is a hash of the channel, the consumer
-- and the event. crashes counts the earlier recorded calls with that key that never ended.
CREATE TABLE outbox_call (
  call_key   binary(16) NOT NULL,
  node       binary(16) NOT NULL,
  crashes    integer NOT NULL,
  started_at datetime(6) NOT NULL,
  CONSTRAINT outbox_call_pk PRIMARY KEY (call_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin;

INSERT INTO outbox_schema (version) VALUES (8);
