-- Waits until the other server has all that was committed here so far on its disk.
SELECT set_config('synod.end', pg_logical_emit_message(true, 'synod', '')::text, false) \gset
SET statement_timeout = '60s';
DO $$
DECLARE
  reached pg_lsn;
BEGIN
  LOOP
    SELECT confirmed_flush_lsn INTO reached FROM pg_replication_slots WHERE slot_name = 'synod_move';
    IF NOT FOUND THEN
      RAISE 'found no slot synod_move, expected that the other server follows this one';
    END IF;
    EXIT WHEN reached >= current_setting('synod.end')::pg_lsn;
    PERFORM pg_sleep(0.02);
  END LOOP;
END $$;
\echo the other server has all changes
