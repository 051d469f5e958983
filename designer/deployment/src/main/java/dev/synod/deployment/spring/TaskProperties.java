package dev.synod.deployment.spring;

import dev.synod.deployment.application.EventsCode;
import dev.synod.deployment.client.DevelopmentServer.Image;
import dev.synod.deployment.template.Templates;
import dev.synod.design.architecture.Topic;
import java.util.List;
import java.util.OptionalLong;

/**
 * The starter's properties for the task queues of outboxes and sagas.
 *
 * @param sources the clients of the databases whose events the application sends or consumes
 */
record TaskProperties(List<Client> clients, List<Client> sources) {

  static final List<Image> ENGINES = List.of(Image.POSTGRESQL, Image.MARIADB, Image.MYSQL);

  /** Returns the properties as YAML, or an empty string if the starter's defaults apply. */
  String text() {
    List<Client> databases = clients.stream().filter(TaskProperties::mayHaveTasks).toList();
    boolean pooled =
        databases.stream()
            .anyMatch(client -> client.image() == Image.POSTGRESQL && client.cluster().isPooled());
    OptionalLong days =
        sources.stream()
            .filter(TaskProperties::mayHaveTasks)
            .flatMap(client -> EventsCode.of(client.cluster()).stream())
            .mapToLong(EventsCode::deduplicationDays)
            .max();
    if (!pooled && days.isEmpty()) {
      return "";
    }
    return Templates.of(TaskProperties.class)
        .with(
            "elsewhere",
            databases.stream()
                .filter(client -> !client.isAutoConfigured() && !client.cluster().isRouted())
                .map(client -> client.cluster().viewName())
                .toList())
        .with("pooled", pooled)
        .with("days", days.isEmpty() ? "" : Long.toString(days.getAsLong()))
        .with("outbox-seconds", Topic.OUTBOX_SECONDS)
        .text("tasks");
  }

  static boolean mayHaveTasks(Client client) {
    return client.cluster().mayHaveTasks() && ENGINES.contains(client.image());
  }
}
