package dev.synod.protocols.raft;

import dev.synod.core.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The configurations in a log. The last one is in force, whether it is committed or not (section
 * 4.1). If its entry is truncated, the previous one is in force again.
 */
final class ConfigurationHistory {

  private record At(long index, ClusterConfiguration configuration) {}

  private final List<At> history = new ArrayList<>();
  private At last;

  ConfigurationHistory(long index, ClusterConfiguration configuration) {
    last = new At(index, configuration);
    history.add(last);
  }

  ClusterConfiguration current() {
    return last.configuration;
  }

  /** The index of the current configuration's entry. */
  long currentIndex() {
    return last.index;
  }

  /** The configuration that was in force at an index after the log's base. */
  ClusterConfiguration at(long index) {
    int i = history.size() - 1;
    while (i > 0 && history.get(i).index > index) {
      i--;
    }
    return history.get(i).configuration;
  }

  /** Whether the node is a voter in the configuration at this index or in a later one. */
  boolean isVoterSince(long index, NodeId node) {
    int i = history.size() - 1;
    while (i > 0 && history.get(i).index > index && !history.get(i).configuration.isVoter(node)) {
      i--;
    }
    return history.get(i).configuration.isVoter(node);
  }

  void appended(Entry entry) {
    if (entry.payload() instanceof Entry.Configure configure) {
      last = new At(entry.index(), configure.configuration());
      history.add(last);
    }
  }

  void truncated(long fromIndex) {
    while (last.index >= fromIndex) {
      history.removeLast();
      last = history.getLast();
    }
  }

  /** Forgets what is only needed for indexes before this one. */
  void compacted(long index) {
    while (history.size() > 1 && history.get(1).index <= index) {
      history.removeFirst();
    }
  }
}
