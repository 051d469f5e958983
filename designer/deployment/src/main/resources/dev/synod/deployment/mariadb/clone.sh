#!/bin/sh
# Gives a server the data of another one, unless it has them and follows the primary.
#
#   sh clone.sh SERVER
set -eu

on() {
  ssh "root@$1" "cd /srv/@cluster@ && $2"
}

if on "$1" "sh data.sh follows"; then
  echo "$1 follows the primary"
  exit
fi
if [ "$(on "$1" "@service@ -Ne 'SELECT @@read_only'" 2> /dev/null)" = 0 ]; then
  echo "$1 takes writes: nothing is changed. Let take-over.sh promote another server first." >&2
  exit 1
fi
for each in @servers@; do
  [ "$each" = "$1" ] || ! on "$each" "systemctl -q is-active @service@" || from=$each
done
on "$from" "sh data.sh send" | on "$1" "sh data.sh load"
on "$1" '. ./servers.sh; follow "$me" "$(primary)"'
on "$1" "systemctl start @service@-watch"
echo "$1 has the data of $from"
