package dev.synod.protocols.replication;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Derives the kinds of a type of milestones once, since runs ask for them in many steps. */
final class MilestoneKinds {

  private static final ClassValue<List<String>> KINDS =
      new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
          return type.isEnum()
              ? Arrays.stream(type.getEnumConstants())
                  .map(it -> kind(((Enum<?>) it).name()))
                  .toList()
              : List.of(kind(type.getSimpleName()));
        }
      };

  private MilestoneKinds() {}

  /** The kind of a record, or those of an enum's constants. */
  static List<String> of(Class<?> type) {
    return KINDS.get(type);
  }

  private static String kind(String name) {
    return name.replaceAll("_|(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }
}
