name={{cluster}} region={{region}}

# sh create.sh [OPTION...]     for example: --cache-subnet-group-name NAME --security-group-ids ID
run_create() {
  require_new aws elasticache describe-replication-groups --region $region \
    --query 'ReplicationGroups[].ReplicationGroupId' --output text
{{> module/omitted.sh}}
  cd "$directory"
  # A file keeps the password out of the process list.
  [ -f password ] || (umask 077 && openssl rand -hex 32 | tr -d '\n' >password)
  aws elasticache create-replication-group --region $region --replication-group-id $name \
    --replication-group-description {{system}} --engine valkey --engine-version {{version}} \
    --cache-parameter-group-name default.valkey{{major}}.cluster.on --cache-node-type {{class}} \
    --num-node-groups {{shards}} --replicas-per-node-group {{replicas}} \
    --automatic-failover-enabled{{#standby}} --multi-az-enabled{{/standby}} \
    --transit-encryption-enabled --at-rest-encryption-enabled --auth-token file://password \
    --snapshot-retention-limit 1 "$@" --query ReplicationGroup.Status
  aws elasticache wait replication-group-available --region $region --replication-group-id $name
  aws elasticache describe-replication-groups --region $region --replication-group-id $name \
    --query 'ReplicationGroups[0].ConfigurationEndpoint.Address' --output text
}
