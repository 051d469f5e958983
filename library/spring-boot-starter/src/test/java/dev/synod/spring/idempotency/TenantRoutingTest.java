package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.spring.Applications;
import dev.synod.spring.StartRefusedException;
import dev.synod.testing.Large;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A data source that routes to one database for each tenant. */
@Large
class TenantRoutingTest {

  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
  private static final List<String> TENANTS = List.of("acme", "globex");
  private static final Map<Object, Object> DATABASES = new LinkedHashMap<>();

  @RestController
  static class Bookings {

    @Autowired Hotel.Desk desk;

    @Idempotent(key = "#room")
    public String book(String room) {
      desk.book(room);
      return TENANT.get();
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/in-transaction")
    public String inTransaction() {
      return booked("in-transaction");
    }

    @Idempotent
    @PostMapping("/outside")
    public String outside() {
      return booked("outside");
    }

    private String booked(String room) {
      desk.book(room);
      return TENANT.get();
    }
  }

  @BeforeAll
  static void createDatabases() {
    Stream.of("shared", "acme", "globex").forEach(name -> DATABASES.put(name, Hotel.newDatabase()));
  }

  @AfterAll
  static void closePools() {
    TENANT.remove();
    DATABASES.values().forEach(pool -> ((HikariDataSource) pool).close());
  }

  private static DataSource database(String name) {
    return (DataSource) DATABASES.get(name);
  }

  private static WebApplicationContextRunner application() {
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected @Nullable Object determineCurrentLookupKey() {
            return TENANT.get();
          }
        };
    router.setTargetDataSources(DATABASES);
    router.setDefaultTargetDataSource(database("shared"));
    return new WebApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(Applications.configurationsAnd(WebMvcAutoConfiguration.class)))
        .withBean("router", DataSource.class, () -> router)
        .withUserConfiguration(Hotel.Jdbc.class, Bookings.class)
        .withPropertyValues("synod.store.data-source=router");
  }

  @Test
  void withoutAResolverTheStartupFails() {
    application()
        .run(application ->
            assertThat(application)
                .getFailure()
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("routes between tenants"));
  }

  @Test
  void eachTenantHasItsOwnKeysAndTransactionalRecordsAreWithItsData() {
    application()
        .withBean(IdempotencyScopeResolver.class, () -> call -> TENANT.get())
        .run(application -> {
          MockMvc mvc = MockMvcBuilders.webAppContextSetup(application).build();
          Bookings bookings = application.getBean(Bookings.class);
          for (String tenant : List.of("acme", "globex", "acme", "globex")) {
            TENANT.set(tenant);
            assertThat(bookings.book("method")).isEqualTo(tenant);
            assertThat(post(mvc, "/in-transaction")).isEqualTo(tenant);
            assertThat(post(mvc, "/outside")).isEqualTo(tenant);
          }
          TENANT.remove();
          assertThatThrownBy(() -> bookings.book("method"))
              .hasMessageContaining("returned no tenant");
        });
    for (String tenant : TENANTS) {
      JdbcTemplate jdbc = new JdbcTemplate(database(tenant));
      assertThat(jdbc.queryForList("select room from booking", String.class))
          .containsExactlyInAnyOrder("method", "in-transaction", "outside");
      assertThat(jdbc.queryForObject("select count(*) from synod_entry", Integer.class))
          .isEqualTo(2);
    }
  }

  private static String post(MockMvc mvc, String path) throws Exception {
    return mvc.perform(MockMvcRequestBuilders.post(path).header("Idempotency-Key", "k"))
        .andReturn()
        .getResponse()
        .getContentAsString();
  }
}
