#!/bin/sh
# Ends the copy, and deletes the copied keys. Only while this server follows the old one.
set -eu
if ! sh ../cli.sh ROLE | grep -qxF @old-host@; then
  echo "found that this server does not follow the old one, expected that; nothing was changed" >&2
  exit 1
fi
sh ../cli.sh REPLICAOF NO ONE
sh ../cli.sh CONFIG SET port 0
sh source.sh designed
# It takes no write until a replica is back.
until sh ../cli.sh FLUSHALL; do sleep 1; done
