package dev.synod.stores.mariadb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Records at the end of a MariaDB redo log that are leftovers of an earlier block.
 *
 * <p>{@code log_t::write_buf} writes whole blocks from a buffer that it reuses, and marks the end
 * of the log with a zero byte. A concurrent mini-transaction can overwrite the mark. If it ends
 * where an old one begins, the old records pass their checksums, and recovery applies them again.
 *
 * <p>This class reads the unencrypted log format of MariaDB 10.8 and later.
 *
 * @param offset the position in the file at which the end mark belongs
 * @param sizeBytes the size of the stale records
 */
record StaleRedo(int offset, int sizeBytes) {

  static final int HEADER_BYTES = 12_288;
  private static final int FORMAT = 0x50687973;
  private static final int LEAST_BLOCK_BYTES = 512;
  private static final int MOST_BLOCK_BYTES = 4_096;

  /** A mini-transaction ends with a sequence byte and a checksum. */
  private static final int TRAILER_BYTES = 5;

  /**
   * Follows the log from its checkpoint, as recovery does, and returns the final mini-transactions
   * that also occur at the same position of an earlier block. Short ones can be equal by chance.
   */
  static Optional<StaleRedo> find(Path file) throws IOException {
    Log log = new Log(ByteBuffer.wrap(Files.readAllBytes(file)));
    long checkpoint = log.checkpoint();
    if (checkpoint < 0) {
      return Optional.empty();
    }
    long end = checkpoint;
    for (long next = log.endOf(end); next > end; next = log.endOf(end)) {
      end = next;
    }
    long lastBlock = (end - 1) / MOST_BLOCK_BYTES * MOST_BLOCK_BYTES;
    long staleFrom = checkpoint;
    for (long start = checkpoint; start < end; ) {
      long next = log.endOf(start);
      if (start < lastBlock || !log.repeatsEarlierBlock(start, next)) {
        staleFrom = next;
      }
      start = next;
    }
    return staleFrom == end
        ? Optional.empty()
        : Optional.of(new StaleRedo(log.offset(staleFrom), (int) (end - staleFrom)));
  }

  /** Writes the zero byte that makes recovery stop before these records. */
  void restoreEndMark(Path file) throws IOException {
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
      log.seek(offset);
      log.write(0);
    }
  }

  /** The circular log. A position is an LSN minus the first LSN of the file. */
  private record Log(ByteBuffer file) {

    /** Returns the position of the latest checkpoint, or -1 if the format is unknown. */
    long checkpoint() {
      long latest = -1;
      if (capacity() > 0 && file.getInt(0) == FORMAT) {
        for (int block : new int[] {4_096, 8_192}) {
          CRC32C checksum = new CRC32C();
          checksum.update(file.slice(block, 60));
          if ((int) checksum.getValue() == file.getInt(block + 60)) {
            latest = Math.max(latest, file.getLong(block) - file.getLong(8));
          }
        }
      }
      return latest;
    }

    /** Returns the end of the mini-transaction at a position, or that position if it is invalid. */
    long endOf(long start) {
      long trailer = start;
      while (get(trailer) > 1 && trailer - start < capacity()) {
        trailer += recordBytes(trailer);
      }
      // The sequence byte alternates with each pass through the file.
      if (trailer == start || get(trailer) != (trailer / capacity() + 1) % 2) {
        return start;
      }
      CRC32C checksum = new CRC32C();
      for (long position = start; position < trailer; position++) {
        checksum.update(get(position));
      }
      return checksum.getValue() == number(trailer + 1, 4) ? trailer + TRAILER_BYTES : start;
    }

    /** A record's length is in the low bits of its first byte, or else in the following bytes. */
    private long recordBytes(long start) {
      int length = get(start) & 0xF;
      if (length > 0) {
        return 1 + length;
      }
      int first = get(start + 1);
      if (first < 0x80) {
        return 16 + first;
      }
      return first < 0xC0
          ? 16 + 0x80 + (number(start + 1, 2) & 0x3FFF)
          : 16 + 0x4080 + (number(start + 1, 3) & 0x1FFFFF);
    }

    boolean repeatsEarlierBlock(long start, long end) {
      long farthest = Math.min(start, capacity() - MOST_BLOCK_BYTES);
      for (long distance = LEAST_BLOCK_BYTES; distance <= farthest; distance += LEAST_BLOCK_BYTES) {
        long position = start;
        while (position < end && get(position) == get(position - distance)) {
          position++;
        }
        if (position == end) {
          return true;
        }
      }
      return false;
    }

    private long number(long start, int bytes) {
      long number = 0;
      for (int index = 0; index < bytes; index++) {
        number = number << 8 | get(start + index);
      }
      return number;
    }

    private int get(long position) {
      return Byte.toUnsignedInt(file.get(offset(position)));
    }

    int offset(long position) {
      return HEADER_BYTES + (int) (position % capacity());
    }

    private int capacity() {
      return file.capacity() - HEADER_BYTES;
    }
  }
}
