package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.configuration.CustomMethod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of the local server, shared by all operations on it. Some change while the agent runs
 * (see {@link #use}), so read them when they are needed instead of keeping them.
 */
public final class ServerSettings {
  private final String scope;
  private final String name;
  private final Path dataDirectory;
  private volatile Programs programs;
  private volatile Configuration configuration;
  private final Address address;
  private volatile Logins logins;
  private volatile ReplicaMethods replicaMethods;
  private volatile Commands commands;
  private final BootstrapSection bootstrap;

  /**
   * @param scope the cluster's name, {@code cluster_name}
   * @param name of this member, its application_name
   * @param bootstrap how to create a new cluster
   */
  public ServerSettings(
      String scope,
      String name,
      Path dataDirectory,
      Programs programs,
      Configuration configuration,
      Address address,
      Logins logins,
      ReplicaMethods replicaMethods,
      Commands commands,
      BootstrapSection bootstrap) {
    this.scope = scope;
    this.name = name;
    this.dataDirectory = dataDirectory;
    this.programs = programs;
    this.configuration = configuration;
    this.address = address;
    this.logins = logins;
    this.replicaMethods = replicaMethods;
    this.commands = commands;
    this.bootstrap = bootstrap;
  }

  /**
   * Applies the commands, replica methods, logins, program names and {@code custom_conf} of {@code
   * fresh}.
   *
   * @return the settings that differ but keep their values while the agent runs
   */
  public List<String> use(ServerSettings fresh) {
    Map<String, Boolean> same = new TreeMap<>();
    same.put("bin_dir", programs.folder.equals(fresh.programs.folder));
    same.put("config_dir, config_base_name", configuration.file.equals(fresh.configuration.file));
    same.put("data_dir", dataDirectory.equals(fresh.dataDirectory));
    same.put("database", logins.database.equals(fresh.logins.database));
    same.put("listen, use_unix_socket", address.equals(fresh.address));
    Logins users = fresh.logins;
    logins =
        new Logins(users.superuser, users.replication, users.rewind, logins.database, users.pgpass);
    programs = new Programs(programs.folder, fresh.programs.names);
    configuration = new Configuration(configuration.file, fresh.configuration.original);
    replicaMethods = fresh.replicaMethods;
    commands = fresh.commands;
    return same.entrySet().stream()
        .filter(each -> !each.getValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  public String scope() {
    return scope;
  }

  public String name() {
    return name;
  }

  public Path dataDirectory() {
    return dataDirectory;
  }

  public Programs programs() {
    return programs;
  }

  public Configuration configuration() {
    return configuration;
  }

  public Address address() {
    return address;
  }

  public Logins logins() {
    return logins;
  }

  public ReplicaMethods replicaMethods() {
    return replicaMethods;
  }

  public Commands commands() {
    return commands;
  }

  public BootstrapSection bootstrap() {
    return bootstrap;
  }

  /**
   * The server's programs.
   *
   * @param names program → another name for it, {@code bin_name}
   */
  public record Programs(Path folder, Map<String, String> names) {}

  /**
   * The server's configuration.
   *
   * @param file {@code postgresql.conf}, in the data directory or, as with Debian, in another
   *     folder, with the rules for hosts and users
   * @param original a file that it includes instead of the original one, {@code custom_conf}
   */
  public record Configuration(Path file, Optional<String> original) {}

  /**
   * Where the server is reached.
   *
   * @param listenAddresses {@code listen_addresses}
   * @param localHost host to which the agent connects by TCP
   * @param useUnixSocket whether the agent connects by a Unix socket instead
   */
  public record Address(
      String listenAddresses, int port, String localHost, boolean useUnixSocket) {}

  /**
   * How the agent and PostgreSQL's tools log in.
   *
   * @param database that the agent connects to
   * @param pgpass the password file that the agent writes for the tools
   */
  public record Logins(
      User superuser, User replication, User rewind, String database, Path pgpass) {}

  /**
   * How replicas are created.
   *
   * @param inOrder {@code basebackup} and names of custom methods
   * @param baseBackupOptions additional arguments for pg_basebackup
   */
  public record ReplicaMethods(
      List<String> inOrder, Map<String, CustomMethod> custom, List<String> baseBackupOptions) {}

  /**
   * Commands of the user.
   *
   * @param callbacks action → command line
   * @param prePromote can prevent a promotion
   * @param beforeStop runs before the server stops
   */
  public record Commands(
      Map<String, String> callbacks, Optional<String> prePromote, Optional<String> beforeStop) {}

  /** A role for the agent; {@code connection} holds libpq options such as sslmode. */
  public record User(String name, Optional<String> password, SortedMap<String, String> connection) {
    public User {
      connection = new TreeMap<>(connection);
    }
  }

  /** A mutable command line that runs one of PostgreSQL's programs. */
  public List<String> command(String program, String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(
        programs.folder.resolve(programs.names.getOrDefault(program, program)).toString());
    return command;
  }

  /** {@code pg_hba.conf}, unless a parameter names another file. */
  public Path hostRules() {
    return configuration.file.resolveSibling("pg_hba.conf");
  }

  /** {@code pg_ident.conf}, unless a parameter names another file. */
  public Path userRules() {
    return configuration.file.resolveSibling("pg_ident.conf");
  }

  /** Whether the configuration is in the data directory, where PostgreSQL's tools expect it. */
  public boolean isConfiguredInData() {
    return configuration.file.equals(dataDirectory.resolve("postgresql.conf"));
  }
}
