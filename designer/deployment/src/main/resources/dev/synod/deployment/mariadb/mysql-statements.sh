# From whom a server takes changes, and whether it hears that server, waits for it, or stopped.
link() {
  sql "$1" "SELECT IFNULL(MAX(CONCAT(HOST, CASE SERVICE_STATE
      WHEN 'ON' THEN ' hears' WHEN 'OFF' THEN ' stopped' ELSE ' waits' END)), 'nobody')
    FROM performance_schema.replication_connection_configuration
    JOIN performance_schema.replication_connection_status USING (CHANNEL_NAME)
    WHERE HOST <> ''"
}

follow() {
  sql "$1" "STOP REPLICA;
    CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$2', SOURCE_USER = 'replicator',
      SOURCE_PASSWORD = '$REPLICATION_PASSWORD', SOURCE_SSL = 1,
      SOURCE_SSL_CA = '/etc/mysql/tls/ca.crt', SOURCE_SSL_VERIFY_SERVER_CERT = 1,
      SOURCE_CONNECT_RETRY = 5, SOURCE_RETRY_COUNT = 1000000, SOURCE_AUTO_POSITION = 1;
    START REPLICA"
  echo "$1 follows $2"
}

# Lets a replica take no more changes, and prints which it has.
received() {
  sql "$1" "STOP REPLICA IO_THREAD;
    START REPLICA SQL_THREAD;
    SELECT REPLACE(CONCAT_WS(',', NULLIF(@@gtid_executed, ''),
      (SELECT NULLIF(MAX(RECEIVED_TRANSACTION_SET), '')
        FROM performance_schema.replication_connection_status)), '\n', '')"
}

# Whether another server has more changes.
is_behind() {
  [ "$(sql "$me" "SELECT GTID_SUBSET('$1', '$2') AND NOT GTID_SUBSET('$2', '$1')")" = 1 ]
}

# Whether a replica applies what it receives.
applies() {
  [ "$(sql "$1" "SELECT MIN(SERVICE_STATE) FROM performance_schema.replication_applier_status")" \
    = ON ]
}

# Joins this server to the primary. A former primary may have commits that no other server has, and
# cannot drop them: it needs the data of another one.
join() {
  if [ "$link" = nobody ]; then
    echo "$1 is the primary now. Give this server its data: sh clone.sh $me"
    systemctl stop mysql
  else
    follow "$me" "$1"
  fi
}
