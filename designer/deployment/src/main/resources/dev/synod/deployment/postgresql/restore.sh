#!/bin/sh
# Puts the backup in the folder backup in the place of this server's data. With a time, such as
# '2027-01-31 18:00:00 UTC', it restores what was there then.
set -eu
cd "$(dirname "$0")"
. ./passwords
export SERVICE_PASSWORD REPLICATION_PASSWORD
data=/var/lib/postgresql/@version@/main
log=/var/lib/postgresql/log
as() { runuser -u postgres -- "$@"; }

gzip -t backup/*.tar.gz
systemctl stop @service@
if psql service=primary -c 'SELECT 1' > /dev/null 2>&1; then
  echo "another server is a primary: stop all others first" >&2
  systemctl start @service@
  exit 1
fi
rm -rf $data $log /var/lib/postgresql/archive/*
as mkdir -m 700 $data $log
as tar -C $data -xzf - < backup/base.tar.gz
as /usr/lib/postgresql/@version@/bin/pg_verifybackup $data
for part in backup/log-*.tar.gz; do
  [ -e "$part" ] || continue
  as tar -C $log -xzf - < "$part"
done
as tee $data/postgresql.auto.conf <<END
restore_command = 'cp $log/%f %p'
recovery_target_action = promote
${1:+recovery_target_time = '$1'}
END
as touch $data/recovery.signal

# Not as a service: that would start again and again if the backup lacks the moment.
server() {
  as /usr/lib/postgresql/@version@/bin/pg_ctl -D $data -l $log/server \
    -o "-c config_file=@settings@/postgresql.conf" "$@"
}
server start -t 86400 > /dev/null || true
until [ "$(as psql -Atc 'SELECT pg_is_in_recovery()' 2> /dev/null)" = f ]; do
  if ! server status > /dev/null; then
    grep -E 'FATAL|PANIC|last completed transaction' $log/server >&2 || true
    echo "PostgreSQL gave up. If the backup has no change after that moment, leave the time out" >&2
    exit 1
  fi
  sleep 1
done
# The name of a segment begins with the timeline, which may be a new one.
reached=$(as psql -Atc 'SELECT pg_walfile_name(pg_last_wal_replay_lsn() - 1)' | cut -c 9-)
if [ -z "${1:-}" ] && [ "$reached" != "$(cut -c 9- backup/last)" ]; then
  now=$(as psql -Atc 'SELECT pg_last_xact_replay_timestamp()')
  trap 'echo "restored until $now only: the log in the backup has a gap" >&2; exit 1' EXIT
fi
as psql -c 'ALTER SYSTEM RESET ALL'
as psql < roles.sql
server stop
