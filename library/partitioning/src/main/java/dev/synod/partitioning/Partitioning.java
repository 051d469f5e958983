package dev.synod.partitioning;

import dev.synod.partitioning.cluster.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Maps a key to its partition, and a partition to its replicas. */
public interface Partitioning {

  /** How many partitions there are, at least one. */
  int partitions();

  /** The partition that holds a key, 0 to before {@link #partitions}. */
  int partitionOf(byte[] key);

  /** The partition that holds the key with the bytes of a text in UTF-8. */
  default int partitionOf(String key) {
    return partitionOf(key.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The members that hold a partition: different ones, across failure domains, the primary first.
   *
   * @throws IndexOutOfBoundsException if there is no such partition
   */
  List<Member> replicasOf(int partition);

  /** The members that hold a key. */
  default List<Member> replicasOf(byte[] key) {
    return replicasOf(partitionOf(key));
  }

  /** The members that hold the key with the bytes of a text in UTF-8. */
  default List<Member> replicasOf(String key) {
    return replicasOf(partitionOf(key));
  }
}
