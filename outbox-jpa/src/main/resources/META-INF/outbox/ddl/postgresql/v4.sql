-- EE Outbox, PostgreSQL 15 and later, schema version 4. Running nodes keep working with it.
-- Run it once after v3.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- The history's two B-trees slow down every settlement. A partition now has one BRIN index while it is open, and the relay
-- builds the B-trees when it has closed, also for the partitions that exist now. The steps of this statement:
-- 1. The default partition never closes, so it is detached for a moment and keeps its own B-trees.
-- 2. New partitions inherit the BRIN index. It has Bloom filters, because delayed and replayed events have old ids. It also
--    replaces the one on published_at alone, which the planner would often choose for a look-up.
-- 3. The partitions that were created ahead of time get it now, and so does the open one if that is quick.
-- It is one statement so that it is atomic, and one line in plain quotes so that migration tools do not split it.
DO 'DECLARE p regclass; BEGIN LOCK TABLE outbox_published IN ACCESS EXCLUSIVE MODE; IF to_regclass(''outbox_published_lookup'') IS NULL THEN ALTER TABLE outbox_published DETACH PARTITION outbox_published_default; DROP INDEX IF EXISTS outbox_published_at, outbox_published_id, outbox_published_aggregate; ALTER TABLE outbox_published ATTACH PARTITION outbox_published_default DEFAULT; CREATE INDEX outbox_published_lookup ON ONLY outbox_published USING brin (published_at, id uuid_bloom_ops (n_distinct_per_range = 400), aggregateid text_bloom_ops (n_distinct_per_range = 400)) WITH (pages_per_range = 16); FOR p IN SELECT inhrelid FROM pg_inherits WHERE inhparent = to_regclass(''outbox_published'') AND inhrelid <> to_regclass(''outbox_published_default'') AND pg_relation_size(inhrelid) < 32000000 LOOP EXECUTE ''CREATE INDEX ON '' || p || '' USING brin (published_at, id uuid_bloom_ops (n_distinct_per_range = 400), aggregateid text_bloom_ops (n_distinct_per_range = 400)) WITH (pages_per_range = 16)''; END LOOP; END IF; END';

INSERT INTO outbox_schema (version) VALUES (4);
