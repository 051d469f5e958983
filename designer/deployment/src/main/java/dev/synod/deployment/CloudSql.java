package dev.synod.deployment;

import java.util.ArrayList;
import java.util.List;

/** PostgreSQL or MySQL that a cloud runs. */
record CloudSql(Cluster cluster, Dialect dialect, CloudInstances instances) implements SqlEngine {

  static Section section(Cluster cluster, Dialect dialect) {
    CloudInstances instances = CloudInstances.of(cluster, database(cluster.database()));
    return new Section(cluster, new CloudSql(cluster, dialect, instances), instances);
  }

  /** Some clouds want a letter first, and none but letters, digits and underscores. */
  private static String database(String name) {
    String plain = name.replace('-', '_');
    return Character.isDigit(plain.charAt(0)) ? "db_" + plain : plain;
  }

  @Override
  public boolean isManaged() {
    return true;
  }

  @Override
  public List<BuildFile> files() {
    List<BuildFile> files = new ArrayList<>(instances.scripts());
    files.add(
        cluster.file(
            "schema.sql",
            dialect() == Dialect.MARIADB
                ? Mariadb.schema(cluster, true)
                : SqlSchema.ofPostgresql(cluster).text()));
    return files;
  }

  @Override
  public boolean partitionsByTime() {
    return dialect() == Dialect.POSTGRESQL;
  }

  @Override
  public List<String> connections() {
    return instances.connections();
  }

  @Override
  public Store store() {
    return dialect() == Dialect.MARIADB ? Store.MARIADB : Store.POSTGRES;
  }
}
