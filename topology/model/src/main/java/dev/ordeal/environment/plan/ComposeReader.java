package dev.ordeal.environment.plan;

import static dev.ordeal.environment.plan.ComposeForm.*;
import static dev.ordeal.environment.plan.ComposeForm.NOT_TESTED;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.ComposePlan.DatabaseLogin;
import dev.ordeal.environment.plan.ComposePlan.Logins;
import dev.ordeal.environment.plan.ComposePlan.Member;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
    kept = folder.endsWith("environments") && StoredInput.contains(values.position());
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
        .flatMap(login -> compose.get(LOGINS).flatMap(logins -> logins.get(login)).stream())
        .map(login -> login.need(PASSWORD))
        .filter(source -> source instanceof PasswordSource.Plain plain && !plain.text().isEmpty())
        .map(PasswordSource::position)
        .toList();
  }

  private Optional<ComposePlan> read() {
    int before = problems.size();
    List<Path> files = existing(values.need(COMPOSE_FILE));
    List<Path> variables = existing(values.get(VARIABLES, List.of()));
    List<String> profiles = values.get(PROFILES, List.of());
    List<NodeName> gateways = gateways();
    SortedMap<String, Member> members = members(gateways);
    if (problems.size() > before) {
      return Optional.empty();
    }
    var passwords =
        new PasswordReader(
            new ComposeProject(files, profiles, variables),
            folder,
            // Only the nodes are certain to have the passwords of PostgreSQL and the agents.
            plan.nodes().stream().map(this::service).toList(),
            problems);
    Logins logins = values.get(LOGINS).map(given -> logins(given, passwords)).orElse(Logins.NONE);
    return problems.size() > before
        ? Optional.empty()
        : Optional.of(
            new ComposePlan(
                files,
                profiles,
                variables,
                members,
                values.get(KEYS).map(ComposeReader::prefix),
                logins,
                database(),
                values.get(DRAFT, false),
                gateways,
                values.get(NOT_TESTED, List.of()),
                Optional.empty()));
  }

  private Optional<String> database() {
    return values
        .get(LOGINS)
        .flatMap(logins -> logins.get(CLIENTS).or(() -> logins.get(SUPERUSER)))
        .flatMap(login -> login.get(DATABASE))
        .or(() -> values.get(WORKLOAD_DATABASE));
  }

  /** With a slash at both ends, as Patroni writes keys. */
  private static String prefix(String keys) {
    return "/" + keys.replaceAll("^/|/$", "") + "/";
  }

  private List<Path> existing(List<Located<String>> paths) {
    return paths.stream().map(this::existing).toList();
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

  private List<NodeName> gateways() {
    List<NodeName> gateways = new ArrayList<>();
    for (Located<NodeName> gateway : values.get(STORE_GATEWAYS, List.of())) {
      NodeName name = gateway.value();
      if (plan.members().contains(name)
          || gateways.contains(name)
          || name.value().equals(Link.CLIENTS)) {
        problems.add(
            gateway.position(),
            "the name `" + name + "` is a duplicate",
            "list only services that are no other member");
      } else {
        gateways.add(name);
      }
    }
    return gateways;
  }

  private SortedMap<String, Member> members(List<NodeName> gateways) {
    SortedMap<String, Member> members = new TreeMap<>();
    new MemberPorts(values, plan, gateways, problems)
        .read()
        .forEach((name, ports) -> members.put(name.value(), new Member(service(name), ports)));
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

  private String service(NodeName member) {
    Located<String> service = values.get(SERVICES, new TreeMap<>()).get(member.value());
    return service == null ? member.value() : service.value();
  }

  private Logins logins(Values given, PasswordReader passwords) {
    Optional<DatabaseLogin> superuser =
        given.get(SUPERUSER).map(login -> databaseLogin(login, passwords));
    Optional<DatabaseLogin> clients =
        given.get(CLIENTS).map(login -> databaseLogin(login, passwords)).or(() -> superuser);
    return new Logins(
        clients,
        superuser,
        given
            .get(REST_API)
            .map(login ->
                new ApiLogin(login.need(USER), password(login.need(PASSWORD), passwords))));
  }

  private DatabaseLogin databaseLogin(Values login, PasswordReader passwords) {
    return new DatabaseLogin(
        login.get(DATABASE, values.get(WORKLOAD_DATABASE, USUAL_DATABASE)),
        login.need(USER),
        password(login.need(PASSWORD), passwords));
  }

  private String password(PasswordSource source, PasswordReader passwords) {
    return kept ? "" : passwords.read(source).orElse("");
  }
}
