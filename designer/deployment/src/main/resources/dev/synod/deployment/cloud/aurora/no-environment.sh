{{> aws/no-environment.sh}}

# describe PATH
describe() {
  aws rds describe-db-clusters --region $region --db-cluster-identifier $name \
    --query "DBClusters[0].$1" --output text
}

# add_instances CLUSTER
add_instances() {
  for number in $(seq {{home-instances}}); do
    aws rds create-db-instance --region $region --db-instance-identifier "$1-$number" \
      --db-cluster-identifier "$1" --engine {{engine}} --db-instance-class {{class}} \
      --no-publicly-accessible --query DBInstance.DBInstanceStatus
  done
  for number in $(seq {{home-instances}}); do
    wait_for $region instance "$1-$number"
  done
}

# sh create.sh [OPTION...]     for example: --db-subnet-group-name NAME
run_create() {
  require_new aws rds describe-db-clusters --region $region \
    --query 'DBClusters[].DBClusterIdentifier' --output text
{{> module/omitted.sh}}
  aws rds create-db-cluster-parameter-group --region $region --db-cluster-parameter-group-name $name \
    --db-parameter-group-family {{family}} --description "Settings of $name" \
    --query DBClusterParameterGroup.DBClusterParameterGroupName
  aws rds modify-db-cluster-parameter-group --region $region \
    --db-cluster-parameter-group-name $name --parameters $parameters
  aws rds create-db-cluster --region $region --db-cluster-identifier $name \
    --database-name {{database}} --engine {{engine}} --engine-version {{version}} \
    --db-cluster-parameter-group-name $name --storage-encrypted{{#io-optimized}} --storage-type aurora-iopt1{{/io-optimized}} \
    --backup-retention-period 7 --copy-tags-to-snapshot --deletion-protection \
    --master-username service --manage-master-user-password "$@" --query DBCluster.Status
  add_instances $name
  echo "$name is ready"
}

# sh back-up.sh
run_back_up() {
  aws rds create-db-cluster-snapshot --region $region --db-cluster-identifier $name \
    --db-cluster-snapshot-identifier "$name-$(date -u +%Y-%m-%d-%H-%M-%S)" \
    --query DBClusterSnapshot.DBClusterSnapshotIdentifier
}

# sh restore.sh [TIME]
run_restore() {
  if [ -n "${1:-}" ]; then
    set -- --restore-to-time "$1"
  else
    set -- --use-latest-restorable-time
  fi
  aws rds restore-db-cluster-to-point-in-time --region $region \
    --source-db-cluster-identifier $name --db-cluster-identifier $name-restored \
    --db-cluster-parameter-group-name $name --deletion-protection "$@" --query DBCluster.Status
  add_instances $name-restored
}
