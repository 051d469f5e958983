package dev.synod.deployment.spring;

import dev.synod.deployment.client.ClientSettings;
import dev.synod.deployment.template.Templates;
import dev.synod.design.architecture.WorkQueue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The databases and topics of one service, around which its own settings are written. */
public final class ServiceConnections {

  private static final Templates TEXTS = Templates.of(ServiceConnections.class);

  private final SpringFiles files;
  private final List<Client> clients;
  private final String tasks;
  private final List<WorkQueue> queues;

  ServiceConnections(
      SpringFiles files, List<Client> clients, String tasks, List<WorkQueue> queues) {
    this.files = files;
    this.clients = clients;
    this.tasks = tasks;
    this.queues = queues;
  }

  /** Returns whether Spring Boot has properties for the client of a data class. */
  public boolean hasClient(String dataClass) {
    return clients.stream().anyMatch(each -> each.cluster().login().classes().contains(dataClass));
  }

  /** Returns an {@code application.yaml} with these settings and those of the starter's tasks. */
  public String withStarter(String settings) {
    List<Client> withTables =
        Stream.concat(
                primary().filter(ServiceConnections::acceptsTables).stream(), taskClient().stream())
            .toList();
    return files.application(
        settings + queryTimeout() + store() + taskSource(),
        tasks + new StrictProperties(withTables).text());
  }

  /** Returns an {@code application.yaml} with these settings. */
  public String withoutStarter(String settings) {
    return files.application(settings + queryTimeout(), "");
  }

  private String queryTimeout() {
    return primary()
        .map(Client::share)
        .filter(share -> share.timeoutMs() > 0)
        .map(share ->
            TEXTS
                .with("seconds", (long) Math.max(1, Math.ceil(share.timeoutMs() / 1_000)))
                .text("query-timeout"))
        .orElse("");
  }

  /** Returns whether the instances of the service have a store of the starter in common. */
  public boolean hasSharedStore() {
    return primary().filter(ServiceConnections::acceptsTables).isPresent();
  }

  /** Returns whether the starter's task queues use the database that has a queue's table. */
  public boolean reaches(WorkQueue queue) {
    return taskClient().filter(client -> stores(client, queue)).isPresent();
  }

  /** The starter creates its tables in the primary data source, and fails if it cannot. */
  private String store() {
    return primary().isEmpty() || hasSharedStore() ? "" : TEXTS.text("store-in-memory");
  }

  private static boolean acceptsTables(Client client) {
    return !client.cluster().login().readOnly() && TaskProperties.ENGINES.contains(client.image());
  }

  /** A task must commit with its row, which one of several databases cannot do for all rows. */
  private static boolean stores(Client client, WorkQueue queue) {
    return acceptsTables(client)
        && !client.cluster().isRouted()
        && queue.isStoredWith(client.cluster().login().classes());
  }

  /** The starter has one task table, which must commit with the service's own events and sagas. */
  private Optional<Client> taskClient() {
    return primary()
        .filter(client -> acceptsTables(client) && client.cluster().mayHaveTasks())
        .or(() ->
            clients.stream()
                .filter(client -> queues.stream().anyMatch(queue -> stores(client, queue)))
                .findFirst());
  }

  private String taskSource() {
    return taskClient()
        .filter(client -> !client.isAutoConfigured())
        .map(client -> TEXTS.with("prefix", client.prefix()).text("task-source"))
        .orElse("");
  }

  /** Returns the data source that Spring Boot configures itself. */
  private Optional<Client> primary() {
    return clients.stream()
        .filter(each -> each.isAutoConfigured() && each.settings() instanceof ClientSettings.Jdbc)
        .findFirst();
  }
}
