package dev.synod.deployment;

import java.util.ArrayList;
import java.util.List;

/**
 * PostgreSQL on one server, or on a primary and standbys that people promote. All servers have the
 * same settings, so that a promotion changes none: a file in the data folder makes a standby.
 */
record Postgresql(Cluster cluster) implements SqlEngine, Runbook {

  private static final String INSTALL =
      """
      apt-get install -y postgresql
      sh install.sh\
      """;

  private PostgresqlFiles server() {
    return PostgresqlFiles.of(cluster);
  }

  @Override
  public List<BuildFile> files() {
    Templates shared = server().templates();
    boolean waits = server().synchronousCopies() > 0;
    List<BuildFile> files = new ArrayList<>(server().files());
    files.add(settings());
    files.add(shared.file("pg_hba.conf"));
    files.add(cluster.file("service.conf", service()));
    files.add(shared.joined("install.sh", "install.sh", "install-server.sh"));
    files.add(shared.joined("restore.sh", "restore.sh", "restore-server.sh"));
    if (cluster.others().isEmpty()) {
      files.add(shared.file("roles.sql"));
    } else {
      files.add(shared.joined("roles.sql", "roles.sql", "roles-standbys.sql"));
      files.add(shared.file("one-primary.sh"));
      files.add(shared.file("follow.sh"));
      files.add(
          waits
              ? shared.joined("take-over.sh", "take-over.sh", "take-over-copies.sh")
              : shared.file("take-over.sh"));
    }
    return files;
  }

  @Override
  public List<String> passwords() {
    return PostgresqlFiles.PASSWORDS;
  }

  private BuildFile settings() {
    Templates templates = server().templates();
    if (cluster.others().isEmpty()) {
      return templates.file("synod.conf");
    }
    int copies = server().synchronousCopies();
    String waiting =
        copies == 0
            ? "A commit does not wait for standbys: a promotion may lose the last commits."
            : "A commit waits until %d of the standbys that take over have it on disk."
                .formatted(copies);
    String voters = Cluster.names(server().voters(), "\"", "\"", ", ");
    return templates
        .with("waiting", waiting)
        .with("standbys", copies == 0 ? "" : "ANY %d (%s)".formatted(copies, voters))
        .with("senders", cluster.copies().size() + 5)
        .joined("synod.conf", "synod.conf", "synod-standbys.conf");
  }

  /** What systemd does beyond Debian's unit. */
  private String service() {
    return """
    [Service]
    %sRestart=on-failure
    """
        .formatted(
            cluster.others().isEmpty()
                ? ""
                : "ExecStartPre=/bin/sh /srv/%s/one-primary.sh\n".formatted(cluster.name()));
  }

  @Override
  public boolean partitionsByTime() {
    return true;
  }

  @Override
  public Dialect dialect() {
    return Dialect.POSTGRESQL;
  }

  @Override
  public Ports ports() {
    return new Ports(List.of(5432), List.of());
  }

  @Override
  public List<String> connections() {
    String address =
        "jdbc:postgresql://%s/%s?sslmode=verify-full&stringtype=unspecified&targetServerType="
            .formatted(Cluster.names(cluster.copies()), cluster.database());
    List<String> connections = new ArrayList<>();
    connections.add(
        """
        the primary: `%sprimary`, as user `service` with the `SERVICE_PASSWORD` of \
        `secrets/%s.passwords`. `sslrootcert` is `secrets/ca.crt`. `stringtype` lets texts become \
        what their columns are, such as `jsonb`. Set `connectTimeout` and \
        `socketTimeout` too, or a call waits for a lost server for minutes. READ COMMITTED, the \
        usual isolation, is enough unless stated otherwise: each statement contains its own \
        conditions.\
        """
            .formatted(address, cluster.name()));
    if (cluster.isReadNearby()) {
      connections.add(
          "any server: `%sany`. List those of the client's region first.".formatted(address));
    }
    return connections;
  }

  @Override
  public List<Step> setUp() {
    List<Step> steps = new ArrayList<>();
    steps.add(
        Step.on(
            cluster,
            cluster.copies(),
            "install PostgreSQL, with the settings of this folder:",
            INSTALL));
    steps.add(
        Step.onFirst(
            cluster,
            "start the primary, and make the users and the database:",
            """
            systemctl restart postgresql@%s-main
            set -a; . ./passwords
            runuser -u postgres -- psql < roles.sql\
            """
                .formatted(server().version())));
    if (!cluster.others().isEmpty()) {
      steps.add(Step.on(cluster, cluster.others(), "follow the primary:", "sh follow.sh"));
    }
    steps.add(tables());
    return steps;
  }

  /** Makes the tables, as the service does it: by TLS and with a password. */
  Step tables() {
    return Step.onFirst(
        cluster,
        "make the tables, as the service's user:",
        "psql 'service=primary user=service dbname=%s' -v ON_ERROR_STOP=1 -f schema.sql"
            .formatted(cluster.database()));
  }

  @Override
  public List<Step> healthy() {
    return List.of(
        Step.on(
            cluster,
            cluster.copies(),
            cluster.others().isEmpty()
                ? "this succeeds if the server answers:"
                : "this succeeds if there is a primary that all others follow:",
            server().healthy()));
  }

  @Override
  public List<Step> takeOver() {
    return cluster.others().isEmpty()
        ? List.of()
        : List.of(
            Step.onLeft(
                """
                If the primary is lost, first switch its machine off, by its provider if you do \
                not reach it. If it was only cut off, it goes on %s. Then, on any server that is \
                left, promote the standby that has received most. This changes nothing if there is \
                a primary%s:\
                """
                    .formatted(
                        server().mayLose()
                            ? "taking writes, which are lost"
                            : "answering reads, with old values",
                        server().synchronousCopies() == 0 ? "" : ", and enough standbys"),
                SqlServers.TAKE_OVER));
  }

  @Override
  public List<Step> replace() {
    if (cluster.others().isEmpty()) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>(SqlServers.beforeReplacement());
    steps.add(
        Step.onLost(
            """
            On the new machine, install PostgreSQL and copy the primary's data. On a machine that \
            comes back with its old data, do the same:\
            """,
            INSTALL + "\nsh follow.sh"));
    steps.add(Step.onLeft("On any other server, let commits wait for it:", SqlServers.TAKE_OVER));
    steps.add(server().sql().backUpAgain());
    return steps;
  }

  @Override
  public List<Step> backUp() {
    return server().backUp();
  }

  @Override
  public List<Step> restore() {
    List<Step> steps = new ArrayList<>(server().restore());
    if (!cluster.others().isEmpty()) {
      steps.add(Step.on(cluster, cluster.others(), "follow it:", "sh follow.sh"));
    }
    steps.add(server().sql().backUpAgain());
    return steps;
  }

  @Override
  public List<String> checks() {
    if (cluster.others().isEmpty()) {
      return SqlServers.checksOfOne();
    }
    int standbys = cluster.others().size();
    return List.of(
        "`psql service=primary -c 'SELECT application_name, sync_state FROM pg_stat_replication'`"
            + " shows %d standby%s%s."
                .formatted(
                    standbys,
                    standbys == 1 ? "" : "s",
                    server().synchronousCopies() == 0 ? "" : ", those that take over as `quorum`"),
        "Insert rows, and switch the primary off. After `take-over.sh`, "
            + (server().synchronousCopies() == 0
                ? "the last rows may be missing: the design accepts that."
                : "the last acknowledged row is there."));
  }

  @Override
  public Store store() {
    return Store.POSTGRES;
  }
}
