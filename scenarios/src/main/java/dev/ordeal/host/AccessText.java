package dev.ordeal.host;

import static dev.ordeal.terminal.TextTable.text;

import com.google.common.net.HostAndPort;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Access;
import dev.ordeal.environment.running.Access.Endpoint;
import dev.ordeal.environment.running.Access.Login;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.promises.Capability;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.ShellCommand;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes how to connect to an environment. */
final class AccessText {
  private AccessText() {}

  static List<String> of(Environment environment) {
    List<String> lines = new ArrayList<>(of(environment.access(), environment.plan()));
    environment
        .database()
        .ifPresent(database -> {
          lines.add("Applications connect as " + database.user() + " to:");
          Stream.of(database.jdbcUrl(), database.libpqUrl()).forEach(url -> lines.add("  " + url));
          if (!database.readHosts().isEmpty()) {
            lines.add("  " + database.jdbcUrlForReads() + " for reads");
          }
        });
    return lines;
  }

  static List<String> of(Access access, EnvironmentPlan plan) {
    boolean hasTools = plan.offers(Capability.INSTRUMENTED_MEMBERS);
    List<String> lines = new ArrayList<>();
    lines.addAll(
        TextTable.plain(
            access.endpoints(),
            List.of(
                text("member", Endpoint::part),
                text("service", Endpoint::service),
                text("address", Endpoint::address))));
    lines.add("");
    lines.addAll(
        TextTable.plain(
            access.logins(),
            List.of(
                text("user", Login::user),
                text("for", Login::where),
                text(
                    "password",
                    login -> login.password() + (hasTools ? " in " + secretsFile() : "")))));
    lines.add("");
    String container = access.name() + "-" + plan.nodes().getFirst();
    (hasTools ? psqlCommand(access, plan) : psqlCommandOfCopy(access, plan)).ifPresent(lines::add);
    if (hasTools) {
      observeCommand(access, plan).ifPresent(lines::add);
    }
    lines.add("Containers are named " + container + " and so on" + (hasTools ? ":" : "."));
    if (hasTools) {
      lines.add("  docker exec -it " + container + " patronictl list");
    }
    return lines;
  }

  /** A psql command that connects for writes as the clients do; it asks for the password. */
  private static Optional<String> psqlCommandOfCopy(Access access, EnvironmentPlan plan) {
    String hosts =
        access.endpoints().stream()
            .limit(plan.writeLinks().size())
            .map(Endpoint::address)
            .collect(Collectors.joining(","));
    String database =
        new Sessions.Entry.Primary()
            .database(plan)
            .or(() -> plan.kind().database())
            .orElse("postgres");
    String options =
        plan.route() instanceof ClientRoute.Direct ? "?target_session_attrs=read-write" : "";
    return access.logins().stream()
        .findFirst()
        .map(login ->
            "  psql 'postgresql://%s@%s/%s%s'"
                .formatted(encoded(login.user()), hosts, encoded(database), options));
  }

  private static String encoded(String part) {
    return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** A psql command that connects for writes as the clients do, ready to be copied. */
  private static Optional<String> psqlCommand(Access access, EnvironmentPlan plan) {
    List<String> addresses = writeAddresses(access, plan);
    String hosts =
        addresses.stream()
            .map(address -> HostAndPort.fromString(address).getHost())
            .collect(Collectors.joining(","));
    String attributes =
        plan.route() instanceof ClientRoute.Direct ? " PGTARGETSESSIONATTRS=read-write" : "";
    return addresses.stream()
        .findFirst()
        .map(first ->
            "  PGPASSWORD=$(sed -n s/^ORDEAL=//p %s)%s psql -h %s -p %s -U ordeal ordeal"
                .formatted(
                    secretsFile(), attributes, hosts, HostAndPort.fromString(first).getPort()));
  }

  /** It names the nodes, because the names that they advertise resolve only in the containers. */
  private static Optional<String> observeCommand(Access access, EnvironmentPlan plan) {
    List<String> writes = writeAddresses(access, plan);
    List<String> nodes =
        access.endpoints().stream()
            .filter(endpoint -> endpoint.service().equals("PostgreSQL"))
            .map(Endpoint::address)
            .toList();
    if (writes.isEmpty() || nodes.size() < 2) {
      return Optional.empty();
    }
    String url =
        "postgresql://ordeal@%s/ordeal%s"
            .formatted(
                String.join(",", writes),
                plan.route() instanceof ClientRoute.Direct
                    ? "?target_session_attrs=read-write"
                    : "");
    return Optional.of(
        "  PGPASSWORD=$(sed -n s/^ORDEAL=//p %s) %s"
            .formatted(
                secretsFile(), ShellCommand.of("observe", url, "--node", String.join(",", nodes))));
  }

  private static List<String> writeAddresses(Access access, EnvironmentPlan plan) {
    return access.endpoints().stream()
        .map(Endpoint::address)
        .filter(address -> address.matches("[0-9.]+:\\d+"))
        .limit(plan.writeLinks().size())
        .toList();
  }

  /** The file with the passwords, relative to the working directory if it is below it. */
  private static Path secretsFile() {
    Path secrets = Path.of(System.getProperty("ordeal.home", ""), "docker", ".secrets");
    Path workingDirectory = Path.of("").toAbsolutePath();
    Path absolute = secrets.toAbsolutePath().normalize();
    return absolute.startsWith(workingDirectory) && Files.exists(secrets)
        ? workingDirectory.relativize(absolute)
        : absolute;
  }
}
