-- From now on the database answers reads, and refuses writes.
ALTER DATABASE :"database" SET default_transaction_read_only = on;
\i end-sessions.sql
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_prepared_xacts WHERE database = current_database()) THEN
    RAISE 'found prepared transactions, expected none: commit them or roll them back';
  END IF;
END $$;
