#!/bin/sh
# Makes this machine's server a replica of the old one, and lets that one follow it later.
set -eu
. ../passwords
if ! sh ../cli.sh ROLE | grep -qxF @old-host@ && sh ../cli.sh INFO keyspace | grep -q '^db'; then
  echo "found keys on this server, expected none; nothing was changed" >&2
  exit 1
fi
sh old.sh CONFIG SET masteruser machine
printf %s "$MACHINE_PASSWORD" | sh old.sh -x CONFIG SET masterauth
# The old server speaks no TLS. After a short break it goes on from the backlog.
sh ../cli.sh CONFIG SET port 6380 repl-backlog-size 100mb
sh source.sh old
sh ../cli.sh REPLICAOF @old-host@ @old-port@
