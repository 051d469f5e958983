package dev.synod.stores.postgres;

import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.crash.CrashContract;
import dev.synod.patterns.crash.CrashSite;
import dev.synod.patterns.crash.WorkerDatabase;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;

@Integration
@Essential
class PostgresProcessFaultTest implements CrashContract {

  @AutoClose private static final PostgresServer SERVER = StoreDatabase.start();

  private record Site(int port) implements CrashSite {

    @Override
    public List<String> workerCommand() {
      return PostgresWorker.command(port);
    }

    @Override
    public WorkerDatabase open() {
      return PostgresWorker.open(port);
    }
  }

  @Override
  public String module() {
    return "library/stores/postgres";
  }

  @Override
  public CrashSite killed(int lane) {
    return new Site(SERVER.port());
  }

  @Override
  public CrashSite stopped(int lane) {
    return killed(lane);
  }
}
