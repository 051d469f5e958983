# For each entry of the engine catalog, requirements that select it. An RTO is the entry's own figure where it has one.
# "resources" (of a Terraform plan) or "file" describe the same deployment in a format that the review reads.

postgresql:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {nodeFailures: 0}"

postgresql-standbys:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 1min}, rtoSeconds: {zone: 30min}}"

postgresql-synchronous:
  system: "regions: [eu-west-1], platform: machines, engines: {avoid: [Patroni]}"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 30min}}"

patroni:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 15}, rtoSeconds: {zone: 30}}"

patroni-synchronous:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 30}}"

cloudnativepg:
  system: "regions: [eu-west-1], platform: kubernetes"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 60}}"
  file: cloudnativepg.yaml

cloudnativepg-single:
  system: "regions: [eu-west-1], platform: kubernetes"
  data: "durability: {nodeFailures: 0}"

rds-postgresql:
  system: "regions: [eu-west-1, eu-central-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 5}, rtoSeconds: {zone: 120, region: 15min}}"
  resources:
    aws_db_instance.orders: {identifier: orders, arn: "arn:orders", engine: postgres, region: eu-west-1, backup_retention_period: 7, multi_az: true}
    aws_db_instance.replica: {region: eu-central-1, replicate_source_db: orders}

rds-postgresql-single:
  system: "regions: [eu-west-1, eu-central-1], platform: managed"
  data: "durability: {nodeFailures: 0, rpoSeconds: {region: 30min}, rtoSeconds: {region: 4h}}"
  resources:
    aws_db_instance.orders: {identifier: orders, arn: "arn:orders", engine: postgres, region: eu-west-1, backup_retention_period: 7, multi_az: false}
    aws_db_instance_automated_backups_replication.copy: {region: eu-central-1, source_db_instance_arn: "arn:orders"}

rds-postgresql-cluster:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 35}}"
  resources:
    aws_rds_cluster.orders: {engine: postgres}

aurora-postgresql:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 60}}"
  resources:
    aws_rds_cluster.orders: {engine: aurora-postgresql, cluster_identifier: orders}
    aws_rds_cluster_instance.a: {cluster_identifier: orders, availability_zone: eu-west-1a}
    aws_rds_cluster_instance.b: {cluster_identifier: orders, availability_zone: eu-west-1b}

aurora-postgresql-single:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 30min}, nodeFailures: 0}"
  resources:
    aws_rds_cluster.orders: {engine: aurora-postgresql, cluster_identifier: orders}
    aws_rds_cluster_instance.a: {cluster_identifier: orders, availability_zone: eu-west-1a}

cloud-sql-postgresql:
  system: "regions: [europe-west1, europe-west4], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 5}, rtoSeconds: {zone: 60, region: 15min}}"
  resources:
    google_sql_database_instance.orders: {name: orders, region: europe-west1, database_version: POSTGRES_17, settings: [{availability_type: REGIONAL, backup_configuration: [{enabled: true, point_in_time_recovery_enabled: true, binary_log_enabled: true}]}]}
    google_sql_database_instance.replica: {region: europe-west4, master_instance_name: orders}

cloud-sql-postgresql-single:
  system: "regions: [europe-west1, europe-west4], platform: managed"
  data: "durability: {nodeFailures: 0, rpoSeconds: {region: 1d}, rtoSeconds: {region: 4h}}"
  resources:
    google_sql_database_instance.orders: {name: orders, region: europe-west1, database_version: POSTGRES_17, settings: [{availability_type: ZONAL, backup_configuration: [{enabled: true, point_in_time_recovery_enabled: true, binary_log_enabled: true}]}]}

azure-postgresql:
  system: "regions: [westeurope], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 120}}"
  resources:
    azurerm_postgresql_flexible_server.orders: {location: westeurope, high_availability: [{mode: ZoneRedundant}]}

azure-postgresql-single:
  system: "regions: [westeurope, northeurope], platform: managed"
  data: "durability: {nodeFailures: 0, rpoSeconds: {region: 1h}, rtoSeconds: {region: 4h}}"
  resources:
    azurerm_postgresql_flexible_server.orders: {location: westeurope, geo_redundant_backup_enabled: true}

rds-mysql:
  system: "regions: [eu-west-1, eu-central-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 5}, rtoSeconds: {zone: 120, region: 15min}}"
  resources:
    aws_db_instance.orders: {identifier: orders, arn: "arn:orders", engine: mysql, region: eu-west-1, backup_retention_period: 7, multi_az: true}
    aws_db_instance.replica: {region: eu-central-1, replicate_source_db: orders}

rds-mysql-single:
  system: "regions: [eu-west-1, eu-central-1], platform: managed"
  data: "durability: {nodeFailures: 0, rpoSeconds: {region: 30min}, rtoSeconds: {region: 4h}}"
  resources:
    aws_db_instance.orders: {identifier: orders, arn: "arn:orders", engine: mysql, region: eu-west-1, backup_retention_period: 7, multi_az: false}
    aws_db_instance_automated_backups_replication.copy: {region: eu-central-1, source_db_instance_arn: "arn:orders"}

rds-mysql-cluster:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 35}}"
  resources:
    aws_rds_cluster.orders: {engine: mysql}

aurora-mysql:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 60}}"
  resources:
    aws_rds_cluster.orders: {engine: aurora-mysql, cluster_identifier: orders}
    aws_rds_cluster_instance.a: {cluster_identifier: orders, availability_zone: eu-west-1a}
    aws_rds_cluster_instance.b: {cluster_identifier: orders, availability_zone: eu-west-1b}

aurora-mysql-single:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 30min}, nodeFailures: 0}"
  resources:
    aws_rds_cluster.orders: {engine: aurora-mysql, cluster_identifier: orders}
    aws_rds_cluster_instance.a: {cluster_identifier: orders, availability_zone: eu-west-1a}

cloud-sql-mysql:
  system: "regions: [europe-west1, europe-west4], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 5}, rtoSeconds: {zone: 60, region: 15min}}"
  resources:
    google_sql_database_instance.orders: {name: orders, region: europe-west1, database_version: MYSQL_8_4, settings: [{availability_type: REGIONAL, backup_configuration: [{enabled: true, point_in_time_recovery_enabled: true, binary_log_enabled: true}]}]}
    google_sql_database_instance.replica: {region: europe-west4, master_instance_name: orders}

cloud-sql-mysql-single:
  system: "regions: [europe-west1, europe-west4], platform: managed"
  data: "durability: {nodeFailures: 0, rpoSeconds: {region: 1d}, rtoSeconds: {region: 4h}}"
  resources:
    google_sql_database_instance.orders: {name: orders, region: europe-west1, database_version: MYSQL_8_4, settings: [{availability_type: ZONAL, backup_configuration: [{enabled: true, point_in_time_recovery_enabled: true, binary_log_enabled: true}]}]}

azure-mysql:
  system: "regions: [westeurope], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 120}}"
  resources:
    azurerm_mysql_flexible_server.orders: {location: westeurope, high_availability: [{mode: ZoneRedundant}]}

azure-mysql-single:
  system: "regions: [westeurope, northeurope], platform: managed"
  data: "durability: {nodeFailures: 0, rpoSeconds: {region: 1h}, rtoSeconds: {region: 4h}}"
  resources:
    azurerm_mysql_flexible_server.orders: {location: westeurope, geo_redundant_backup_enabled: true}

rds-mariadb:
  system: "regions: [eu-west-1, eu-central-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 5}, rtoSeconds: {zone: 120, region: 15min}}"
  resources:
    aws_db_instance.orders: {identifier: orders, arn: "arn:orders", engine: mariadb, region: eu-west-1, backup_retention_period: 7, multi_az: true}
    aws_db_instance.replica: {region: eu-central-1, replicate_source_db: orders}

rds-mariadb-single:
  system: "regions: [eu-west-1, eu-central-1], platform: managed"
  data: "durability: {nodeFailures: 0, rpoSeconds: {region: 30min}, rtoSeconds: {region: 4h}}"
  resources:
    aws_db_instance.orders: {identifier: orders, arn: "arn:orders", engine: mariadb, region: eu-west-1, backup_retention_period: 7, multi_az: false}
    aws_db_instance_automated_backups_replication.copy: {region: eu-central-1, source_db_instance_arn: "arn:orders"}

mariadb:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {nodeFailures: 0}"

mariadb-semisynchronous:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 30min}}"

mariadb-galera:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 25}}"

mysql:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {nodeFailures: 0}"

mysql-semisynchronous:
  system: "regions: [eu-west-1], platform: machines, engines: {avoid: [InnoDB Cluster]}"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 30min}}"

mysql-innodb-cluster:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 30}}"

cockroachdb:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 5}}"
  file: cockroachdb.yaml

yugabytedb:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 3}}"

spanner-regional:
  system: "regions: [europe-west1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 10}}"

spanner-multi-region:
  system: "regions: [europe-west1, europe-west4, europe-north1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 0}, rtoSeconds: {zone: 10, region: 10}}"

cassandra:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 0}}, conflict: {semantics: lww}, staleness: {maxMs: 1000}"

cassandra-regions:
  system: "regions: [eu-west-1, eu-central-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0, region: 5}, rtoSeconds: {zone: 0, region: 0}}, conflict: {semantics: lww}, staleness: {maxMs: 1000}"

cassandra-transactions:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 5}}, conflict: {semantics: reject}"

mongodb:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 12}}"
  file: mongodb.yaml

mongodb-sharded:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 12}}, storageGb: 200000"

atlas-aws:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 12}}"

atlas-aws-sharded:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 12}}, storageGb: 20000"

atlas-google-cloud:
  system: "regions: [europe-west1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 12}}"

atlas-google-cloud-sharded:
  system: "regions: [europe-west1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 12}}, storageGb: 20000"

atlas-azure:
  system: "regions: [westeurope], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 12}}"

atlas-azure-sharded:
  system: "regions: [westeurope], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 12}}, storageGb: 20000"

dynamodb:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 10}}"
  resources:
    aws_dynamodb_table.orders: {region: eu-west-1}

dynamodb-global:
  system: "regions: [eu-west-1, eu-central-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 5}, rtoSeconds: {zone: 10, region: 30}}, conflict: {semantics: lww}, staleness: {maxMs: 5000}"
  resources:
    aws_dynamodb_table.orders: {region: eu-west-1, stream_enabled: true, stream_view_type: NEW_AND_OLD_IMAGES, billing_mode: PAY_PER_REQUEST, replica: [{region_name: eu-central-1}]}

dynamodb-global-passive:
  system: "regions: [eu-west-1, eu-central-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 5}, rtoSeconds: {zone: 10, region: 5min}}"
  resources:
    aws_dynamodb_table.orders: {region: eu-west-1, stream_enabled: true, stream_view_type: NEW_AND_OLD_IMAGES, billing_mode: PAY_PER_REQUEST, replica: [{region_name: eu-central-1}]}

dynamodb-global-strong:
  system: "regions: [eu-west-1, eu-central-1, eu-west-2], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 0}, rtoSeconds: {zone: 10, region: 30}}"
  resources:
    aws_dynamodb_table.orders: {region: eu-west-1, stream_enabled: true, stream_view_type: NEW_AND_OLD_IMAGES, billing_mode: PAY_PER_REQUEST, replica: [{region_name: eu-central-1, consistency_mode: STRONG}, {region_name: eu-west-2, consistency_mode: STRONG}]}

cosmos-db-strong:
  system: "regions: [westeurope], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 30}}, staleness: {maxMs: 0}"

cosmos-db-session:
  system: "regions: [eastus2, westeurope], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 15min}, rtoSeconds: {zone: 30}}, staleness: {maxMs: 5000}, never: [duplicated]"

cosmos-db-multi-region-writes:
  system: "regions: [westeurope, northeurope], platform: managed"
  data: "durability: {rpoSeconds: {zone: 0, region: 15min}, rtoSeconds: {zone: 30, region: 30}}, conflict: {semantics: lww}, staleness: {maxMs: 5000}"

redis:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {nodeFailures: 0, rpoSeconds: {zone: 1d}, rtoSeconds: {zone: 1d}}"

redis-sentinel:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 5}, rtoSeconds: {zone: 14}}"
  file: sentinel.yaml

redis-cluster:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 8}, rtoSeconds: {zone: 12}}, storageGb: 200"

elasticache:
  system: "regions: [eu-west-1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 5}, rtoSeconds: {zone: 30}}"
  resources:
    aws_elasticache_replication_group.orders: {engine: valkey, num_cache_clusters: 2, multi_az_enabled: true, automatic_failover_enabled: true}

memorystore:
  system: "regions: [europe-west1], platform: managed"
  data: "durability: {rpoSeconds: {zone: 5}, rtoSeconds: {zone: 30}}"
  resources:
    google_redis_cluster.orders: {replica_count: 1}

managed-redis:
  system: "regions: [westeurope], platform: managed"
  data: "durability: {rpoSeconds: {zone: 5}, rtoSeconds: {zone: 30}}"
  resources:
    azurerm_managed_redis.orders: {location: westeurope}

etcd:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 3}}"
  file: etcd.yaml

zookeeper:
  system: "regions: [eu-west-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 15}}"
  file: zookeeper.yaml

bftsmart:
  undecided: orders.durability.byzantine
  system: "regions: [us-east-1], platform: machines"
  data: "durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 6}, byzantine: 1}"
