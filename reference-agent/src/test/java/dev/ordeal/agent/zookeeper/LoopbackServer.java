package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.configuration.values.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.NettyServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/** A real standalone ZooKeeper in this process, which grants sessions of 0.1 s to 20 s. */
final class LoopbackServer implements AutoCloseable {
  private final ZooKeeperServer server;
  private final ServerCnxnFactory listener;

  /**
   * @param tls whether it requires TLS, with the files that the system properties name
   */
  LoopbackServer(Path folder, boolean tls) throws IOException, InterruptedException {
    System.setProperty("zookeeper.forceSync", "no");
    System.setProperty("zookeeper.preAllocSize", "64");
    System.setProperty("zookeeper.jmx.log4j.disable", "true");
    var data = Files.createTempDirectory(folder, "zookeeper").toFile();
    server = new ZooKeeperServer(data, data, 50);
    server.setMaxSessionTimeout(20_000);
    listener = tls ? netty() : new NIOServerCnxnFactory();
    listener.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, -1, tls);
    listener.startup(server);
  }

  private static ServerCnxnFactory netty() throws IOException {
    String property = ServerCnxnFactory.ZOOKEEPER_SERVER_CNXN_FACTORY;
    System.setProperty(property, NettyServerCnxnFactory.class.getName());
    try {
      return ServerCnxnFactory.createFactory();
    } finally {
      System.clearProperty(property);
    }
  }

  List<HostAndPort> hosts() {
    return List.of(new HostAndPort("127.0.0.1", listener.getLocalPort()));
  }

  /** A plain client, in the role of Patroni or an operator. */
  ZooKeeper client() throws IOException {
    return new ZooKeeper(hosts().getFirst().toString(), 10_000, _ -> {});
  }

  ZooKeeperServer server() {
    return server;
  }

  void closeConnections() {
    listener.closeAll(ServerCnxn.DisconnectReason.CLOSE_ALL_CONNECTIONS_FORCED);
  }

  @Override
  public void close() {
    listener.shutdown();
  }
}
