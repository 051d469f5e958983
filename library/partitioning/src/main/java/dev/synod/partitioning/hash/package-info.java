/**
 * Hash functions with the same results on every machine, in every release and in every language.
 *
 * <p>The hash of a key decides where it is stored, so the hash is part of the stored format. Each
 * function has a public specification with test vectors. {@link
 * dev.synod.partitioning.hash.XxHash64} is the default; {@link dev.synod.partitioning.hash.Crc16}
 * is that of Redis Cluster. {@link dev.synod.partitioning.hash.Bits} mixes and reduces hashes.
 * {@code Object.hashCode} is unsuitable: it has 32 bits, and the low ones hardly differ between
 * similar keys.
 *
 * <p>They are not cryptographic hashes. An attacker who knows the seed can choose keys that
 * collide; a secret seed makes this harder, but not impossible.
 */
@NullMarked
package dev.synod.partitioning.hash;

import org.jspecify.annotations.NullMarked;
