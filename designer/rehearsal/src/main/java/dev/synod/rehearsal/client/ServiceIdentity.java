package dev.synod.rehearsal.client;

import java.nio.file.Path;
import javax.net.ssl.SSLSocketFactory;

/**
 * As whom and from where a client connects.
 *
 * @param address of the client; empty for any
 * @param sockets with the service's certificate, which trust those of the design's authority
 */
record ServiceIdentity(String user, String password, String address, SSLSocketFactory sockets) {

  /**
   * The service.
   *
   * @param secrets the folder in which {@code copy.sh} has put certificates
   */
  static ServiceIdentity of(String password, String address, Path secrets) {
    return new ServiceIdentity(
        "service", password, address, new Certificate(secrets).context().getSocketFactory());
  }
}
