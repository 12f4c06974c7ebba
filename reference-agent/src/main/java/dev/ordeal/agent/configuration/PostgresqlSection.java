package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.ListenAddress;
import dev.ordeal.agent.configuration.values.Section;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Section {@code postgresql}, except for the part in {@code DynamicSettings}. */
public record PostgresqlSection(
    Addresses addresses,
    Files files,
    Programs programs,
    Logins logins,
    ReplicaMethods replicaMethods,
    Commands commands) {

  /**
   * Where the server is reached.
   *
   * @param listen where it listens, port 5432 by default
   * @param connect the address for other members
   * @param proxy the address for clients that use a proxy of this node
   */
  public record Addresses(ListenAddress listen, HostAndPort connect, Optional<HostAndPort> proxy) {}

  /**
   * The server's files.
   *
   * @param configDirectory the directory of {@code postgresql.conf}; the data directory by default
   * @param configBaseName {@code postgresql}
   * @param customConf a file that {@code postgresql.conf} includes instead of the original one
   */
  public record Files(
      Path dataDirectory, Path configDirectory, String configBaseName, Optional<Path> customConf) {}

  /**
   * The server's programs.
   *
   * @param directory absent means the search path
   * @param names program → another name for it
   */
  public record Programs(
      Optional<Path> directory, SortedMap<String, String> names, Duration pgCtlTimeout) {
    public Programs {
      names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
    }
  }

  /**
   * How the agent and PostgreSQL's tools log in.
   *
   * @param rewind the superuser by default
   * @param database that the agent connects to
   * @param passwordFile that the agent writes for replication
   */
  public record Logins(
      ServerUser superuser,
      ServerUser replication,
      ServerUser rewind,
      String database,
      Path passwordFile,
      boolean useUnixSocket,
      boolean useUnixSocketForReplication,
      Optional<String> kerberosServiceName) {}

  /**
   * How replicas are created.
   *
   * @param inOrder names, in the order in which they are tried
   * @param custom the methods other than {@code basebackup}
   * @param baseBackupOptions arguments for {@code pg_basebackup}
   */
  public record ReplicaMethods(
      List<String> inOrder,
      SortedMap<String, CustomMethod> custom,
      List<String> baseBackupOptions) {
    public ReplicaMethods {
      inOrder = List.copyOf(inOrder);
      custom = Collections.unmodifiableSortedMap(new TreeMap<>(custom));
      baseBackupOptions = List.copyOf(baseBackupOptions);
    }
  }

  /**
   * Commands of the user.
   *
   * @param callbacks {@code on_start} and the like → command
   */
  public record Commands(
      SortedMap<String, String> callbacks,
      Optional<String> prePromote,
      Optional<String> beforeStop) {
    public Commands {
      callbacks = Collections.unmodifiableSortedMap(new TreeMap<>(callbacks));
    }
  }

  static final int PORT = 5432;

  /** The programs that may have another name. */
  public static final List<String> PROGRAMS =
      List.of(
          "pg_ctl",
          "initdb",
          "pg_controldata",
          "pg_basebackup",
          "postgres",
          "pg_isready",
          "pg_rewind");

  /** The program to run: its path, or only its name if it is on the search path. */
  public String program(String name) {
    String called = programs.names.getOrDefault(name, name);
    return programs.directory.map(directory -> directory.resolve(called).toString()).orElse(called);
  }

  /** The member's {@code conn_url}, without credentials. */
  public String url() {
    return url(addresses.connect);
  }

  private String url(HostAndPort address) {
    String path = URLEncoder.encode(logins.database, StandardCharsets.UTF_8).replace("+", "%20");
    return "postgres://" + address + "/" + path;
  }

  /** The member's {@code proxy_url}. */
  public Optional<String> proxyUrl() {
    return addresses.proxy.map(this::url);
  }

  /**
   * Empty, with a problem noted, if a required key is missing.
   *
   * @param home of the user, for the password file
   */
  static Optional<PostgresqlSection> of(Section section, Path home) {
    return of(section, home, List.of());
  }

  /**
   * @param otherMethods further replica methods that the section defines: those of a standby
   *     cluster
   */
  static Optional<PostgresqlSection> of(Section section, Path home, List<String> otherMethods) {
    if (!section.has("listen")) {
      section.missing("listen", "set it to the host:port on which PostgreSQL listens");
    }
    Optional<ListenAddress> listen = section.listenAddress("listen", PORT);
    Optional<Path> data = section.path("data_dir");
    if (!section.has("data_dir")) {
      section.missing("data_dir", "set it to the PostgreSQL data directory");
    }
    Section users = section.section("authentication");
    if (users.section("replication").text("username").isEmpty()) {
      users
          .section("replication")
          .missing("username", "set it to the name of the replication user");
    }
    Optional<HostAndPort> connect =
        section
            .address("connect_address", PORT)
            .or(() -> listen.map(address -> new HostAndPort(address.localHost(), address.port())));
    if (listen.isEmpty() || data.isEmpty() || connect.isEmpty()) {
      return Optional.empty();
    }
    // Only checked here, where their positions are known; they are read later, with the dynamic
    // ones.
    section.section("parameters");
    section.section("recovery_conf");
    section.lines("pg_hba");
    section.lines("pg_ident");
    List<String> methods = methods(section);
    ServerUser superuser = ServerUser.of(users.section("superuser"));
    return Optional.of(
        new PostgresqlSection(
            new Addresses(listen.get(), connect.get(), section.address("proxy_address", PORT)),
            new Files(
                data.get(),
                section.path("config_dir").orElse(data.get()),
                section.text("config_base_name", "postgresql"),
                section.path("custom_conf")),
            new Programs(
                section.path("bin_dir"),
                section.textsByName("bin_name"),
                section.seconds("pg_ctl_timeout").orElse(Duration.ofSeconds(60))),
            new Logins(
                superuser,
                ServerUser.of(users.section("replication")),
                users.has("rewind") ? ServerUser.of(users.section("rewind")) : superuser,
                section.text("database", "postgres"),
                section.path("pgpass").orElse(home.resolve("pgpass")),
                section.truth("use_unix_socket", false),
                section.truth("use_unix_socket_repl", false),
                section.text("krbsrvname")),
            new ReplicaMethods(
                methods,
                customMethods(
                    section, Stream.concat(methods.stream(), otherMethods.stream()).toList()),
                baseBackupOptions(section)),
            new Commands(
                section.textsByName("callbacks"),
                section.text("pre_promote"),
                section.text("before_stop"))));
  }

  private static List<String> methods(Section section) {
    List<String> methods = new ArrayList<>(section.texts("create_replica_methods"));
    if (methods.isEmpty()) {
      methods.addAll(section.texts("create_replica_method"));
    }
    return methods.isEmpty() ? List.of("basebackup") : methods;
  }

  private static SortedMap<String, CustomMethod> customMethods(
      Section section, List<String> names) {
    SortedMap<String, CustomMethod> methods = new TreeMap<>();
    for (String name : names) {
      if (!name.equals("basebackup")) {
        methods.put(name, CustomMethod.ofReplica(name, section.section(name)));
      }
    }
    return methods;
  }

  private static List<String> baseBackupOptions(Section section) {
    return ToolOptions.of(section, "basebackup", ToolOptions.NOT_FOR_BASEBACKUP).stream()
        .filter(argument -> !isClientCompression(argument))
        .toList();
  }

  /**
   * Compression by the client creates no data directory; {@code --compress=server-…} is allowed.
   */
  private static boolean isClientCompression(String argument) {
    return argument.startsWith("--compress") && !argument.startsWith("--compress=server-");
  }
}
