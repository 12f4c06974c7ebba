package dev.ordeal.agent.postgres;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Server settings for tests. */
public final class Servers {
  private Servers() {}

  /** A server with all files and tools in {@code folder}. */
  public static ServerSettings in(Path folder, BootstrapSection bootstrap) {
    return in(folder, bootstrap, List.of());
  }

  /** As {@link #in(Path, BootstrapSection)}, with {@code methods} before pg_basebackup. */
  public static ServerSettings in(
      Path folder, BootstrapSection bootstrap, List<CustomMethod> methods) {
    return in(
        folder,
        bootstrap,
        methods,
        folder.resolve("data/postgresql.conf"),
        Optional.empty(),
        false);
  }

  /** As {@link #in(Path, BootstrapSection)}, reached by a socket in a folder instead of by TCP. */
  public static ServerSettings onSocket(Path folder, BootstrapSection bootstrap) {
    return in(
        folder,
        bootstrap,
        List.of(),
        folder.resolve("data/postgresql.conf"),
        Optional.empty(),
        true);
  }

  /**
   * As {@link #in(Path, BootstrapSection)}, with another configuration file or {@code custom_conf}.
   */
  public static ServerSettings in(
      Path folder, BootstrapSection bootstrap, Path configuration, Optional<String> custom) {
    return in(folder, bootstrap, List.of(), configuration, custom, false);
  }

  private static ServerSettings in(
      Path folder,
      BootstrapSection bootstrap,
      List<CustomMethod> methods,
      Path configuration,
      Optional<String> custom,
      boolean useUnixSocket) {
    var user = new ServerSettings.User("postgres", Optional.of("secret"), new TreeMap<>());
    return new ServerSettings(
        "orders",
        "node1",
        folder.resolve("data"),
        new ServerSettings.Programs(folder.resolve("bin"), Map.of("initdb", "mkdb")),
        new ServerSettings.Configuration(configuration, custom),
        new ServerSettings.Address("127.0.0.1", 5432, "localhost", useUnixSocket),
        new ServerSettings.Logins(user, user, user, "postgres", folder.resolve("pgpass")),
        new ServerSettings.ReplicaMethods(
            Stream.concat(methods.stream().map(CustomMethod::name), Stream.of("basebackup"))
                .toList(),
            methods.stream().collect(Collectors.toMap(CustomMethod::name, method -> method)),
            List.of()),
        new ServerSettings.Commands(Map.of(), Optional.empty(), Optional.empty()),
        bootstrap);
  }

  /** A custom bootstrap method that runs {@code command}. */
  public static BootstrapSection by(
      String command,
      boolean keepExistingRecoveryConf,
      Map<String, String> recovery,
      String... hba) {
    return new BootstrapSection(
        Map.of(),
        List.of(),
        Optional.of(
            new CustomMethod(
                "restore",
                command,
                false,
                false,
                false,
                keepExistingRecoveryConf,
                new TreeMap<>(recovery),
                List.of("--stanza=main"))),
        List.of(hba),
        Optional.empty(),
        false);
  }

  /**
   * Makes the password file in {@code folder} unwritable; it is the last file to be written.
   *
   * @return the obstacle; delete it to allow writing again
   */
  public static Path blockPasswordFile(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve("pgpass"));
    return Files.createDirectory(folder.resolve("pgpass"));
  }

  /** A replica as in its DCS key. */
  public static Member member(String name, Map<String, Object> tags) {
    return new Member(
        name,
        "postgres://" + name + ":5432/postgres",
        "http://" + name + ":8008/patroni",
        "running",
        MemberRole.REPLICA,
        new Tags(tags),
        new Member.Replication(Optional.of(new Lsn(900)), Optional.of(1), Optional.of("streaming")),
        Map.of(),
        LeaseId.NONE);
  }
}
