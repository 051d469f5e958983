package dev.synod.rehearsal.probe;

import java.io.IOException;
import java.util.Set;

/** A connection to one node. After an exception, the outcome of the call is unknown. */
public interface Session extends AutoCloseable {

  /** Whether the node considers itself a primary. */
  boolean isPrimary() throws IOException;

  /** Stores a number, and returns when the node has acknowledged it. */
  void write(long id) throws IOException;

  /** All stored numbers. */
  Set<Long> read() throws IOException;

  @Override
  void close();

  /** Opens sessions. */
  @FunctionalInterface
  interface Factory {
    Session open(String node) throws IOException;
  }
}
