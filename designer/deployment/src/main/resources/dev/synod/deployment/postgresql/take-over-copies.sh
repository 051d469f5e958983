
# If fewer standbys are left than a commit waits for, it waits for these. The primary lists a lost
# one for some seconds more, so only those count that get a new record of the log.
record=$(PGOPTIONS='-c synchronous_commit=local' \
  psql service=primary -Atc "SELECT pg_logical_emit_message(true, 'synod', '')")
end=$(($(date +%s) + 30))
while
  left=$(psql service=primary -Atc "SELECT count(*) FROM pg_stat_replication
    WHERE application_name = ANY (string_to_array('$voters', ' ')) AND flush_lsn >= '$record'")
  [ "$left" -lt $copies ] && [ "$(date +%s)" -lt $end ]
do
  sleep 1
done
if [ "$left" -ge $copies ]; then
  change='RESET synchronous_standby_names'
else
  echo "a commit waits for $left standbys, not for $copies, until you type this again"
  names=$(echo "$voters" | sed 's/[^ ]*/"&"/g; s/ /, /g')
  [ "$left" -gt 0 ] && names="ANY $left ($names)" || names=
  change="SET synchronous_standby_names = '$names'"
fi
psql service=primary -c "ALTER SYSTEM $change" -c 'SELECT pg_reload_conf()' > /dev/null
