package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.yaml.Position;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares the servers of a section of {@code haproxy.cfg} with each other and with the files of
 * Patroni. What the files do not settle is not reported.
 */
public final class RouteMistakes {
  private static final Pattern POOLER_NAME = Pattern.compile("bouncer|pooler|pgpool|pgcat|odyssey");
  private static final Pattern POOLER_PORT = Pattern.compile("\\d?643\\d|6543|9999");

  /** The customary ports of scripts that answer HTTP checks in place of an agent. */
  private static final Set<Integer> SCRIPT_PORTS = Set.of(9200, 9201, 23267);

  /** Neither a placeholder, nor the address of a server that is filled in at run time. */
  private static final Pattern REAL_HOST = Pattern.compile("(?!0\\.0\\.0\\.0$|[xX]+\\.)[\\w.:-]+");

  private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\..*|::1");

  private final HaproxyCheck check;
  private final Optional<Line> connect;
  private final List<HaproxyServer> servers;
  private final List<NodePorts> nodes;

  private RouteMistakes(Section section, List<PatroniFile> files) {
    check = HaproxyCheck.of(section);
    connect = HaproxyCheck.connectRule(section);
    servers = HaproxyServer.of(section).stream().filter(each -> !each.has("disabled")).toList();
    nodes = files.stream().filter(PatroniFile::isLocal).map(NodePorts::of).toList();
  }

  /**
   * The mistakes of each server of {@code section}, in the order of the servers.
   *
   * @param section as the user wrote it
   * @param files those of none, some or all nodes
   * @param pooler whether the servers are poolers; if unknown, {@link #leadsToPooler} decides
   */
  public static List<RouteMistake> of(
      Section section, List<PatroniFile> files, Optional<Boolean> pooler) {
    var route = new RouteMistakes(section, files);
    boolean isPooled = pooler.orElseGet(() -> leadsToPooler(section, files));
    return route.servers.stream()
        .<RouteMistake>mapMulti((server, found) -> {
          route.sharedAddress(server, isPooled).ifPresent(found);
          route.serverPort(server).filter(_ -> !isPooled).ifPresent(found);
          route.check(server).ifPresent(found);
        })
        .toList();
  }

  /**
   * Whether a server has the port of a {@code proxy_address}, or the usual port or name of a
   * pooler. A port that is known to be PostgreSQL's does not count.
   */
  public static boolean leadsToPooler(Section section, List<PatroniFile> files) {
    var route = new RouteMistakes(section, files);
    return route.servers.stream()
        .anyMatch(server -> {
          Optional<Integer> port = server.address().port();
          String names = section.name() + " " + server.name() + " " + server.address().host();
          return route.nodes.stream().noneMatch(node -> isAmong(port, node.postgresql()))
              && (POOLER_NAME.matcher(names.toLowerCase(Locale.ROOT)).find()
                  || port.map(String::valueOf).filter(POOLER_PORT.asMatchPredicate()).isPresent()
                  || route.nodes.stream()
                      .anyMatch(node -> port.isPresent() && port.equals(node.pooler())));
        });
  }

  /** One pooler may serve several nodes, which are then checked separately. */
  private Optional<RouteMistake> sharedAddress(HaproxyServer server, boolean isPooled) {
    if (!server.line().is("server")
        || server.address().port().isEmpty()
        || !REAL_HOST.matcher(server.address().host()).matches()) {
      return Optional.empty();
    }
    return servers.stream()
        .takeWhile(other -> !other.equals(server))
        .filter(other -> other.address().equals(server.address()))
        .filter(other -> !isPooled || checked(other).equals(checked(server)))
        .findFirst()
        .map(first ->
            new RouteMistake.SharedAddress(
                server, place(server), first, checked(first).equals(checked(server))));
  }

  private Optional<RouteMistake> serverPort(HaproxyServer server) {
    List<NodePorts> own = nodesOf(server, each -> each.address().port());
    return server
        .address()
        .port()
        .filter(port -> own.stream().noneMatch(node -> node.pooler().equals(Optional.of(port))))
        .flatMap(port ->
            otherThan(port, own, NodePorts::postgresql)
                .map(right -> new RouteMistake.ServerPort(server, place(server), port, right)));
  }

  private Optional<RouteMistake> check(HaproxyServer server) {
    Optional<Integer> port = checked(server).port().filter(each -> !SCRIPT_PORTS.contains(each));
    if (!server.isChecked() || check.kind() != HaproxyCheck.Kind.HTTP || port.isEmpty()) {
      return Optional.empty();
    }
    List<NodePorts> own = nodesOf(server, each -> checked(each).port());
    Optional<Integer> right = otherThan(port.get(), own, NodePorts::restApi);
    if (right.isPresent()) {
      Position position = checkPort(server).map(Word::position).orElseGet(() -> place(server));
      return Optional.of(new RouteMistake.CheckPort(server, position, port.get(), right.get()));
    }
    Optional<Word> tls = tls(server);
    boolean differs =
        !own.isEmpty()
            && own.stream()
                .allMatch(
                    node -> isAmong(port, node.restApi()) && node.apiHasTls() != tls.isPresent());
    Position position = tls.map(Word::position).orElse(server.line().position());
    return Optional.<RouteMistake>of(new RouteMistake.CheckTls(server, position, tls.isEmpty()))
        .filter(_ -> differs);
  }

  /** The right port, if all of {@code own} are known not to have {@code port}. */
  private static Optional<Integer> otherThan(
      int port, List<NodePorts> own, Function<NodePorts, List<Integer>> ports) {
    return own.stream().map(ports).anyMatch(known -> known.isEmpty() || known.contains(port))
        ? Optional.empty()
        : own.stream().map(ports).map(List::getFirst).findFirst();
  }

  /**
   * The nodes for which {@code server} can stand. A node without a file is taken to be like the
   * others only if the section gives all of them the same {@code port}.
   */
  private List<NodePorts> nodesOf(
      HaproxyServer server, Function<HaproxyServer, Optional<Integer>> port) {
    HaproxyAddress address = server.address();
    Predicate<NodePorts> isOnHost = node -> node.hosts().contains(address.host());
    Predicate<NodePorts> isNamed = node -> isAmong(node.name(), List.of(server.name()));
    boolean sharesHost =
        servers.stream()
            .map(HaproxyServer::address)
            .anyMatch(other -> other.host().equals(address.host()) && !other.equals(address));
    // Unless a file names such a host, its ports may be forwarded to containers.
    if (sharesHost || LOOPBACK.matcher(address.host()).matches()) {
      return firstMatching(
          isOnHost.and(node -> isAmong(address.port(), node.postgresql())), isOnHost.and(isNamed));
    }
    boolean areAlike = servers.stream().map(port).distinct().count() == 1;
    return firstMatching(isOnHost, isNamed, _ -> areAlike);
  }

  @SafeVarargs
  private List<NodePorts> firstMatching(Predicate<NodePorts>... tests) {
    for (Predicate<NodePorts> test : tests) {
      if (nodes.stream().anyMatch(test)) {
        return nodes.stream().filter(test).toList();
      }
    }
    return List.of();
  }

  /** Where the check of {@code server} connects; without a port if that is a placeholder. */
  private HaproxyAddress checked(HaproxyServer server) {
    Optional<HaproxyAddress> other =
        connect
            .flatMap(rule -> rule.after("addr", 2))
            .or(() -> server.option("addr"))
            .map(word -> HaproxyAddress.of(word.text()));
    return new HaproxyAddress(
        other.orElse(server.address()).host(),
        checkPort(server)
            .map(Word::number)
            .orElseGet(() -> other.flatMap(HaproxyAddress::port).or(server.address()::port)));
  }

  private Optional<Word> checkPort(HaproxyServer server) {
    return check.port().or(() -> server.option("port"));
  }

  /** The word that makes the check use TLS. A rule takes the server's only with {@code default}. */
  private Optional<Word> tls(HaproxyServer server) {
    boolean isOfServer = connect.map(rule -> rule.has("default", 2)).orElse(true);
    return Stream.concat(
            connect.stream().flatMap(rule -> rule.words().stream()).filter(named("ssl")),
            server.options().stream()
                .filter(named("check-ssl"))
                .filter(_ -> isOfServer && server.has("check-ssl")))
        .findFirst();
  }

  private static Predicate<Word> named(String text) {
    return word -> word.text().equals(text);
  }

  private static Position place(HaproxyServer server) {
    Line line = server.line();
    return line.word(HaproxyServer.firstOption(line) - 1)
        .map(Word::position)
        .orElse(line.position());
  }

  private static <T> boolean isAmong(Optional<T> value, List<T> values) {
    return value.filter(values::contains).isPresent();
  }
}
