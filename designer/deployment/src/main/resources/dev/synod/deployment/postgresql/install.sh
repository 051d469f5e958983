#!/bin/sh
# Puts the files of this folder where Debian's services read them.
set -eu
cd "$(dirname "$0")"
. ./passwords
memory=$(awk '/MemTotal/ {print int($2 / 4096)}' /proc/meminfo)MB

# For psql service=primary, which reaches the primary from any server.
install -o postgres -m 400 -t /etc/postgresql server.key
install -m 444 -t /etc/postgresql ca.crt server.crt
install -m 444 -t /etc/postgresql-common pg_service.conf
install -o postgres -m 600 /dev/stdin /etc/postgresql/passwords <<END
*:*:*:replicator:$REPLICATION_PASSWORD
*:*:*:service:$SERVICE_PASSWORD
END

# Each server keeps the log of two days for back-up.sh.
echo 'd /var/lib/postgresql/archive 700 postgres postgres m:2d' > /etc/tmpfiles.d/synod.conf
systemd-tmpfiles --create synod.conf
