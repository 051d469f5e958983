-- The users and the database. Run it again after a change of passwords.
\set ON_ERROR_STOP on
\getenv service SERVICE_PASSWORD
\getenv replicator REPLICATION_PASSWORD
-- Perhaps there is no standby yet that a commit could wait for.
SET synchronous_commit = local;
SELECT 'CREATE ROLE service LOGIN' WHERE to_regrole('service') IS NULL \gexec
SELECT 'CREATE ROLE replicator LOGIN REPLICATION' WHERE to_regrole('replicator') IS NULL \gexec
ALTER ROLE service PASSWORD :'service';
ALTER ROLE replicator PASSWORD :'replicator';
SELECT 'CREATE DATABASE "@database@" OWNER service'
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = '@database@') \gexec

-- For the scripts of this folder.
GRANT pg_monitor TO replicator;
GRANT EXECUTE ON FUNCTION pg_switch_wal TO replicator;
