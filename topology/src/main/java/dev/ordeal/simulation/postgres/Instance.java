package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.OsProcess;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A running server from start to end: its recovery, promotion, crashes and shutdown, and its
 * components in memory.
 */
final class Instance implements Host.Listener {
  /** As in PostgreSQL 17, which accepts writes 2.1 s later if each fsync takes 100 ms longer. */
  private static final int FSYNCS_OF_A_PROMOTION = 20;

  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final DataDisk disk;
  private final Consumer<Instance> onEnd;
  private final long startedAt;
  private final SortedMap<String, String> startedWith;
  private final Backends backends;
  private final WalSenders senders;
  private final Commits commits;
  private final SynchronousReplication synchronous;
  private final WalWriter wal;
  private final Checkpointer checkpointer;
  private final Statements statements;
  private final Replay replay;
  private WalReceiver receiver;
  private long loadedAt;
  private boolean hasPromoteSignal;
  private ServerPhase phase = ServerPhase.STARTING;
  private boolean promoting;

  /**
   * @param acknowledgesEarly a planted mistake: see {@link SynchronousReplication}
   * @param onEnd runs when the server ends by itself or by a shutdown
   */
  Instance(
      SimulatedPostmaster postmaster,
      SimulatedDataDirectory data,
      DataDisk disk,
      boolean acknowledgesEarly,
      Consumer<Instance> onEnd) {
    this.postmaster = postmaster;
    this.data = data;
    this.disk = disk;
    this.onEnd = onEnd;
    this.startedAt = postmaster.now();
    this.startedWith = new TreeMap<>(data.files().parameters());
    this.backends = new Backends(Optional.ofNullable(startedWith.get("max_connections")));
    this.senders = new WalSenders(postmaster, data, this::standbyAdvanced, this::waitsForStandbys);
    this.commits = new Commits(position -> data.tables.applyTo(data.wal, position));
    this.synchronous = new SynchronousReplication(data, commits, senders, acknowledgesEarly);
    this.wal = new WalWriter(postmaster, data, disk, commits, this::flushed);
    this.checkpointer = new Checkpointer(postmaster, data, disk, wal, this::isPrimary);
    this.statements = new Statements(this, postmaster.node(), data, disk, wal);
    this.replay = new Replay(postmaster, data);
    this.receiver = newReceiver();
  }

  private WalReceiver newReceiver() {
    return new WalReceiver(postmaster, data, wal, replay, this::append);
  }

  // Start, promotion, crash, end.

  void start() {
    postmaster.process().host().listen(ServicePorts.POSTGRESQL, this);
    boolean clean = data.isCleanlyStopped();
    postmaster.after(
        postmaster.sample(clean ? Delays::serverStart : Delays::crashRecovery),
        () -> recovered(!clean));
  }

  private void recovered(boolean crashed) {
    if (phase == ServerPhase.STOPPING) {
      return;
    }
    if (data.files().hasStandbySignal()
        && !data.state.equals(SimulatedDataDirectory.IN_PRODUCTION)) {
      data.flushed = data.wal.end();
    } else {
      data.replayAll();
    }
    if (data.files().hasStandbySignal()) {
      data.state = SimulatedDataDirectory.IN_RECOVERY;
      if (data.fragment
          || data.walFolder.newestForksBefore(data.control().orElseThrow().position())) {
        // FATAL: PostgreSQL expects already replayed WAL in the new timeline's partial segment.
        // FATAL: the requested timeline is not a child of this server's history.
        onEnd.accept(this);
        return;
      }
      phase = ServerPhase.REPLICA;
      configureRecovery();
      return;
    }
    phase = ServerPhase.PRIMARY;
    data.state = SimulatedDataDirectory.IN_PRODUCTION;
    synchronous.readNames();
    if (crashed) {
      data.writeCheckpoint(false);
      wal.flush();
    }
  }

  /**
   * A WAL receiver outlives its setting until replay has reached the end of what it had received.
   */
  private void configureRecovery() {
    Optional<Upstream> upstream = data.files().upstream();
    replay.configure();
    replay.whenOutOfWal(() -> receiver.follow(upstream));
  }

  /** Creates or removes the file that requests a promotion. */
  void setPromoteSignal(boolean exists) {
    hasPromoteSignal = exists;
  }

  /** Promotes a replica, unless the request has been cancelled. */
  void promote() {
    if (phase != ServerPhase.REPLICA || promoting || !hasPromoteSignal) {
      return;
    }
    promoting = true;
    replay.end();
    receiver.stop();
    postmaster.after(
        postmaster.sample(Delays::promotion) + FSYNCS_OF_A_PROMOTION * disk.slowerFsyncNanos(),
        this::promoted);
  }

  private void promoted() {
    if (phase != ServerPhase.REPLICA) {
      return;
    }
    if (data.fragment || disk.isFull()) {
      // PANIC: PostgreSQL expects the last WAL record in the new timeline's partial segment.
      // FATAL: the first segment of the new timeline cannot be written.
      onEnd.accept(this);
      return;
    }
    data.endRecovery();
    promoting = false;
    phase = ServerPhase.PRIMARY;
    synchronous.readNames();
    senders.beginTimeline();
  }

  /** A child was killed by a signal: all sessions end, and the server runs crash recovery. */
  void crashRestart() {
    postmaster.replaceChildren();
    phase = ServerPhase.STARTING;
    wal.crash();
    replay.end();
    promoting = false;
    receiver.stop();
    receiver = newReceiver();
    endSessions("57P02", "terminating connection because of crash of another server process");
    senders.crash();
    data.losePower();
    postmaster.after(postmaster.sample(Delays::crashRecovery), () -> recovered(true));
  }

  private void endSessions(String state, String message) {
    backends.end(state, message);
    commits.clear();
    statements.abandon();
  }

  /** A fast shutdown: sessions end, and standbys receive the last record before the server ends. */
  void stopFast() {
    if (phase == ServerPhase.STOPPING) {
      return;
    }
    ServerPhase before = phase;
    phase = ServerPhase.STOPPING;
    replay.end();
    receiver.stop();
    int sessions = backends.count();
    endSessions("57P01", "terminating connection due to administrator command");
    postmaster.after(
        postmaster.sample(Delays::sessionEnd) * (sessions + 1),
        () -> {
          if (before == ServerPhase.PRIMARY) {
            checkpointer.shutDown(() -> {
              senders.send();
              endIfStandbysFlushed();
            });
          } else {
            stopAsReplica(before);
          }
        });
  }

  private void stopAsReplica(ServerPhase before) {
    if (before == ServerPhase.REPLICA) {
      data.flushed = data.wal.end();
      if (data.files().applyDelay().isZero()) {
        data.replayAll();
      }
      data.recoveredTo(data.replayedTo());
      data.state = SimulatedDataDirectory.SHUT_DOWN_IN_RECOVERY;
    }
    onEnd.accept(this);
  }

  private void endIfStandbysFlushed() {
    boolean stopped =
        phase == ServerPhase.STOPPING && data.state.equals(SimulatedDataDirectory.SHUT_DOWN);
    if (stopped && senders.haveAll(data.wal.end())) {
      onEnd.accept(this);
    }
  }

  /** An immediate shutdown: without a checkpoint and without waiting for standbys. */
  void stopImmediate() {
    postmaster.after(postmaster.sample(Delays::stopImmediate), () -> onEnd.accept(this));
  }

  /** Kills all processes immediately. */
  void die() {
    OsProcess process = postmaster.process();
    process.host().close(ServicePorts.POSTGRESQL, this);
    process.die();
  }

  // Interaction of the components.

  private void flushed() {
    if (phase == ServerPhase.REPLICA) {
      replay.advance();
      receiver.status();
    }
    senders.send();
    synchronous.release();
  }

  private void standbyAdvanced() {
    synchronous.release();
    endIfStandbysFlushed();
  }

  private boolean waitsForStandbys() {
    return phase == ServerPhase.STOPPING || synchronous.waits();
  }

  private void append(WalSender.Batch batch) {
    if (phase != ServerPhase.REPLICA || promoting) {
      return;
    }
    for (WalRecord record : batch.records()) {
      data.wal.take(record);
    }
    if (data.timelines.current() != batch.timelines().current()) {
      data.timelines = batch.timelines();
      data.walFolder.addHistories(batch.timelines());
      senders.beginTimeline();
    }
    if (batch.flushed()) {
      wal.flushed();
    } else {
      wal.flush();
    }
  }

  /** Reloads the configuration files after the delay {@code reload}. */
  void reload() {
    postmaster.after(
        postmaster.sample(Delays::reload),
        () -> {
          loadedAt = postmaster.now();
          synchronous.readNames();
          if (phase == ServerPhase.REPLICA && !promoting) {
            configureRecovery();
          }
          synchronous.release();
        });
  }

  @Override
  public OsProcess process() {
    return postmaster.process();
  }

  @Override
  public void accept(Connection connection) {
    Backend backend = new Backend(this, connection);
    connection.serveBy(backend);
    connection.whenLostByServer(backend::clientLost);
  }

  // State.

  ServerPhase phase() {
    return phase;
  }

  boolean isPromoting() {
    return promoting;
  }

  boolean isPrimary() {
    return phase == ServerPhase.PRIMARY;
  }

  /** Whether it is a replica with a walsender. */
  boolean streams() {
    return phase == ServerPhase.REPLICA && receiver.streams();
  }

  /** Whether it is a streaming replica that has caught up after connecting. */
  boolean hasCaughtUp() {
    return phase == ServerPhase.REPLICA && receiver.hasCaughtUp();
  }

  /** The start time in nanoseconds of virtual time. */
  long startedAt() {
    return startedAt;
  }

  /** The parameters at the start. */
  SortedMap<String, String> startedWith() {
    return startedWith;
  }

  // Components.

  /** The virtual time of the last reload; 0 before the first. */
  long loadedAt() {
    return loadedAt;
  }

  Timelines timelines() {
    return data.timelines;
  }

  WalReceiver receiver() {
    return receiver;
  }

  Replay replay() {
    return replay;
  }

  SimulatedPostmaster postmaster() {
    return postmaster;
  }

  Backends backends() {
    return backends;
  }

  WalSenders senders() {
    return senders;
  }

  SynchronousReplication synchronous() {
    return synchronous;
  }

  Checkpointer checkpointer() {
    return checkpointer;
  }

  Statements statements() {
    return statements;
  }
}
