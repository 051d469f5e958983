SELECT format('no table has the column %I: correct tenantColumn in present.yaml', :'column')
WHERE NOT EXISTS (SELECT FROM (:tables) t WHERE NOT shared);
SELECT DISTINCT format('table %s refers to rows of tenants, but has no column %I: add it', child.name, :'column')
FROM pg_constraint
JOIN (:tables) child ON child.id = conrelid AND child.shared
JOIN pg_attribute ON attrelid = confrelid AND attname = :'column';
SELECT format('sequence %s has used over half of the values before those of the new server: make it larger', sequence)
FROM (:ranges) r WHERE pg_sequence_last_value(sequence) > start / 2 OR NOT ascending;
