-- Prints the tables that have rows of the tenants that move.
SELECT format('SELECT %L FROM ONLY %s WHERE %s LIMIT 1', name, name, filter)
FROM (:tables) t WHERE NOT shared \gexec
