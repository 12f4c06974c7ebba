package dev.ordeal.containers;

import dev.ordeal.containers.configuration.Home;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.running.Access;
import dev.ordeal.live.Logins;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The passwords that were generated when the images were built; only the image holds them. */
final class Passwords {
  private static final String FILE = "/etc/ordeal/passwords";

  /** The users, with the names of their passwords. */
  static final List<Access.Login> USERS =
      List.of(
          new Access.Login("ordeal", "PostgreSQL, owner of database ordeal", "ORDEAL"),
          new Access.Login("postgres", "PostgreSQL, superuser", "POSTGRES"),
          new Access.Login("ordeal", "REST API, for changes", "RESTAPI"));

  private final Map<String, String> byName;

  private Passwords(Map<String, String> byName) {
    this.byName = byName;
  }

  /** Reads them from a node's container, running or not. */
  static Passwords readFrom(MemberContainer node) {
    String text =
        node.container()
            .copyFileFromContainer(
                FILE, stream -> new String(stream.readAllBytes(), StandardCharsets.UTF_8));
    return new Passwords(
        text.lines()
            .map(line -> line.split("=", 2))
            .filter(pair -> pair.length == 2)
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, last) -> last)));
  }

  List<String> all() {
    return List.copyOf(byName.values());
  }

  Logins logins(ConnectionSecurity security) {
    Login workload = new Login("ordeal", "ordeal", of("ORDEAL"), security.jdbcProperties());
    Login superuser = new Login("ordeal", "postgres", of("POSTGRES"), security.jdbcProperties());
    return new Logins(
        workload,
        workload,
        Optional.of(superuser),
        Optional.of(new ApiLogin("ordeal", of("RESTAPI"))));
  }

  private String of(String name) {
    String password = byName.get(name);
    if (password == null) {
      throw new EnvironmentFailed(
          "the node image has no password for %s; run %s to rebuild it"
              .formatted(name, Home.folder().resolve("docker/setup")));
    }
    return password;
  }
}
