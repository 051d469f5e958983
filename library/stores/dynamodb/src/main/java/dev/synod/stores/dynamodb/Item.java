package dev.synod.stores.dynamodb;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Stored;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * An item of the table: an entry, or a placeholder for one. Instants are microseconds since 1970.
 *
 * @param attributes empty if there is no such item
 */
record Item(Map<String, AttributeValue> attributes) {

  static final String NAMESPACE = "namespace";
  static final String KEY = "entryKey";

  /** Different after each write, also after a deletion. Writes are conditional on it. */
  static final String VERSION = "version";

  /** Missing in a placeholder. */
  static final String REVISION = "revision";

  /** The sort keys of the indexes, which have the same names: an instant, and then the key. */
  static final String DUE = "due";

  static final String FORGETTABLE = "forgettable";

  private static final String VALUE = "value";
  private static final String NONCE = "nonce";
  private static final String RELEASED = "released";
  private static final String LEASE_END = "leaseEnd";
  private static final String RETENTION = "retention";

  private static final long PLACEHOLDER_RETENTION_MICROS = TimeUnit.MINUTES.toMicros(1);

  static Item of(String namespace, Stored stored) {
    Map<String, AttributeValue> attributes =
        keptUntil(namespace, stored.key(), stored.forgettableAtMicros());
    attributes.put(VALUE, AttributeValue.fromB(SdkBytes.fromByteArray(stored.value().toArray())));
    attributes.put(REVISION, number(stored.revision()));
    attributes.put(NONCE, fromS(stored.nonce().toString()));
    attributes.put(RELEASED, AttributeValue.fromBool(stored.released()));
    attributes.put(LEASE_END, number(stored.leaseEndMicros()));
    attributes.put(RETENTION, number(stored.retentionMicros()));
    if (!stored.released()) {
      attributes.put(DUE, fromS(sortable(stored.leaseEndMicros()) + stored.key()));
    }
    return new Item(attributes);
  }

  static Item placeholder(String namespace, String key, ServiceTime now) {
    return new Item(keptUntil(namespace, key, now.micros() + PLACEHOLDER_RETENTION_MICROS));
  }

  private static Map<String, AttributeValue> keptUntil(String namespace, String key, long micros) {
    Map<String, AttributeValue> attributes = new HashMap<>(primaryKey(namespace, key));
    attributes.put(VERSION, fromS(UUID.randomUUID().toString()));
    attributes.put(FORGETTABLE, fromS(sortable(micros) + key));
    return attributes;
  }

  static Map<String, AttributeValue> primaryKey(String namespace, String key) {
    return Map.of(NAMESPACE, fromS(namespace), KEY, fromS(key));
  }

  /** Formats an instant with a fixed width, so that the texts sort like the instants. */
  static String sortable(long micros) {
    return String.format(Locale.ROOT, "%019d", micros);
  }

  static AttributeValue number(long number) {
    return AttributeValue.fromN(Long.toString(number));
  }

  boolean exists() {
    return !attributes.isEmpty();
  }

  String key() {
    return get(KEY).s();
  }

  /** The revision; zero if there is none. */
  long revision() {
    return attributes.containsKey(REVISION) ? Long.parseLong(get(REVISION).n()) : 0;
  }

  /** Empty for a placeholder, and if there is no item. */
  Optional<Stored> stored() {
    if (!attributes.containsKey(REVISION)) {
      return Optional.empty();
    }
    return Optional.of(
        new Stored(
            key(),
            Bytes.of(get(VALUE).b().asByteArrayUnsafe()),
            revision(),
            Nonce.parse(get(NONCE).s()),
            get(RELEASED).bool(),
            Long.parseLong(get(LEASE_END).n()),
            Long.parseLong(get(RETENTION).n())));
  }

  AttributeValue get(String name) {
    return Objects.requireNonNull(attributes.get(name), name);
  }
}
