\i leads.sql
\i patiently.sql
SELECT format('CALL pg_temp.patiently(%L)', format('DROP TRIGGER %I ON %s', tgname, tgrelid::regclass))
FROM pg_trigger WHERE tgname IN (:'fence' || '_new', :'fence' || '_old') \gexec
