package dev.ordeal.host;

import static dev.ordeal.terminal.TextTable.text;

import dev.ordeal.environment.Access;
import dev.ordeal.environment.Access.Endpoint;
import dev.ordeal.environment.Access.Login;
import dev.ordeal.terminal.TextTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes how to connect to an environment. */
final class AccessText {
  private AccessText() {}

  static List<String> of(Access access) {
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
                text("password", login -> login.password() + " in " + secretsFile()))));
    lines.add("");
    psqlCommand(access).ifPresent(lines::add);
    lines.add("Containers are named " + access.name() + "-node1 and so on:");
    lines.add("  docker exec -it " + access.name() + "-node1 patronictl list");
    return lines;
  }

  /** A psql command for the first client endpoint, ready to be copied. */
  private static Optional<String> psqlCommand(Access access) {
    return access.endpoints().stream()
        .map(Endpoint::address)
        .filter(address -> address.matches("[0-9.]+:\\d+"))
        .findFirst()
        .map(address -> {
          int colon = address.lastIndexOf(':');
          return "  PGPASSWORD=$(sed -n s/^ORDEAL=//p %s) psql -h %s -p %s -U ordeal ordeal"
              .formatted(secretsFile(), address.substring(0, colon), address.substring(colon + 1));
        });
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
