package dev.synod.boot;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;

/** What the shared tests need from this line of Spring Boot. */
final class Line {

  static final String VERSION = "4.";

  private Line() {}

  /** The first tier runs annotated tests on this line. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Tier {}

  @Retention(RetentionPolicy.RUNTIME)
  @WebMvcTest
  @AutoConfigureMockMvc(addFilters = false)
  @interface WebSlice {}

  @Retention(RetentionPolicy.RUNTIME)
  @DataJpaTest(showSql = false)
  @interface JpaSlice {}

  @Retention(RetentionPolicy.RUNTIME)
  @JdbcTest
  @interface JdbcSlice {}
}
