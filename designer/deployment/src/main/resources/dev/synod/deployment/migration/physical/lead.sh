#!/bin/sh
# Promotes TO, when FROM has become a standby and TO has all that FROM wrote.
#
#   sh lead.sh FROM TO
set -eu
end=$(psql "service=$1" -c 'SELECT pg_last_wal_replay_lsn() WHERE pg_is_in_recovery()')
if [ -z "$end" ]; then
  echo "found that the $1 server is a primary, expected a standby; nothing was changed" >&2
  exit 1
fi
limit=$(($(date +%s) + 60))
until [ "$(psql "service=$2" -c "SELECT pg_last_wal_replay_lsn() >= '$end'")" = t ]; do
  if [ "$(date +%s)" -gt $limit ]; then
    echo "found that the $2 server lacks changes, expected all; nothing was changed" >&2
    exit 1
  fi
  sleep 0.1
done
psql "service=$2" -c 'SELECT FROM pg_promote()'
