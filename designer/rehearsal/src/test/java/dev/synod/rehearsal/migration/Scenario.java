package dev.synod.rehearsal.migration;

import dev.synod.deployment.Sample;
import dev.synod.deployment.migration.PresentDatabase;
import dev.synod.deployment.migration.PresentFile;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.architecture.Design;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A database of today, and a design. Their names need quotes wherever they stand. */
enum Scenario {
  UPGRADE_TO_STANDBYS("postgresql-synchronous", "version: '15.18'"),
  SAME_VERSION_TO_STANDBYS("postgresql-synchronous", "version: '17.6'"),
  TO_PATRONI("patroni-synchronous", "version: '15.18'"),
  TO_A_SERVICE("azure-postgresql", "version: '15.18'"),
  TENANTS(
      "postgresql",
      """
      version: '15.18', tenantColumn: ten ant, tenants: [{dataClass: moving, values: ['o''b,"x"']}]\
      """),
  PARTITIONS_OF_17("postgresql", "version: '17.6', " + Scenario.LARGE),
  /** The design is for version 15 here, so that the table stays on the old server. */
  PARTITIONS_OF_15("postgresql", "version: '15.18', " + Scenario.LARGE),
  TO_SENTINEL("redis-sentinel", "version: 7.0.15"),
  TO_CLUSTER("redis-cluster", "version: 7.0.15");

  /** The database {@code my 'shop' $(x)}. */
  static final String URL = "jdbc:postgresql://old-db/my+%27shop%27+%24%28x%29";

  private static final String LARGE =
      """
      largeTables: [{name: 'Or''ders "; DROP TABLE x; --', gigabytes: 200, generatedKey: id}, \
      {name: events, gigabytes: 100, generatedKey: id}]\
      """;

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses: [{id: orders, reads: 10, writes: 10}, {id: moving, reads: 10, writes: 10}]
      """;

  private final String cluster;
  private final String facts;

  Scenario(String cluster, String facts) {
    this.cluster = cluster;
    this.facts = facts;
  }

  /** The one that the move fills. */
  String cluster() {
    return cluster;
  }

  boolean isOfRedis() {
    return cluster.startsWith("redis");
  }

  /** All that the README and the plan install on any machine of the design. */
  List<String> packages() {
    if (isOfRedis()) {
      return List.of("gettext-base", "python3-redis", "redis-sentinel", "redis-server");
    }
    return this == TO_PATRONI
        ? List.of(
            "etcd-client", "etcd-server", "locales-all", "patroni", "postgresql", "python3-etcd")
        : List.of("locales-all", "postgresql");
  }

  PresentDatabase present() {
    String text =
        "databases: [{address: '%s', engine: %s, standbys: 0, classes: [orders], %s}]"
            .formatted(
                isOfRedis() ? "redis://old-db" : URL, isOfRedis() ? "Redis" : "PostgreSQL", facts);
    try {
      return PresentFile.read("present.yaml", text.getBytes(StandardCharsets.UTF_8))
          .databases()
          .getFirst();
    } catch (DocumentException wrong) {
      throw new IllegalStateException(wrong);
    }
  }

  Requirements requirements() {
    try {
      byte[] bytes = REQUIREMENTS.getBytes(StandardCharsets.UTF_8);
      return Sample.requirements(
          RequirementsReader.read("requirements.yaml", bytes, name -> new byte[0]).dataClasses());
    } catch (DocumentException wrong) {
      throw new IllegalStateException(wrong);
    }
  }

  Design design() {
    List<DataClass> data = requirements().dataClasses();
    if (this != TENANTS) {
      return sample().design(data.subList(0, 1));
    }
    return Sample.together(
        sample().design(data.subList(1, 2)),
        one("postgresql-standbys", "15").design(data.subList(0, 1)));
  }

  private Sample sample() {
    return switch (this) {
      case UPGRADE_TO_STANDBYS, SAME_VERSION_TO_STANDBYS, TO_PATRONI ->
          three("PostgreSQL", "17", 2);
      case TO_SENTINEL -> three("Redis", "8.0", 1);
      case TENANTS, PARTITIONS_OF_17 -> one(cluster, "17");
      case PARTITIONS_OF_15 -> one(cluster, "15");
      case TO_A_SERVICE ->
          sample("PostgreSQL", "17", 2, Sample.machine("a", Role.PRIMARY).of("Standard_D2ds_v5"));
      case TO_CLUSTER ->
          sample(
              "Redis",
              "8.0",
              1,
              new Machines("eu-west-1", "a", Role.VOTER, 3),
              new Machines("eu-west-1", "b", Role.VOTER, 3));
    };
  }

  private static Sample one(String id, String version) {
    return new Sample(
        id,
        "PostgreSQL",
        version,
        Scheme.SINGLE_SERVER,
        1,
        List.of(),
        Sample.machine("a", Role.PRIMARY));
  }

  private Sample three(String engine, String version, int writeQuorum) {
    return sample(
        engine,
        version,
        writeQuorum,
        Sample.machine("a", Role.PRIMARY),
        Sample.machine("b", Role.VOTER),
        Sample.machine("c", Role.VOTER));
  }

  private Sample sample(String engine, String version, int writeQuorum, Machines... machines) {
    int quorum = Math.min(writeQuorum, machines.length);
    return new Sample(
        cluster, engine, version, Scheme.PRIMARY_STANDBY, quorum, List.of(), machines);
  }
}
