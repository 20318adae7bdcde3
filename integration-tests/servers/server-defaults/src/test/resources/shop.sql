CREATE TABLE coupon (code integer PRIMARY KEY);
CREATE TABLE redemption (event integer);
INSERT INTO coupon VALUES (10);

INSERT INTO account (id, total) VALUES (1, 0), (2, 0), (3, 0), (4, 0), (5, 0);
INSERT INTO purchase (id, account_id) VALUES
  (1, 1), (2, 1), (3, 1), (4, 1), (5, 1), (6, 1), (7, 1), (8, 1), (9, 1), (10, 1),
  (11, 1), (12, 1), (13, 1), (14, 1), (15, 1), (16, 1), (17, 1), (18, 1), (19, 1), (20, 1);

INSERT INTO basket (id, visits) VALUES (1, 0), (2, 0), (11, 0), (12, 0), (13, 0), (14, 0), (15, 0), (16, 0);
INSERT INTO item (basket_id, article) VALUES (2, 200), (11, 311), (11, 411), (12, 312), (14, 314), (15, 315), (16, 316);

INSERT INTO contract (id, version, edits) VALUES
  ('edited', 0, 0), ('optimistic', 0, 0), ('optimistic-increment', 0, 0), ('pessimistic', 0, 0),
  ('pessimistic-increment', 0, 0), ('flushed', 0, 0), ('edited-increment', 0, 0);

INSERT INTO parcel (id, scans, revision) VALUES (100, 0, 0);
INSERT INTO stock (id, quantity) VALUES (1, 0);
INSERT INTO tally (id, total) VALUES ('bulk', 100), ('singleton', 0), ('calls-singleton', 0);
