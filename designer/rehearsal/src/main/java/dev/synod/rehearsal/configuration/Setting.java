package dev.synod.rehearsal.configuration;

import dev.synod.design.document.Position;

/**
 * One setting of a configuration file.
 *
 * @param name in its canonical spelling
 * @param value without comments; Redis arguments keep their quotes
 */
public record Setting(Component component, String name, String value, Position at) {

  /** The position of a setting that overrides the files. */
  public static final Position OVERRIDE = Position.of("--set");

  /** The value of an option in {@code my.cnf} that is written without one. */
  public static final String FLAG = "TRUE";

  Setting withValue(String other) {
    return new Setting(component, name, other, at);
  }

  /** The file and line, as in {@code redis.conf:12}. */
  public String location() {
    return at.line() > 0 ? at.file() + ":" + at.line() : at.file();
  }
}
