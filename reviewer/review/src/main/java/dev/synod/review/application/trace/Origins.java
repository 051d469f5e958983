package dev.synod.review.application.trace;

import dev.synod.review.application.operation.Origin;
import java.math.BigInteger;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * An immutable set of the origins in one trace. Nearly every expression joins two, so it is a bit
 * set.
 */
final class Origins extends AbstractSet<Origin> {

  static final Origins NONE = new Origins(new Numbering(), BigInteger.ZERO);

  /** The positions of the origins of a trace. */
  static final class Numbering {
    private final List<Origin> origins = new ArrayList<>();
    private final Map<Origin, Integer> positions = new HashMap<>();

    private BigInteger whole = BigInteger.ZERO;

    Origins setOf(Origin origin) {
      int position = positions.computeIfAbsent(origin, unused -> origins.size());
      if (position == origins.size()) {
        origins.add(origin);
        whole = origin.field().isEmpty() ? whole.setBit(position) : whole;
      }
      return new Origins(this, BigInteger.ZERO.setBit(position));
    }
  }

  private final Numbering numbering;
  private final BigInteger bits;

  private Origins(Numbering numbering, BigInteger bits) {
    this.numbering = numbering;
    this.bits = bits;
  }

  Origins plus(Origins other) {
    if (other.isEmpty() || bits.equals(other.bits)) {
      return this;
    }
    return isEmpty() ? other : new Origins(numbering, bits.or(other.bits));
  }

  Origins wholeResults() {
    return new Origins(numbering, bits.and(numbering.whole));
  }

  @Override
  public boolean isEmpty() {
    return bits.signum() == 0;
  }

  Origins minus(Origins other) {
    if (other.isEmpty()) {
      return this;
    }
    return new Origins(numbering, bits.andNot(other.bits));
  }

  @Override
  public boolean contains(Object origin) {
    Integer position = numbering.positions.get(origin);
    return position != null && bits.testBit(position);
  }

  @Override
  public int size() {
    return bits.bitCount();
  }

  @Override
  public Iterator<Origin> iterator() {
    List<Origin> members = new ArrayList<>();
    byte[] bytes = bits.toByteArray();
    for (int at = 0; at < bytes.length; at++) {
      for (int rest = bytes[bytes.length - 1 - at] & 0xff; rest != 0; rest &= rest - 1) {
        members.add(numbering.origins.get(8 * at + Integer.numberOfTrailingZeros(rest)));
      }
    }
    return members.iterator();
  }
}
