package dev.synod.core.protocol;

import dev.synod.core.api.Internal;

/**
 * A message of a third-party library, whose classes do not implement {@link Message}. Reports name
 * the type of the content.
 *
 * @param content the library's own message
 */
@Internal
public record LibraryMessage(Object content) implements Message {

  /** Returns the type by which reports name a message. */
  public static Class<?> typeOf(Message message) {
    return message instanceof LibraryMessage wrapped
        ? wrapped.content.getClass()
        : message.getClass();
  }

  @Override
  public String toString() {
    return content.toString();
  }
}
