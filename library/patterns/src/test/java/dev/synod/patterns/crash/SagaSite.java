package dev.synod.patterns.crash;

import java.sql.SQLException;
import javax.sql.DataSource;

/** Three databases at which workers are killed while they carry out sagas. */
public interface SagaSite extends CrashSite {

  /**
   * The databases, as one process has them open.
   *
   * @param place the store in the first, and connections to the second, which is the warehouse's
   * @param bank connections to the third
   */
  record Shop(WorkerDatabase place, DataSource bank) implements AutoCloseable {
    @Override
    public void close() throws SQLException {
      place.close();
    }
  }

  /** Opens them in this process. */
  Shop openShop() throws SQLException;

  @Override
  default WorkerDatabase open() throws SQLException {
    return openShop().place();
  }
}
