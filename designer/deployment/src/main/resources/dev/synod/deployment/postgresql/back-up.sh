#!/bin/sh
# Copies a base backup to this computer, and the log of all changes since. With the word log, it
# copies the log only. Each base backup has a folder in backup/, with the log until the next one.
set -eu
umask 077
cd "$(dirname "$0")/.."
all=backup/@cluster@

# Any server will do that runs.
servers=
for server in ${SERVER:-@all@}; do
  if timeout 20 ssh "root@$server" "systemctl -q is-active @service@" 2> /dev/null; then
    servers="$servers $server"
  fi
done

# Asks the primary for the name of a segment of the log.
ask() {
  for server in $servers; do
    if ssh "root@$server" "psql service=primary -Atc 'SELECT pg_walfile_name($1)'"; then
      return
    fi
  done
  echo "no server reaches a primary" >&2
  return 1
}

# Copies the log after a segment, up to another one, into a file.
copy_log() {
  for server in $servers; do
    if ssh "root@$server" "cd /var/lib/postgresql/archive && sh -s $1 $2" \
      < @cluster@/send-log.sh > "$3"
    then
      return
    fi
  done
  rm -f "$3"
  echo "no server has all of the log after $1: make a full backup" >&2
  return 1
}

last() { ls "$all" | grep 'Z$' | tail -n 1; }

if [ "${1:-}" != log ]; then
  new=$all/$(date -u +%Y-%m-%dT%H-%M-%SZ).part
  mkdir -p "$new"
  # At the start of a segment, the position one before it is in a segment that is complete.
  ask 'pg_current_wal_lsn() - 1' > "$new/last"
  ssh "root@$server" 'pg_basebackup -d service=primary -D - -F tar -X fetch -c fast -z' \
    > "$new/base.tar.gz"
  # Earlier moments can be restored from the backup before this one only.
  end=$(date -u +%Y-%m-%dT%H-%M-%SZ)
  if [ -n "$(last)" ]; then
    sh @cluster@/back-up.sh log 2> /dev/null ||
      echo "the backup before this one lacks the last changes" >&2
  fi
  sh @cluster@/back-up.sh log "$new"
  mv "$new" "$all/$end"
  exit
fi

folder=${2:-$all/$(last)}
last=$(cat "$folder/last")
# The position is one behind the segment's last one.
segment=$(ask 'pg_switch_wal() - 1')
if [ "$segment" != "$last" ]; then
  part=$folder/log-$segment.$$.part
  copy_log "$last" "$segment" "$part"
  mv "$part" "$folder/log-$segment.tar.gz"
  echo "$segment" > "$folder/last"
fi
