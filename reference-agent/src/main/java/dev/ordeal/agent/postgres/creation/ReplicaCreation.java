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
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.agent.postgres.process.InstalledServer;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.agent.postgres.slots.SlotCopies;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.agent.postgres.storage.StagedCopy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates a replica's data directory by a copy or pg_rewind. */
public final class ReplicaCreation {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaCreation.class);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

  /** How long pg_rewind and, at first, pg_basebackup may make no progress. */
  static final Duration IDLE_LIMIT = Duration.ofMinutes(15);

  private final ServerSettings settings;
  private final DataDirectory directory;
  private final SlotCopies slotCopies;
  private final ServerStateTracker state;
  private final ServerConfiguration configuration;
  private final ArchiveBacklog backlog;
  private final RewindProcedure rewind;
  private final StagedCopy staged;

  /** Doubles when it is exceeded: a base backup begins with a spread checkpoint of any length. */
  private volatile Duration backupIdleLimit = IDLE_LIMIT;

  public ReplicaCreation(ServerInstallation installation, ServerComponents parts) {
    this.settings = installation.settings();
    this.directory = installation.directory();
    this.slotCopies = installation.slotCopies();
    this.state = parts.state();
    this.configuration = parts.configuration();
    this.backlog = new ArchiveBacklog(installation, parts);
    this.rewind = new RewindProcedure(installation, parts, backlog);
    this.staged = new StagedCopy(directory.path());
  }

  /**
   * A standby without an upstream may be needed for an election, so nothing slow is done for it.
   */
  public void beforeStandby(Optional<Upstream> source) {
    directory.unfinished().endIfObsolete();
    if (source.isPresent()) {
      staged.removeLeftovers();
    }
    backlog.beforeStandby(source);
  }

  public boolean isSafeToFollow(Upstream source) {
    return backlog.isSafeToFollow(source);
  }

  public WalArchive archive() {
    return backlog.archive();
  }

  /** Continues what a previous agent has left. */
  public void resume() {
    staged.finishExchange();
    backlog.resume();
  }

  /** Whether {@link #copyBeside} is possible. */
  public boolean canCopyBeside(boolean keepOld) {
    ServerSettings.ReplicaMethods methods = settings.replicaMethods();
    return !methods.custom().keySet().containsAll(methods.inOrder())
        && !hasOption("--waldir")
        && !hasOption("--tablespace")
        && staged.isPossible(keepOld);
  }

  private boolean hasOption(String name) {
    return settings.replicaMethods().baseBackupOptions().stream()
        .anyMatch(it -> it.startsWith(name));
  }

  /**
   * As {@link #baseBackupFrom}, but the data directory stays as it is until the copy is complete.
   */
  public void copyBeside(Member source, boolean keepOld) {
    creatingReplica(
        source,
        () -> {
          SortedMap<String, String> from = connection(source);
          extendSenderTimeout(from);
          staged.replaceBy(target -> baseBackup(ConnectionStrings.text(from), target), keepOld);
        });
  }

  /**
   * Copies a member by the configured methods; without an address, by those that need no leader.
   */
  public void copyFrom(Member source) {
    creatingReplica(
        source,
        () -> {
          if (!source.hasAddress()) {
            copyFrom(methodsWithoutLeader(), Optional.empty());
            return;
          }
          copyFrom(settings.replicaMethods().inOrder(), Optional.of(connection(source)));
        });
  }

  /** Copies a member by pg_basebackup, whatever methods are configured. */
  public void baseBackupFrom(Member source) {
    creatingReplica(source, () -> copyFrom(List.of("basebackup"), Optional.of(connection(source))));
  }

  private SortedMap<String, String> connection(Member member) {
    Upstream server =
        member
            .server()
            .orElseThrow(
                () -> new PortFailure.Refused("member " + member.name() + " has no valid address"));
    return connection(server.host(), server.port(), settings.logins().replication());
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
    creatingReplica(
        RemotePrimary.of(remote),
        () -> {
          List<String> own = remote.createReplicaMethods();
          copyFrom(
              own.isEmpty() ? List.of("basebackup") : own,
              RemotePrimary.of(remote)
                  .map(each ->
                      connection(each.host(), each.port(), settings.logins().replication())));
        });
  }

  private void creatingReplica(Member source, Runnable copy) {
    creatingReplica(source.server(), copy);
  }

  private void creatingReplica(Optional<Upstream> source, Runnable copy) {
    state.creatingReplica();
    try {
      backlog.beforeOverwrite(source);
      staged.removeLeftovers();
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
    source.ifPresent(this::extendSenderTimeout);
    PortFailure last =
        new PortFailure.Refused(
            "no usable method to create a replica; check create_replica_methods");
    boolean mayDelete = !directory.state().isWithoutData();
    for (String method : methods) {
      PostgresTool.requireNotCanceled();
      try {
        directory.markRestoredTablespaces(new InstalledServer(settings)::majorVersion);
        CustomMethod custom = settings.replicaMethods().custom().get(method);
        if (custom == null) {
          baseBackup(source, mayDelete);
        } else {
          overwrite(mayDelete, Set.of(), () -> runCustomMethod(custom, source));
        }
        return;
      } catch (PortFailure e) {
        LOG.warn("could not create a replica using method {}: {}", method, e.getMessage());
        last = e;
        mayDelete = mayDelete && !directory.state().isWithoutData();
      }
    }
    throw last;
  }

  private void extendSenderTimeout(SortedMap<String, String> source) {
    if (configuration.parameter("wal_sender_timeout").isEmpty()) {
      ConnectionStrings.waitForCopy(source);
    }
  }

  /**
   * @param mayDelete false once the directory has been without data: what appears then is somebody
   *     else's
   */
  private void overwrite(boolean mayDelete, Set<Path> newFolders, Runnable copy) {
    PostgresTool.requireNotCanceled();
    if (!mayDelete) {
      directory.requireNoData();
    }
    directory.beginCopy(newFolders);
    try {
      copy.run();
    } catch (PortFailure e) {
      directory.unfinished().interrupted();
      throw e;
    }
  }

  private void baseBackup(Optional<SortedMap<String, String>> source, boolean mayDelete) {
    if (source.isEmpty()) {
      throw new PortFailure.Refused(
          "cannot run pg_basebackup: the source has no known host; check"
              + " `postgresql.connect_address` on the source");
    }
    String from = ConnectionStrings.text(source.get());
    requireReachable(from);
    SortedSet<Path> tablespaces = new TreeSet<>();
    if (!hasOption("--tablespace")) {
      directory.requireOwnTablespaceLocations();
      tablespaces.addAll(SourceTablespaces.absentHere(settings, source.get()));
    }
    overwrite(mayDelete, tablespaces, directory::empty);
    if (!hasOption("--waldir") && !hasOption("--tablespace") && staged.canMoveIn()) {
      // Whatever appears in the directory from now on is somebody else's, such as a restored
      // backup.
      directory.unfinished().end();
      staged.fill(target -> baseBackup(from, target));
    } else {
      overwrite(false, tablespaces, () -> baseBackup(from, directory.path()));
    }
  }

  private void baseBackup(String from, Path target) {
    List<String> command =
        settings.command("pg_basebackup", "--pgdata=" + target, "-X", "stream", "--dbname=" + from);
    command.addAll(settings.replicaMethods().baseBackupOptions());
    try {
      PostgresTool.work(command, passwordOf(settings.logins().replication()))
          .untranslated()
          .idleLimit(backupIdleLimit)
          .runOrFail();
    } catch (PortFailure.Unavailable e) {
      PostgresTool.requireNotCanceled();
      backupIdleLimit = backupIdleLimit.multipliedBy(2);
      throw e;
    }
  }

  /** Checks the source before deleting the local data, which may be the last copy. */
  private void requireReachable(String source) {
    PostgresTool.runOrFail(
        settings.command("pg_isready", "--dbname=" + source, "--timeout=5"),
        Map.of(),
        ANSWER_LIMIT);
  }

  private void runCustomMethod(CustomMethod method, Optional<SortedMap<String, String>> source) {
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
    PostgresTool.work(command, passwordOf(settings.logins().replication())).runOrFail();
  }

  public void rewind(Upstream leader) {
    SortedMap<String, String> source =
        connection(leader.host(), leader.port(), settings.logins().rewind());
    source.put(ConnectionStrings.WHICH_SERVER, "read-write");
    // The source would spend longer compiling the query for its files than running it.
    source.put("options", "-cjit=off");
    rewind.run(leader, ConnectionStrings.text(source), passwordOf(settings.logins().rewind()));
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

  static Map<String, String> passwordOf(ServerSettings.User user) {
    return user.password().map(password -> Map.of("PGPASSWORD", password)).orElse(Map.of());
  }
}
