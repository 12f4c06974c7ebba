package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.LeaderContact;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.agent.policy.takeover.FastFailover;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;

/** With fast failover, a synchronous standby probes the leader's server in a task of its own. */
final class LeaderProbe {
  static final int PROBES_IN_TIMEOUT = 5;

  /** After a failed login, which the other server logs. */
  private static final Duration BEFORE_ANOTHER_LOGIN = Duration.ofSeconds(1);

  private final AgentParts parts;
  private final TaskGroup group;
  private final Runnable wake;
  private volatile Optional<Probing> current = Optional.empty();

  private record Target(Upstream server, Duration timeout) {}

  /**
   * @param wake called when the server falls silent, and when it answers again
   */
  LeaderProbe(AgentParts parts, TaskGroup group, Runnable wake) {
    this.parts = parts;
    this.group = group;
    this.wake = wake;
  }

  /** Starts, redirects or ends the probes. */
  void keep(Observation seen) {
    Optional<Target> wanted =
        FastFailover.timeout(seen)
            .filter(_ -> seen.store().sync().isStandby(seen.me()) && !seen.settings().paused())
            .flatMap(timeout ->
                ReplicationSources.leader(seen).map(server -> new Target(server, timeout)));
    if (!wanted.equals(current.map(probing -> probing.target))) {
      current = wanted.map(Probing::new);
      current.ifPresent(Probing::start);
    }
  }

  /** The results for the leader in {@code store}. */
  LeaderContact contact(StoreView store) {
    return current
        .filter(probing -> store.isLeader(probing.target.server().name()))
        .map(probing -> probing.contact)
        .orElse(LeaderContact.NONE);
  }

  private final class Probing {
    private final Target target;
    private volatile LeaderContact contact = LeaderContact.NONE;

    /** When the probe was sent that has no reply yet. */
    private Optional<Moment> pending = Optional.empty();

    Probing(Target target) {
      this.target = target;
    }

    /** Two lasting threads need fewer wake-ups than a task for each probe. */
    void start() {
      group.spawnDedicated("probe the leader", this::run);
      group.spawnDedicated("time the probes", this::watch);
    }

    private void run() {
      try (LivenessProbe probe = parts.postgres().probe(target.server())) {
        while (isCurrent()) {
          Moment sent = begin();
          parts.world().sleep(end(sent, probe.ask()));
        }
      } finally {
        // An error of this agent is no silence of the leader.
        forgetPending();
      }
    }

    /** Reports the silence long before the probe's own time limits end it. */
    private void watch() {
      while (isCurrent()) {
        parts.world().sleep(checkPending());
      }
    }

    private boolean isCurrent() {
      return current.filter(probing -> probing == this).isPresent();
    }

    private synchronized Moment begin() {
      Moment now = parts.world().monotonic();
      pending = Optional.of(now);
      return now;
    }

    private synchronized void forgetPending() {
      pending = Optional.empty();
    }

    /** Returns the time until a probe can next be overdue. */
    private synchronized Duration checkPending() {
      Duration patience = target.timeout().dividedBy(2);
      Moment now = parts.world().monotonic();
      Duration left = pending.orElse(now).plus(patience).since(now);
      if (left.isPositive()) {
        return left;
      }
      pending.ifPresent(this::silent);
      return patience;
    }

    /** Returns the time until the next probe. */
    private synchronized Duration end(Moment sent, LivenessProbe.Reply reply) {
      pending = Optional.empty();
      if (reply == LivenessProbe.Reply.NONE) {
        silent(sent);
      } else {
        change(new LeaderContact(Optional.of(sent), Optional.empty()));
      }
      boolean cannotLogIn = reply == LivenessProbe.Reply.REJECTED || contact.answered().isEmpty();
      return cannotLogIn ? BEFORE_ANOTHER_LOGIN : target.timeout().dividedBy(PROBES_IN_TIMEOUT);
    }

    private void silent(Moment sent) {
      if (contact.answered().isPresent() && contact.silentSince().isEmpty()) {
        change(new LeaderContact(contact.answered(), Optional.of(sent)));
      }
    }

    private void change(LeaderContact fresh) {
      boolean isNews = !fresh.silentSince().equals(contact.silentSince());
      contact = fresh;
      if (isNews) {
        wake.run();
      }
    }
  }
}
