-- Prints what logical replication would leave behind or fail on, and what to do about it.
SELECT 'this server is a standby: write the address of its primary into present.yaml'
WHERE pg_is_in_recovery();
SELECT format('table %s is unlogged, so its rows stay behind: ALTER TABLE ... SET LOGGED', oid::regclass)
FROM pg_class WHERE relkind = 'r' AND relpersistence = 'u';
SELECT format('materialized view %s arrives empty: refresh it before the writes stop', oid::regclass)
FROM pg_class WHERE relkind = 'm';
SELECT 'large objects stay behind: move their content into columns of type bytea'
WHERE EXISTS (SELECT FROM pg_largeobject_metadata);
SELECT format('the rows in the tables of extension %I stay behind: see its manual', extname)
FROM pg_extension WHERE extconfig IS NOT NULL;
SELECT format('slot %I stays behind: who reads it has to begin again on the new server', slot_name)
FROM pg_replication_slots WHERE database = current_database() AND slot_name <> 'synod_move';
SELECT format('subscription %I stays behind: disable it before the writes stop, and make it again on the new server', subname)
FROM pg_subscription JOIN pg_database d ON d.oid = subdbid
WHERE datname = current_database() AND subname <> 'synod_move' AND subenabled;
SELECT 'fewer than 4 replication slots are free: raise max_replication_slots, and restart'
WHERE current_setting('max_replication_slots')::int < 4 + (SELECT count(*) FROM pg_replication_slots);
SELECT format('role %s could write after the writes are stopped: reset its %s', setrole::regrole, setting)
FROM pg_db_role_setting, unnest(setconfig) AS setting
WHERE setting ~* '^default_transaction_read_only=(off|f|n|0)' AND setrole <> 0
  AND setrole <> 'synod_move'::regrole;
SELECT format('role %I has a password in MD5, which the new servers refuse: set it there after the schema is copied', rolname)
FROM pg_authid WHERE rolcanlogin AND rolpassword LIKE 'md5%';
SELECT format('table %s has no key, and its column %I cannot be compared: add a primary key', name, attname)
FROM (:tables) t JOIN pg_attribute ON attrelid = id AND attnum > 0
WHERE atttypid = ANY ('{json, json[], xml, point, polygon, box, path, circle, line, lseg}'::regtype[])
  AND NOT EXISTS (
    SELECT FROM pg_index WHERE indrelid = id AND indimmediate AND (indisprimary OR indisreplident));
