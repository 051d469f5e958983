package dev.synod.protocols.pbft;

import dev.synod.core.protocol.Response;
import dev.synod.protocols.store.Command;
import dev.synod.protocols.store.Store;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state: a store whose sessions ensure that a request that is ordered twice is
 * executed once. Deterministic in the executed batches.
 */
final class Service {

  private static final long MOST_REQUESTS_OF_A_BATCH = 1 << 10;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final int sessionLimit;
  private final Store store;

  /** The opened sessions by the ticket of their request, the oldest first. */
  private final LinkedHashMap<Long, Long> opened = new LinkedHashMap<>();

  Service(PbftSnapshot snapshot, PbftConfig config) {
    sessionLimit = config.sessions().sessions();
    store = config.sessions().restore(snapshot.store());
    snapshot.opened().forEach(each -> opened.put(each.ticket(), each.session()));
  }

  /** Executes the next request of a batch. */
  Response execute(long sequence, int index, ClientRequest request) {
    Response earlier = answer(request);
    if (earlier != null) {
      return earlier;
    }
    Response response = store.apply(sequence * MOST_REQUESTS_OF_A_BATCH + index, request.command());
    if (response instanceof Response.SessionOpened(long session)) {
      if (opened.size() >= sessionLimit) {
        opened.pollFirstEntry();
      }
      opened.put(request.ticket(), session);
    }
    return response;
  }

  /** The answer to a request that was executed before, or null. */
  @Nullable Response answer(ClientRequest request) {
    return switch (request.command()) {
      case Command.OpenSession open -> {
        Long session = opened.get(request.ticket());
        yield session == null ? null : new Response.SessionOpened(session);
      }
      case Command.Operate operate -> store.answer(operate.session(), operate.sequence());
    };
  }

  PbftSnapshot snapshot(long sequence) {
    List<PbftSnapshot.Opened> sessions = new ArrayList<>(opened.size());
    opened.forEach((ticket, session) -> sessions.add(new PbftSnapshot.Opened(ticket, session)));
    return new PbftSnapshot(sequence, store.snapshot(), sessions);
  }

  /** Equal states have equal digests. */
  long digest() {
    long digest = store.valuesDigest() * MULTIPLIER + store.sessionsDigest();
    for (var session : opened.entrySet()) {
      digest = (digest ^ session.getKey()) * MULTIPLIER + session.getValue();
    }
    return digest;
  }
}
