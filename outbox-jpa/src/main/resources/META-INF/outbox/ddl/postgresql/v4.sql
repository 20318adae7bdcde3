-- EE Outbox, PostgreSQL 15 and later, schema version 4. Running nodes keep working with it.
-- Run it once after v3.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

INSERT INTO outbox_schema (version) VALUES (4);
