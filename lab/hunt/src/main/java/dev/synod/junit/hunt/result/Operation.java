package dev.synod.junit.hunt.result;

import dev.synod.core.api.Internal;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A way into the application.
 *
 * @param name such as {@code POST /orders/{id}} or {@code Wallets.withdraw}
 * @param place its method; null if a library implements it
 * @param inputs what a call has to supply
 */
@Internal
public record Operation(Kind kind, String name, @Nullable Place place, List<Input> inputs)
    implements Serializable {

  /** What calls an operation. */
  public enum Kind {
    /** An HTTP route whose method may write. */
    ENDPOINT,
    LISTENER,
    JOB,
    /** A method of a bean that a test calls directly. */
    SERVICE
  }

  /**
   * A parameter of an operation.
   *
   * @param example a value of the right shape, such as a JSON object with all fields of a body
   */
  public record Input(Source source, String name, String example) implements Serializable {}

  /** Where a parameter comes from. */
  public enum Source {
    PATH,
    QUERY,
    HEADER,
    BODY,
    PART,
    ARGUMENT
  }

  /** Copies the inputs. */
  public Operation {
    inputs = List.copyOf(inputs);
  }
}
