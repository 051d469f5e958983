-- The function for triggers that refuse writes. Replication does not fire them.
\i patiently.sql
CREATE SCHEMA IF NOT EXISTS synod_move;
CREATE OR REPLACE FUNCTION synod_move.refuse() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE read_only_sql_transaction USING MESSAGE = 'another server takes the writes of these rows';
END $$;
