name={{cluster}} database={{database}}

# sh create.sh
run_create() {
  [ $# -eq 0 ] || fail "options require an environment as the first argument."
  require_new gcloud spanner instances list --format='value(name.basename())'
  cd "$directory"
{{#custom}}
  gcloud spanner instance-configs create custom-$name --clone-config={{layout}} \
    --display-name=$name --add-replicas={{#added}}location={{.}},type=READ_ONLY{{^-last}}:{{/-last}}{{/added}}
{{/custom}}
  gcloud spanner instances create $name --description={{description}} \
    --config={{#custom}}custom-$name{{/custom}}{{^custom}}{{layout}}{{/custom}} --edition={{edition}} --processing-units={{units}}
  gcloud spanner databases create $database --instance=$name --database-dialect=POSTGRESQL
  gcloud spanner databases ddl update $database --instance=$name --ddl-file=schema.sql
{{#counters}}
  gcloud spanner databases execute-sql $database --instance=$name --sql={{.}}
{{/counters}}
{{#leader}}
  gcloud spanner databases ddl update $database --instance=$name \
    --ddl="ALTER DATABASE \"$database\" SET spanner.default_leader = '{{leader}}'"
{{/leader}}
  gcloud spanner databases ddl update $database --instance=$name \
    --ddl="ALTER DATABASE \"$database\" SET spanner.version_retention_period = '7d'"
  gcloud spanner databases update $database --instance=$name --enable-drop-protection
  gcloud spanner backup-schedules create daily --database=$database --instance=$name \
    --cron='0 3 * * *' --retention-duration=30d --backup-type=full-backup
}

# sh back-up.sh
run_back_up() {
  gcloud spanner backups create "backup-$(date -u +%F-%H-%M-%S)" \
    --instance=$name --database=$database --retention-period=365d
}

# sh restore.sh TIME
run_restore() {
  [ -n "${1:-}" ] || fail "the last argument must be the time, such as 2026-01-31T12:00:00Z."
  restored=restored-$(date -u +%F-%H-%M)
  gcloud spanner backups create "$restored" --instance=$name --database=$database \
    --version-time="$1" --retention-period=30d
  gcloud spanner databases restore --source-instance=$name --source-backup="$restored" \
    --destination-instance=$name --destination-database="$restored"
}
