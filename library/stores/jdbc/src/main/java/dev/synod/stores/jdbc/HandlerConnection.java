package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.TaskStore.TransactionWork;
import dev.synod.patterns.store.StoreException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The connection that a transactional handler receives, which cannot end its transaction. */
@Internal
public final class HandlerConnection implements InvocationHandler {
  private static final String INVALID_TRANSACTION_TERMINATION = "2D000";

  private final Connection connection;
  private volatile @Nullable SQLException rejected;

  private HandlerConnection(Connection connection) {
    this.connection = connection;
  }

  /** Runs a handler, and fails if it has tried to end the transaction, even if it caught that. */
  public static void lend(Connection connection, TransactionWork<?> handler) throws Exception {
    HandlerConnection lent = new HandlerConnection(connection);
    handler.run(
        (Connection)
            Proxy.newProxyInstance(
                HandlerConnection.class.getClassLoader(), new Class<?>[] {Connection.class}, lent));
    SQLException caught = lent.rejected;
    if (caught != null) {
      throw caught;
    }
  }

  /** Returns the failure of a handler whose transaction the database has ended. */
  public static StoreException ended() {
    return new StoreException(
        "The handler returned normally, but its transaction had already ended. It has caught an"
            + " exception that rolls back the whole transaction, such as a deadlock, or has run a"
            + " statement that ends one",
        true,
        null);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A connection is equal only to itself.
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("equals")) {
      return proxy == arguments[0];
    }
    if (endsTransaction(method, arguments)) {
      SQLException failure =
          new SQLException(
              "a task handler must not call Connection.%s; return to commit, or throw to roll back"
                  .formatted(method.getName()),
              INVALID_TRANSACTION_TERMINATION);
      rejected = failure;
      throw failure;
    }
    try {
      return method.invoke(connection, arguments);
    } catch (InvocationTargetException failure) {
      throw failure.getTargetException();
    }
  }

  private static boolean endsTransaction(Method method, Object[] arguments) {
    return switch (method.getName()) {
      case "commit", "rollback" -> method.getParameterCount() == 0;
      case "setAutoCommit" -> (Boolean) arguments[0];
      default -> false;
    };
  }
}
