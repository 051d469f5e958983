#!/bin/sh
# Makes this server the primary of its partition again if it is the first one there, has been away,
# and has all data by now. Otherwise a zone might come to have most primaries, and its loss would
# stop the cluster.
cli() {
  redis-cli --no-auth-warning --user admin --tls \
    --cacert /etc/redis/ca.crt --cert /etc/redis/server.crt --key /etc/redis/server.key "$@"
}
grep -q "^$(hostname) " /etc/redis/partitions || exit 0
while sleep 10; do
  if cli INFO replication | grep -q master_link_status:up; then
    cli CLUSTER FAILOVER
  fi
done
