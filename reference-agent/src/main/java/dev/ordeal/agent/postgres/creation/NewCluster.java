package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.configuration.ConnectionStrings;
import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.configuration.ShellWords;
import dev.ordeal.agent.postgres.configuration.ConfigurationFiles;
import dev.ordeal.agent.postgres.connection.LocalAddress;
import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * Creates the data directory of a new cluster with initdb or a custom method, and its roles once
 * the server accepts writes.
 */
final class NewCluster {
  private static final Duration SHORT = Duration.ofMinutes(10);
  private static final String SUPERUSER = "SUPERUSER";
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  private final ServerSettings settings;
  private final DataDirectory directory;
  private final LocalAddress address;
  private final BootstrapSection bootstrap;

  NewCluster(ServerSettings settings, DataDirectory directory, LocalAddress address) {
    this.settings = settings;
    this.directory = directory;
    this.address = address;
    this.bootstrap = settings.bootstrap();
  }

  /** The custom method that replaces initdb, if configured. */
  Optional<CustomMethod> custom() {
    return bootstrap.custom();
  }

  /**
   * Creates the data directory; may take long. Removes the mark that a copy without any output may
   * have left.
   */
  void create() {
    directory.unfinished().end();
    if (custom().isPresent()) {
      PostgresTool.work(
              custom()
                  .get()
                  .commandLine(
                      List.of("--scope=" + settings.scope(), "--datadir=" + directory.path())),
              Map.of())
          .runOrFail();
    } else {
      initialize();
    }
    appendHostRules();
  }

  private void initialize() {
    try {
      Path password = Files.createTempFile("ordeal-agent", ".pw");
      try {
        Files.writeString(password, settings.logins().superuser().password().orElse("") + "\n");
        List<String> command = settings.command("initdb", "--pgdata=" + directory.path());
        // If an option is repeated, the last one wins: the agent's superuser must take precedence.
        command.addAll(bootstrap.initdbOptions());
        command.add("--username=" + settings.logins().superuser().name());
        if (settings.logins().superuser().password().isPresent()) {
          command.add("--pwfile=" + password);
        }
        PostgresTool.work(command, Map.of()).idleLimit(SHORT).runOrFail();
      } finally {
        Files.deleteIfExists(password);
      }
    } catch (IOException e) {
      throw FileFailure.of("write the password file for initdb", e);
    }
  }

  /** Appends the initial access rules; {@code postgresql.pg_hba} replaces the whole file later. */
  void appendHostRules() {
    if (bootstrap.hba().isEmpty()) {
      return;
    }
    Path initial = directory.path().resolve("pg_hba.conf");
    Path rules = settings.hostRules();
    try {
      if (Files.exists(initial) && !Files.exists(rules)) {
        Files.copy(initial, rules);
      }
      Files.writeString(
          rules,
          "\n" + String.join("\n", bootstrap.hba()) + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw FileFailure.of("write " + rules, e);
    }
  }

  /**
   * Sets the configured superuser password. A login that needs no password, as with {@code trust},
   * does not show whether the restored cluster has it.
   */
  void updateSuperuser(LocalSession session) throws SQLException {
    executeHidden(session, ClusterRoles.alter(settings.logins().superuser(), SUPERUSER));
  }

  /**
   * Whether the server rejected the login or the role is no superuser: a restored cluster has its
   * own roles and passwords.
   */
  static boolean isLoginRejected(SQLException e) {
    String state = Optional.ofNullable(e.getSQLState()).orElse("");
    return state.startsWith("28") || state.equals("08004") || state.equals(INSUFFICIENT_PRIVILEGE);
  }

  /**
   * Sets the superuser's password in single-user mode, in which no client can connect.
   *
   * @param commandLine the server's arguments
   */
  void setSuperuserPassword(List<String> commandLine) {
    List<String> command =
        settings.command("postgres", "--single", "-D", directory.path().toString());
    command.addAll(commandLine);
    command.add("template1");
    // One of the two statements always fails; the next login shows whether the other succeeded.
    String statements =
        ClusterRoles.HIDE_STATEMENTS
            + "\n"
            + ClusterRoles.create(settings.logins().superuser(), SUPERUSER)
            + "\n"
            + ClusterRoles.alter(settings.logins().superuser(), SUPERUSER)
            + "\n";
    PostgresTool.run(command, Map.of(), SHORT, statements);
  }

  /** Runs {@code post_bootstrap}, then creates the replication and rewind roles. */
  void finish(LocalSession session) throws SQLException {
    bootstrap.postBootstrap().ifPresent(this::runPostBootstrap);
    if (!isSuperuser(settings.logins().replication())) {
      ensureRole(session, settings.logins().replication(), "REPLICATION");
    }
    if (!isSuperuser(settings.logins().rewind())) {
      if (!settings.logins().rewind().name().equals(settings.logins().replication().name())) {
        ensureRole(session, settings.logins().rewind(), "");
      }
      for (String grant : ClusterRoles.rewindGrants(settings.logins().rewind())) {
        session.execute(grant);
      }
    }
  }

  private boolean isSuperuser(ServerSettings.User user) {
    return user.name().equals(settings.logins().superuser().name());
  }

  private static void ensureRole(LocalSession session, ServerSettings.User user, String attributes)
      throws SQLException {
    boolean exists =
        !session.text("SELECT 1 FROM pg_roles WHERE rolname = ?", user.name()).isEmpty();
    executeHidden(
        session,
        exists ? ClusterRoles.alter(user, attributes) : ClusterRoles.create(user, attributes));
  }

  /** For a statement with a password. The lock keeps other tasks from replacing the connection. */
  private static void executeHidden(LocalSession session, String statement) throws SQLException {
    synchronized (session) {
      try {
        session.execute(ClusterRoles.HIDE_STATEMENTS);
        session.execute(statement);
      } finally {
        session.close();
      }
    }
  }

  private void runPostBootstrap(String script) {
    List<String> command = new ArrayList<>(ShellWords.of(script));
    command.add(ConnectionStrings.text(connection()));
    ServerSettings.User user = settings.logins().superuser();
    ConfigurationFiles.writePassword(
        settings.logins().pgpass(), user, List.of("*"), settings.address().port());
    Map<String, String> variables = new TreeMap<>();
    variables.put("PGPASSFILE", settings.logins().pgpass().toString());
    variables.put("PGOPTIONS", "-c synchronous_commit=local -c statement_timeout=0");
    PostgresTool.work(command, variables).runOrFail();
  }

  private SequencedMap<String, String> connection() {
    SequencedMap<String, String> options =
        new TreeMap<>(settings.logins().superuser().connection());
    options.put("host", address.host());
    options.put("port", Integer.toString(settings.address().port()));
    options.put("user", settings.logins().superuser().name());
    options.put("dbname", settings.logins().database());
    return options;
  }
}
