package dev.synod.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Fails the startup before Java 21. This file alone is compiled for Java 17, so it cannot use
 * {@link StartRefusedException}.
 *
 * <p>Spring Boot loads all initializers before it calls the first. This must therefore be the
 * starter's only initializer, and it also starts the check of Spring Boot's version.
 */
final class SupportedJava implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  @Override
  public void initialize(ConfigurableApplicationContext application) {
    int java = Runtime.version().feature();
    if (java < 21) {
      throw new TooOldException(java);
    }
    SupportedSpringBoot.require();
  }

  static final class TooOldException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooOldException(int java) {
      super("synod-spring-boot-starter requires Java 21 or later, but found Java " + java + ".");
    }
  }

  /** Replaces the stack trace with Spring Boot's failure report. */
  static final class Analyzer extends AbstractFailureAnalyzer<TooOldException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, TooOldException cause) {
      return new FailureAnalysis(
          cause.getMessage(), "Run the application on Java 21 or later.", cause);
    }
  }
}
