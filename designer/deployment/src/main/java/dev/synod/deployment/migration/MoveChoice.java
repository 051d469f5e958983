package dev.synod.deployment.migration;

import dev.synod.deployment.migration.PresentDatabase.Failover;
import dev.synod.deployment.migration.PresentDatabase.LargeTable;
import dev.synod.deployment.migration.PresentDatabase.Tenants;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.design.architecture.Configuration;
import dev.synod.design.architecture.Configuration.Product;
import dev.synod.design.architecture.Deployment;
import dev.synod.engines.catalog.Engine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Chooses the moves from the databases of today to the clusters of a design. */
final class MoveChoice {

  private static final Templates TEXTS = Templates.of(MoveChoice.class);

  private static final String POSTGRESQL = Engine.POSTGRESQL.title();
  private static final String REDIS = "Redis";

  private static final int FIRST_WITH_ROW_FILTERS = 15;
  private static final int OLDEST_POSTGRESQL = 13;

  private final List<PresentDatabase> databases;
  private final List<ClusterOutline> clusters;
  private final List<Move> moves = new ArrayList<>();

  /** The clusters that an earlier move has set up. */
  private final Set<String> running = new HashSet<>();

  private MoveChoice(List<PresentDatabase> databases, List<ClusterOutline> clusters) {
    this.databases = databases;
    this.clusters = clusters;
  }

  /** The moves in their order, with a note for each database that needs no move or has no plan. */
  static List<Move> of(List<PresentDatabase> databases, List<ClusterOutline> clusters) {
    MoveChoice choice = new MoveChoice(databases, clusters);
    databases.forEach(choice::choose);
    clusters.stream()
        .filter(cluster -> databases.stream().noneMatch(each -> feeds(each, cluster)))
        .forEach(choice::beginEmpty);
    return List.copyOf(choice.moves);
  }

  private static List<String> held(PresentDatabase present, ClusterOutline cluster) {
    Deployment to = cluster.deployment();
    return to.classes().stream().map(to::wholeOf).filter(present.classes()::contains).toList();
  }

  private static boolean feeds(PresentDatabase present, ClusterOutline cluster) {
    return !held(present, cluster).isEmpty()
        || present.tenants().stream()
            .anyMatch(tenants -> cluster.deployment().classes().contains(tenants.dataClass()));
  }

  private static boolean isPostgresql(ClusterOutline cluster) {
    return cluster.configuration().product().isPostgresql();
  }

  private static boolean isOnKubernetes(ClusterOutline cluster) {
    return cluster.configuration().product() == Product.CLOUDNATIVEPG;
  }

  /** Whether the service's calls stay as they are. */
  private static boolean isAlike(PresentDatabase present, ClusterOutline cluster) {
    return present.engine().equals(POSTGRESQL)
        ? isPostgresql(cluster)
            || cluster.configuration() == Configuration.COCKROACHDB
            || cluster.configuration() == Configuration.YUGABYTEDB
        : cluster.deployment().engine().contains(present.engine());
  }

  private void choose(PresentDatabase present) {
    if (present.classes().isEmpty()) {
      nothing(present, "It contains no data yet.");
      return;
    }
    List<ClusterOutline> holders =
        clusters.stream()
            .filter(cluster -> !held(present, cluster).isEmpty())
            .sorted(
                Comparator.comparing((ClusterOutline cluster) -> !isAlike(present, cluster))
                    .thenComparingInt(cluster -> -held(present, cluster).size()))
            .toList();
    if (holders.isEmpty()) {
      noPlan(
          Route.name(present),
          TEXTS.with("classes", Route.listed(present.classes())).text("no-data-classes"));
      return;
    }
    List<String> routed =
        holders.stream()
            .flatMap(each -> each.deployment().routedClasses().stream())
            .filter(present.classes()::contains)
            .distinct()
            .toList();
    if (!routed.isEmpty()) {
      noPlan(Route.name(present), TEXTS.with("classes", Route.listed(routed)).text("routed"));
      return;
    }
    choose(present, holders.getFirst());
    holders.stream().skip(1).forEach(other -> apart(present, other));
  }

  private void choose(PresentDatabase present, ClusterOutline to) {
    Optional<ServerAddress> from = ServerAddress.of(present.address());
    boolean postgresql = present.engine().equals(POSTGRESQL);
    if (!postgresql && !present.engine().equals(REDIS)) {
      noPlan(present, to, "Synod plans migrations only from PostgreSQL and Redis.");
    } else if (to.divided()) {
      noPlan(
          present,
          to,
          "The design gives each owner of data its own database, and Synod does not plan how to"
              + " divide one. For a plan that moves it as a whole, omit `services`.");
    } else if (isOnKubernetes(to)) {
      noPlan(
          present,
          to,
          "Synod does not plan migrations to Kubernetes. CloudNativePG can import a database with"
              + " `bootstrap.initdb.import`.");
    } else if (from.isEmpty() || from.get().database().isEmpty() == postgresql) {
      noPlan(present, to, TEXTS.with("postgresql", postgresql).text("invalid-address"));
    } else if (postgresql) {
      present.tenants().forEach(tenants -> tenants(present, from.get(), tenants, to));
      fromPostgresql(route(present, from.get(), to));
    } else {
      fromRedis(route(present, from.get(), to));
    }
  }

  private Route route(PresentDatabase present, ServerAddress from, ClusterOutline to) {
    return new Route(present, from, to, moves.size() + 1, !running.contains(to.name()));
  }

  private void add(Route route, Move move) {
    moves.add(move);
    running.add(route.to().name());
  }

  // ---- PostgreSQL

  private void fromPostgresql(Route route) {
    if (isPostgresql(route.to())) {
      boolean moved = toPostgresql(route);
      partitions(route, moved);
      return;
    }
    switch (route.to().configuration()) {
      case COCKROACHDB -> add(route, new EngineMoves(route).toCockroachdb());
      case YUGABYTEDB -> add(route, new EngineMoves(route).toYugabytedb());
      default -> noPlan(route.present(), route.to(), TEXTS.text("other-data-model"));
    }
  }

  /** Returns whether the database moves. */
  private boolean toPostgresql(Route route) {
    PresentDatabase present = route.present();
    Differences differences = new Differences(route);
    if (differences.all().isEmpty()) {
      nothing(
          present,
          route.to().isManaged()
              ? "It already runs on the managed service that the design selects. In"
                  + " the provider's console, compare its size and standby configuration"
                  + " with [README.md](README.md)."
              : "Its version and its number of standbys already meet the design."
                  + " Compare the sizes and zones of its nodes with"
                  + " [README.md](README.md).");
      return false;
    }
    if (present.managed()) {
      noPlan(present, route.to(), differences.paragraph() + " " + TEXTS.text("managed-source"));
      return false;
    }
    if (route.presentMajor() > route.designedMajor() || route.presentMajor() < OLDEST_POSTGRESQL) {
      noPlan(present, route.to(), differences.paragraph() + " " + otherVersion(route));
      return false;
    }
    PostgresqlMoves ways = new PostgresqlMoves(route);
    String reason = differences.paragraph();
    add(route, mayCopyFiles(route) ? ways.physical(reason) : ways.logical(reason));
    return true;
  }

  private static String otherVersion(Route route) {
    return route.presentMajor() < OLDEST_POSTGRESQL
        ? "Synod's migrations require version %d or later. Upgrade with `pg_upgrade` first."
            .formatted(OLDEST_POSTGRESQL)
        : TEXTS
            .with("designed-major", route.designedMajor())
            .with("present-major", route.presentMajor())
            .with("cluster", route.to().name())
            .text("downgrade");
  }

  /** A copy of the files replaces all that the cluster has, and Patroni keeps them to itself. */
  private boolean mayCopyFiles(Route route) {
    PresentDatabase present = route.present();
    return route.presentMajor() == route.designedMajor()
        && route.to().configuration().product() == Product.POSTGRESQL
        && present.copy() == null
        && present.failover() != Failover.AUTOMATIC
        && route.from().hosts().size() == 1
        && route.isNew()
        && databases.stream().filter(each -> feeds(each, route.to())).count() == 1;
  }

  /** After the move, since the schema may not change during it. */
  private void partitions(Route route, boolean moved) {
    String keywords = route.from().keywords();
    if (moved) {
      keywords =
          route.to().isManaged()
              ? "host=$(cat ../%s/address) sslmode=require".formatted(route.folder())
              : route.from().on(route.to().servers()).keywords() + " sslmode=require";
    }
    for (LargeTable table : route.present().largeTables()) {
      moves.add(PartitionMove.of(table, route.from().database(), keywords, moves.size() + 1));
    }
  }

  private void tenants(
      PresentDatabase present, ServerAddress from, Tenants tenants, ClusterOutline rest) {
    String subject = "the tenants of " + tenants.dataClass();
    Optional<ClusterOutline> to =
        clusters.stream()
            .filter(cluster -> cluster.deployment().classes().contains(tenants.dataClass()))
            .findFirst();
    if (to.isEmpty()) {
      noPlan(subject, "The design has no data class with that name. Add it to the requirements.");
    } else if (to.get().equals(rest)) {
      moves.add(
          Move.note(
              "No separate migration for " + subject,
              "The design places them on the same servers as the other tenants."));
    } else if (!isPostgresql(to.get())
        || to.get().isManaged()
        || isOnKubernetes(to.get())
        || present.managed()) {
      noPlan(subject, "Synod migrates tenants only between self-managed PostgreSQL servers.");
    } else {
      Route route = route(present, from, to.get());
      if (route.presentMajor() > route.designedMajor()) {
        noPlan(subject, "Synod does not plan a migration to an older PostgreSQL version.");
      } else if (route.presentMajor() < FIRST_WITH_ROW_FILTERS) {
        noPlan(subject, TEXTS.text("no-row-filters"));
      } else {
        String column = Objects.requireNonNull(present.tenantColumn());
        add(route, new PostgresqlMoves(route).tenants(column, tenants));
      }
    }
  }

  // ---- Redis

  private void fromRedis(Route route) {
    PresentDatabase present = route.present();
    ClusterOutline to = route.to();
    boolean cluster = to.configuration() == Configuration.REDIS_CLUSTER;
    boolean watched = present.failover() == Failover.AUTOMATIC;
    int replicas = Objects.requireNonNullElse(present.standbys(), 0);
    if (to.configuration().product() != Product.REDIS) {
      noPlan(present, to, TEXTS.text("away-from-redis"));
    } else if (!cluster && (to.others().isEmpty() || (watched && replicas >= to.others().size()))) {
      nothing(
          present,
          "It already has as many servers as the design. Compare its version with"
              + " the one in README.md.");
    } else if (watched || present.managed() || present.address().startsWith("rediss")) {
      noPlan(
          present, to, "Synod migrates only self-managed Redis servers without TLS or Sentinel.");
    } else if (!route.isNew()) {
      noPlan(
          present,
          to,
          "Another migration populates these servers, and a second copy would overwrite its keys.");
    } else if (release(present.version()) > release(to.deployment().version())) {
      noPlan(
          present,
          to,
          "The design uses an older Redis version, which may be unable to load this data.");
    } else if (cluster) {
      add(route, new RedisMoves(route).toCluster());
    } else if (release(present.version()) < release("6.2")) {
      noPlan(present, to, "The `FAILOVER` command requires Redis 6.2 or later. Upgrade first.");
    } else {
      add(route, new RedisMoves(route).toSentinel());
    }
  }

  /** A number that grows with the version. Redis changes its files in minor versions too. */
  private static long release(String version) {
    return 1_000_000L * Route.major(version) + Route.major(version.replaceFirst("^\\d*\\.?", ""));
  }

  // ---- what has no move

  private void apart(PresentDatabase present, ClusterOutline to) {
    noPlan(
        "%s, from %s to %s"
            .formatted(String.join(", ", held(present, to)), Route.name(present), Route.name(to)),
        TEXTS.with("same-model", isAlike(present, to)).text("separate-data"));
  }

  private void beginEmpty(ClusterOutline cluster) {
    String tenants =
        databases.stream()
            .map(PresentDatabase::tenantColumn)
            .filter(column -> column != null && isPostgresql(cluster))
            .findFirst()
            .map(column ->
                (" If this data belongs to specific tenants, identified by %s, list them"
                        + " under `tenants` in `present.yaml`.")
                    .formatted(Escape.code(column)))
            .orElse("");
    moves.add(
        Move.note(
            "Nothing to migrate to " + Route.name(cluster),
            TEXTS
                .with("classes", Route.listed(cluster.deployment().classes()))
                .with("tenants", tenants)
                .text("begin-empty")));
  }

  private void nothing(PresentDatabase present, String reason) {
    moves.add(
        Move.note(
            "Nothing to migrate for " + Route.name(present),
            reason + " Run `synod review` to check its settings."));
  }

  private void noPlan(PresentDatabase present, ClusterOutline to, String reason) {
    noPlan("%s to %s".formatted(Route.name(present), Route.name(to)), reason);
  }

  private void noPlan(String subject, String reason) {
    moves.add(Move.note("No plan for " + subject, reason));
  }
}
