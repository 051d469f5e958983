package dev.synod.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

/** The cell "Setting" of a row, without its backticks; empty when the default is checked. */
record Setting(String text) {

  /** Whether to apply this code. The guide must not name a setting that the check does not know. */
  boolean is(String code) {
    if (!text.isEmpty()) {
      assertThat(text).as("the setting that the check applies").isEqualTo(code);
    }
    return !text.isEmpty();
  }

  /** The setting {@code name=value}, which a check hands to the library as the guide spells it. */
  Map<String, Object> properties() {
    String[] parts = text.split("=", 2);
    return text.isEmpty() ? Map.of() : Map.of(parts[0], parts[1]);
  }
}
