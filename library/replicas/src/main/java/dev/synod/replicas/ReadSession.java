package dev.synod.replicas;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.work.ForeignWrites;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The position of one client during one request. A session may pass from thread to thread, but only
 * one thread may use it at a time.
 */
public final class ReadSession {

  private static final ThreadLocal<@Nullable Entered> CURRENT = new ThreadLocal<>();

  private final Sessions sessions;
  private final Consumer<String> listener;
  private Token token;
  private Token published;

  /** The open connections that can write. */
  private int writers;

  /** The open read-only connections that move the token when they end. */
  private int readers;

  private boolean followsOtherThreads;

  /** Whether later transactions must see writes that neither the token nor open ones cover. */
  private boolean lacksForeignWrites;

  private long seenBackgroundWrites;

  private record Entered(ReadSession session, @Nullable Entered enclosing) {}

  /**
   * Begins a session.
   *
   * @param published the token that the client has
   */
  ReadSession(Sessions sessions, Token token, Token published, Consumer<String> listener) {
    this.sessions = sessions;
    this.listener = listener;
    this.token = token;
    this.published = published;
  }

  /** Makes the calling thread's connections belong to this session, until the scope is closed. */
  public Scope enter() {
    Entered enclosing = CURRENT.get();
    CURRENT.set(new Entered(this, enclosing));
    Scope listening = ForeignWrites.listen(this::noticeResult);
    return () -> {
      listening.close();
      if (enclosing == null) {
        CURRENT.remove();
      } else {
        CURRENT.set(enclosing);
      }
    };
  }

  /**
   * Counts each later write of this process that belongs to no session as this client's. Call this
   * method if the request hands writes to other threads, and call {@link #token} before responding.
   */
  public void followOtherThreads() {
    seenBackgroundWrites = sessions.backgroundWrites();
    followsOtherThreads = true;
  }

  /** Returns the token for the client's next request, after passing a new one to the listener. */
  public String token() {
    noticeOtherThreads();
    publish();
    return published.write(sessions.database());
  }

  /**
   * Sends the next read of the calling thread's sessions to the primary. Call this method after
   * learning of a write by other means, such as a message or the response of another service. A
   * result from one of Synod's stores has the same effect. Outside a session, nothing happens.
   */
  public static void requireLatest() {
    for (Entered each = CURRENT.get(); each != null; each = each.enclosing) {
      each.session.forget();
    }
  }

  static Optional<ReadSession> current(Sessions sessions) {
    for (Entered each = CURRENT.get(); each != null; each = each.enclosing) {
      if (each.session.sessions.equals(sessions)) {
        return Optional.of(each.session);
      }
    }
    return Optional.empty();
  }

  /**
   * A transaction that has read a result itself has the writes behind it, and need not wait. An
   * empty result does not fail an open transaction either, since it reveals at most a cleanup.
   */
  private void noticeResult(@Nullable Connection joined, boolean isEmpty) {
    if (isEmpty || (joined != null && RoutedConnection.isBehind(joined))) {
      lacksForeignWrites = true;
      publish();
    } else {
      forget();
    }
  }

  void noticeOtherThreads() {
    if (followsOtherThreads && seenBackgroundWrites != sessions.backgroundWrites()) {
      seenBackgroundWrites = sessions.backgroundWrites();
      lacksForeignWrites = true;
    }
  }

  /** Returns what a read must see now. An open connection may have committed already. */
  Token required() {
    return lacksForeignWrites ? Token.UNKNOWN : ofOwnThread();
  }

  /** Returns what an open transaction must see. Other threads probably write for other clients. */
  Token ofOwnThread() {
    return writers > 0 ? Token.UNKNOWN : token;
  }

  void beginWrite() {
    writers++;
    publish();
  }

  /** Replaces the token, because a forged or lost position would otherwise stay in it forever. */
  void endWrite(Token ofPrimary) {
    writers--;
    replace(ofPrimary);
  }

  void beginRead() {
    readers++;
    publish();
  }

  void endRead() {
    readers--;
    publish();
  }

  void replace(Token ofPrimary) {
    lacksForeignWrites = false;
    advance(ofPrimary);
  }

  void advance(Token next) {
    token = next;
    publish();
  }

  void forget() {
    advance(Token.UNKNOWN);
  }

  /**
   * A response can be sent before a transaction ends, and then directs the client to the primary.
   */
  private void publish() {
    Token next = readers > 0 ? Token.UNKNOWN : required();
    if (!next.equals(published)) {
      published = next;
      listener.accept(next.write(sessions.database()));
    }
  }
}
