package dev.synod.protocols.primary;

import dev.synod.core.protocol.Outbox;
import dev.synod.core.protocol.Response;
import java.util.ArrayDeque;

/**
 * Clients of the primary that wait for their entries. Each is answered once its entry is both
 * replayed and acknowledged.
 */
final class Clients implements Replay.Listener {

  private record Waiting(long index, long ticket) {}

  private record Answer(long index, long ticket, Response response) {}

  private final Outbox outbox;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private final ArrayDeque<Answer> answers = new ArrayDeque<>();

  Clients(Outbox outbox) {
    this.outbox = outbox;
  }

  void await(long index, long ticket) {
    waiting.add(new Waiting(index, ticket));
  }

  @Override
  public void replayed(long index, Response response) {
    Waiting first = waiting.peek();
    if (first != null && first.index == index) {
      waiting.remove();
      answers.add(new Answer(index, first.ticket, response));
    }
  }

  void acknowledged(long upTo) {
    while (!answers.isEmpty() && answers.element().index <= upTo) {
      Answer answer = answers.remove();
      outbox.reply(answer.ticket, answer.response);
    }
  }

  /**
   * Forgets the waiting clients. Their entries are in the log and may stay there, so they get no
   * answer. PostgreSQL warns clients whose wait is cancelled.
   */
  void abandon() {
    waiting.clear();
    answers.clear();
  }
}
