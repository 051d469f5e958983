-- Refuses the writes that the old server would not get from this one: those of shared tables and of
-- other tenants.
\i refuse.sql
SELECT format(
  'CREATE OR REPLACE TRIGGER %I BEFORE INSERT OR UPDATE %s ON %s FOR EACH ROW WHEN (%s)
     EXECUTE FUNCTION synod_move.refuse()',
  :'fence' || '_others', CASE WHEN shared THEN 'OR DELETE' END, name,
  CASE WHEN shared THEN 'true' ELSE format('(NEW.%s) IS NOT TRUE', filter) END)
FROM (:tables) t \gexec
