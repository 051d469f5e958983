#!/bin/sh
# Starts this machine's server with the data of a backup, in place of its own.
#
#   sh restore.sh FILE
set -eu
cd "$(dirname "$0")"
data=/var/lib/redis/appendonlydir
if sh cli.sh ROLE | grep -qx slave; then
  echo "this server is a replica, which copies its primary's data: restore them there" >&2
  exit 1
fi
systemctl stop redis-server
rm -rf "$data"
install -d -o redis -g redis -m 750 "$data"
install -o redis -g redis -m 640 "$1" "$data/backup.rdb"
echo "file backup.rdb seq 1 type b" > manifest
install -o redis -g redis -m 640 manifest "$data/appendonly.aof.manifest"
systemctl start redis-server
