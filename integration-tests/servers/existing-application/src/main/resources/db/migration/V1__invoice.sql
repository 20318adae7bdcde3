CREATE TABLE invoice (id text PRIMARY KEY, cents bigint NOT NULL, iban text NOT NULL);
