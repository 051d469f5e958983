package microraft;

import dev.synod.protocols.adapter.NodeEnvironment;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** MicroRaft's storage. Each record on the simulated disk is a change that a restart applies. */
final class Disk implements RaftStore {

  private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

  private static final class Content {
    RaftEndpointPersistentState endpoint;
    RaftGroupMembersView members;
    RaftTermPersistentState term = MODELS.createRaftTermPersistentStateBuilder().setTerm(0).build();
    final NavigableMap<Long, LogEntry> log = new TreeMap<>();

    /** A snapshot of {@link KeyValueMachine} has one chunk. */
    final NavigableMap<Long, SnapshotChunk> snapshots = new TreeMap<>();
  }

  private interface Change extends Consumer<Content> {}

  private final NodeEnvironment environment;

  Disk(NodeEnvironment environment) {
    this.environment = environment;
  }

  /** Returns what survived the last crash, or empty if the node has never finished starting. */
  Optional<RestoredRaftState> restore() {
    Content content = new Content();
    environment.recovered().forEach(change -> ((Change) change).accept(content));
    if (content.endpoint == null || content.members == null) {
      return Optional.empty();
    }
    SnapshotEntry snapshot =
        content.snapshots.isEmpty() ? null : entry(content.snapshots.lastEntry().getValue());
    List<LogEntry> log = new ArrayList<>(content.log.values());
    return Optional.of(
        new RestoredRaftState(content.endpoint, content.members, content.term, snapshot, log));
  }

  private static SnapshotEntry entry(SnapshotChunk chunk) {
    return MODELS
        .createSnapshotEntryBuilder()
        .setIndex(chunk.getIndex())
        .setTerm(chunk.getTerm())
        .setGroupMembersView(chunk.getGroupMembersView())
        .setSnapshotChunks(new ArrayList<>(List.of(chunk)))
        .build();
  }

  private void write(Change change) {
    environment.append(change);
  }

  @Override
  public void flush() {
    environment.flush();
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) {
    write(content -> content.endpoint = endpoint);
    flush();
  }

  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
    write(content -> content.members = members);
    flush();
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState term) {
    write(content -> content.term = term);
    flush();
    environment.announce("term-stored");
  }

  @Override
  public void persistLogEntries(List<LogEntry> entries) {
    entries.forEach(entry -> write(content -> content.log.put(entry.getIndex(), entry)));
  }

  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) {
    write(content -> content.snapshots.put(chunk.getIndex(), chunk));
  }

  @Override
  public void truncateLogEntriesFrom(long index) {
    write(content -> content.log.tailMap(index, true).clear());
  }

  @Override
  public void truncateLogEntriesUntil(long index) {
    write(content -> content.log.headMap(index, true).clear());
  }

  @Override
  public void deleteSnapshotChunks(long index, int chunks) {
    write(content -> content.snapshots.remove(index));
  }
}
