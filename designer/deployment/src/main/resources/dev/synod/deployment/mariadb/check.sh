#!/bin/sh
# Succeeds if there is a primary which all others follow.
set -eu
cd "$(dirname "$0")"
. ./servers.sh
primary=$(primary)
[ -n "$primary" ] || fail "There is no primary."
echo "$primary is the primary"
for each in $voters $readers; do
  [ "$each" != "$primary" ] || continue
  [ "$(link "$each")" = "$primary hears" ] && applies "$each" || fail "$each does not follow it."
done
