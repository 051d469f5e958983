package dev.synod.partitioning.geography;

/** No existing region may hold a key. The message has the key and the reason. */
public final class NoAllowedRegionException extends RuntimeException {

  private static final long serialVersionUID = 1;

  NoAllowedRegionException(String message) {
    super(message);
  }
}
