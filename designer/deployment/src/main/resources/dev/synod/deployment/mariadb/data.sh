#!/bin/sh
# What back-up.sh, restore.sh and clone.sh run on a server: sh data.sh COMMAND
set -eu
umask 077
data=/var/lib/mysql

# Begins another file of the binary log, and prints the names of those before it, and when each
# began: if a server gets other data, it gives the same names again.
logs() {
  for file in $(@service@ -Ne "FLUSH BINARY LOGS; SHOW BINARY LOGS" | cut -f 1 | sed '$d'); do
    echo "$file" $(od -An -t u4 -j 4 -N 4 "$data/$file")
  done
}

# Prints files of the binary log.
send_logs() {
  tar -C $data -cf - "$@"
}

# Applies what the binary log that it reads has since the data that were loaded, until a time in UTC.
apply_logs() {
  until=${1:-}
  export TZ=UTC
  folder=$(mktemp -d)
  tar -C "$folder" -xf -
  changes "$folder"/binlog.* > "$folder/changes"
  @service@ < "$folder/changes"
  rm -r "$folder"
}

# Succeeds if this server has data, and is a replica that hears the primary.
follows() {
  [ -d $data/primary_server ] || exit 1
  for try in 1 2 3 4 5 6; do
    ! hears 2> /dev/null || exit 0
    sleep 3
  done
  exit 1
}

