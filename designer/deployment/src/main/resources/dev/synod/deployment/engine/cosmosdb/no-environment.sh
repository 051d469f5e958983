# sh create.sh ACCOUNT GROUP
run_create() {
  # Azure would overwrite the regions and the consistency level of an existing account.
  existing=$(az cosmosdb list --resource-group "$2" --query '[].name' --output tsv)
  ! contains "$1" $existing || fail "$1 already exists, and was not changed."
  az cosmosdb create --name "$1" --resource-group "$2" --default-consistency-level {{level}} \
    --enable-{{#led}}automatic-failover{{/led}}{{^led}}multiple-write-locations{{/led}} true \
    --backup-policy-type Continuous --continuous-tier Continuous7Days --minimal-tls-version Tls12 \
{{#locations}}
    --locations regionName={{name}} failoverPriority={{priority}} isZoneRedundant={{#zoned}}True{{/zoned}}{{^zoned}}False{{/zoned}}{{^-last}} \{{/-last}}
{{/locations}}
  az cosmosdb sql database create --account-name "$1" --resource-group "$2" --name {{database}}
{{#containers}}
  az cosmosdb sql container create --account-name "$1" --resource-group "$2" \
    --database-name {{database}} --name {{argument}} --partition-key-path /id --throughput {{throughput}}
{{/containers}}
}

# sh restore.sh ACCOUNT GROUP TIME
run_restore() {
  [ $# -eq 3 ] || fail "the last argument must be the time, such as 2026-01-31T12:00:00Z."
  az cosmosdb restore --account-name "$1" --resource-group "$2" --restore-timestamp "$3" \
    --location {{region}} --target-database-account-name "$1-restored"
}
