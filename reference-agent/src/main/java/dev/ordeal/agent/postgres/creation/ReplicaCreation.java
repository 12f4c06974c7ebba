package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.configuration.ConnectionStrings;
import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.RemotePrimary;
import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.connection.Connections;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.agent.postgres.slots.SlotCopies;
import dev.ordeal.agent.postgres.storage.ControlFile;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates a replica's data directory by a copy or pg_rewind. */
public final class ReplicaCreation {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaCreation.class);
  private static final Duration LONG = Duration.ofHours(12);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

  /** Printed by pg_rewind just before it writes. */
  private static final String REWIND_WRITES = "rewinding from last common checkpoint";

  private final ServerSettings settings;
  private final DataDirectory directory;
  private final SlotCopies slotCopies;
  private final ServerStateTracker state;
  private final ServerConfiguration configuration;

  public ReplicaCreation(Installation installation, ServerComponents parts) {
    this.settings = installation.settings();
    this.directory = installation.directory();
    this.slotCopies = installation.slotCopies();
    this.state = parts.state();
    this.configuration = parts.configuration();
  }

  /**
   * Copies a member by the configured methods; without an address, by those that need no leader.
   */
  public void copyFrom(Member source) {
    creatingReplica(() -> {
      if (!source.hasAddress()) {
        copyFrom(methodsWithoutLeader(), Optional.empty());
        return;
      }
      copyFrom(settings.replicaMethods().inOrder(), Optional.of(connection(source)));
    });
  }

  /** Copies a member by pg_basebackup, whatever methods are configured. */
  public void baseBackupFrom(Member source) {
    creatingReplica(() -> copyFrom(List.of("basebackup"), Optional.of(connection(source))));
  }

  private SortedMap<String, String> connection(Member member) {
    URI address = URI.create(member.connectUrl());
    return connection(address.getHost(), port(address), settings.logins().replication());
  }

  /** Methods that need no leader, such as a restore from a backup. */
  private List<String> methodsWithoutLeader() {
    return settings.replicaMethods().inOrder().stream()
        .filter(name ->
            Optional.ofNullable(settings.replicaMethods().custom().get(name))
                .filter(CustomMethod::noLeader)
                .isPresent())
        .toList();
  }

  public boolean worksWithoutLeader() {
    return !methodsWithoutLeader().isEmpty();
  }

  /** Copies the remote primary of a standby cluster by the methods configured for it. */
  public void copyFrom(StandbyCluster remote) {
    creatingReplica(() -> {
      List<String> own = remote.createReplicaMethods();
      copyFrom(
          own.isEmpty() ? List.of("basebackup") : own,
          RemotePrimary.of(remote)
              .map(each -> connection(each.host(), each.port(), settings.logins().replication())));
    });
  }

  private void creatingReplica(Runnable copy) {
    state.creatingReplica();
    try {
      copy.run();
      slotCopies.forget();
      directory.unfinished().end();
    } finally {
      state.become(ServerState.STOPPED);
    }
  }

  /**
   * Tries the methods in order.
   *
   * @param source connection parameters; empty if only an archive is available
   */
  private void copyFrom(List<String> methods, Optional<SortedMap<String, String>> source) {
    if (configuration.parameter("wal_sender_timeout").isEmpty()) {
      source.ifPresent(ConnectionStrings::waitForCopy);
    }
    PortFailure last =
        new PortFailure.Refused(
            "no usable method to create a replica; check create_replica_methods");
    for (String method : methods) {
      try {
        CustomMethod custom = settings.replicaMethods().custom().get(method);
        if (custom == null) {
          baseBackup(source);
        } else {
          runCustomMethod(custom, source);
        }
        return;
      } catch (PortFailure e) {
        last = e;
      }
    }
    throw last;
  }

  private void baseBackup(Optional<SortedMap<String, String>> source) {
    if (source.isEmpty()) {
      throw new PortFailure.Refused(
          "cannot run pg_basebackup: the source has no known host; check"
              + " `postgresql.connect_address` on the source");
    }
    String from = ConnectionStrings.text(source.get());
    requireReachable(from);
    directory.beginCopy();
    directory.empty();
    List<String> command =
        settings.command(
            "pg_basebackup", "--pgdata=" + directory.path(), "-X", "stream", "--dbname=" + from);
    command.addAll(settings.replicaMethods().baseBackupOptions());
    PostgresTool.runOrFail(command, passwordOf(settings.logins().replication()), LONG);
  }

  /** Checks the source before deleting the local data, which may be the last copy. */
  private void requireReachable(String source) {
    PostgresTool.runOrFail(
        settings.command("pg_isready", "--dbname=" + source, "--timeout=5"),
        Map.of(),
        ANSWER_LIMIT);
  }

  private void runCustomMethod(CustomMethod method, Optional<SortedMap<String, String>> source) {
    directory.beginCopy();
    if (!method.keepData()) {
      directory.remove();
    }
    List<String> own =
        List.of(
            "--scope=" + settings.scope(),
            "--role=replica",
            "--datadir=" + directory.path(),
            "--connstring=" + source.map(ConnectionStrings::text).orElse(""));
    List<String> command = method.commandLine(own);
    PostgresTool.runOrFail(command, passwordOf(settings.logins().replication()), LONG);
  }

  /**
   * Runs pg_rewind, which first recovers a crashed server in single-user mode; that mode rejects a
   * standby's data directory. If pg_rewind fails after it began to write, the directory stays
   * marked as unfinished.
   */
  public void rewind(Upstream leader) {
    SortedMap<String, String> source =
        connection(leader.host(), leader.port(), settings.logins().rewind());
    source.put(ConnectionStrings.WHICH_SERVER, "read-write");
    List<String> command =
        settings.command(
            "pg_rewind",
            "--target-pgdata=" + directory.path(),
            "--source-server=" + ConnectionStrings.text(source));
    command.addAll(configuration.forRewind());
    directory.writeStandbySignal(false);
    directory.unfinished().begin("pg_rewind from " + leader.name());
    PostgresTool.Result result =
        PostgresTool.run(command, passwordOf(settings.logins().rewind()), LONG);
    boolean wrote = result.output().contains(REWIND_WRITES);
    slotCopies.forget();
    if (result.ok() && wrote) {
      new ControlFile(settings, directory)
          .readAnyway()
          .ifPresent(now -> directory.undoneTimelines().removeAfter(now.latestTimeline()));
    }
    if (result.ok() || !wrote) {
      directory.unfinished().end();
    }
    PostgresTool.requireSuccess(command, result);
    if (wrote) {
      requestWalRecord(leader);
    }
  }

  /**
   * Makes the source write a WAL record. A rewound server accepts connections only after it has
   * replayed past minRecoveryPoint. At the start of a segment that point lies behind the segment's
   * header, and without a new record the server never passes it.
   */
  private void requestWalRecord(Upstream leader) {
    try (Connection session = Connections.open(settings, leader);
        Statement statement = session.createStatement()) {
      statement.execute("SELECT pg_logical_emit_message(false, 'rewound', '')");
    } catch (SQLException e) {
      LOG.warn(
          "could not write a WAL record on {} after pg_rewind; this replica may not start until the"
              + " primary writes: {}",
          leader.name(),
          e.getMessage());
    }
  }

  private SortedMap<String, String> connection(String host, int port, ServerSettings.User user) {
    SortedMap<String, String> options = new TreeMap<>(user.connection());
    options.put("host", host);
    options.put("port", Integer.toString(port));
    options.put("user", user.name());
    options.put("dbname", settings.logins().database());
    options.put("connect_timeout", "5");
    ConnectionStrings.endWithPeer(options);
    if (host.contains(",")) {
      options.put(ConnectionStrings.WHICH_SERVER, "read-write");
    }
    return options;
  }

  private static int port(URI address) {
    return address.getPort() < 0 ? 5432 : address.getPort();
  }

  private static Map<String, String> passwordOf(ServerSettings.User user) {
    return user.password().map(password -> Map.of("PGPASSWORD", password)).orElse(Map.of());
  }
}
