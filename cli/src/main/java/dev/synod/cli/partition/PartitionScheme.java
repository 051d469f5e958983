package dev.synod.cli.partition;

import dev.synod.cli.terminal.BadInputException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The schemes of {@code partition}. */
enum PartitionScheme {
  MODULO,
  RING,
  BOUNDED,
  RENDEZVOUS,
  JUMP,
  MAGLEV,
  SLOTS,
  HASH,
  RANGE,
  GEO;

  static PartitionScheme parse(String name) {
    for (PartitionScheme scheme : values()) {
      if (scheme.label().equals(name)) {
        return scheme;
      }
    }
    throw new BadInputException("SCHEME: found %s, expected one of %s".formatted(name, labels()));
  }

  static String labels() {
    return Arrays.stream(values()).map(PartitionScheme::label).collect(Collectors.joining(", "));
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the scheme supports node weights. */
  boolean supportsWeights() {
    return this != MODULO && this != JUMP;
  }
}
