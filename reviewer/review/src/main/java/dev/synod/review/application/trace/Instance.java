package dev.synod.review.application.trace;

import dev.synod.review.application.operation.Effect;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An object that an operation has created or loaded. All elements of a container share one. */
final class Instance {

  final Map<String, Value> fields = new LinkedHashMap<>();

  /** The effect that loaded the object; null for an object that the operation created. */
  final @Nullable Effect read;

  /** The field of the loaded entity that contains this object; empty for the entity itself. */
  final String embeddedIn;

  /** Whether the operation creates the entity if the read finds none. */
  boolean mayBeNew;

  /** Whether the operation has inserted the entity. */
  boolean stored;

  /** Whether the object may have values that {@link #fields} lacks. */
  boolean partial;

  /** Whether the read returns one row or null, so that using a field shows that the row exists. */
  boolean single;

  /** Whether the object is still a builder that Lombok generates. */
  boolean building;

  Instance() {
    this(null, "");
  }

  Instance(@Nullable Effect read, String embeddedIn) {
    this.read = read;
    this.embeddedIn = embeddedIn;
  }

  boolean isNew() {
    return read == null && !stored;
  }
}
