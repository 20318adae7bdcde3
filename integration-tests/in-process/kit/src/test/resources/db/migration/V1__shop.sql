CREATE TABLE invoice (item varchar(20) PRIMARY KEY, CONSTRAINT no_gin CHECK (item <> 'gin'));
CREATE TABLE sales (item varchar(20) PRIMARY KEY, sold integer NOT NULL);
