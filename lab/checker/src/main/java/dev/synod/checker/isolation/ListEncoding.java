package dev.synod.checker.isolation;

/**
 * Encodes a read list as one number. It is a prefix of the longest list read of its key, or the
 * index of a separately stored list, followed by a number of the reading transaction's own appends.
 */
final class ListEncoding {

  private static final long LOW = 0xFFFF_FFFFL;

  private ListEncoding() {}

  static long prefix(int length, int own) {
    return (long) own << 32 | length;
  }

  static long otherList(int index, int own) {
    return ~prefix(index, own);
  }

  static boolean isPrefix(long code) {
    return code >= 0;
  }

  /** The length of a prefix of the longest list. */
  static int length(long code) {
    return (int) (code & LOW);
  }

  /** The index of a separately stored list. */
  static int otherList(long code) {
    return (int) (~code & LOW);
  }

  /** The number of the reading transaction's own appends that follow. */
  static int own(long code) {
    return (int) ((code < 0 ? ~code : code) >>> 32);
  }
}
