package dev.ordeal.live.kubernetes;

import dev.ordeal.live.sessions.UnconnectedSockets;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates the sockets of the clients that use a Service. Clients and sensors have one address, so a
 * cut tells them apart by these ports, which Linux does not assign by itself. The JDBC driver loads
 * this class by its name.
 */
public final class ClientPorts extends UnconnectedSockets {
  private static final int FIRST = 20_000;
  private static final int COUNT = 10_000;
  static final String RANGE = FIRST + "-" + (FIRST + COUNT - 1);
  private static final AtomicInteger NEXT = new AtomicInteger();

  @Override
  public Socket createSocket() throws IOException {
    for (int attempt = 1; ; attempt++) {
      var socket = new Socket();
      try {
        socket.bind(new InetSocketAddress(FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT)));
        return socket;
      } catch (BindException inUse) {
        socket.close();
        if (attempt == COUNT) {
          throw inUse;
        }
      }
    }
  }
}
