package dev.synod.bench.services;

import java.util.Locale;

/** The settings with which the services run. */
enum Settings {
  /** The defaults of Spring Boot, with the timeout and attempts that the requirements state. */
  CURRENT,
  /** The starter, with the files that the design generates. */
  DESIGNED;

  String id() {
    return name().toLowerCase(Locale.ROOT);
  }
}
