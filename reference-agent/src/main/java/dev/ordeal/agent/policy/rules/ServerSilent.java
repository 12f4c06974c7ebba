package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.policy.election.Eligibility;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Patroni does not renew the key while its server answers no query. So here too such a leader is
 * replaced after a time to live, like a dead one; a server that answers again earlier keeps its
 * role. Unlike Patroni, the same goes for a server that answers in open sessions but cannot serve
 * clients; see {@link Impairment}.
 */
public final class ServerSilent extends Rule {
  /** With busy disks and CPUs a healthy server may take seconds to answer. */
  private static final Duration QUERIES = Duration.ofSeconds(5);

  ServerSilent() {
    super(
        "server-silent",
        "If the leader's PostgreSQL answers no query, accepts no login or cannot flush WAL for"
            + " primary_health_timeout, and a healthy node is eligible, stop it and release the"
            + " leader key. Restart a primary whose smart shutdown takes that long.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!concerns(seen)) {
      return Optional.empty();
    }
    Optional<Impairment> overdue = overdue(seen);
    String why = overdue.map(Impairment::reason).orElse("postgres does not respond to queries");
    boolean shutsDown = overdue.filter(it -> it.kind() == Impairment.Kind.SHUTDOWN).isPresent();
    if (shutsDown && seen.server().isPrimary() && seen.job().isEmpty()) {
      return decide("restarting because " + why, new Action.Restart(true, Optional.empty()));
    }
    // During a handover the candidates have been found eligible already and are not asked again.
    return seen.job().isPresent() || anotherCouldServe(seen)
        ? decide("demoting self because " + why, new Action.Demote(StopMode.IMMEDIATE, true))
        : Optional.empty();
  }

  /** Whether this rule needs the answers of other members. */
  public static boolean concerns(Observation seen) {
    return seen.leads()
        && HandoverInProgress.leadsByServer(seen)
        && !seen.settings().paused()
        && (answersNoQuery(seen) || overdue(seen).isPresent());
  }

  static boolean anotherCouldServe(Observation seen) {
    return seen.answers().stream()
        .anyMatch(answer -> !answer.impaired() && Eligibility.couldReplaceLeader(seen, answer));
  }

  static Optional<Impairment> overdue(Observation seen) {
    return seen.fromServer().silentSince().impairment().filter(it -> it.isOverdue(seen.settings()));
  }

  private static boolean answersNoQuery(Observation seen) {
    Duration timeout =
        seen.settings()
            .failover()
            .healthTimeout()
            .orElse(max(seen.settings().timing().timeToLive(), QUERIES));
    Optional<Moment> since = seen.fromServer().silentSince().queries();
    return since.filter(begun -> !seen.now().isBefore(begun.plus(timeout))).isPresent();
  }
}
