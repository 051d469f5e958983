package dev.synod.agent;

import dev.synod.agent.rewrite.Transformer;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import org.jspecify.annotations.Nullable;

/** The entry point of the agent. */
public final class Agent {

  private static boolean started;

  private Agent() {}

  /**
   * Installs the agent. Only the first call has an effect.
   *
   * @param options the text after {@code =} in the {@code -javaagent} option
   */
  public static void premain(@Nullable String options, Instrumentation jvm)
      throws IOException, ReflectiveOperationException, UnmodifiableClassException {
    if (!started) {
      started = true;
      BootstrapHooks.define(jvm);
      Transformer.install(options == null ? "" : options, jvm);
    }
  }
}
