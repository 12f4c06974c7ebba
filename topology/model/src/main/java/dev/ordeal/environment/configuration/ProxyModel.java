package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a proxy checks and chooses servers, as far as the simulation models it. It has no name,
 * address or secret of a user's file; run folders store it, so its components are a stored format.
 *
 * @param unsimulated what the file has beyond that
 */
public record ProxyModel(Listener writes, Listener reads, List<Unsimulated> unsimulated) {
  public ProxyModel {
    unsimulated = List.copyOf(unsimulated);
  }

  /**
   * The port for writes or that for reads.
   *
   * @param balance HAProxy's name of the algorithm
   * @param usesAllBackups whether backup servers share the load, {@code option allbackups}
   * @param checkTimeout {@code timeout check}; without it, a check may take one interval
   */
  public record Listener(
      String balance,
      boolean usesAllBackups,
      Request request,
      Optional<Duration> checkTimeout,
      Duration connectTimeout,
      int retries,
      boolean redispatch,
      Duration idleTimeout,
      List<Server> servers) {
    public Listener {
      servers = List.copyOf(servers);
      require(!servers.isEmpty() && connectTimeout.isPositive() && idleTimeout.isPositive());
    }

    /** The slowest timing of the servers that are checked, or else of all. */
    public Timing slowest() {
      List<Timing> checked =
          servers.stream()
              .filter(server -> server.check() != Check.NONE && !server.disabled())
              .map(Server::timing)
              .toList();
      return Timing.slowest(
          checked.isEmpty() ? servers.stream().map(Server::timing).toList() : checked);
    }
  }

  /**
   * What a check asks an agent.
   *
   * @param passing the statuses with which the check passes
   */
  public record Request(String path, List<Integer> passing) {
    public static final Request FOR_PRIMARY = new Request("/primary", List.of(200));
    public static final Request FOR_REPLICAS = new Request("/replica", List.of(200));
    private static final Pattern LAG = Pattern.compile("(?<=[?&])lag=([^&]*)&?");

    /** What Patroni's {@code parse_int} accepts as bytes. The case of the unit matters. */
    private static final Pattern SIZE =
        Pattern.compile("[-+]?(0x\\p{XDigit}+|\\d*\\.?\\d+([eE][-+]?\\d+)?)(\\+|%20)*([kMGT]?B)?");

    public Request {
      passing = List.copyOf(passing);
    }

    /** The value of the parameter {@code lag}, as it is written. */
    Optional<String> lag() {
      return LAG.matcher(path).results().map(found -> found.group(1)).findFirst();
    }

    /** The value of {@code lag} if the agents ignore it as invalid. */
    public Optional<String> ignoredLag() {
      return lag().filter(SIZE.asMatchPredicate().negate());
    }

    /** The limit on the lag; 0 if there is none, or one that the agents ignore as invalid. */
    public long lagBytes() {
      return lag()
          .filter(SIZE.asMatchPredicate())
          .map(size -> size.replaceAll("\\+|%20", ""))
          .flatMap(size -> Quantity.size(size.matches("\\d+") ? size + "B" : size))
          .orElse(0L);
    }

    /** The same with a limit on the lag, or without any if {@code bytes} is 0. */
    public Request withLag(long bytes) {
      return new Request(pathWithLag(path, bytes), passing);
    }

    /** The same for any path with or without a query. */
    public static String pathWithLag(String path, long bytes) {
      String rest = LAG.matcher(path).replaceAll("").replaceFirst("[?&]$", "");
      return bytes == 0 ? rest : rest + (rest.contains("?") ? "&" : "?") + "lag=" + bytes;
    }
  }

  /**
   * A server of a listener.
   *
   * @param node the index of its node in the environment
   * @param miswiring present if it does not simply lead to that node
   */
  public record Server(
      int node,
      Check check,
      boolean backup,
      boolean disabled,
      Timing timing,
      Optional<Miswiring> miswiring) {
    public Server {
      require(node >= 0);
    }

    /** One that leads to its node. */
    public Server(int node, Check check, boolean backup, boolean disabled, Timing timing) {
      this(node, check, backup, disabled, timing, Optional.empty());
    }

    /** One like it, at the address of another node. */
    public Server on(int other) {
      var closed = Optional.of(new Miswiring(other, true, true)).filter(_ -> hasClosedPort());
      return new Server(other, check, backup, disabled, timing, closed);
    }

    /** The index of the node that gets its sessions. */
    public int target() {
      return miswiring.map(Miswiring::target).orElse(node);
    }

    /** The index of the node that gets its checks. */
    public int checked() {
      return miswiring.filter(Miswiring::checksTarget).isPresent() ? target() : node;
    }

    /** Whether nothing listens on its port. */
    public boolean hasClosedPort() {
      return miswiring.filter(Miswiring::closedPort).isPresent();
    }
  }

  /**
   * What a wrong address or port makes of a server.
   *
   * @param target the index of the node that gets its sessions
   * @param checksTarget whether that node gets its checks too
   */
  public record Miswiring(int target, boolean checksTarget, boolean closedPort) {
    public Miswiring {
      require(target >= 0);
    }
  }

  /** What the health check of a server does. */
  public enum Check {
    /** There is none: the server is always up. */
    NONE,
    /** Connects to PostgreSQL's port. */
    SERVER_PORT,
    /** Connects to the agent's port. */
    AGENT_PORT,
    /** Sends the listener's request to the agent. */
    AGENT,
    /** Sends the request to PostgreSQL, which never answers it. */
    FAILING,
    /** Sends the request to a port, or by a protocol, that the agent does not serve. */
    MISDIRECTED
  }

  /**
   * When a server is checked and marked.
   *
   * @param whileChanging {@code fastinter}, by default the interval
   * @param whileDown {@code downinter}, by default the interval
   */
  public record Timing(
      Duration interval,
      Optional<Duration> whileChanging,
      Optional<Duration> whileDown,
      int fall,
      int rise,
      boolean shutdownSessions) {
    public Timing {
      require(interval.isPositive() && fall > 0 && rise > 0);
    }

    /** A timing by which no server of {@code all} is marked up, or marked down, any later. */
    public static Timing slowest(List<Timing> all) {
      if (all.stream().distinct().count() == 1) {
        return all.getFirst();
      }
      Timing up = Collections.max(all, Comparator.comparing(Timing::timeToRise));
      Timing down = Collections.max(all, Comparator.comparing(Timing::timeToFall));
      return new Timing(
          down.interval,
          Optional.of(Collections.max(List.of(up.changing(), down.changing()))),
          Optional.of(up.down()),
          down.fall,
          up.rise,
          all.stream().allMatch(Timing::shutdownSessions));
    }

    /** {@code fastinter} in effect. */
    public Duration changing() {
      return whileChanging.orElse(interval);
    }

    /** {@code downinter} in effect. */
    public Duration down() {
      return whileDown.orElse(interval);
    }

    /** The longest time to mark a server up, if its checks are answered at once. */
    Duration timeToRise() {
      return down().plus(changing().multipliedBy(rise - 1L));
    }

    /** The longest time to mark a server down, if each check takes an interval to time out. */
    private Duration timeToFall() {
      return timeToRefuse().plus(interval.multipliedBy(fall));
    }

    /** The same if its checks fail at once. */
    Duration timeToRefuse() {
      return interval.plus(changing().multipliedBy(fall - 1L));
    }
  }

  /**
   * A directive that the simulation does not model.
   *
   * @param sessions the number of concurrent sessions from which it has an effect
   */
  public record Unsimulated(String directive, Effect effect, int sessions) {}

  /** What a directive can change. */
  public enum Effect {
    /** Where and when sessions for writes connect. */
    WRITES,
    /** The same for reads. */
    READS,
    /** Only each replica's share of the reads. */
    SHARES
  }

  /**
   * The servers of {@code listener} in an environment of {@code nodes} nodes. A node that no
   * listener has gets a server like the last one.
   */
  public List<Server> servers(Listener listener, int nodes) {
    List<Server> servers = new ArrayList<>(listener.servers());
    Server last = servers.getLast();
    IntStream.range(0, nodes)
        .filter(node -> allServers().noneMatch(server -> server.node() == node))
        .mapToObj(last::on)
        .forEach(servers::add);
    return servers.stream()
        .filter(server -> Math.max(server.node(), server.target()) < nodes)
        .toList();
  }

  Stream<Server> allServers() {
    return Stream.concat(writes.servers().stream(), reads.servers().stream());
  }

  private static void require(boolean valid) {
    if (!valid) {
      throw new IllegalArgumentException("invalid settings of a proxy");
    }
  }
}
