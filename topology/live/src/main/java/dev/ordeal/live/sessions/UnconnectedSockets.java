package dev.ordeal.live.sessions;

import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/** The base of socket factories for the JDBC driver, which asks only for unconnected sockets. */
public abstract class UnconnectedSockets extends SocketFactory {
  @Override
  public final Socket createSocket(String host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public final Socket createSocket(String host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  @Override
  public final Socket createSocket(InetAddress host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public final Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }
}
