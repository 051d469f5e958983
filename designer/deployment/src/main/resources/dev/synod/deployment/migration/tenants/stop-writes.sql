-- Refuses writes of the tenants that move. Making a trigger waits for those who write its table.
\i refuse.sql
SELECT format('CALL pg_temp.patiently(%L)', format(
  'CREATE OR REPLACE TRIGGER %I BEFORE INSERT OR UPDATE ON %s FOR EACH ROW WHEN (NEW.%s)
     EXECUTE FUNCTION synod_move.refuse();
   CREATE OR REPLACE TRIGGER %I BEFORE UPDATE OR DELETE ON %2$s FOR EACH ROW WHEN (OLD.%3$s)
     EXECUTE FUNCTION synod_move.refuse()',
  :'fence' || '_new', name, filter, :'fence' || '_old'))
FROM (:tables) t WHERE NOT shared \gexec
