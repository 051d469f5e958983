SELECT CASE WHEN count(*) > 0 THEN 'writes are refused' ELSE 'writes are allowed' END
FROM pg_db_role_setting
WHERE setdatabase = (SELECT oid FROM pg_database WHERE datname = current_database()) AND setrole = 0
  AND 'default_transaction_read_only=on' = ANY (setconfig);
