package dev.synod.deployment.database;

import dev.synod.deployment.table.StoredClass;
import dev.synod.deployment.table.Table;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.invariants.TableConstraint;
import dev.synod.design.requirements.DataClass.Operation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Generates the files and statements for one deployment on an engine. */
public interface EngineFiles {

  /** Settings and schema. */
  List<BuildFile> files();

  /**
   * The names of the passwords that the commands use. {@code copy.sh} draws them and puts them into
   * the file {@code passwords} of each machine, as assignments for a shell.
   */
  default List<String> passwords() {
    return List.of();
  }

  /**
   * Users of the engine who log in by a certificate. {@code copy.sh} gives each machine theirs, as
   * {@code USER.crt} and {@code USER.key}.
   */
  default List<String> certifiedUsers() {
    return List.of();
  }

  /** Whether a provider or Kubernetes runs the nodes, so that nobody copies files to them. */
  default boolean isManaged() {
    return false;
  }

  /** Which ports of its machines have to be open. */
  default Ports ports() {
    return new Ports(List.of(), List.of());
  }

  /** The connections that a service needs, each in a line of Markdown. */
  List<String> connections();

  /** How an operation is called. */
  Call call(StoredClass stored, Operation operation);

  /** How the engine can enforce a constraint. Readers want {@link Enforcement#of}. */
  Enforcement keeps(Table table, TableConstraint constraint);

  /** How to run a transaction, in Markdown; empty if the general instructions apply. */
  default Optional<String> transaction(TransactionDesign transaction) {
    return Optional.empty();
  }

  /** Whether its files include the Java for requests, in place of the generic classes. */
  default boolean writesRequests() {
    return false;
  }

  /** Whether its schema partitions large time series by time. */
  default boolean partitionsByTime() {
    return false;
  }

  /** The statement that reads a range of keys; null if it is not required or not supported. */
  default @Nullable String scan(StoredClass stored, Operation operation) {
    return null;
  }

  /** What the application must know about the key of a table, in Markdown; empty if nothing. */
  default String layout(StoredClass stored) {
    return "";
  }

  /** How an engine without SQL deletes values that have expired, in Markdown. */
  default String expiry() {
    return "The database deletes expired records automatically.";
  }

  /** Its SQL, if services connect by JDBC; null otherwise. */
  default @Nullable Dialect dialect() {
    return null;
  }

  /** Which store of the patterns is on it; null where there is none. */
  default @Nullable Store store() {
    return null;
  }

  /**
   * The TCP ports of an engine's machines.
   *
   * @param service those that the service and the machines themselves connect to
   * @param machines further ones, to which only the machines do
   */
  record Ports(List<Integer> service, List<Integer> machines) {
    public Ports {
      service = List.copyOf(service);
      machines = List.copyOf(machines);
    }
  }

  /**
   * A store of the patterns.
   *
   * @param type the name of its class
   * @param joins whether a record can be written in the transaction of its effect
   */
  record Store(String type, String artifact, boolean joins) {
    public static final Store POSTGRES = new Store("PostgresStore", "synod-store-postgres", true);
    public static final Store MARIADB = new Store("MariadbStore", "synod-store-mariadb", true);
    public static final Store REDIS = new Store("RedisStore", "synod-store-redis", false);
  }

  /**
   * A call of an operation.
   *
   * @param language that the statement is in, as in Markdown code blocks
   * @param statement with values as {@code :name}
   * @param where the connection and the consistency level, as the rest of a sentence
   * @param refusal how to recognise a refusal, and what to do then
   */
  record Call(String language, String statement, String where, String refusal) {}
}
