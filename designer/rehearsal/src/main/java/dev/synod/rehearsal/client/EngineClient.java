package dev.synod.rehearsal.client;

import dev.synod.rehearsal.instructions.Operations.Statement;
import java.util.Map;

/** One client of an engine. It runs the statements of {@code operations.md}, one at a time. */
public interface EngineClient extends AutoCloseable {

  /**
   * Runs a statement. Returns within some seconds, whatever happens to the engine, and connects
   * again if it has to.
   *
   * @param values for the {@code :names} of the statement
   */
  Answer call(Statement statement, Map<String, String> values);

  @Override
  void close();
}
