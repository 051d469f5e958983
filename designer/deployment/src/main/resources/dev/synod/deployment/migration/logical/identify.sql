-- Lets the log have the whole row where no key identifies it.
\i patiently.sql
\set unidentified `cat unidentified.sql`
SELECT format('CALL pg_temp.patiently(%L)', command) FROM (:unidentified) u (command) \gexec
