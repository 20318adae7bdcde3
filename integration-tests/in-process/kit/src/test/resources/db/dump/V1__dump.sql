-- As mysqldump --databases writes it.
USE shop;
DROP TABLE IF EXISTS customer;
CREATE TABLE customer (name varchar(20));
