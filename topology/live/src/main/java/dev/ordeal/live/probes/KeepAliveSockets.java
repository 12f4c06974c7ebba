package dev.ordeal.live.probes;

import dev.ordeal.live.sessions.UnconnectedSockets;
import java.io.IOException;
import java.net.Socket;
import java.net.StandardSocketOptions;
import jdk.net.ExtendedSocketOptions;

/**
 * Creates sockets that fail within about four seconds when the container at the other end is gone
 * or was restarted. A frozen container keeps them open, because its kernel answers. The JDBC driver
 * loads this class by its name.
 */
public final class KeepAliveSockets extends UnconnectedSockets {
  @Override
  public Socket createSocket() throws IOException {
    Socket socket = new Socket();
    socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
    return socket;
  }
}
