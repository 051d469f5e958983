region={{region}} records={{records}}

# each_table COMMAND: runs COMMAND REGION TABLE KEY SORT-KEY SORT-TYPE EXPIRES REPLICAS [OPTION...]
each_table() {
{{#calls}}
  "$1" {{.}}
{{/calls}}
}

# exists REGION TABLE: also sets keys to the names of the key attributes.
exists() {
  keys=$(aws dynamodb describe-table --region "$1" --table-name "$2" \
    --query "join(',', Table.KeySchema[].AttributeName)" --output text 2>&1) && return
  case $keys in *ResourceNotFoundException*) return 1 ;; esac
  fail "cannot check whether $2 exists: $keys"
}

check_table() {
  if exists "$1" "$2"; then
    present="$present $1/$2"
    # The CLI may print warnings first.
    keys=$(printf '%s\n' "$keys" | tail -n 1)
    [ "$keys" = "$3${4:+,$4}" ] ||
      fail "$2 has the key $keys, but the design requires $3${4:+,$4}. Nothing was changed."
  fi
}

check_environments() {
  require_first "$2.*" $existing
}

# replicate REGION TABLE UPDATES
replicate() {
  aws dynamodb update-table --region "$1" --table-name "$2" --replica-updates "[$3]" \
    {{#strong}}--multi-region-consistency STRONG {{/strong}}--query TableDescription.TableStatus
  aws dynamodb wait table-exists --region "$1" --table-name "$2"
}

create_table() {
  home=$1 table=$2 key=$3 sort=$4 type=$5 expires=$6 replicas=$7 updates=
  shift 7
  if contains "$home/$table" $present; then
    echo "$table already exists. Only its key was checked, and it was not changed." >&2
    return
  fi
  [ -z "$present" ] || echo "$table does not exist yet, and starts empty." >&2
  aws dynamodb create-table --region "$home" --table-name "$table" \
    --attribute-definitions "AttributeName=$key,AttributeType=S" ${sort:+"AttributeName=$sort,AttributeType=$type"} \
    --key-schema "AttributeName=$key,KeyType=HASH" ${sort:+"AttributeName=$sort,KeyType=RANGE"} \
    --deletion-protection-enabled "$@" --query TableDescription.TableStatus
  aws dynamodb wait table-exists --region "$home" --table-name "$table"
  for replica in $replicas; do
{{#strong}}
    updates="${updates:+$updates, }{\"Create\": {\"RegionName\": \"$replica\"} }"
{{/strong}}
{{^strong}}
    replicate "$home" "$table" "{\"Create\": {\"RegionName\": \"$replica\"} }"
{{/strong}}
  done
{{#strong}}
  # Strongly consistent replicas must be added together.
  [ -z "$updates" ] || replicate "$home" "$table" "$updates"
{{/strong}}
  for replica in $home $replicas; do
    aws dynamodb update-continuous-backups --region "$replica" --table-name "$table" \
      --point-in-time-recovery-specification PointInTimeRecoveryEnabled=true \
      --query ContinuousBackupsDescription.ContinuousBackupsStatus
  done
  [ "$expires" = false ] || aws dynamodb update-time-to-live --region "$home" --table-name "$table" \
    --time-to-live-specification Enabled=true,AttributeName=expires --query TimeToLiveSpecification.Enabled
  echo "$table is ready"
}

# sh tables.sh
run_tables() {
  present=
  each_table check_table
  if [ -z "$present" ]; then
    existing=$(aws dynamodb list-tables --region $region --query TableNames --output text) ||
      echo "${0##*/}: warning: cannot check whether these tables exist in an environment." >&2
    each_table check_environments
  fi
  each_table create_table
}

# sh create.sh
run_create() {
  [ $# -eq 0 ] || fail "options require an environment as the first argument."
  run_tables
}

# An application that sends its own requests has no table of idempotency records.
select_table() {
  [ "$1" = $region ] || return 0
  error=
  [ "$2" != "$records" ] ||
    error=$(aws dynamodb describe-table --region "$1" --table-name "$2" --query Table.TableStatus 2>&1) || true
  case $error in
    *ResourceNotFoundException*) echo "${0##*/}: skipping $2, which does not exist." >&2 ;;
    *AccessDeniedException*) echo "${0##*/}: warning: skipping $2, which the IAM policy does not cover." >&2 ;;
    *) tables="$tables $2" ;;
  esac
}

# sh back-up.sh
run_back_up() {
  tables= failed= now=$(date -u +%FT%H.%M.%S)
  each_table select_table
  for table in $tables; do
    aws dynamodb create-backup --region $region --table-name "$table" --backup-name "$table-$now" ||
      failed="$failed $table"
  done
  [ -z "$failed" ] || fail "these tables were not backed up:$failed"
}

# sh restore.sh [TIME]
run_restore() {
  if [ -n "${1:-}" ]; then
    set -- --restore-date-time "$1"
  else
    set -- --use-latest-restorable-time
  fi
  tables= failed=
  each_table select_table
  for table in $tables; do
    aws dynamodb restore-table-to-point-in-time --region $region --source-table-name "$table" \
      --target-table-name "$table.restored" "$@" --query TableDescription.TableStatus ||
      failed="$failed $table"
  done
  for table in $tables; do
    contains "$table" $failed || aws dynamodb wait table-exists --region $region --table-name "$table.restored"
  done
  [ -z "$failed" ] || fail "these tables were not restored:$failed"
}
