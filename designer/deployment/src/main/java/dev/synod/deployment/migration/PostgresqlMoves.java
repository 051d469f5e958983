package dev.synod.deployment.migration;

import dev.synod.deployment.migration.PresentDatabase.Tenants;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.design.architecture.Configuration.Product;
import dev.synod.engines.service.Offerings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The moves from one server of PostgreSQL to others. */
record PostgresqlMoves(Route route) {

  private static final Templates TEXTS = Templates.of(PostgresqlMoves.class);

  private static final String PROVIDERS_ADMIN = "\"service=new user=dbowner dbname=postgres\"";

  /** Before version 15 the superuser owns this schema, and a provider lets nobody act as one. */
  private static final String KEEP_OWNER_OF_PUBLIC =
      "sed -i '/^ALTER SCHEMA public OWNER TO postgres;$/d' schema.sql";

  private ClusterOutline to() {
    return route.to();
  }

  /**
   * Copies the files of the whole server, which needs the same version and system library.
   *
   * @param reason what today's server lacks, as a paragraph
   */
  Move physical(String reason) {
    return draft(false)
        .paragraph(reason)
        .paragraph(TEXTS.text("physical"))
        .paragraph(rehearsed("17"))
        .paragraph(route.local())
        .value("hba", "all,replication")
        .value("login-new", "")
        .steps("postgresql", "set-up login obstacles")
        .steps("physical", "copy-files")
        .steps("postgresql", "address")
        .steps("physical", "step-down promote hand-over switch-off")
        .files("physical", "obstacles.sql copy-data.sh follow.sql drop-slot.sql lead.sh")
        .files("database", "positions.sql sequence-checks.sql")
        .move(route.title());
  }

  /**
   * Copies the rows of one database, between any versions.
   *
   * @param reason what today's server lacks, as a paragraph
   */
  Move logical(String reason) {
    MoveDraft draft =
        draft(false)
            .paragraph(reason)
            .paragraph(TEXTS.text("logical"))
            .value("unidentified", "without a primary key")
            .value("refuse", "-f stop-writes.sql")
            .value("ranges", "")
            .value(
                "sequences",
                "This step also synchronizes the sequences, which logical replication"
                    + " does not copy.")
            .value("route", "The application's driver switches to the new server automatically.")
            .files("database", "stop-writes.sql allow-writes.sql end-sessions.sql")
            .files("database", "writes.sql fenced.sql positions.sql sequences.sql")
            .files("database", "sequence-checks.sql");
    return copied(draft)
        .steps("postgresql", "address")
        .steps("logical", "stop turn allow watch end")
        .move(route.title());
  }

  /** Copies the rows of some tenants, and leaves the others where they are. */
  Move tenants(String column, Tenants tenants) {
    MoveDraft draft =
        draft(true)
            .paragraph(
                TEXTS
                    .with("column", Escape.code(column))
                    .with("tenants", Route.listed(tenants.values()))
                    .text("tenants"))
            .value("column-word", MoveDraft.word(column))
            .value("tenants-word", MoveDraft.word(array(tenants.values())))
            .value("unidentified", "whose primary key does not include " + Escape.code(column))
            .value("refuse", "-f stop-writes.sql -f refuse-others.sql")
            .value("ranges", "psql service=new -f sequences.sql")
            .value("sequences", "")
            .value(
                "route",
                "The application switches to the new server when the old server rejects a write.");
    return copied(draft)
        .files("tenants", "psqlrc obstacles.sql ranges.sql sequences.sql refuse.sql writes.sql")
        .files("tenants", "stop-writes.sql refuse-others.sql allow-writes.sql allow-others.sql")
        .files("tenants", "delete.sql left.sql sequence-checks.sql")
        .steps("logical", "route stop turn allow watch delete")
        .move(
            "Migrate the tenants of %s from %s to %s"
                .formatted(tenants.dataClass(), Route.name(route.present()), Route.name(to())));
  }

  /** Texts as an array of PostgreSQL. */
  private static String array(List<String> values) {
    return values.stream()
        .map(value -> '"' + value.replaceAll("[\"\\\\]", "\\\\$0") + '"')
        .collect(Collectors.joining(",", "{", "}"));
  }

  /** Adds the steps until the new server has the same rows, and follows their changes. */
  private MoveDraft copied(MoveDraft draft) {
    boolean managed = to().isManaged();
    draft
        .paragraph(managed ? TEXTS.text("managed-untested") : rehearsed("15 and 17"))
        .paragraph(route.local())
        .value("hba", "all")
        .value("superuser", managed ? "off" : "on")
        .value("public-schema", managed ? KEEP_OWNER_OF_PUBLIC : "")
        .value("login-new", loginOnNew())
        .value("new-admin", managed ? PROVIDERS_ADMIN : "service=new")
        .value("as-service", managed ? PROVIDERS_ADMIN : "service=primary");
    if (route.isNew()) {
      draft.steps("postgresql", managed ? "set-up-service" : "set-up");
    } else if (managed) {
      draft.steps("postgresql", "address-of-service");
    }
    draft.steps("postgresql", "login obstacles").steps("logical", "log");
    if (route.isNew()) {
      draft.steps("logical", settings());
    }
    return draft
        .steps("logical", "keys schema copy compare")
        .files("postgresql", "patiently.sql")
        .files("logical", "obstacles.sql unidentified.sql identify.sql roles.sql drop-empty.sql")
        .files("logical", "publish.sql follows.sql leads.sql subscribe.sql discard.sql turn.sh")
        .files("logical", "unpublished.sql search-path.sql fence.sql subscription.sql")
        .files("logical", "caught-up.sql hash.sql compare.sh one-moment.sql begin-hash.sh");
  }

  private String loginOnNew() {
    return to().isManaged()
        ? "psql %s -f login.sql".formatted(PROVIDERS_ADMIN)
        : "runuser -u postgres -- psql -qd postgres < login.sql";
  }

  private String settings() {
    if (to().isManaged()) {
      return "settings-" + Offerings.name(to().configuration().id());
    }
    return to().configuration().product() == Product.PATRONI ? "settings-patroni" : "settings";
  }

  /** What all these moves have. */
  private MoveDraft draft(boolean ofTenants) {
    ServerAddress designed =
        route.from().on(to().isManaged() ? List.of("ADDRESS") : to().servers());
    List<String> standbysFirst = new ArrayList<>(to().others());
    standbysFirst.add(to().first());
    String region = to().deployment().machines().getFirst().region();
    MoveDraft draft =
        route
            .draft()
            .value("database-word", MoveDraft.word(route.from().database()))
            .value("column-word", "''")
            .value("tenants-word", "''")
            .value("old-address", route.from().keywords())
            .value("standbys-first", String.join(",", standbysFirst))
            .value("region", region.replaceAll("[^A-Za-z0-9-]", ""))
            .value("url", (ofTenants ? designed : route.from().and(designed)).url())
            .files("postgresql", "shell.sh psqlrc tables.sql login.sql lock-login.sql")
            .files("postgresql", "settings.sql compare-sequences.sh");
    return to().isManaged() ? atProvider(draft) : onMachines(draft, designed);
  }

  private MoveDraft atProvider(MoveDraft draft) {
    String address = "host=$(cat address 2> /dev/null) sslmode=require";
    return draft
        .value("new-address", address)
        .value("first-address", address)
        .value("password", TEXTS.text("generate-password"))
        .paragraph(
            ("You need a Linux workstation that has `psql` and `pg_dump` %d and can"
                    + " reach both servers.")
                .formatted(route.designedMajor()))
        .shell(Route.HERE, "cd %s && . ./shell.sh".formatted(route.folder()));
  }

  /**
   * The old server lacks the design's certificate authority, so channel binding verifies the peer.
   */
  private MoveDraft onMachines(MoveDraft draft, ServerAddress designed) {
    String secure = " sslmode=require channel_binding=require";
    return draft
        .value("new-address", designed.keywords() + secure)
        .value("first-address", designed.on(List.of(to().first())).keywords() + secure)
        .value(
            "password",
            "MOVE_PASSWORD=$(grep ^REPLICATION_PASSWORD= ../passwords | sha256sum | cut -c -32)")
        .shell(
            String.join(",", to().servers()),
            "cd /srv/%s && . ./shell.sh".formatted(route.folder()));
  }

  private static String rehearsed(String versions) {
    return TEXTS.with("versions", versions).text("postgresql-tested");
  }
}
