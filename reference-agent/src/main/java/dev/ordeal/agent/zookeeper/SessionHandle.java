package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.zookeeper.ZooKeeperApi.Session;
import java.io.IOException;
import java.util.HexFormat;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/** ZooKeeper's client, changed so that closing it leaves the session to another connection. */
final class SessionHandle extends ZooKeeper {
  /** Asks the server for a new session. */
  static final long NEW_SESSION = 0;

  SessionHandle(
      String address, Session session, Watcher watcher, HostProvider host, ZKClientConfig config)
      throws IOException {
    super(
        address,
        Math.toIntExact(session.timeout().toMillis()),
        watcher,
        session.id(),
        HexFormat.of().parseHex(session.password()),
        false,
        host,
        config);
  }

  /** Waits until the server has closed the session or the connection has ended. */
  void closeSession() throws IOException {
    cnxn.close();
  }

  @Override
  public synchronized void close() {
    cnxn.disconnect();
  }
}
