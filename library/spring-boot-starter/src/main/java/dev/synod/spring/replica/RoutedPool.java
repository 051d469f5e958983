package dev.synod.spring.replica;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.Scope;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.DirectFieldAccessor;

/**
 * The application's pool with the routing in front of it. The pool serves all connections until the
 * migrations have run and the replicas have been checked.
 *
 * <p>The proxy is a {@code HikariDataSource}, because a post-processor that wraps or configures
 * only such beans would otherwise skip the application's data source.
 */
@Internal
public final class RoutedPool {

  private static final ThreadLocal<@Nullable Boolean> BYPASSED = new ThreadLocal<>();

  private final HikariDataSource pool;
  private final DataSource proxy;
  private volatile @Nullable DataSource routing;

  /** Is implemented by the routing proxy. */
  public interface Proxy {
    /** Returns the owner of the proxy. */
    RoutedPool routedPool();
  }

  RoutedPool(HikariDataSource pool) {
    this.pool = pool;
    ProxyFactory factory = new ProxyFactory(pool);
    factory.setProxyTargetClass(true);
    factory.addInterface(Proxy.class);
    // Advice that a later post-processor added to this proxy would come after the routing.
    factory.setOpaque(true);
    factory.addAdvice((MethodInterceptor) this::intercept);
    this.proxy = (DataSource) factory.getProxy(RoutedPool.class.getClassLoader());
  }

  /** Returns the pool behind a routing proxy; any other data source unchanged. */
  public static DataSource withoutRouting(DataSource source) {
    // A proxy of the routing proxy has the interface too, and must stay.
    return source instanceof Proxy marked && marked.routedPool().isProxy(source)
        ? marked.routedPool().pool
        : source;
  }

  @SuppressWarnings("ReferenceEquality") // A proxy can pass equals on to its target.
  boolean isProxy(DataSource source) {
    return source == proxy;
  }

  /**
   * Gives the calling thread the pool's own connections, through any wrappers, until the scope is
   * closed. The requests of Synod's stores would otherwise count as the application's writes.
   */
  public static Scope bypass() {
    if (BYPASSED.get() != null) {
      return Scope.NONE;
    }
    BYPASSED.set(true);
    return BYPASSED::remove;
  }

  private @Nullable Object intercept(MethodInvocation call) throws Throwable {
    DataSource target = routing;
    String method = call.getMethod().getName();
    if (method.equals("routedPool")) {
      return this;
    }
    boolean isRouted = method.equals("getConnection") && call.getArguments().length == 0;
    return isRouted && target != null && BYPASSED.get() == null
        ? target.getConnection()
        : call.proceed();
  }

  HikariDataSource pool() {
    return pool;
  }

  DataSource proxy() {
    return proxy;
  }

  /** Starts the pool, and shows it in the field that Spring Boot reads for its pool metrics. */
  void start() throws SQLException {
    pool.getConnection().close();
    new DirectFieldAccessor(proxy).setPropertyValue("pool", pool.getHikariPoolMXBean());
  }

  void routeThrough(DataSource target) {
    routing = target;
  }
}
