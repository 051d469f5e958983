-- A database of today: an identity, a serial key, a table without a key, and one without tenants.
ALTER ROLE postgres PASSWORD 'secret';
CREATE ROLE owner LOGIN PASSWORD 'secret';
CREATE ROLE "Writers";
CREATE ROLE app LOGIN PASSWORD 'secret' IN ROLE "Writers";
ALTER ROLE app SET search_path = public, sales;
CREATE DATABASE "my 'shop' $(x)" OWNER owner;
\connect "my 'shop' $(x)"
SET ROLE owner;
CREATE SCHEMA sales;
CREATE TABLE countries (code text PRIMARY KEY);
CREATE TABLE accounts ("ten ant" text PRIMARY KEY, orders bigint NOT NULL CHECK (orders >= 0));
CREATE TABLE "Or'ders ""; DROP TABLE x; --" (
  id bigint GENERATED ALWAYS AS IDENTITY CONSTRAINT of_orders PRIMARY KEY,
  "ten ant" text NOT NULL REFERENCES accounts,
  number bigint NOT NULL,
  twice bigint GENERATED ALWAYS AS (2 * number) STORED,
  country text REFERENCES countries,
  made timestamptz DEFAULT now());
CREATE INDEX by_number ON "Or'ders ""; DROP TABLE x; --" (number);
CREATE TABLE sales.events (id serial PRIMARY KEY, "ten ant" text, t bigint);
CREATE TABLE sales.tally ("ten ant" text, orders bigint);
GRANT USAGE ON SCHEMA sales TO "Writers";
GRANT SELECT, INSERT, UPDATE ON ALL TABLES IN SCHEMA public, sales TO "Writers";
GRANT USAGE ON SEQUENCE sales.events_id_seq TO "Writers";

INSERT INTO countries VALUES ('de');
INSERT INTO accounts VALUES ('o''b,"x"', 0), ('other', 0);
INSERT INTO sales.tally TABLE accounts;
INSERT INTO "Or'ders ""; DROP TABLE x; --" ("ten ant", number)
SELECT "ten ant", -n FROM accounts, generate_series(1, 5000) n;
INSERT INTO sales.events ("ten ant", t) SELECT "ten ant", 0 FROM accounts;
