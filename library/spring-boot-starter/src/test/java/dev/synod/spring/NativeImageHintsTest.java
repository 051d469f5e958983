package dev.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.AbstractAotProcessor.Settings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code process-aot} tells a native image. */
@Large
@Essential
class NativeImageHintsTest {

  @TempDir private static Path folder;
  private static JsonNode metadata;

  record Order(String item, Address address) {}

  record Address(String street) {}

  record Mail(String to, Body body) {}

  sealed interface Body {}

  record Text(String text) implements Body {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {

    public static void main(String[] arguments) {
      SpringApplication.run(Shop.class, arguments);
    }

    @Bean
    Tasks<Mail> mails(TaskQueues queues) {
      return queues.of("mail", Mail.class);
    }

    @Bean
    Sagas<Order> checkouts(Leases leases, SagaOptions options) {
      Saga<Order> saga = Saga.of("checkout", Order.class).then("ship", (order, key) -> order);
      return new Sagas<>(leases, options, saga, List.of());
    }
  }

  @BeforeAll
  static void process() throws IOException {
    Settings settings =
        Settings.builder()
            .sourceOutput(folder.resolve("sources"))
            .resourceOutput(folder.resolve("resources"))
            .classOutput(folder.resolve("classes"))
            .groupId("dev.synod")
            .artifactId("shop")
            .build();
    new SpringApplicationAotProcessor(Shop.class, settings, new String[0]).process();
    metadata =
        JsonMapper.shared()
            .readTree(
                folder.resolve(
                    "resources/META-INF/native-image/dev.synod/shop/reachability-metadata.json"));
  }

  @Test
  void imageHasTheFilesOfAllStores() throws IOException {
    List<String> globs =
        metadata.get("resources").valueStream().map(each -> each.path("glob").asString()).toList();

    for (String store : List.of("h2", "postgres", "mariadb", "redis")) {
      Path resources = Path.of("../stores", store, "src/main/resources");
      try (Stream<Path> files = Files.walk(resources)) {
        assertThat(files.filter(Files::isRegularFile).map(resources::relativize))
            .isNotEmpty()
            .allMatch(file ->
                globs.stream()
                    .anyMatch(glob ->
                        FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(file)));
      }
    }
  }

  @Test
  void imageCanReadTheDataOfSagasAndTasks() {
    String reflection = metadata.get("reflection").toString();

    assertThat(reflection)
        .contains(
            Order.class.getName(),
            Address.class.getName(),
            Mail.class.getName(),
            Text.class.getName());
  }
}
