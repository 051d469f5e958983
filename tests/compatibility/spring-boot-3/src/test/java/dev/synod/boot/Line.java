package dev.synod.boot;

import dev.synod.testing.Large;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.boot.test.autoconfigure.jdbc.JdbcTest;
import org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest;
import org.springframework.boot.test.autoconfigure.web.servlet.AutoConfigureMockMvc;
import org.springframework.boot.test.autoconfigure.web.servlet.WebMvcTest;

/** What the shared tests need from this line of Spring Boot. */
final class Line {

  static final String VERSION = "3.5.";

  private Line() {}

  /** The first tier runs annotated tests only on the newest line. */
  @Retention(RetentionPolicy.RUNTIME)
  @Large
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
