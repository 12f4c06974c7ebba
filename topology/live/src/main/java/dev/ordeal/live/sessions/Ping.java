package dev.ordeal.live.sessions;

import dev.ordeal.live.network.Endpoint;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import javax.net.SocketFactory;

/**
 * Finds out whether an address reacts, without using a connection slot: PostgreSQL and poolers
 * answer a request for GSSAPI encryption before a login begins, and do not log it.
 */
public final class Ping {
  private static final byte[] GSSENC_REQUEST =
      ByteBuffer.allocate(8).putInt(8).putInt(80_877_104).array();

  private Ping() {}

  /** A refusal and an unknown name are reactions too: a login would fail at once. */
  public static boolean reacts(Endpoint endpoint, Duration limit) {
    return reacts(SocketFactory.getDefault(), endpoint, limit);
  }

  /**
   * @param sockets those of the login that follows, since a fault may treat others differently
   */
  static boolean reacts(SocketFactory sockets, Endpoint endpoint, Duration limit) {
    try (var socket = sockets.createSocket()) {
      // A reset makes a proxy drop its session, even if the server is silent.
      socket.setSoLinger(true, 0);
      socket.setSoTimeout((int) limit.toMillis());
      socket.connect(endpoint.socketAddress(), (int) limit.toMillis());
      socket.getOutputStream().write(GSSENC_REQUEST);
      var _ = socket.getInputStream().read();
      socket.setSoLinger(false, 0);
      return true;
    } catch (IOException e) {
      return !(e instanceof SocketTimeoutException);
    }
  }
}
