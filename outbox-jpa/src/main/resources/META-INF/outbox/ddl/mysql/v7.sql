-- EE Outbox, MySQL 8.4 and later, schema version 7. Only adds to version 6, so running nodes keep working.
-- Run it once after v6.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- The consumers that can be paused, when a node last reported each, and who has paused it.
CREATE TABLE outbox_subscription (
  channel      varchar(100) NOT NULL,
  consumer     varchar(255) NOT NULL,
  is_local     boolean NOT NULL,
  parks        boolean NOT NULL,
  seen_at      datetime(6) NOT NULL,
  paused_since datetime(6),
  paused_by    varchar(255),
  pause_reason longtext,
  CONSTRAINT outbox_subscription_pk PRIMARY KEY (channel, consumer)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin;

-- Whether an operation was carried out or rejected, and the type and sequence of an event that was discarded.
-- They are null in the rows of earlier releases, which have these facts only as sentences in the detail.
ALTER TABLE outbox_audit ADD COLUMN done boolean, ADD COLUMN event_type varchar(255), ADD COLUMN event_sequence bigint;

-- The arguments of a request to reprocess. The entry's event_id is that of the new request.
ALTER TABLE outbox_audit ADD COLUMN reprocess_id varchar(36), ADD COLUMN reprocess_consumer varchar(255);

-- The event types that a consumer takes, one on each line. They hold only while types_seen_at equals seen_at, which
-- a relay also renews if it is of an earlier release, or if the consumer takes any type.
ALTER TABLE outbox_consumer ADD COLUMN types longtext, ADD COLUMN types_seen_at datetime(6);

-- The consumer whose error this is, if it is one consumer's. These come late, because relays wait for their locks.
ALTER TABLE outbox_waiting ADD COLUMN failed_consumer varchar(255);

ALTER TABLE outbox_quarantine ADD COLUMN failed_consumer varchar(255);

INSERT INTO outbox_schema (version) VALUES (7);
