#!/bin/sh
# Starts Redis on this machine, with settings, certificates and passwords of this folder. A file
# whose name ends with that of the machine has more settings.
#
#   sh start.sh redis-server redis.conf [ANOTHER_SETTING]
set -eu
cd "$(dirname "$0")"
systemctl stop "$1"
install -o redis -g redis -m 640 ca.crt server.crt server.key /etc/redis

# The server loads all data before it is ready. When it writes a new file of them, it needs more
# memory for a while; Linux grants that from the machine's next start on.
mkdir -p "/etc/systemd/system/$1.service.d"
echo "[Service]
TimeoutStartSec=infinity" > "/etc/systemd/system/$1.service.d/start.conf"
echo "vm.overcommit_memory = 1" > /etc/sysctl.d/redis.conf

set -a
. ./passwords
HOSTNAME=$(hostname)
ID=$(hostname | sha1sum | cut -c 1-40)
MEMORY=$(awk '$1 == "MemTotal:" { print int($2 * 0.7) }' /proc/meminfo)
{
  envsubst < "$2"
  if [ -f "$2.$HOSTNAME" ]; then
    cat "$2.$HOSTNAME"
  fi
  echo "${3:-}"
} > "/etc/redis/$2"
systemctl daemon-reload
systemctl start "$1"
while sh cli.sh INFO replication | grep -q master_link_status:down; do
  sleep 1
done
