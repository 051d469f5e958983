#!/bin/sh
# Lets all servers of the cluster forget those that are lost. Waits until replicas have taken their
# places: the others do not elect one for a server that they have forgotten.
set -eu
cd "$(dirname "$0")"

# Prints the ids of servers that most have lost, each with the first hash slots that it leads.
lost() {
  sh cli.sh CLUSTER NODES | awk '$3 ~ /fail(,|$)/ { print $1, $9 }'
}

# Whether a loss has not been noticed yet, or the place of a lost server is empty.
is_open() {
  all=$(sh cli.sh CLUSTER NODES | grep -c .)
  [ $((all - $(lost | grep -c .))) -ge "$(wc -w < partitions)" ] || lost | grep -q ' .'
}

while is_open; do
  sleep 1
done
for id in $(lost); do
  sh cli.sh --cluster call "$(hostname):6379" CLUSTER FORGET "$id"
done
