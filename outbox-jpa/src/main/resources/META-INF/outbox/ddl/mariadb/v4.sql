-- EE Outbox, MariaDB 10.11 and later, schema version 4. Running nodes keep working with it.
-- Run it once after v3.sql, as the owner of the schema. A statement ends with a semicolon at the end of a line.

-- Version 4 changes PostgreSQL's indexes only. All databases share the version numbers.
INSERT INTO outbox_schema (version) VALUES (4);
