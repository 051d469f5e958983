/**
 * Serialization of clocks: numbers of variable length, and readers for untrusted input.
 *
 * <p>Every encoding of this library is <em>canonical</em>: a clock has exactly one encoding, so
 * encodings can be compared, hashed and signed. Anything else is refused with a {@link
 * dev.synod.time.encoding.MalformedEncodingException}, the only exception of decoding. Lengths and
 * counts are checked against the remaining bytes before memory is allocated.
 */
@NullMarked
package dev.synod.time.encoding;

import org.jspecify.annotations.NullMarked;
