package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;

/** The slice has no data source, and does not connect to the application's store. */
@Line.WebSlice
@TestPropertySource(
    properties = {
      "synod.store.url=redis://127.0.0.1:1",
      "logging.level.root=error",
      "spring.main.banner-mode=off"
    })
@Line.Tier
@Large
class WebSliceTest {

  @Autowired MockMvc mvc;

  private String post(String path) throws Exception {
    return mvc.perform(MockMvcRequestBuilders.post(path).header("Idempotency-Key", "k"))
        .andReturn()
        .getResponse()
        .getContentAsString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/pay", "/book"})
  void aRetryGetsTheFirstResponse(String path) throws Exception {
    assertThat(post(path)).matches("(charge|booking) \\d").isEqualTo(post(path));
  }
}
