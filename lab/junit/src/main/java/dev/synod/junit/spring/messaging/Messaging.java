package dev.synod.junit.spring.messaging;

import dev.synod.junit.spring.remote.ClientSearch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The templates and listener containers of one library in one application context. */
interface Messaging extends ClientSearch.Library {

  /**
   * Keeps the containers from starting, and returns the listeners of those that would have.
   *
   * @param stopped gets the listeners of the other containers
   */
  List<Listener> takeOverContainers(List<Listener> stopped);

  /** Sends a message of the test, unless no listener of this library would receive it. */
  boolean inject(Broker broker, String destination, @Nullable String key, Object body);
}
