package dev.ordeal.environment.plan;

import static dev.ordeal.environment.plan.ComposeForm.*;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.ComposePlan.DatabaseLogin;
import dev.ordeal.environment.plan.ComposePlan.Logins;
import dev.ordeal.environment.plan.ComposePlan.Member;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the {@code compose} section of an environment file. */
final class ComposeReader {
  private static final String USUAL_DATABASE = "postgres";

  private final Values values;
  private final EnvironmentPlan plan;
  private final Problems problems;
  private final Path folder;
  private final boolean kept;

  private ComposeReader(Values values, EnvironmentPlan plan, Problems problems) {
    this.values = values;
    this.plan = plan;
    this.problems = problems;
    Path file = Path.of(values.position().file()).toAbsolutePath().normalize();
    folder = file.getParent() == null ? file : file.getParent();
    kept = isInRunFolder(folder);
  }

  /**
   * The plan of the copy; empty, with the problems noted, if it is wrong. The copy of an
   * environment file that a run folder keeps is read without its compose project: passwords are
   * empty there.
   *
   * @param plan the members
   */
  static Optional<ComposePlan> read(Values values, EnvironmentPlan plan, Problems problems) {
    return new ComposeReader(values, plan, problems).read();
  }

  /** The positions of passwords that are given as plain text. */
  static List<Position> plainPasswords(Values compose) {
    return Stream.of(CLIENTS, SUPERUSER, REST_API)
        .flatMap(login -> compose.need(LOGINS).get(login).stream())
        .map(login -> login.need(PASSWORD))
        .filter(source -> source instanceof PasswordSource.Plain plain && !plain.text().isEmpty())
        .map(PasswordSource::position)
        .toList();
  }

  private static boolean isInRunFolder(Path folder) {
    return folder.endsWith("environments") && Files.exists(folder.resolveSibling("run.json"));
  }

  private Optional<ComposePlan> read() {
    int before = problems.size();
    Located<String> file = values.need(COMPOSE_FILE);
    Path composeFile = existing(file);
    Optional<Path> variables = values.get(VARIABLES).map(this::existing);
    List<String> profiles = values.get(PROFILES, List.of());
    SortedMap<String, Member> members = members();
    if (problems.size() > before) {
      return Optional.empty();
    }
    var project = new ComposeProject(composeFile, profiles, variables);
    var passwords =
        new PasswordReader(
            project,
            folder,
            // Only the nodes are certain to have the passwords of PostgreSQL and the agents.
            plan.nodes().stream().map(node -> member(node, nodePorts()).service()).toList(),
            problems);
    Optional<Logins> logins = logins(values.need(LOGINS), passwords);
    return logins
        .filter(_ -> problems.size() == before)
        .map(found ->
            new ComposePlan(
                composeFile,
                profiles,
                variables,
                members,
                values.get(KEYS).map(ComposeReader::prefix),
                found));
  }

  /** With a slash at both ends, as Patroni writes keys. */
  private static String prefix(String keys) {
    return "/" + keys.replaceAll("^/|/$", "") + "/";
  }

  private Path existing(Located<String> path) {
    Path file = folder.resolve(path.value()).normalize();
    if (!kept && !Files.isRegularFile(file)) {
      problems.add(
          path.position(),
          "there is no file `" + path.value() + "`",
          "use a path relative to this file");
    }
    return file;
  }

  private SortedMap<String, Member> members() {
    SortedMap<String, Member> members = new TreeMap<>();
    plan.nodes().forEach(node -> members.put(node.value(), member(node, nodePorts())));
    plan.store()
        .members()
        .forEach(member -> members.put(member.value(), member(member, storePorts())));
    plan.proxyNames().forEach(proxy -> members.put(proxy.value(), member(proxy, proxyPorts())));
    SortedMap<String, Located<String>> services = values.get(SERVICES, new TreeMap<>());
    services.forEach((name, service) -> {
      if (!members.containsKey(name)) {
        problems.add(
            service.position(),
            "there is no member `" + name + "`",
            Suggestion.hint(name, members.keySet()));
      }
    });
    SortedMap<String, String> taken = new TreeMap<>();
    members.forEach((name, member) -> {
      String other = taken.putIfAbsent(member.service(), name);
      if (other != null) {
        problems.add(
            services.containsKey(name) ? services.get(name).position() : values.position(),
            "the service `" + member.service() + "` is both " + other + " and " + name,
            "use a separate service for each member");
      }
    });
    return members;
  }

  private Member member(NodeName name, SortedMap<Integer, Integer> ports) {
    Located<String> service = values.get(SERVICES, new TreeMap<>()).get(name.value());
    return new Member(service == null ? name.value() : service.value(), ports);
  }

  private SortedMap<Integer, Integer> nodePorts() {
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    ports.put(ServicePorts.POSTGRESQL, port(POSTGRESQL_PORT, ServicePorts.POSTGRESQL));
    boolean hasApi = plan.agent().kind() != AgentPlan.Kind.OTHER;
    optionalPort(REST_PORT, hasApi ? Optional.of(ServicePorts.REST) : Optional.empty())
        .ifPresent(port -> ports.put(ServicePorts.REST, port));
    return ports;
  }

  private SortedMap<Integer, Integer> storePorts() {
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    StoreKind kind = plan.store().kind();
    ports.put(kind.clientPort(), port(STORE_PORT, kind.clientPort()));
    kind.peerPorts().forEach(peers -> ports.put(peers, port(STORE_PEER_PORT, peers)));
    return ports;
  }

  private SortedMap<Integer, Integer> proxyPorts() {
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    ports.put(ServicePorts.PROXY_PRIMARY, port(WRITES_PORT, ServicePorts.PROXY_PRIMARY));
    optionalPort(READS_PORT, Optional.of(ServicePorts.PROXY_REPLICAS))
        .ifPresent(port -> ports.put(ServicePorts.PROXY_REPLICAS, port));
    optionalPort(STATISTICS_PORT, Optional.empty())
        .ifPresent(port -> ports.put(ServicePorts.PROXY_STATISTICS, port));
    return ports;
  }

  private int port(Field<Integer> key, int usual) {
    return values.get(PORTS).flatMap(ports -> ports.get(key)).orElse(usual);
  }

  private Optional<Integer> optionalPort(Field<Optional<Integer>> key, Optional<Integer> usual) {
    return values.get(PORTS).flatMap(ports -> ports.get(key)).orElse(usual);
  }

  private Optional<Logins> logins(Values given, PasswordReader passwords) {
    Optional<DatabaseLogin> superuser =
        given.get(SUPERUSER).map(login -> databaseLogin(login, passwords));
    Optional<DatabaseLogin> clients =
        given.get(CLIENTS).map(login -> databaseLogin(login, passwords)).or(() -> superuser);
    if (clients.isEmpty()) {
      return problems.none(
          given.position(), "no login for PostgreSQL is given", "add `superuser` or `clients`");
    }
    return Optional.of(
        new Logins(
            clients.get(),
            superuser,
            given
                .get(REST_API)
                .map(login ->
                    new ApiLogin(login.need(USER), password(login.need(PASSWORD), passwords)))));
  }

  private DatabaseLogin databaseLogin(Values login, PasswordReader passwords) {
    return new DatabaseLogin(
        login.get(DATABASE, USUAL_DATABASE),
        login.need(USER),
        password(login.need(PASSWORD), passwords));
  }

  private String password(PasswordSource source, PasswordReader passwords) {
    return kept ? "" : passwords.read(source).orElse("");
  }
}
