#!/bin/sh
# Swaps primary and replica. Redis holds writes back until the replica has all of them, and gives up
# after ten seconds.
#
#   sh lead.sh new|old
set -eu
if [ "$1" = new ]; then
  from=old.sh
  to="$(hostname) 6380"
else
  from=../cli.sh
  to=$(sh ../cli.sh INFO replication | sed -n 's/^slave[0-9]*:ip=\([^,]*\),port=\([0-9]*\),.*/\1 \2/p' |
    grep -v '^@cluster@-') || {
    echo "found that the old server does not follow, expected that it does; nothing was changed" >&2
    exit 1
  }
  sh source.sh old
fi
sh $from FAILOVER TO $to TIMEOUT 10000
until sh $from INFO replication | grep -q master_failover_state:no-failover; do sleep 0.1; done
if sh $from ROLE | grep -qx master; then
  [ "$1" = new ] || sh source.sh designed
  echo "found that the replica did not catch up, expected that it leads; nothing was changed" >&2
  exit 1
fi
if [ "$1" = new ]; then
  sh source.sh designed
else
  # By its name again, by which the other scripts know it.
  sh ../cli.sh REPLICAOF @old-host@ @old-port@
fi
