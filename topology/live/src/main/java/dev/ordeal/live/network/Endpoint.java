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
}
