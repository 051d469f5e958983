package dev.synod.junit.hunt.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.when;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.httpBasic;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.user;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.EntryReader;
import dev.synod.junit.jvm.WithAgent;
import dev.synod.junit.serial.Violation;
import dev.synod.junit.spring.Launch;
import dev.synod.junit.spring.SimulatedApplication;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.annotation.Transactional;

@WithAgent
@Integration
class ReproductionTest {

  private static final String PASSWORD = "correct-horse";
  private static final String TOKEN = "unrelated-0815";
  private static final String ODD = "O'Neil \\u0022 \"\"\" 100% é\n*/";
  private static final String RACE = "behavesLikeASerialOrder";
  private static final String ORDERS = "PostOrdersRaceTest";
  private static final String TIPS = "PostMembersTipsRaceTest";
  private static final String DONATIONS = "AccountsDonateRaceTest";

  @SpringBootTest(classes = Club.class)
  @AutoConfigureMockMvc
  @Transactional
  abstract static class Base {
    @Autowired MockMvc mvc;

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) {
      properties.add("spring.datasource.url", () -> "jdbc:h2:mem:club");
      properties.add("spring.sql.init.schema-locations", () -> "classpath:hunt/club.sql");
    }
  }

  @DirtiesContext
  static class Visits extends Base {
    @MockitoBean private Club.Prices prices;

    @BeforeEach
    void join(@Autowired JdbcTemplate jdbc, @Autowired PasswordEncoder encoder) {
      String hash = encoder.encode(PASSWORD);
      jdbc.update("insert into member values ('ann', ?, ?, ?, 100)", hash, TOKEN, ODD);
      jdbc.update("insert into notice values ('closed on Mondays')");
    }

    @Test
    void tips() throws Exception {
      mvc.perform(post("/members/ann/tips").with(httpBasic("ann", PASSWORD)))
          .andExpect(status().isOk());
    }

    @Test
    void orders() throws Exception {
      when(prices.of(eq("tea"), anyInt())).thenReturn(3);
      mvc.perform(
              post("/orders")
                  .with(user("ann").roles("MEMBER"))
                  .with(csrf())
                  .contentType("application/json")
                  .content("{\"drink\": \"tea\", \"password\": \"" + PASSWORD + "\"}"))
          .andExpect(status().isOk());
    }

    @Test
    @WithMockUser("ann")
    void donates(@Autowired Club.Accounts accounts) {
      Club.Note note = new Club.Note();
      note.setText(ODD);
      accounts.donate(new Club.Donation(LocalDate.of(2030, 1, 2), note, List.of(BigDecimal.TWO)));
    }
  }

  private static final Map<String, Alarm.Source> SOURCES = new TreeMap<>();
  private static Map<String, Class<?>> tests;

  @BeforeAll
  static void hunt(@TempDir Path results, @TempDir Path classes) throws Exception {
    System.setProperty(SimulatedApplication.PROPERTY, results.toString());
    System.setProperty("synod.hunt.instances", "1");
    try {
      Launch.allPass(Visits.class);
    } finally {
      System.clearProperty(SimulatedApplication.PROPERTY);
      System.clearProperty("synod.hunt.instances");
    }
    read(results);
    Map<String, String> texts = new TreeMap<>();
    SOURCES.forEach((name, source) -> texts.put(name, source.text()));
    assertThat(texts).containsKeys(ORDERS, TIPS, DONATIONS);
    // This user lacks the role.
    texts.put(
        "StrangerTest",
        texts.get(ORDERS).replace(ORDERS, "StrangerTest").replace("roles(\"MEMBER", "roles(\"X"));
    texts.put(
        "OpenTest", texts.get(ORDERS).replace(ORDERS, "OpenTest").replace("\"test.", "\"no."));
    tests = Compilation.of(texts, classes);
  }

  private static void read(Path results) throws IOException {
    for (Entry entry : new EntryReader(results).next()) {
      if (entry instanceof Entry.Tried tried) {
        for (Alarm alarm : tried.alarms()) {
          if (alarm.certainty() == Alarm.Certainty.FINDING) {
            assertThat(alarm.test()).as(tried.trial().title()).isNotNull();
            SOURCES.put(alarm.test().type().replaceFirst(".*\\.", ""), alarm.test());
          }
        }
      }
    }
  }

  @BeforeEach
  void supplyThePassword() {
    System.setProperty("test.password", "any-other");
  }

  @AfterEach
  void forget() {
    System.clearProperty("test.password");
    System.clearProperty(Club.REPAIRED);
  }

  @Test
  void aWrittenTestFailsBeforeTheFixAndPassesAfterIt() {
    for (String name : List.of(ORDERS, TIPS, DONATIONS)) {
      System.clearProperty(Club.REPAIRED);
      assertThat(Launch.failure(tests.get(name), RACE)).hasCauseInstanceOf(Violation.class);
      System.setProperty(Club.REPAIRED, "true");
      Launch.passes(tests.get(name), RACE);
    }
  }

  @Test
  void itHasNeitherSecretsNorUnrelatedRows() {
    assertThat(SOURCES.values())
        .allSatisfy(each ->
            assertThat(each.text()).doesNotContain(PASSWORD, TOKEN, "$2a$", "Basic", "Mondays"));
    assertThat(SOURCES.get(TIPS).todo()).isEmpty();
    assertThat(SOURCES.get(ORDERS).todo()).singleElement().asString().contains("test.password");
  }

  @Test
  void anOpenTaskOrARejectedUserFailsIt() {
    System.setProperty(Club.REPAIRED, "true");
    assertThat(Launch.failure(tests.get("OpenTest"), RACE)).hasMessageContaining("set PASSWORD");
    assertThat(Launch.failure(tests.get("StrangerTest"), RACE))
        .hasMessageContainingAll("no request succeeded", "403");
  }
}
