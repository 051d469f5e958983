package dev.synod.review.terraform;

import java.util.Optional;
import java.util.Set;

/** The resource types that matter to a review. The values of all others are never loaded. */
final class ResourceTypes {

  private static final Set<String> REVIEWED =
      names(
          """
          aws_db_instance aws_rds_cluster aws_dynamodb_table aws_elasticache_cluster
          aws_elasticache_replication_group aws_elasticache_serverless_cache aws_msk_cluster
          aws_msk_serverless_cluster aws_msk_topic kafka_topic google_sql_database_instance
          google_redis_instance google_redis_cluster google_memorystore_instance
          google_memcache_instance azurerm_postgresql_flexible_server azurerm_mysql_flexible_server
          azurerm_redis_cache azurerm_managed_redis
          """);

  private static final Set<String> SUPPORTING =
      names(
          """
          aws_db_instance_automated_backups_replication aws_db_parameter_group
          aws_rds_cluster_parameter_group aws_rds_cluster_instance aws_rds_global_cluster
          aws_backup_plan aws_backup_selection aws_backup_vault aws_dynamodb_table_replica
          aws_dynamodb_global_table aws_elasticache_global_replication_group aws_msk_configuration
          aws_msk_replicator azurerm_management_lock azurerm_resource_group
          azurerm_postgresql_flexible_server_configuration azurerm_redis_linked_server
          azurerm_mysql_flexible_server_configuration azurerm_managed_redis_geo_replication
          """);

  /** Databases within a server, which matter only if a plan deletes them. */
  private static final Set<String> DATABASES =
      names(
          """
          google_sql_database azurerm_postgresql_flexible_server_database
          azurerm_mysql_flexible_database postgresql_database mysql_database google_spanner_database
          """);

  private static final Set<String> OTHER_STORES =
      names(
          """
          aws_docdb_cluster aws_docdbelastic_cluster aws_neptune_cluster aws_memorydb_cluster
          aws_redshift_cluster aws_redshiftserverless_namespace aws_opensearch_domain
          aws_elasticsearch_domain aws_opensearchserverless_collection aws_keyspaces_table
          aws_dsql_cluster aws_dax_cluster aws_mq_broker aws_kinesis_stream aws_sqs_queue
          aws_timestreamwrite_table aws_timestreaminfluxdb_db_instance aws_lightsail_database
          aws_qldb_ledger aws_s3_bucket aws_efs_file_system aws_ebs_volume awscc_rds_db_instance
          awscc_rds_db_cluster awscc_dynamodb_table google_spanner_instance google_alloydb_cluster
          google_bigtable_instance google_firestore_database google_bigquery_dataset
          google_managed_kafka_cluster google_pubsub_topic google_storage_bucket
          google_filestore_instance azurerm_cosmosdb_account azurerm_cosmosdb_postgresql_cluster
          azurerm_cosmosdb_cassandra_cluster azurerm_mongo_cluster azurerm_mssql_database
          azurerm_mssql_managed_instance azurerm_sql_database azurerm_postgresql_server
          azurerm_mysql_server azurerm_mariadb_server azurerm_redis_enterprise_cluster
          azurerm_eventhub_namespace azurerm_servicebus_namespace azurerm_storage_account
          azurerm_kusto_cluster mongodbatlas_cluster mongodbatlas_advanced_cluster
          mongodbatlas_flex_cluster confluent_kafka_cluster confluent_kafka_topic cockroach_cluster
          aiven_pg aiven_mysql aiven_kafka aiven_redis aiven_valkey aiven_opensearch ec_deployment
          rediscloud_subscription_database digitalocean_database_cluster scaleway_rdb_instance
          alicloud_db_instance oci_mysql_mysql_db_system oci_database_autonomous_database
          ibm_database neon_project planetscale_database
          """);

  private static final Set<String> KUBERNETES =
      names(
          """
          helm_release kubernetes_manifest kubectl_manifest kubernetes_stateful_set
          kubernetes_stateful_set_v1 kubernetes_deployment kubernetes_deployment_v1
          """);

  private static final Set<String> OPAQUE =
      names(
          """
          aws_cloudformation_stack azurerm_resource_group_template_deployment azapi_resource
          google_deployment_manager_deployment docker_container
          """);

  private static final Set<String> OTHER_BACKUPS =
      names(
          """
          google_backup_dr_backup_plan_association
          azurerm_data_protection_backup_instance_postgresql_flexible_server
          azurerm_data_protection_backup_instance_mysql_flexible_server
          """);

  private ResourceTypes() {}

  private static Set<String> names(String text) {
    return Set.of(text.strip().split("\\s+", -1));
  }

  static boolean matters(String type) {
    return holdsData(type) || SUPPORTING.contains(type) || reasonToSkip(type).isPresent();
  }

  static boolean holdsData(String type) {
    return REVIEWED.contains(type) || DATABASES.contains(type) || OTHER_STORES.contains(type);
  }

  static Optional<String> reasonToSkip(String type) {
    if (KUBERNETES.contains(type)) {
      return Optional.of(
          type
              + " may deploy a data store; review the output of `helm template` or `kubectl get -o"
              + " yaml`");
    }
    if (OPAQUE.contains(type)) {
      return Optional.of(type + " may deploy a data store, but Synod does not read its contents");
    }
    return OTHER_STORES.contains(type) || OTHER_BACKUPS.contains(type)
        ? Optional.of("Synod has no rules for " + type)
        : Optional.empty();
  }
}
