package microraft;

import dev.synod.core.history.Operation;
import dev.synod.core.protocol.Response;
import dev.synod.protocols.adapter.NodeEnvironment;
import dev.synod.protocols.store.Command;
import dev.synod.protocols.store.SessionLimits;
import dev.synod.protocols.store.Store;
import dev.synod.protocols.store.StoreSnapshot;
import io.microraft.statemachine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The replicated state machine: Synod's key-value store, which deduplicates retried writes. */
final class KeyValueMachine implements StateMachine {

  record Applied(long index, Object operation) {}

  private static final SessionLimits LIMITS = new SessionLimits(1_000, 8);

  private final NodeEnvironment environment;
  private final List<Applied> unchecked = new ArrayList<>();
  private Store store = new Store(LIMITS);
  private long lastIndex;

  KeyValueMachine(NodeEnvironment environment) {
    this.environment = environment;
  }

  /** Returns the operations that were applied since the last call. */
  List<Applied> takeApplied() {
    List<Applied> applied = List.copyOf(unchecked);
    unchecked.clear();
    return applied;
  }

  long lastIndex() {
    return lastIndex;
  }

  @Override
  public Object runOperation(long index, Object operation) {
    if (operation instanceof Operation.Read(String key)) {
      return new Response.Answered(store.read(key), index);
    }
    environment.afterFlush(() -> {
      unchecked.add(new Applied(index, operation));
      lastIndex = index;
    });
    environment.announce("applied");
    return operation instanceof Command command ? store.apply(index, command) : null;
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    chunks.accept(store.snapshot());
    environment.announce("snapshot-taken");
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    store = Store.restore((StoreSnapshot) chunks.getFirst(), LIMITS);
    environment.afterFlush(() -> lastIndex = index);
    environment.announce("snapshot-installed");
  }

  @Override
  public Object getNewTermOperation() {
    return "no-op";
  }
}
