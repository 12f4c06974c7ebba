package dev.ordeal.live.network;

import com.google.common.net.HostAndPort;
import java.net.InetSocketAddress;

/** Where something listens. An IPv6 address has no brackets. */
public record Endpoint(String address, int port) {
  public InetSocketAddress socketAddress() {
    return new InetSocketAddress(address, port);
  }

  @Override
  public String toString() {
    return HostAndPort.fromParts(address, port).toString();
  }

  /** The reverse of {@link #toString}. */
  public static Endpoint parse(String text) {
    HostAndPort parts = HostAndPort.fromString(text);
    return new Endpoint(parts.getHost(), parts.getPort());
  }
}
