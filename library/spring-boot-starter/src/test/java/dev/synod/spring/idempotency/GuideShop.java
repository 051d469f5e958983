package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.Applications;
import dev.synod.testing.GuideCode;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import javax.tools.ToolProvider;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.CommonErrorHandler;

/** The application in the outbox guide, compiled from the guide's text. */
final class GuideShop implements AutoCloseable {

  /** Gets a permit whenever a record is passed to the listener. */
  final Semaphore deliveries = new Semaphore(0);

  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final URLClassLoader loader;

  /** The beans that Spring Boot would define. */
  @EnableKafka
  @Import({Hotel.Database.class, Hotel.Jdbc.class})
  record Defaults(String servers, Semaphore deliveries) {

    @Bean
    JdbcTemplate jdbc(DataSource database) {
      return new JdbcTemplate(database);
    }

    @Bean
    ProducerFactory<String, String> producers() {
      return new DefaultKafkaProducerFactory<>(
          Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
    }

    @Bean
    KafkaTemplate<String, String> kafka(ProducerFactory<String, String> producers) {
      return new KafkaTemplate<>(producers);
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
        ObjectProvider<CommonErrorHandler> handler) {
      var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
      factory.setConsumerFactory(
          new DefaultKafkaConsumerFactory<>(
              Map.of("bootstrap.servers", servers),
              new StringDeserializer(),
              new StringDeserializer()));
      handler.ifUnique(factory::setCommonErrorHandler);
      factory.setRecordInterceptor((record, consumer) -> {
        deliveries.release();
        return record;
      });
      return factory;
    }
  }

  GuideShop(Path directory, String servers) throws Exception {
    String code = GuideCode.after("## With Spring Boot", "docs/libraries/outbox.md");
    Path source = Files.writeString(directory.resolve("Shop.java"), code);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", source.toString()))
        .isZero();
    loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
    context.setClassLoader(loader);
    for (var type : Pattern.compile("(?m)^class (\\w+)").matcher(code).results().toList()) {
      context.register(loader.loadClass(type.group(1)));
    }
    context.registerBean(Defaults.class, () -> new Defaults(servers, deliveries));
    context.register(
        Configurations.getClasses(AutoConfigurations.of(Applications.configurationsAnd())));
    context.refresh();
  }

  void execute(String sql) {
    context.getBean(JdbcTemplate.class).execute(sql);
  }

  void place(String item) throws ReflectiveOperationException {
    Method place = loader.loadClass("Orders").getMethod("place", String.class, String.class);
    place.setAccessible(true);
    place.invoke(context.getBean("orders"), "ann", item);
  }

  List<String> shipments() {
    return context
        .getBean(JdbcTemplate.class)
        .queryForList("select item from shipments order by id", String.class);
  }

  @Override
  public void close() throws IOException {
    context.close();
    loader.close();
  }
}
