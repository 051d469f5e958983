package dev.synod.review.terraform;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Resources that replicate another resource, and are reviewed as a part of it. */
final class Replicas {

  private static final Map<String, String> SOURCE_ARGUMENTS =
      Map.of(
          "aws_db_instance", "replicate_source_db",
          "aws_rds_cluster", "replication_source_identifier",
          "aws_rds_cluster_instance", "cluster_identifier",
          "aws_elasticache_cluster", "replication_group_id",
          "aws_dynamodb_table_replica", "global_table_arn",
          "google_sql_database_instance", "master_instance_name",
          "google_redis_cluster", "cross_cluster_replication_config.primary_cluster.cluster",
          "google_memorystore_instance",
              "cross_instance_replication_config.primary_instance.instance",
          "azurerm_postgresql_flexible_server", "source_server_id",
          "azurerm_mysql_flexible_server", "source_server_id");

  private Replicas() {}

  /** Azure also has a source for a restored server, and keeps it after a promotion. */
  private static Optional<Value> source(Resource resource) {
    boolean independent =
        resource.type().startsWith("azurerm_")
            && (!resource.get("create_mode").text().equals("Replica")
                || resource.get("replication_role").text().equals("None"));
    return Optional.ofNullable(independent ? null : SOURCE_ARGUMENTS.get(resource.type()))
        .map(resource::get);
  }

  static boolean namesSource(Resource resource) {
    return source(resource).filter(Value::isSet).isPresent();
  }

  /** An argument that a provider computes looks unknown if a local value sets it to null. */
  static boolean isReplica(Resource resource) {
    boolean computed =
        resource.type().startsWith("google_") || resource.type().equals("aws_elasticache_cluster");
    return source(resource)
        .filter(source ->
            source.isSet()
                || (source.isUnknown() && !(computed && source.origins().resources().isEmpty())))
        .isPresent();
  }

  static Stream<Resource> primaries(Plan plan, String... types) {
    return plan.all(types).filter(each -> !isReplica(each));
  }

  /** Returns the direct replicas of a primary that have the given type. */
  static List<Plan.Link> of(Plan plan, Resource primary, String type) {
    return plan
        .referrers(primary, type, Objects.requireNonNull(SOURCE_ARGUMENTS.get(type)))
        .stream()
        .filter(link -> isReplica(link.resource()))
        .toList();
  }

  static Optional<String> reasonToSkip(Plan plan, Resource resource) {
    List<String> types =
        switch (resource.type()) {
          case "aws_db_instance", "aws_rds_cluster" ->
              List.of("aws_db_instance", "aws_rds_cluster");
          case "aws_rds_cluster_instance" -> List.of("aws_rds_cluster");
          case "aws_elasticache_cluster" -> List.of("aws_elasticache_replication_group");
          case "aws_dynamodb_table_replica" -> List.of("aws_dynamodb_table");
          default -> List.of(resource.type());
        };
    return source(resource)
        .filter(source ->
            isReplica(resource)
                && types.stream().allMatch(type -> plan.targets(source, type).isEmpty()))
        .map(source ->
            "it belongs to the data store that "
                + source.name()
                + " names, which was not found in this file");
  }
}
