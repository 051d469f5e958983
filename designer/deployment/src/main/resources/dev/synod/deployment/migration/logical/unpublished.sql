-- Prints the tables whose changes this server does not send, since they were made after the copy began.
SELECT name FROM (:tables) t
WHERE NOT shared AND id NOT IN (
  SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid
  WHERE pubname = 'synod_move');
