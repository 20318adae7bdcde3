-- EE Outbox, MariaDB 10.11 and later, schema version 10. Only adds to version 9, so running nodes keep working.
-- Run it after v9.sql, as the owner of the schema. It can be repeated. A statement ends with a semicolon at the end of a line.

-- The consumers of each run of a node, written once at its start. The node's row in outbox_node shows whether it runs.
-- Nodes with the same channel and reader_group divide that channel's events between them. If both have shares_copies,
-- each parks a copy for the consumers that only the other has. methods and types have one URL-encoded item on each line.
-- A type is followed by a slash and a subtype, either of which is empty if the consumer takes any.
CREATE TABLE IF NOT EXISTS outbox_node_consumer (
  node          uuid NOT NULL,
  channel       varchar(100) NOT NULL,
  consumer      varchar(255) NOT NULL,
  application   varchar(255) NOT NULL,
  described_at  datetime(6) NOT NULL,
  reader_group  varchar(36) NOT NULL,
  shares_copies boolean NOT NULL,
  idempotent    boolean NOT NULL,
  rejects_gaps  boolean NOT NULL,
  methods       longtext NOT NULL,
  types         longtext NOT NULL,
  CONSTRAINT outbox_node_consumer_pk PRIMARY KEY (node, channel, consumer)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;

-- For the status: what has lately limited a consumer's throughput on the node, and how many of its consumer group's
-- partitions the node holds. The partitions are null around a rebalance, and if the connector does not report them.
ALTER TABLE outbox_report ADD COLUMN IF NOT EXISTS bottleneck varchar(30), ADD COLUMN IF NOT EXISTS partitions_held integer, ADD COLUMN IF NOT EXISTS partitions_total integer;

INSERT INTO outbox_schema (version) SELECT 10 FROM outbox_schema HAVING MAX(version) = 9;
