package dev.synod.spring.replica;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The ways in which applications restrict a connection to the thread's tenant. */
final class TenantLayers {

  static final ThreadLocal<@Nullable String> TENANT = new ThreadLocal<>();

  private TenantLayers() {}

  private static Connection execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
    return connection;
  }

  static Connection withRole(Connection connection) throws SQLException {
    return execute(connection, "set role " + Objects.requireNonNullElse(TENANT.get(), "none"));
  }

  static final class RolePool extends HikariDataSource {
    @Override
    public Connection getConnection() throws SQLException {
      return withRole(super.getConnection());
    }
  }

  static final class Role extends DelegatingDataSource {
    Role(DataSource target) {
      super(target);
    }

    @Override
    public Connection getConnection() throws SQLException {
      return withRole(super.getConnection());
    }
  }

  /** Does nothing without a tenant, so no check at startup can see its effect. */
  static final class Variable extends DelegatingDataSource {
    Variable(DataSource target) {
      super(target);
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = super.getConnection();
      return TENANT.get() == null
          ? connection
          : execute(connection, "set app.tenant = " + TENANT.get());
    }
  }

  static final class Schema extends DelegatingDataSource {
    Schema(DataSource target) {
      super(target);
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = super.getConnection();
      if (TENANT.get() != null) {
        connection.setSchema(TENANT.get());
      }
      return connection;
    }
  }

  /**
   * Sets the role when the first statement is created, as the warning about {@link Role} advises.
   */
  static final class RoleAtFirstStatement extends DelegatingDataSource {
    RoleAtFirstStatement(DataSource target) {
      super(target);
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = super.getConnection();
      AtomicBoolean isUsed = new AtomicBoolean();
      AtomicBoolean hasRole = new AtomicBoolean();
      return (Connection)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Connection.class},
              (proxy, method, arguments) -> {
                if (Statement.class.isAssignableFrom(method.getReturnType())
                    && TENANT.get() != null
                    && !hasRole.getAndSet(true)) {
                  isUsed.set(true);
                  withRole(connection);
                } else if (method.getName().equals("rollback")) {
                  hasRole.set(false);
                } else if (method.getName().equals("close") && isUsed.getAndSet(false)) {
                  execute(connection, "/* tenant */ reset role; reset app.tenant");
                  if (!connection.getAutoCommit()) {
                    connection.commit();
                  }
                }
                return AopUtils.invokeJoinpointUsingReflection(connection, method, arguments);
              });
    }
  }
}
