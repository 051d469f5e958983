#!/bin/sh
# systemd runs this before PostgreSQL. If another server has been promoted, a former primary comes
# back as a standby: two primaries would accept different writes.
set -eu
signal=/var/lib/postgresql/@version@/main/standby.signal
if [ ! -f $signal ] && primary=$(psql service=primary -Atc 'SHOW cluster_name' 2> /dev/null); then
  echo "$primary is the primary. If this server cannot follow it, type: sh follow.sh"
  runuser -u postgres -- touch $signal
fi
