package dev.synod.advisor.connections;

import dev.synod.design.architecture.Configuration;
import dev.synod.design.architecture.Connections.Kind;
import dev.synod.design.clouds.MachineType;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How many connections a node of a SQL database should accept, and what to do beyond that.
 *
 * <p>The defaults of {@code max_connections} are from "Quotas and constraints for Amazon RDS",
 * "Managing performance and scaling for Amazon Aurora MySQL", the Cloud SQL for MySQL FAQ and the
 * yb-tserver reference, read on 2026-12-27. The formulas of RDS also serve as estimates for other
 * nodes of the same engine. They are below the default of Azure Database for PostgreSQL. The
 * practical limits of PostgreSQL, which starts a process for each connection, and of CockroachDB
 * are estimates too.
 *
 * @param configurable whether the generated files set {@code max_connections}
 * @param pooler the pooler that Synod can add; null if it has none for this database
 * @param remedy the usual pooler, for designs to which Synod cannot add one
 */
record NodeLimit(int connections, boolean configurable, @Nullable Kind pooler, String remedy) {

  /** The size that is assumed if the requirements describe nodes without a type. */
  private static final double DEFAULT_VCPUS = 4;

  private static final double DEFAULT_MEMORY_GB = 16;

  /** An estimate of the share of an instance's memory that the provider's processes leave. */
  private static final double USABLE = 0.85;

  private static final double GIB = 1 << 30;

  /** Returns the limit of a configuration; empty if its clients do not use connection pools. */
  static Optional<NodeLimit> of(Configuration configuration, @Nullable MachineType type) {
    double vcpus = type == null ? DEFAULT_VCPUS : type.processors();
    double memoryGb = type == null ? DEFAULT_MEMORY_GB : type.memoryGb();
    double bytes = USABLE * GIB * memoryGb;
    int postgresql = (int) Math.min(Math.clamp(25 * vcpus, 500, 5000), bytes / 9_531_392);
    int mysql = (int) Math.min(10_000, bytes / 12_582_880);
    return Optional.ofNullable(
        switch (configuration.product()) {
          case POSTGRESQL, PATRONI, CLOUDNATIVEPG ->
              new NodeLimit(postgresql, true, Kind.PGBOUNCER, "");
          case MANAGED_POSTGRESQL -> ofManagedPostgresql(configuration.id(), postgresql);
          case MANAGED_MYSQL -> ofManagedMysql(configuration.id(), mysql, memoryGb);
          case MARIADB, MYSQL -> new NodeLimit(mysql, true, null, "ProxySQL");
          case COCKROACHDB -> new NodeLimit(Math.max(500, postgresql), false, null, "PgBouncer");
          case YUGABYTEDB -> new NodeLimit(300, false, null, "YSQL Connection Manager");
          default -> null;
        });
  }

  private static NodeLimit ofManagedPostgresql(String id, int connections) {
    if (isAws(id)) {
      return new NodeLimit(connections, false, Kind.RDS_PROXY, "PgBouncer");
    }
    return id.startsWith("azure")
        ? new NodeLimit(connections, false, Kind.BUILT_IN, "")
        : new NodeLimit(
            connections, true, null, "Managed Connection Pooling (Enterprise Plus edition)");
  }

  private static NodeLimit ofManagedMysql(String id, int usual, double memoryGb) {
    int connections = usual;
    if (id.startsWith("aurora")) {
      // This follows the guide's table: 90 at 4 GiB, 1,000 at 16 GiB, and 1,000 more per doubling.
      connections = (int) Math.round(Math.max(45 * log2(memoryGb), 1000 * log2(memoryGb / 8)));
    } else if (id.startsWith("rds-mariadb")) {
      connections = (int) Math.min(12_000, USABLE * GIB * memoryGb / 25_165_760);
    } else if (id.startsWith("cloud-sql")) {
      connections = Math.min(usual, 4000);
    }
    return new NodeLimit(connections, false, isAws(id) ? Kind.RDS_PROXY : null, "ProxySQL");
  }

  private static boolean isAws(String id) {
    return id.startsWith("rds") || id.startsWith("aurora");
  }

  private static double log2(double value) {
    return StrictMath.log(value) / StrictMath.log(2);
  }
}
