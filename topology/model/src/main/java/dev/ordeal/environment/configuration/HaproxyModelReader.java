package dev.ordeal.environment.configuration;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.environment.configuration.HaproxyRoute.Side;
import dev.ordeal.environment.configuration.ProxyModel.Check;
import dev.ordeal.environment.configuration.ProxyModel.Effect;
import dev.ordeal.environment.configuration.ProxyModel.Listener;
import dev.ordeal.environment.configuration.ProxyModel.Miswiring;
import dev.ordeal.environment.configuration.ProxyModel.Request;
import dev.ordeal.environment.configuration.ProxyModel.Server;
import dev.ordeal.environment.configuration.ProxyModel.Timing;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the values of a user's route that the simulation and the advice need. */
final class HaproxyModelReader {
  /** Stands for a timeout that is not set: it is the longest that HAProxy accepts. */
  static final Duration NO_TIMEOUT = Duration.ofDays(24);

  private static final int USUAL_RETRIES = 3;
  private static final Shape<Duration> TIME =
      Scalars.milliseconds("HAProxy", Duration.ofMillis(1), NO_TIMEOUT);

  private final HaproxyRoute route;
  private final Set<String> overridden;
  private final List<RouteMistake> mistakes;
  private final Problems problems;

  private HaproxyModelReader(
      HaproxyRoute route, Set<String> overridden, List<RouteMistake> mistakes, Problems problems) {
    this.mistakes = mistakes;
    this.route = route;
    this.overridden = overridden;
    this.problems = problems;
  }

  /**
   * The model, which is only valid if no problem was noted.
   *
   * @param overridden keys whose directives are not read, since they may be placeholders
   */
  static ProxyModel read(
      HaproxyRoute route, Set<String> overridden, List<RouteMistake> mistakes, Problems problems) {
    var reader = new HaproxyModelReader(route, overridden, mistakes, problems);
    Listener writes = reader.listener(route.writes(), Request.FOR_PRIMARY);
    return new ProxyModel(
        writes,
        route
            .reads()
            .map(side -> reader.listener(side, Request.FOR_REPLICAS))
            .orElseGet(() -> addedReads(writes)),
        Stream.concat(
                UnsimulatedDirectives.of(route, route.writes(), Effect.WRITES),
                route.reads().stream()
                    .flatMap(side -> UnsimulatedDirectives.of(route, side, Effect.READS)))
            .distinct()
            .toList());
  }

  /** Scenarios need a port for reads. If the file has none, it gets one with the same times. */
  private static Listener addedReads(Listener writes) {
    Timing timing = writes.slowest();
    return new Listener(
        "roundrobin",
        false,
        Request.FOR_REPLICAS,
        writes.checkTimeout(),
        writes.connectTimeout(),
        writes.retries(),
        writes.redispatch(),
        writes.idleTimeout(),
        writes.servers().stream()
            .map(server -> new Server(server.node(), Check.AGENT, false, false, timing))
            .toList());
  }

  /**
   * @param intended stands for a request that the simulation cannot make
   */
  private Listener listener(Side side, Request intended) {
    HaproxyCheck check = HaproxyCheck.of(side.backend());
    Section backend = HaproxyOverrides.without(overridden, side.backend());
    List<HaproxyServer> written = HaproxyServer.of(side.backend());
    List<HaproxyServer> remaining = HaproxyServer.of(backend);
    return new Listener(
        backend
            .last("balance")
            .map(line -> line.text(1).replaceFirst("\\(.*", ""))
            .orElse("roundrobin"),
        backend.hasOption("allbackups"),
        check.kind() == HaproxyCheck.Kind.HTTP && check.isSimple()
            ? new Request(withoutOtherParameters(check.path()), check.passing())
            : intended,
        timeout(backend, "check"),
        timeout(backend, "connect").orElse(NO_TIMEOUT),
        count(backend.last("retries").flatMap(line -> line.word(1)), 0).orElse(USUAL_RETRIES),
        backend.hasOption("redispatch") && !redispatchesNever(backend),
        idleTimeout(side, backend),
        Stream.iterate(0, i -> i < written.size(), i -> i + 1)
            .map(i -> server(side.backend(), check, written.get(i), timing(remaining.get(i))))
            .toList());
  }

  private static boolean redispatchesNever(Section backend) {
    return backend.last("option", "redispatch").map(line -> line.text(2)).equals(Optional.of("0"));
  }

  /** Parameters that Patroni does not read may be secrets. */
  private static String withoutOtherParameters(String path) {
    return path.replaceAll("(?<=[?&])(?!lag=|replication_state=|tag_)[^&]*&?", "")
        .replaceFirst("[?&]$", "");
  }

  private Server server(Section section, HaproxyCheck check, HaproxyServer server, Timing timing) {
    int node = route.nodes().indexOf(section, server).orElseThrow();
    Check kind = check(section, check, server);
    var right = new Miswiring(node, true, false);
    Miswiring wiring = right;
    for (RouteMistake mistake : mistakes) {
      if (!mistake.server().isSameAs(server)) {
        continue;
      }
      switch (mistake) {
        case RouteMistake.CheckPort _, RouteMistake.CheckTls _ -> kind = Check.MISDIRECTED;
        case RouteMistake.ServerPort _ ->
            wiring = new Miswiring(wiring.target(), wiring.checksTarget(), true);
        case RouteMistake.SharedAddress shared ->
            wiring =
                new Miswiring(
                    nodeOf(section, shared.first()),
                    shared.sharesCheck() || overridden.contains("check"),
                    wiring.closedPort());
      }
    }
    return new Server(
        node,
        kind,
        server.has("backup"),
        server.has("disabled")
            || server.option("weight").flatMap(Word::number).equals(Optional.of(0)),
        timing,
        wiring.equals(right) ? Optional.empty() : Optional.of(wiring));
  }

  private int nodeOf(Section section, HaproxyServer written) {
    return HaproxyServer.of(section).stream()
        .filter(written::isSameAs)
        .findFirst()
        .flatMap(server -> route.nodes().indexOf(section, server))
        .orElseThrow();
  }

  private Check check(Section section, HaproxyCheck check, HaproxyServer server) {
    if (!server.isChecked()) {
      return server.option("track").isPresent() ? Check.AGENT : Check.NONE;
    }
    boolean reachesAgent =
        check
            .port()
            .or(() -> server.option("port"))
            .filter(port -> route.checkPort(section, port) == ServicePorts.REST)
            .isPresent();
    return switch (check.kind()) {
      case HTTP -> reachesAgent ? Check.AGENT : Check.FAILING;
      case TCP, POSTGRESQL -> reachesAgent ? Check.AGENT_PORT : Check.SERVER_PORT;
      case EXTERNAL, OTHER -> Check.AGENT;
    };
  }

  private Timing timing(HaproxyServer server) {
    Optional<Duration> interval = server.option("inter").flatMap(this::time);
    return new Timing(
        interval.orElse(HaproxyServer.USUAL_INTERVAL),
        server.option("fastinter").flatMap(this::time),
        server.option("downinter").flatMap(this::time),
        count(server.option("fall"), 1).orElse(HaproxyServer.USUAL_FALL),
        count(server.option("rise"), 1).orElse(HaproxyServer.USUAL_RISE),
        server.shutsSessionsDown());
  }

  /** {@code timeout tunnel} replaces the other two once a session is established. */
  private Duration idleTimeout(Side side, Section backend) {
    Optional<Duration> client =
        side.entry()
            .flatMap(entry -> timeout(HaproxyOverrides.without(overridden, entry), "client"));
    Optional<Duration> server = timeout(backend, "server");
    return timeout(backend, "tunnel")
        .or(() -> Stream.concat(client.stream(), server.stream()).min(Duration::compareTo))
        .orElse(NO_TIMEOUT);
  }

  /** Zero means that there is none. */
  private Optional<Duration> timeout(Section section, String name) {
    return section
        .timeout(name)
        .flatMap(this::duration)
        .filter(Duration::isPositive)
        .map(time -> time.compareTo(NO_TIMEOUT) < 0 ? time : NO_TIMEOUT);
  }

  private Optional<Duration> time(Word word) {
    return duration(word)
        .flatMap(time -> TIME.read(scalar(word, time.toMillis() + "ms"), problems));
  }

  private Optional<Duration> duration(Word word) {
    return word.duration()
        .or(() ->
            problems.none(
                word.position(),
                "invalid HAProxy time `" + word.text() + "`",
                "use a value such as 3s or 500ms"));
  }

  private Optional<Integer> count(Optional<Word> word, int least) {
    return word.flatMap(
        it -> Scalars.count(least, Integer.MAX_VALUE).read(scalar(it, it.text()), problems));
  }

  private static LocatedNode scalar(Word word, String text) {
    return new LocatedNode.Scalar(word.position(), text, true);
  }
}
