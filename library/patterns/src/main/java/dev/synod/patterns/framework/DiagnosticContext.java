package dev.synod.patterns.framework;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * Captures and restores a thread's logging and trace context. A saga stores the context so that
 * steps running in other threads and processes are correlated with the request that started the
 * saga.
 */
public interface DiagnosticContext {

  /** The provider found on the class path, or a no-op implementation. */
  DiagnosticContext INSTALLED =
      ServiceLoader.load(DiagnosticContext.class, DiagnosticContext.class.getClassLoader())
          .findFirst()
          .orElseGet(() -> new DiagnosticContext() {});

  /**
   * Returns the calling thread's context, with the most important entries first.
   *
   * @param saga the name of the saga that is starting
   */
  default Map<String, String> capture(String saga) {
    return new LinkedHashMap<>();
  }

  /** Applies a captured context to the calling thread, until the scope is closed. */
  default Scope restore(String saga, Map<String, String> context) {
    return Scope.NONE;
  }

  /** Returns the context of a thread that adds a task, with the most important entries first. */
  default Map<String, String> captureForTask(String queue) {
    return new LinkedHashMap<>();
  }

  /** Applies a task's context to its handler's thread, until the scope is closed. */
  default Scope restoreForTask(String queue, Map<String, String> context) {
    return Scope.NONE;
  }
}
