package dev.ordeal.live.network;

import java.net.InetSocketAddress;

/** Where something listens. */
public record Endpoint(String address, int port) {
  public InetSocketAddress socketAddress() {
    return new InetSocketAddress(address, port);
  }

  @Override
  public String toString() {
    return address + ":" + port;
  }

  /** The reverse of {@link #toString}. */
  public static Endpoint parse(String text) {
    int colon = text.lastIndexOf(':');
    return new Endpoint(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }
}
