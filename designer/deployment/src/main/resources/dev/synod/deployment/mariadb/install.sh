#!/bin/sh
# Puts the files of this folder where Debian's services read them.
set -eu
cd "$(dirname "$0")"
memory=$(awk '/MemTotal/ {print int($2 / 2048)}' /proc/meminfo)
install -d -o mysql -g mysql -m 700 /etc/mysql/tls
install -o mysql -g mysql -m 400 -t /etc/mysql/tls ca.crt server.crt server.key
cat synod.cnf - > /etc/mysql/@service@.conf.d/zz-synod.cnf <<END

# Of this server only.
server_id = $(hostname | sed 's/.*-//')
innodb_buffer_pool_size = ${memory}M
END
