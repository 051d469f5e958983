-- Sets the variable follows: whether this server takes the changes of the other one.
SELECT count(*) > 0 AS follows FROM pg_subscription
WHERE subname = 'synod_move'
  AND subdbid = (SELECT oid FROM pg_database WHERE datname = current_database()) \gset
