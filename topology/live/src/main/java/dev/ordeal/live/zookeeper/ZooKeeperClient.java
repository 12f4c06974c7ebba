package dev.ordeal.live.zookeeper;

import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import dev.ordeal.live.store.KeyWatch;
import dev.ordeal.live.store.MemberClient;
import dev.ordeal.live.store.Metrics;
import dev.ordeal.names.Role;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;

/** The client of one ZooKeeper server. Of the four-letter commands it needs only {@code srvr}. */
final class ZooKeeperClient implements MemberClient {
  /** The watch reads at least this often, which keeps its session alive. */
  private static final Duration READ_INTERVAL = Duration.ofMillis(500);

  private static final Duration WATCH_LIMIT = Duration.ofSeconds(2);
  private static final Pattern MODE = Pattern.compile("(?m)^Mode: (\\S+)");
  private static final Pattern ZXID = Pattern.compile("(?m)^Zxid: 0x(\\p{XDigit}{1,16})$");

  private final Endpoint endpoint;
  private final Deque<ZooKeeperConnection> idle = new ConcurrentLinkedDeque<>();
  private volatile Optional<Credentials> digest = Optional.empty();
  private volatile Optional<SSLSocketFactory> tls = Optional.empty();

  private volatile boolean hasOwnAccounts;

  private interface Call<T> {
    T on(Znodes nodes) throws IOException;
  }

  private interface Change {
    void on(Znodes nodes) throws IOException;
  }

  ZooKeeperClient(Endpoint endpoint) {
    this.endpoint = endpoint;
  }

  @Override
  public void connectLike(RunningPatroni.Store agents) {
    digest = agents.login();
    tls = agents.tls().map(each -> each.context().getSocketFactory());
    close();
  }

  /** The subject of the certificate is the account. */
  @Override
  public void connectAs(StoreAccount account, Secrets secrets) {
    hasOwnAccounts = true;
    tls = Optional.of(secrets.clientOf(account).context().getSocketFactory());
    close();
  }

  @Override
  public void createAccounts(Secrets secrets, Duration limit) throws IOException {
    change(nodes -> new ZooKeeperAccounts(nodes).create(secrets), limit);
  }

  @Override
  public void setWritable(StoreAccount account, String key, boolean writable, Duration limit)
      throws IOException {
    change(nodes -> new ZooKeeperAccounts(nodes).setWritable(account, key, writable), limit);
  }

  @Override
  public Fsyncs fsyncs() throws IOException {
    return LiveZooKeeper.fsyncsIn(new Metrics(command("mntr", Metrics.LIMIT)));
  }

  @Override
  public void put(String key, String value, Duration limit) throws IOException {
    change(nodes -> nodes.put(key, value), limit);
  }

  private void change(Change change, Duration limit) throws IOException {
    call(
        nodes -> {
          change.on(nodes);
          return true;
        },
        limit);
  }

  @Override
  public Entry get(String key, Duration limit) throws IOException {
    return call(nodes -> nodes.get(key), limit);
  }

  @Override
  public long deleteBelow(String prefix, Duration limit) throws IOException {
    return call(nodes -> nodes.deleteBelow(prefix), limit);
  }

  @Override
  public void revoke(String lease, Duration limit) throws IOException {
    try (var connection = ZooKeeperConnection.open(endpoint, tls, limit)) {
      connection.endSession(Long.parseUnsignedLong(lease, 16));
    }
  }

  @Override
  public Optional<Role> role(Duration limit) throws IOException {
    return roleIn(command("srvr", limit));
  }

  /** Parses the response to {@code srvr}; a server without a quorum reports no mode. */
  static Optional<Role> roleIn(String response) {
    Matcher mode = MODE.matcher(response);
    Matcher zxid = ZXID.matcher(response);
    if (!mode.find() || !zxid.find() || mode.group(1).equals("read-only")) {
      return Optional.empty();
    }
    long epoch = Long.parseUnsignedLong(zxid.group(1), 16) >>> Integer.SIZE;
    return Optional.of(new Role(mode.group(1).matches("leader|standalone"), epoch));
  }

  /** The response to a four-letter command. */
  String command(String word, Duration limit) throws IOException {
    try (var connection = ZooKeeperConnection.open(endpoint, tls, limit)) {
      return connection.command(word);
    }
  }

  @Override
  public void follow(String key, KeyWatch watch) throws IOException {
    try (ZooKeeperConnection connection = startSession(WATCH_LIMIT)) {
      var nodes = new Znodes(connection, hasOwnAccounts);
      watch.resume(() -> nodes.get(key));
      while (!watch.isClosed()) {
        connection.limitTo(WATCH_LIMIT);
        watch.offer(nodes.readAndWatch(key));
        connection.awaitNotification(READ_INTERVAL);
      }
    }
  }

  private <T> T call(Call<T> call, Duration limit) throws IOException {
    long begin = System.nanoTime();
    ZooKeeperConnection kept = idle.poll();
    if (kept != null) {
      try {
        kept.limitTo(limit);
        return callAndKeep(call, kept);
      } catch (EOFException | SocketException e) {
        // The server closes idle sessions, and all at an election; it may serve again by now.
      }
    }
    return callAndKeep(call, startSession(limit.minusNanos(System.nanoTime() - begin)));
  }

  private <T> T callAndKeep(Call<T> call, ZooKeeperConnection connection) throws IOException {
    try {
      T answer = call.on(new Znodes(connection, hasOwnAccounts));
      idle.push(connection);
      return answer;
    } catch (IOException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private ZooKeeperConnection startSession(Duration limit) throws IOException {
    var connection = ZooKeeperConnection.open(endpoint, tls, limit);
    try {
      connection.startSession(digest);
      return connection;
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  @Override
  public void close() {
    for (var connection = idle.poll(); connection != null; connection = idle.poll()) {
      connection.close();
    }
  }
}
