clone=/var/lib/mysql-files/clone

# Prints all data of this server.
send() {
  rm -rf $clone
  mysql -e "CLONE LOCAL DATA DIRECTORY = '$clone'"
  tar -C $clone -czf - .
  rm -rf $clone
}

# Starts this server with the data that it reads.
load() {
  systemctl stop 'mysql*'
  find $data -mindepth 1 -delete
  tar -C $data -xzf -
  chown -R mysql:mysql $data
  systemctl start mysql
  # Whom the other server follows stands in its data, but the log for that does not.
  mysql -e "RESET REPLICA ALL"
}

# Prints the statements of a binary log. The server skips those that it has.
changes() {
  mysqlbinlog ${until:+"--stop-datetime=$until"} "$@"
}

hears() {
  [ "$(mysql -Ne "SELECT SERVICE_STATE FROM performance_schema.replication_connection_status")" \
    = ON ]
}

"$@"
