package dev.synod.clients;

import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.protocol.StandardSocketFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.SocketFactory;

/** Socket factories that let a check read the timeout that a JDBC driver has given its socket. */
public final class RecordingSockets extends SocketFactory {

  /** The drivers create their factory by its name, and connect on the caller's thread. */
  static final ThreadLocal<Integer> READ_TIMEOUT_MILLIS = new ThreadLocal<>();

  /** MySQL's driver has a factory interface of its own. */
  public static final class ForMysql extends StandardSocketFactory {
    @Override
    protected Socket createSocket(PropertySet properties) {
      return new RecordingSockets().createSocket();
    }
  }

  @Override
  public Socket createSocket() {
    READ_TIMEOUT_MILLIS.set(0);
    return new Socket() {
      @Override
      public void setSoTimeout(int millis) throws SocketException {
        READ_TIMEOUT_MILLIS.set(millis);
        super.setSoTimeout(millis);
      }
    };
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw new UnsupportedOperationException("the drivers connect their sockets themselves");
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort) {
    return createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    return createSocket(host.getHostAddress(), port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    return createSocket(host, port);
  }
}
