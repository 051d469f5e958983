package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A three-way merge of records, in which each component is one value. */
final class ComponentMerge<T> implements ParallelSteps.Merge<T> {

  private record Empty() {}

  /** Whether this is the codec of {@link ResultCodec#of}, which has access to the components. */
  static boolean supports(ResultCodec<?> codec) {
    return codec.getClass() == ResultCodec.of(Empty.class).getClass();
  }

  @Override
  @SuppressWarnings("unchecked") // The new record has the class of a T.
  public T merge(T before, T merged, T result) {
    RecordComponent[] components = before.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    @Nullable Object[] values = new Object[components.length];
    try {
      for (int index = 0; index < components.length; index++) {
        types[index] = components[index].getType();
        values[index] = value(components[index], before, merged, result);
      }
      Constructor<?> constructor = before.getClass().getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return (T) constructor.newInstance(values);
    } catch (ReflectiveOperationException failure) {
      Throwable cause = failure instanceof InvocationTargetException ? failure.getCause() : failure;
      throw new IllegalArgumentException(
          "%s rejected the merged components: %s"
              .formatted(before.getClass().getSimpleName(), cause),
          cause);
    }
  }

  private @Nullable Object value(RecordComponent component, T before, T merged, T result)
      throws ReflectiveOperationException {
    component.getAccessor().setAccessible(true);
    Object original = component.getAccessor().invoke(before);
    Object theirs = component.getAccessor().invoke(merged);
    Object ours = component.getAccessor().invoke(result);
    if (Objects.equals(ours, original)) {
      return theirs;
    }
    // Equal amounts or lists are no agreement: both branches may have added the same to a total.
    boolean isLabel = ours instanceof Boolean || ours instanceof Enum<?> || ours instanceof String;
    if (Objects.equals(theirs, original) || (isLabel && Objects.equals(theirs, ours))) {
      return ours;
    }
    // The values stay out of the message, because it is logged.
    throw new IllegalArgumentException(
        ("two branches changed the component '%s'; give each"
                + " branch its own component, or specify a function with mergeWith()")
            .formatted(component.getName()));
  }
}
