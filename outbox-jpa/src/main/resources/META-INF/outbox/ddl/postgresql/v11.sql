-- EE Outbox, PostgreSQL 15 and later, schema version 11. Only adds to version 10, so running nodes keep working.
-- Run it after v10.sql, as the owner of the schema. It can be repeated. A statement ends with a semicolon at the end of a line.
-- The semicolons within a block therefore begin their lines. If the relay's role owns the history, the user must be its member.

-- ANALYZE copies samples of each column to pg_stats, where they outlast erasure and retention. No plan needs these.
ALTER TABLE outbox_event ALTER payload SET STATISTICS 0, ALTER headers SET STATISTICS 0;
ALTER TABLE outbox_waiting ALTER payload SET STATISTICS 0, ALTER headers SET STATISTICS 0, ALTER error SET STATISTICS 0, ALTER stack_trace SET STATISTICS 0;
ALTER TABLE outbox_quarantine ALTER payload SET STATISTICS 0, ALTER headers SET STATISTICS 0, ALTER error SET STATISTICS 0, ALTER stack_trace SET STATISTICS 0;
ALTER TABLE outbox_audit ALTER reason SET STATISTICS 0, ALTER detail SET STATISTICS 0;
ALTER TABLE ONLY outbox_published ALTER payload SET STATISTICS 0, ALTER headers SET STATISTICS 0;

-- The same for the history's partitions, and for a detached one. A relay does it for those that only its user owns.
DO 'DECLARE history regclass
; BEGIN
  FOR history IN SELECT oid FROM pg_class WHERE pg_has_role(relowner, ''USAGE'') AND (oid = to_regclass(''outbox_published_before'')
      OR oid IN (SELECT inhrelid FROM pg_inherits WHERE inhparent = to_regclass(''outbox_published''))) LOOP
    EXECUTE format(''ALTER TABLE ONLY %s ALTER payload SET STATISTICS 0, ALTER headers SET STATISTICS 0'', history)
  ; END LOOP
; END';

-- Locks all tables that the rest of the script alters. Relays use them in any order, so this lets the claims end, and
-- releases its locks and tries again before a deadlock can be detected. A caller that has set lock_timeout retries itself.
--
-- Then clears the existing samples by giving each column the type that it has, which rewrites no row. That resets the column's
-- storage and compression, and fails under a view. So both settings are restored, and each view is a placeholder meanwhile,
-- as in a dump. Nobody sees that, and a failure undoes it. A superuser deletes the samples directly.
DO 'DECLARE
  timeout text := current_setting(''lock_timeout'')
; content name[] := ARRAY[''payload'', ''headers'', ''error'', ''stack_trace'', ''reason'', ''detail'']
; target regclass
; tree oid[]
; columns name[]
; restore text[]
; statement text
; dependent record
; BEGIN
  LOOP
    BEGIN
      LOCK TABLE outbox_shard IN EXCLUSIVE MODE
    ; PERFORM set_config(''lock_timeout'', CASE timeout WHEN ''0'' THEN ''300ms'' ELSE timeout END, true)
    ; LOCK TABLE outbox_published, outbox_audit, outbox_subscription, outbox_channel, outbox_quarantine, outbox_waiting, outbox_event
    ; PERFORM set_config(''lock_timeout'', timeout, true)
    ; EXIT
    ; EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
      IF timeout <> ''0'' THEN RAISE; END IF
    ; PERFORM pg_sleep(1)
    ; END
  ; END LOOP

; FOREACH target IN ARRAY ARRAY[to_regclass(''outbox_event''), to_regclass(''outbox_waiting''), to_regclass(''outbox_quarantine''),
      to_regclass(''outbox_audit''), to_regclass(''outbox_published''), to_regclass(''outbox_published_before'')] LOOP
    tree := ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = target) || CAST(target AS oid)
  ; columns := ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = target AND attname = ANY (content) AND attstattarget = 0)
  ; CONTINUE WHEN NOT EXISTS (SELECT 1 FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
      JOIN pg_stats s ON s.schemaname = n.nspname AND s.tablename = c.relname WHERE c.oid = ANY (tree) AND s.attname = ANY (columns))
  ; IF has_table_privilege(''pg_catalog.pg_statistic'', ''DELETE'') THEN
      DELETE FROM pg_catalog.pg_statistic WHERE (starelid, staattnum) IN
        (SELECT attrelid, attnum FROM pg_attribute WHERE attrelid = ANY (tree) AND attname = ANY (columns))
    ; CONTINUE
    ; END IF
  ; BEGIN
      restore := ARRAY(SELECT format(''ALTER TABLE ONLY %s ALTER %I SET STORAGE %s, ALTER %I SET COMPRESSION %s'',
          CAST(attrelid AS regclass), attname,
          CASE attstorage WHEN ''p'' THEN ''PLAIN'' WHEN ''e'' THEN ''EXTERNAL'' WHEN ''m'' THEN ''MAIN'' ELSE ''EXTENDED'' END, attname,
          CASE attcompression WHEN ''p'' THEN ''pglz'' WHEN ''l'' THEN ''lz4'' ELSE ''DEFAULT'' END)
        FROM pg_attribute WHERE attrelid = ANY (tree) AND attname = ANY (columns) AND (attstorage <> ''x'' OR attcompression <> ''''))
    ; FOR dependent IN SELECT CAST(v.oid AS regclass) AS name, v.reloptions FROM pg_class v WHERE v.relkind = ''v'' AND v.oid IN
          (SELECT r.ev_class FROM pg_rewrite r JOIN pg_depend d ON d.classid = to_regclass(''pg_rewrite'') AND d.objid = r.oid
           JOIN pg_attribute a ON d.refclassid = to_regclass(''pg_class'') AND a.attrelid = d.refobjid AND a.attnum = d.refobjsubid
           WHERE a.attrelid = ANY (tree) AND a.attname = ANY (columns)) LOOP
        restore := restore || format(''CREATE OR REPLACE VIEW %s %s AS %s'', dependent.name,
          ''WITH ('' || array_to_string(dependent.reloptions, '', '') || '')'', pg_get_viewdef(dependent.name))
      ; EXECUTE (SELECT format(''CREATE OR REPLACE VIEW %s AS SELECT %s'', dependent.name,
          string_agg(format(''CAST(NULL AS %s) %s AS %I'', format_type(atttypid, atttypmod),
            ''COLLATE '' || CAST(NULLIF(attcollation, 0) AS regcollation), attname), '', '' ORDER BY attnum))
          FROM pg_attribute WHERE attrelid = dependent.name AND attnum > 0)
      ; END LOOP
    ; EXECUTE (SELECT format(''ALTER TABLE %s %s'', target, string_agg(format(''ALTER %I TYPE %s %s'', attname,
          format_type(atttypid, atttypmod), ''COLLATE '' || CAST(NULLIF(attcollation, 0) AS regcollation)), '', ''))
        FROM pg_attribute WHERE attrelid = target AND attname = ANY (columns))
    ; FOREACH statement IN ARRAY restore LOOP EXECUTE statement; END LOOP
    ; EXCEPTION WHEN feature_not_supported OR syntax_error_or_access_rule_violation THEN
      RAISE WARNING ''pg_stats keeps its samples of %: %. Run this script again as a superuser.'', target, SQLERRM
    ; END
  ; END LOOP
; END';

-- Since when other nodes park copies for the consumer also while it is down, until an operator forgets it.
-- Null if a release without it removes it.
ALTER TABLE outbox_subscription ADD COLUMN IF NOT EXISTS kept_since timestamp with time zone;

-- Set on a consumer's parking channel while a catch-up queues the missed events: since when, by whom, and the options of
-- outboxctl catch-up that select them. Until then, all of the consumer's new events are parked, and none is delivered.
ALTER TABLE outbox_channel ADD COLUMN IF NOT EXISTS catch_up_since timestamp with time zone, ADD COLUMN IF NOT EXISTS catch_up_by varchar(255), ADD COLUMN IF NOT EXISTS catch_up_options text;

INSERT INTO outbox_schema (version) SELECT 11 FROM outbox_schema HAVING MAX(version) = 10;
