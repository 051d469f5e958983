#!/bin/sh
# systemd runs this before MariaDB. After a crash, a server finds commits in its log that no replica
# has acknowledged. If it is still the primary, it keeps them, since replicas may have them. If
# another server has taken its place, it drops them, to follow that one.
set -eu
cd "$(dirname "$0")"
. ./servers.sh
role=SLAVE
led=/var/lib/mysql/primary_server
if [ -d $led ] && [ ! -e /var/lib/mysql/master.info ] && [ -z "$(primary)" ]; then
  [ -e alone ] || is_followed || fail "No other server says whether this one is the primary."
  role=MASTER
fi
echo "MYSQLD_OPTS=--init-rpl-role=$role" > /run/mariadb-role
