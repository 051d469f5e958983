# From whom a server takes changes, and whether it hears that server, waits for it, or stopped.
link() {
  sql "$1" "SELECT IFNULL(MAX(CONCAT(Master_Host, CASE Slave_IO_Running
      WHEN 'Yes' THEN ' hears' WHEN 'No' THEN ' stopped' ELSE ' waits' END)), 'nobody')
    FROM information_schema.SLAVE_STATUS"
}

follow() {
  sql "$1" "STOP SLAVE;
    CHANGE MASTER TO MASTER_HOST = '$2', MASTER_USER = 'replicator',
      MASTER_PASSWORD = '$REPLICATION_PASSWORD', MASTER_SSL_CA = '/etc/mysql/tls/ca.crt',
      MASTER_CONNECT_RETRY = 5, MASTER_USE_GTID = slave_pos, MASTER_DEMOTE_TO_SLAVE = 1;
    START SLAVE"
  echo "$1 follows $2"
}

# Lets a replica take no more changes, and prints up to where it has them.
received() {
  sql "$1" "STOP SLAVE IO_THREAD;
    START SLAVE SQL_THREAD;
    SELECT IFNULL(MAX(Gtid_IO_Pos), @@gtid_current_pos) FROM information_schema.SLAVE_STATUS"
}

# Whether one position is behind another.
is_behind() {
  [ "${1##*-}" -lt "${2##*-}" ]
}

# Whether a replica applies what it receives.
applies() {
  [ "$(sql "$1" "SELECT Slave_SQL_Running = 'Yes' AND Seconds_Behind_Master < 5
    FROM information_schema.SLAVE_STATUS")" = 1 ]
}

# Joins this server to the primary. Before it started, start.sh has found out that it has
# nothing that others lack.
join() {
  follow "$me" "$1"
}
