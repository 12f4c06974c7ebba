package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.election.Switchovers;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The leader's job in a switchover or a manual failover. */
final class Handover {
  private static final Duration CHECKPOINT_POLL = Duration.ofMillis(3);
  private static final Duration PEER_POLL = Duration.ofMillis(10);
  private static final Duration PEER_TIMEOUT = Duration.ofMillis(500);

  /** Time in which no candidate receives more WAL, before the key is free for an election. */
  private static final Duration BEFORE_ELECTION = Duration.ofSeconds(2);

  /** The same before the switchover is canceled. */
  private static final Duration BEFORE_CANCELING = Duration.ofSeconds(5);

  /** Limit for the server's end after its shutdown checkpoint. */
  private static final Duration LAST_PROCESSES = Duration.ofSeconds(2);

  /** Time that a stop needs after its limit, to end the server by force. */
  private static final Duration FORCED_STOP = Duration.ofSeconds(20);

  private final AgentParts parts;
  private final World world;
  private final TaskGroup group;
  private final CycleChannel cycle;
  private final ServerJobs.RoleListener listener;
  private final ServerJobs steps;

  Handover(
      AgentParts parts,
      TaskGroup group,
      CycleChannel cycle,
      ServerJobs.RoleListener listener,
      ServerJobs steps) {
    this.parts = parts;
    this.world = parts.world();
    this.group = group;
    this.cycle = cycle;
    this.listener = listener;
    this.steps = steps;
  }

  /**
   * Gives up leadership without losing a write: the key is handed over as soon as a candidate has
   * all WAL, even if the server's last processes are still ending. The server accepts writes until
   * the first checkpoint is done, which may take long with large buffers.
   *
   * @param work this job
   * @param mayLead whether the server may start as a primary again
   */
  void run(
      Observation seen,
      List<String> candidates,
      Duration stopLimit,
      PoolerPause poolers,
      JobRunner.RunningJob work,
      BooleanSupplier mayLead) {
    Postgres postgres = parts.postgres();
    try {
      postgres.checkpoint();
    } catch (PortFailure e) {
      if (postgres.process().isEmpty()) {
        work.skipPause();
      }
      throw e;
    }
    // Read while clients can still write: reading it after the stop would prolong the outage.
    StoreView store = parts.dcs().read();
    requireLead(work.isCurrent() && store.isLeader(seen.me()));
    Runnable resume =
        poolers.begin(
            store
                .failover()
                .filter(now ->
                    seen.dueRequest()
                        .map(ManualFailover::revision)
                        .equals(Optional.of(now.revision()))));
    try {
      requireLead(work.isCurrent());
      stepDown(seen, store, candidates, stopLimit, work, mayLead, resume);
    } finally {
      resume.run();
    }
  }

  private static void requireLead(boolean leads) {
    if (!leads) {
      throw new PortFailure.Refused(
          "switchover canceled: this node lost the leader key or began another operation");
    }
  }

  /**
   * @param keyPassed is run when this node no longer has the key
   */
  private void stepDown(
      Observation seen,
      StoreView store,
      List<String> candidates,
      Duration stopLimit,
      JobRunner.RunningJob work,
      BooleanSupplier mayLead,
      Runnable keyPassed) {
    Postgres postgres = parts.postgres();
    work.changeKind(Job.Kind.DEMOTE);
    listener.steppingDown().run();
    Task stopping = group.spawn("stop", () -> postgres.stop(StopMode.FAST, stopLimit));
    Optional<Lsn> end = awaitShutdownCheckpoint(stopping);
    listener.demoted().run();
    Optional<ManualFailover> needsAllWal = needsAllWal(seen, end);
    Duration timeout = needsAllWal.isPresent() ? BEFORE_CANCELING : BEFORE_ELECTION;
    Optional<ClusterStatus> last = end.map(at -> steps.lastStatus(seen.me(), at));
    Optional<Member> caughtUp =
        end.flatMap(at -> awaitCandidate(seen, store, candidates, at, timeout));
    if (caughtUp.isEmpty() && needsAllWal.isPresent()) {
      cancel(needsAllWal.get(), stopping, work, mayLead);
      return;
    }
    if (caughtUp.isEmpty()) {
      parts
          .log()
          .warning(
              "no candidate has received the shutdown checkpoint; releasing the leader key anyway");
    }
    boolean handed =
        last.flatMap(status -> caughtUp.filter(to -> handed(seen, store, to, status))).isPresent();
    if (!handed) {
      last.ifPresent(status -> parts.dcs().writeStatus(status, seen.me()));
      steps.releaseKey(seen.me());
    }
    keyPassed.run();
    // If no candidate has all WAL yet, the server may still be sending it.
    if (handed && !stopping.join(LAST_PROCESSES)) {
      postgres.endLastProcesses();
    }
    stopping.join(stopLimit.plus(FORCED_STOP));
    postgres.callback("on_role_change", MemberRole.DEMOTED);
  }

  /** Empty if the server ended without one. */
  private Optional<Lsn> awaitShutdownCheckpoint(Task stopping) {
    Optional<Lsn> end = Optional.empty();
    while (end.isEmpty() && !stopping.join(CHECKPOINT_POLL)) {
      end = parts.postgres().shutdownCheckpoint();
    }
    return end.or(parts.postgres()::shutdownCheckpoint);
  }

  /**
   * The request, if it is to be canceled unless a candidate has the shutdown checkpoint. A manual
   * failover may lose writes, a synchronous standby has all acknowledged ones, and a server that
   * could not write the checkpoint to its full disk cannot go on as the primary.
   */
  private static Optional<ManualFailover> needsAllWal(Observation seen, Optional<Lsn> end) {
    return seen.dueRequest()
        .filter(request -> request.isSwitchover() && !seen.settings().isSynchronous())
        .filter(_ -> end.isPresent() || !seen.server().data().diskFull());
  }

  /** Keeps the key and starts the server again, since only it is known to have every write. */
  private void cancel(
      ManualFailover request, Task stopping, JobRunner.RunningJob work, BooleanSupplier mayLead) {
    parts
        .log()
        .warning(
            "switchover canceled: no candidate is known to have all WAL; restarting as the primary."
                + " Check replication, then try again");
    if (!stopping.isDone()) {
      parts.postgres().interrupt();
    }
    stopping.join(FORCED_STOP);
    parts.dcs().clearFailover(request.revision());
    work.changeKind(Job.Kind.START);
    steps.startAsPrimary(mayLead);
  }

  /** Assigns the key to a node that has just reported all WAL, which saves an election. */
  private boolean handed(Observation seen, StoreView store, Member to, ClusterStatus last) {
    Optional<LeaderKey> held = store.leader();
    if (held.isEmpty() || !Switchovers.canTransferKey(seen, to)) {
      return false;
    }
    try {
      boolean handed =
          parts.dcs().handLeaderKey(held.get(), to, last, TimelineClaim.next(seen, store));
      if (handed) {
        parts.log().info("Leader key handed over to " + to.name());
      }
      return handed;
    } catch (PortFailure.Refused e) {
      parts.log().warning(e.getMessage());
      return false;
    } catch (PortFailure.Unavailable e) {
      cycle.report(new Report.KeyMayPass());
      throw e;
    }
  }

  /**
   * Waits until one of the candidates has the last WAL record.
   *
   * @param timeout how long to wait while none of them receives more WAL
   */
  private Optional<Member> awaitCandidate(
      Observation seen, StoreView store, List<String> candidates, Lsn end, Duration timeout) {
    Map<String, String> addresses = new LinkedHashMap<>();
    for (String name : candidates) {
      store.member(name).ifPresent(member -> addresses.put(name, member.apiUrl()));
    }
    Map<String, Lsn> reached = new HashMap<>();
    Moment deadline = world.monotonic().plus(timeout);
    while (world.monotonic().isBefore(deadline)) {
      for (PeerAnswer peer :
          parts.peers().ask(addresses, PEER_TIMEOUT, Optional.empty()).values()) {
        Optional<Integer> published =
            store.member(peer.name()).flatMap(member -> member.replication().timeline());
        if (peer.orTimeline(published).hasAll(end, seen.server().wal().timeline())) {
          return store.member(peer.name());
        }
        Lsn before = reached.getOrDefault(peer.name(), new Lsn(0));
        Optional<Lsn> further =
            peer.position().filter(at -> at.compareTo(before) > 0 && at.compareTo(end) <= 0);
        if (further.isPresent()) {
          reached.put(peer.name(), further.get());
          deadline = world.monotonic().plus(timeout);
        }
      }
      world.sleep(PEER_POLL);
    }
    return Optional.empty();
  }
}
