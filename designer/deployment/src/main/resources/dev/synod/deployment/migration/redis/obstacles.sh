#!/bin/sh
# Prints why the server of today cannot move. With the word cluster: to Redis Cluster.
set -eu
info=$(sh old.sh INFO)
value() { echo "$info" | tr -d '\r' | sed -n "s/^$1://p"; }
[ "$(value redis_mode)" = standalone ] || echo "it is part of a cluster: Synod has no plan for that"
[ "$(value role)" = master ] || echo "it is a replica: write its primary's address into present.yaml"
value module | sed 's/,.*//; s/name=\(.*\)/the new servers lack its module \1/'
room=$(sh ../cli.sh CONFIG GET maxmemory | tail -n 1)
if [ "${1:-}" = cluster ]; then
  room=$((room * $(wc -l < ../partitions)))
  value 'db[1-9][0-9]*' | sed 's/.*/a database other than 0 has keys, and a cluster has only that one/'
fi
[ "$(value used_memory)" -lt "$room" ] || echo "its data are too large for the new servers"
