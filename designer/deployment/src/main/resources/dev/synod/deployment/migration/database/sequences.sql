-- Logical replication leaves sequences out. This prints statements that bring those of the other
-- server as far as these are. None goes back.
SELECT format('SELECT FROM (SELECT setval(%L, %s) FROM %s WHERE NOT is_called OR last_value %s %2$s) s;',
  name, last_value, name, CASE WHEN increment_by > 0 THEN '<' ELSE '>' END)
FROM pg_sequences, format('%I.%I', schemaname, sequencename) AS name
WHERE last_value IS NOT NULL;
