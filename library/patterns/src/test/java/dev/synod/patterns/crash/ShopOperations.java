package dev.synod.patterns.crash;

import java.io.IOException;
import java.sql.SQLException;

/** What happens to the databases of a shop in the course of time. */
public interface ShopOperations extends SagaSite {

  /**
   * Changes the password of the workers. Logins fail until {@link #publishPassword} is called;
   * connections that are open stay so.
   */
  void changePassword() throws SQLException;

  /** Lets workers read the present password. */
  void publishPassword() throws IOException;

  /** Kills the server of all three databases, and starts it again. */
  void restart();

  /** Ends all connections to the bank's database, and refuses new ones, or takes them again. */
  void openBank(boolean open) throws SQLException;
}
