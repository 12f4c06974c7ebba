package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.GuardianControl;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.util.random.RandomGenerator;

/**
 * The simulated guardian of one node: kills the server after the deadline, at most one check
 * interval (20 ms) late. It kills a promoted standby at the second check, 100 ms apart. It outlives
 * agents; the agent replaces one that is dead, or has not checked for 700 ms, when it next moves
 * the deadline. Not simulated: the file that both share, the start time of its process, and its
 * detection of a suspended machine by a clock, which does not notice a paused virtual machine.
 */
public final class SimulatedGuardian implements GuardianControl {
  private static final long CHECK_INTERVAL_NANOS = 20_000_000;
  private static final long MAX_CHECK_AGE_NANOS = 700_000_000;
  private static final long STANDBY_CHECK_NANOS = 100_000_000;
  private static final long NONE = Long.MAX_VALUE;

  private final SimulatedWorld world;
  private final Host host;
  private final SimulatedServer server;
  private final RandomGenerator random;
  private OsProcess process;
  private long frozenAt;
  private long suspendedNanos;
  private long deadline = NONE;
  private long nextCheck = NONE;

  /** The incarnation of the server that must stay a standby. */
  private long standby = NONE;

  public SimulatedGuardian(SimulatedWorld world, Host host, SimulatedServer server) {
    this.world = world;
    this.host = host;
    this.server = server;
    this.random = world.random("guardian " + host.name());
    this.process = new OsProcess(host, "guardian");
    server.whenAskedToPromote(() -> checkStandby(server.incarnation(), false));
  }

  public OsProcess process() {
    return process;
  }

  @Override
  public void allowUntil(Moment until) {
    boolean stale = process.isFrozen() && world.nanos() - frozenAt > MAX_CHECK_AGE_NANOS;
    if (stale) {
      process.die();
    }
    if (process.isDead()) {
      process = new OsProcess(host, "guardian");
      nextCheck = NONE;
    }
    deadline = until.nanos();
    standby = NONE;
    scheduleCheck(deadline - now() + random.nextLong(CHECK_INTERVAL_NANOS));
  }

  /** The time on the monotonic clock of its machine. */
  private long now() {
    return world.nanos() - suspendedNanos;
  }

  /** Schedules the next check, unless an earlier one is scheduled. */
  private void scheduleCheck(long in) {
    long at = world.nanos() + in;
    if (at < nextCheck) {
      nextCheck = at;
      OsProcess checking = process;
      world.after(in, () -> checking.handle(() -> check(at)));
    }
  }

  private void check(long planned) {
    if (planned != nextCheck) {
      return;
    }
    nextCheck = NONE;
    if (deadline == NONE) {
      return;
    }
    long left = deadline - now();
    if (left > 0) {
      scheduleCheck(left + random.nextLong(CHECK_INTERVAL_NANOS));
      return;
    }
    server.kill();
    scheduleCheck(CHECK_INTERVAL_NANOS);
  }

  public void freeze() {
    frozenAt = world.nanos();
    process.freeze();
  }

  public void thaw() {
    process.thaw();
  }

  /** Its machine is suspended, which also stops the monotonic clock. */
  public void suspend() {
    freeze();
  }

  public void resume() {
    suspendedNanos += world.nanos() - frozenAt;
    thaw();
  }

  @Override
  public void release() {
    deadline = NONE;
    standby = NONE;
  }

  @Override
  public void forbidPromotion() {
    standby = server.incarnation();
    if (server.isPrimary()) {
      checkStandby(standby, false);
    }
  }

  /** Checks only from a request to promote on, since the real checks find nothing before. */
  private void checkStandby(long incarnation, boolean seenPromoted) {
    OsProcess checking = process;
    world.after(
        STANDBY_CHECK_NANOS,
        () ->
            checking.handle(() -> {
              if (!server.isAlive() || server.incarnation() != incarnation) {
                return;
              }
              boolean forbidden = standby == incarnation;
              if (forbidden && seenPromoted) {
                server.kill();
              } else if (forbidden || !server.isPrimary()) {
                checkStandby(incarnation, forbidden && server.isPrimary());
              }
            }));
  }

  /** Without a deadline, the real guardian exits with its agent. */
  void agentEnded() {
    standby = NONE;
  }

  @Override
  public boolean wasGuarding() {
    return deadline != NONE && server.isAlive();
  }

  /** The machine loses power, or its processes are killed. */
  public void end() {
    process.vanish();
    deadline = NONE;
  }
}
