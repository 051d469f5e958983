#!/bin/sh
# A service runs this beside each server. It joins the server to the primary, or keeps it the
# primary: after each start, and while replicas acknowledge a heartbeat. If none does for 20 seconds,
# another server may have taken its place, so this one stops.
set -eu
cd "$(dirname "$0")"
. ./servers.sh
while sleep 5; do
  # A new server has no data yet that it could lead or follow with.
  [ -d /var/lib/mysql/primary_server ] || continue
  link=$(link "$me" 2> /dev/null) || continue
  # The server that it hears may have come back as a replica itself.
  case $link in
    *" hears") [ "$(sql "${link% *}" "SELECT @@read_only" 2> /dev/null)" = 1 ] || continue ;;
  esac
  primary=$(primary)
  case $primary in
    "${link% *}") ;;
    "" | "$me")
      [ "$link" = nobody ] || continue
      [ ! -e alone ] || ! is_followed || rm alone
      status=0
      timeout 20 sh -c '. ./servers.sh; lead "$me"' || status=$?
      [ $status != 124 ] || systemctl kill --signal=KILL @service@
      ;;
    *) join "$primary" ;;
  esac
done
