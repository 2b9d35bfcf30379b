CREATE TABLE wallets (owner text PRIMARY KEY, cents int NOT NULL);
INSERT INTO wallets VALUES ('ann', 500), ('bob', 500);
