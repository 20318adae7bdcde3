-- EE Outbox, PostgreSQL 15 and later: what each part of the outbox needs, and no more. Run it as the owner of the tables,
-- with CREATEROLE the first time, after v1.sql, v2.sql and every later script; it can be run again. Then give each role to the users that play it:
--   GRANT outbox_application, outbox_relay TO shop;

-- Roles belong to all databases of a server, so another one may have them already.
DO $$ BEGIN
  IF to_regrole('outbox_application') IS NULL THEN CREATE ROLE outbox_application NOLOGIN; END IF;
  IF to_regrole('outbox_relay') IS NULL THEN CREATE ROLE outbox_relay NOLOGIN; END IF;
  IF to_regrole('outbox_operator') IS NULL THEN CREATE ROLE outbox_operator NOLOGIN; END IF;
  IF to_regrole('outbox_eraser') IS NULL THEN CREATE ROLE outbox_eraser NOLOGIN; END IF;
END $$;

GRANT SELECT ON outbox_schema, outbox_channel TO outbox_application, outbox_relay, outbox_operator;

-- Who fires events, and consumes them.
GRANT INSERT ON outbox_event, outbox_waiting, outbox_inbox TO outbox_application;
GRANT USAGE ON SEQUENCE outbox_position TO outbox_application;
GRANT SELECT, INSERT, UPDATE ON outbox_aggregate, outbox_inbox_sequence TO outbox_application;

-- Cancels scheduled events. Cannot read payloads, headers or errors.
GRANT SELECT (id, channel, shard, aggregatetype, aggregateid, type, position, reason, available_at) ON outbox_waiting TO outbox_application;
GRANT DELETE ON outbox_waiting TO outbox_application;

-- Who publishes them, and removes what is past its retention.
GRANT INSERT, UPDATE ON outbox_channel TO outbox_relay;
GRANT UPDATE ON outbox_schema TO outbox_relay;
GRANT SELECT, INSERT, UPDATE ON outbox_shard TO outbox_relay;
GRANT SELECT, INSERT, DELETE ON outbox_event, outbox_blocked TO outbox_relay;
GRANT SELECT, INSERT ON outbox_quarantine TO outbox_relay;
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_waiting TO outbox_relay;
GRANT SELECT, DELETE ON outbox_audit, outbox_inbox TO outbox_relay;
GRANT SELECT, UPDATE, DELETE ON outbox_aggregate, outbox_inbox_sequence TO outbox_relay;

-- Parks a consumer's failed events.
GRANT INSERT ON outbox_aggregate TO outbox_relay;
GRANT USAGE ON SEQUENCE outbox_position TO outbox_relay;

-- Locks a local event while it parks a copy, which needs the privilege to update some column.
GRANT UPDATE (format) ON outbox_event TO outbox_relay;

-- The same where an external reader publishes (outbox.relay=external): how far it can have come, and the note of a gap.
GRANT SELECT ON SEQUENCE outbox_position TO outbox_relay;
GRANT INSERT ON outbox_audit TO outbox_relay;

-- Who decides about what was given up, or never leaves. Nobody here can change or delete what the audit says.
GRANT UPDATE ON outbox_channel TO outbox_operator;
GRANT SELECT, UPDATE ON outbox_shard TO outbox_operator;
GRANT SELECT, INSERT, DELETE ON outbox_event TO outbox_operator;
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_waiting, outbox_quarantine, outbox_blocked TO outbox_operator;
GRANT SELECT ON outbox_inbox, outbox_inbox_sequence TO outbox_operator;
GRANT SELECT, INSERT ON outbox_audit TO outbox_operator;

-- For restart-sequences.
GRANT UPDATE (applied_at) ON outbox_schema TO outbox_operator;

-- Erases an aggregate's data, also from the audit. Grant it in addition to the operator's role.
GRANT SELECT, DELETE ON outbox_aggregate TO outbox_eraser;
GRANT SELECT, DELETE ON outbox_inbox_sequence TO outbox_eraser;
GRANT UPDATE (aggregateid, reason, detail) ON outbox_audit TO outbox_eraser;

-- For reprocess. The first request for a consumer registers its channel.
GRANT INSERT (channel, shards) ON outbox_channel TO outbox_operator;
GRANT INSERT (channel, shard) ON outbox_shard TO outbox_operator;
GRANT SELECT, INSERT, UPDATE ON outbox_consumer TO outbox_relay;
GRANT SELECT ON outbox_consumer TO outbox_operator;

-- For pausing a consumer.
GRANT SELECT, INSERT, UPDATE ON outbox_subscription TO outbox_relay;
GRANT SELECT, UPDATE ON outbox_subscription TO outbox_operator;

-- For detecting events that crash a node, and for reporting those that a release leaves behind.
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_node, outbox_call TO outbox_relay;
GRANT SELECT, INSERT, UPDATE ON outbox_rollout, outbox_served TO outbox_relay;
GRANT SELECT, UPDATE ON outbox_rollout TO outbox_operator;

-- For the nodes' reports in the status.
GRANT SELECT, INSERT, UPDATE, DELETE ON outbox_report TO outbox_relay;
GRANT SELECT, DELETE ON outbox_report TO outbox_operator;
GRANT SELECT ON outbox_node TO outbox_operator;

-- For parking events for the consumers of other nodes.
GRANT SELECT, INSERT, DELETE ON outbox_node_consumer TO outbox_relay;
GRANT SELECT ON outbox_node_consumer TO outbox_operator;

-- For analyzing a table that a backlog has outgrown. Before PostgreSQL 17, only an owner can do that.
DO $$ BEGIN
  IF CAST(current_setting('server_version_num') AS integer) >= 170000 THEN
    GRANT MAINTAIN ON outbox_event, outbox_waiting, outbox_blocked, outbox_quarantine TO outbox_relay;
    GRANT MAINTAIN ON outbox_aggregate, outbox_inbox_sequence, outbox_audit TO outbox_relay;
  END IF;
END $$;

-- The history. Once it has been handed over to the relay's role, only that role's members can grant on it. Its
-- privileges survive the handover, so a refused GRANT is an error only if the last block finds one missing.
DO $$ BEGIN
  GRANT SELECT, INSERT ON outbox_published TO outbox_relay;
  GRANT SELECT ON outbox_published TO outbox_operator;
  GRANT DELETE ON outbox_published TO outbox_eraser;
EXCEPTION WHEN insufficient_privilege THEN NULL;
END $$;

DO $$ BEGIN
  GRANT SELECT, DELETE ON outbox_published_default TO outbox_relay;
EXCEPTION WHEN insufficient_privilege THEN NULL;
END $$;

DO $$ DECLARE missing record; BEGIN
  SELECT grantee, privilege, relation, CAST(relowner AS regrole) AS owner INTO missing
  FROM (VALUES ('outbox_relay', 'SELECT', 'outbox_published'),
               ('outbox_relay', 'INSERT', 'outbox_published'),
               ('outbox_operator', 'SELECT', 'outbox_published'),
               ('outbox_eraser', 'DELETE', 'outbox_published'),
               ('outbox_relay', 'SELECT', 'outbox_published_default'),
               ('outbox_relay', 'DELETE', 'outbox_published_default')) AS needed (grantee, privilege, relation)
  JOIN pg_class ON oid = to_regclass(relation)
  WHERE NOT has_table_privilege(to_regrole(grantee), oid, privilege);
  IF FOUND THEN
    RAISE insufficient_privilege USING MESSAGE = format(
      '%s lacks %s on %s, which the user %I does not own. Have an administrator run this, and then run the script again: GRANT %s TO %I',
      missing.grantee, missing.privilege, missing.relation, current_user, missing.owner, current_user);
  END IF;
END $$;
