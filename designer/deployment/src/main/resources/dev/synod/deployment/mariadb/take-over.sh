#!/bin/sh
# Lets operations go on after a loss. Type it on any server that is left; it changes nothing if
# nothing is needed.
#
# If there is no primary, the replica becomes it that has received most. It refuses while the old
# primary runs, and while a replica does not answer that may have commits which others lack. If
# other servers are lost for good, name them: sh take-over.sh SERVER...
set -eu
cd "$(dirname "$0")"
. ./servers.sh
lost=$*

# The servers but for some.
but() {
  for each in $voters; do
    case " $* " in *" $each "*) ;; *) echo "$each" ;; esac
  done
}

# Whether a server answers, or a replica still hears it.
runs() {
  ! sql "$1" "SELECT 1" > /dev/null 2>&1 || return 0
  for replica in $(but "$1" $lost); do
    [ "$(link "$replica" 2> /dev/null)" != "$1 hears" ] || return 0
  done
  return 1
}

# The last server that is left does not wait for others.
[ -n "$(but "$me" $lost)" ] || touch alone
for try in 1 2 3 4 5 6 7 8 9 10; do
  primary=$(primary)
  if [ -n "$primary" ]; then
    echo "$primary is the primary"
    exit
  fi
  link=$(link "$me" 2> /dev/null || true)
  old=${link% *}
  [ "$old" = nobody ] || [ -z "$old" ] || runs "$old" || break
  [ "$try" -lt 10 ] || fail "${old:-$me} runs, but takes no writes. See its log, or switch it off."
  sleep 3
done
echo "$old is lost. If it is only cut off from the others, it stops within 30 seconds."
sleep 30

best=
for replica in $(but "$old" $lost); do
  position=$(received "$replica") ||
    fail "$replica may have commits that others lack. Start it, or name it if it is lost."
  if [ -z "$best" ] || is_behind "$most" "$position"; then
    best=$replica
    most=$position
  fi
done
release "$best" "$most"
for replica in $(but "$best" "$old" $lost) $readers; do
  follow "$replica" "$best" || echo "$replica does not answer"
done
lead "$best"
echo "$best is the primary"
