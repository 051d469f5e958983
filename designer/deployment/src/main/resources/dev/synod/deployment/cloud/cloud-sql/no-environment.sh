name={{cluster}}

# sh create.sh [OPTION...]     for example: --network=NAME --no-assign-ip
run_create() {
  require_new gcloud sql instances list --format='value(name)'
{{> module/omitted.sh}}
  gcloud sql instances create $name --region={{region}} --database-version={{engine}} \
    --edition={{edition-option}} --tier={{class}} --availability-type=regional \
    --storage-type=SSD --storage-size={{gigabytes}}GB --storage-auto-increase \
    --backup-start-time=03:00 --enable-point-in-time-recovery --retained-transaction-log-days=7 \
    --ssl-mode=ENCRYPTED_ONLY --deletion-protection{{#backups-pinned}} --backup-location={{backup-location}}{{/backups-pinned}} "$@"
  gcloud sql databases create {{database}} --instance=$name
  gcloud sql users create service --instance=$name
  gcloud sql users set-password service --instance=$name --prompt-for-password
}

# sh tables.sh
run_tables() {
  cd "$directory"
  address=$(gcloud sql instances describe $name --format='value(ipAddresses[0].ipAddress)')
  gcloud sql instances describe $name --format='value(serverCaCert.cert)' >server-ca.pem
  psql "host=$address user=service dbname={{database}} sslmode=verify-ca sslrootcert=server-ca.pem" \
    -v ON_ERROR_STOP=1 -f schema.sql
  echo "$address"
}

# sh back-up.sh
run_back_up() {
  gcloud sql backups create --instance=$name{{#backups-pinned}} --location={{backup-location}}{{/backups-pinned}} --description="by back-up.sh"
}

# sh restore.sh [TIME]
run_restore() {
  gcloud sql instances clone $name $name-restored ${1:+--point-in-time="$1"}
}
