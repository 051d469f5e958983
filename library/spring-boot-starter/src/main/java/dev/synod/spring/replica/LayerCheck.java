package dev.synod.spring.replica;

import dev.synod.patterns.framework.Scope;
import dev.synod.replicas.ReadReplicas;
import dev.synod.replicas.ReadRoute;
import dev.synod.spring.SetupWarnings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins one read-only transaction through the layers above the routing. The routing then reports a
 * layer that uses the connection too early at startup, and not only in the first request.
 */
record LayerCheck(DataSource application, ReadReplicas replicas, SetupWarnings warnings) {

  private static final Logger LOG = LoggerFactory.getLogger(LayerCheck.class);

  void run() {
    String layer = application.getClass().getName();
    Scope session = replicas.session(null, token -> {}).enter();
    try (session;
        Connection connection = application.getConnection()) {
      boolean autoCommit = connection.getAutoCommit();
      connection.setReadOnly(true);
      connection.setAutoCommit(false);
      connection.createStatement().close();
      connection.rollback();
      connection.setAutoCommit(autoCommit);
      connection.setReadOnly(false);
    } catch (SQLException | RuntimeException failure) {
      LOG.info(
          "Synod could not check whether the data source {} lets reads use a replica, because it"
              + " has failed outside a request: {}. A warning follows if a read cannot use one.",
          layer,
          failure.toString());
      return;
    }
    // Other threads can be working already, but only outside a session.
    if (Stream.of(ReadRoute.values())
        .allMatch(route -> route == ReadRoute.BACKGROUND_WORK || replicas.reads(route) == 0)) {
      warnings.add(
          LOG,
          ("Reads do not use synod.replicas.urls, because the data source %s does not pass"
                  + " read-only transactions on to the application's pool. If it sends them to a"
                  + " replica of its own, they have no guarantee. To keep the replicas, remove that"
                  + " routing, such as a read-only data source.")
              .formatted(layer));
    }
  }
}
