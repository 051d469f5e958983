\i patiently.sql
SELECT format('ALTER TABLE %s DROP CONSTRAINT IF EXISTS synod_bound', name) AS command FROM moved \gset
CALL pg_temp.patiently(:'command');
