-- A statement that waits for a lock makes all others wait behind it. This runs one that gives up
-- after half a second, and tries again.
CREATE OR REPLACE PROCEDURE pg_temp.patiently(command text) LANGUAGE plpgsql
SET lock_timeout = '500ms' AS $$
BEGIN
  FOR try IN 1..30 LOOP
    BEGIN
      EXECUTE command;
      RETURN;
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
      PERFORM pg_sleep(0.5);
    END;
  END LOOP;
  RAISE 'found a long transaction in the way, expected none: %', command;
END $$;
