-- Says whom this server follows while it is a standby: the one that the variable from names, old or
-- first; or, with from=primary, whichever of the designed servers leads.
\set ON_ERROR_STOP on
SELECT :'from' = 'primary' AS designed \gset
\if :designed
  ALTER SYSTEM RESET primary_conninfo;
\else
  \set name address_ :from
  \getenv address :name
  \getenv password MOVE_PASSWORD
  SELECT format('ALTER SYSTEM SET primary_conninfo = %L',
    format('%s user=synod_move password=%s', :'address', :'password')) \gexec
\endif
SELECT pg_reload_conf() AS reloaded \gset
