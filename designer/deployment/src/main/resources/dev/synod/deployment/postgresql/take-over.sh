#!/bin/sh
# Lets operations go on after the loss of a machine. Type it on a server that is left; it changes
# nothing if nothing is needed.
#
# If there is no primary, it promotes the standby that has received most. It refuses while a
# standby hears a primary, and while so many servers do not answer that acknowledged commits may
# be on them only. If these are lost for good, say how many are left: sh take-over.sh 1
set -eu
# Commits wait for @copies@ of these.
voters="@voters@"
copies=@copies@
others="@followers@"

# A line for each standby that answers, the one that has received most first.
standbys() {
  for server in $*; do
    psql "service=primary host=$server target_session_attrs=standby" -At -F ' ' -c "
      SELECT left(max(name), 8) AS timeline,
        lpad((greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0')::text, 20, '0'),
        '$server',
        (SELECT 'hears ' || sender_host FROM pg_stat_wal_receiver WHERE status = 'streaming')
      FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'" 2> /dev/null || true
  done | sort -r
}

end=$(($(date +%s) + 30))
late=
while ! primary=$(psql service=primary -Atc 'SHOW cluster_name' 2> /dev/null); do
  [ "$(date +%s)" -lt $end ] || late=yes
  if [ -z "$late" ]; then
    enough=@answers@
    found=$(standbys $voters)
  else
    enough=${1:-@fewest@}
    found=$(standbys $voters $others)
  fi
  if [ "$(echo "$found" | grep -c .)" -ge "$enough" ] && ! echo "$found" | grep -q hears; then
    best=$(echo "$found" | awk 'NR == 1 { print $3 }')
    echo "promoting $best"
    psql "service=primary host=$best target_session_attrs=any" -c 'SELECT pg_promote()' > /dev/null
  elif [ -n "$late" ]; then
    echo "found no primary, and expected $enough standbys that hear none; found:" >&2
    echo "$found" >&2
    exit 1
  fi
  sleep 1
done
echo "$primary is the primary"
