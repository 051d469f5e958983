#!/bin/sh
# Runs redis-cli on the server of today, as OLD_USER with OLD_PASSWORD if these are set.
unset REDISCLI_AUTH
[ -z "${OLD_PASSWORD:-}" ] || export REDISCLI_AUTH="$OLD_PASSWORD"
exec redis-cli -e -h @old-host@ -p @old-port@ ${OLD_USER:+--user "$OLD_USER"} "$@"
