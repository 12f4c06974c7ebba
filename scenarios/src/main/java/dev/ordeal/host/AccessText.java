package dev.ordeal.host;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import dev.ordeal.environment.Access;
import dev.ordeal.environment.Access.Endpoint;
import dev.ordeal.environment.Access.Login;
import dev.ordeal.terminal.TextTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Describes how to connect to an environment. */
final class AccessText {
  private AccessText() {}

  static List<String> of(Access access) {
    List<String> lines = new ArrayList<>();
    table(
        lines,
        TextTable.of(
            AsciiTable.NO_BORDERS,
            access.endpoints(),
            List.of(
                left("member", Endpoint::part),
                left("service", Endpoint::service),
                left("address", Endpoint::address))));
    lines.add("");
    table(
        lines,
        TextTable.of(
            AsciiTable.NO_BORDERS,
            access.logins(),
            List.of(
                left("user", Login::user),
                left("for", Login::where),
                left("password", login -> login.password() + " in " + secretsFile()))));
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

  private static void table(List<String> lines, String table) {
    table.lines().map(line -> " " + line.stripTrailing()).forEach(lines::add);
  }

  private static <T> ColumnData<T> left(String header, Function<T, String> cell) {
    return new Column()
        .header(header)
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT)
        .with(cell);
  }
}
