-- EE Outbox, MariaDB 10.11 and later, schema version 9. Only adds to version 8, so running nodes keep working.
-- Run it once after v8.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- What each run of a node knows, for the status and for warnings. Delivery does not read it. A node has one row with an
-- empty consumer and a destination for each channel that it relays, and one row with a reception for each consumer.
-- It renews them about every 15 seconds, and sets stopped at a clean stop. node is its id in outbox_node, if it has one.
CREATE TABLE outbox_report (
  node              uuid NOT NULL,
  channel           varchar(100) NOT NULL,
  consumer          varchar(255) NOT NULL,
  node_name         varchar(255) NOT NULL,
  started_at        datetime(6) NOT NULL,
  seen_at           datetime(6) NOT NULL,
  stopped           boolean NOT NULL,
  destination       varchar(255),
  reception         varchar(30),
  lag_records       bigint,
  lag_seconds       bigint,
  retry_seconds     bigint,
  call_method       varchar(255),
  call_seconds      bigint,
  call_expected     boolean,
  stopping_calls    integer,
  busiest           boolean,
  diverted          boolean,
  failure_class     varchar(255),
  failure_sql_state varchar(5),
  CONSTRAINT outbox_report_pk PRIMARY KEY (node, channel, consumer)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

INSERT INTO outbox_schema (version) VALUES (9);
