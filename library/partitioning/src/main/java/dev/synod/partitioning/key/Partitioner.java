package dev.synod.partitioning.key;

import java.nio.charset.StandardCharsets;

/** Maps keys to partitions. Pure and immutable. */
public interface Partitioner {

  /** How many partitions there are, at least one. */
  int partitions();

  /** The partition of a key, 0 to before {@link #partitions}. */
  int partitionOf(byte[] key);

  /** The partition of the key with the bytes of a text in UTF-8. */
  default int partitionOf(String key) {
    return partitionOf(key.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns a partitioner for composite keys that uses only the partition key. Other keys cause an
   * {@link IllegalArgumentException}.
   */
  default Partitioner byPartitionKey() {
    Partitioner whole = this;
    return new Partitioner() {
      @Override
      public int partitions() {
        return whole.partitions();
      }

      @Override
      public int partitionOf(byte[] key) {
        return whole.partitionOf(CompositeKey.parse(key).partitionKey());
      }
    };
  }
}
