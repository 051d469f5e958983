package dev.synod.deployment;

import dev.synod.deployment.Cluster.StoredClass;
import dev.synod.design.requirements.DataClass.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** PostgreSQL or MySQL that a cloud runs. */
record CloudSql(Cluster cluster, SqlServers sql, CloudInstances instances) implements EngineFiles {

  static CloudSql of(Cluster cluster, Dialect dialect) {
    SqlServers sql = new SqlServers(cluster, dialect);
    return new CloudSql(cluster, sql, CloudInstances.of(cluster, database(sql.database())));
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
  public Call call(StoredClass stored, Operation operation) {
    return sql.call(stored, operation);
  }

  @Override
  public @Nullable String scan(StoredClass stored, Operation operation) {
    return sql.scan(stored);
  }

  @Override
  public String keeps(Table table, TableConstraint constraint) {
    return sql.keeps(table, constraint);
  }

  @Override
  public boolean partitionsByTime() {
    return dialect() == Dialect.POSTGRESQL;
  }

  @Override
  public Dialect dialect() {
    return sql.dialect();
  }

  @Override
  public List<String> connections() {
    return instances.connections();
  }

  @Override
  public List<Step> setUp() {
    return instances.setUp();
  }

  @Override
  public List<Step> backUp() {
    return instances.backUp();
  }

  @Override
  public List<Step> restore() {
    return instances.restore();
  }

  @Override
  public List<String> checks() {
    return List.of(instances.words().check());
  }

  @Override
  public Store store() {
    return dialect() == Dialect.MARIADB
        ? Mariadb.STORE
        : new Store("PostgresStore", "synod-store-postgres", true);
  }
}
