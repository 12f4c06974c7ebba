package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.configuration.values.HostAndPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.function.Consumer;
import org.apache.zookeeper.client.HostProvider;

/**
 * Gives ZooKeeper's client the address of one member, once. The client asks again as soon as the
 * connection has failed, and that ends it.
 */
final class SingleAttempt implements HostProvider {
  static final String HINT = "; check zookeeper.hosts and that a majority of the members runs";
  private static final String TLS_HINT =
      " over TLS; check zookeeper.hosts, the certificates and that a majority of the members runs";

  private final InetSocketAddress member;
  private final int number;
  private final String noSession;
  private final Consumer<String> onFailure;
  private volatile boolean given;
  private volatile boolean connected;

  /**
   * @param number of this attempt; attempts rotate among the addresses of a host name
   * @param onFailure receives the reason, in a thread of the client
   */
  SingleAttempt(HostAndPort member, int number, boolean tls, Consumer<String> onFailure) {
    this.member = InetSocketAddress.createUnresolved(member.host(), member.port());
    this.number = number;
    this.noSession = "could not establish a session" + (tls ? TLS_HINT : HINT);
    this.onFailure = onFailure;
  }

  @Override
  public InetSocketAddress next(long spinDelay) {
    if (given) {
      onFailure.accept(connected ? "the connection was lost" : noSession);
      // Unresolved, so that the client cannot connect before it has been stopped.
      return member;
    }
    given = true;
    try {
      InetAddress[] all = InetAddress.getAllByName(member.getHostString());
      return new InetSocketAddress(all[Math.floorMod(number, all.length)], member.getPort());
    } catch (UnknownHostException e) {
      onFailure.accept("could not resolve the host name; check zookeeper.hosts");
      return member;
    }
  }

  @Override
  public void onConnected() {
    connected = true;
  }

  @Override
  public int size() {
    return 1;
  }

  @Override
  public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress now) {
    return false;
  }
}
