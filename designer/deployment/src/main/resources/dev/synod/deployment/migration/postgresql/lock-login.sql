-- The role stays, since it may own extensions. Nobody can log in with it any more.
SELECT 'ALTER ROLE synod_move NOLOGIN PASSWORD NULL' || CASE WHEN rolsuper THEN ' NOSUPERUSER' ELSE '' END
FROM pg_roles WHERE rolname = 'synod_move' \gexec
