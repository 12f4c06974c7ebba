package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.policy.election.Eligibility;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Patroni does not renew the key while its server answers no query. So here too such a leader is
 * replaced after a time to live, like a dead one; a server that answers again earlier keeps its
 * role. Unlike Patroni, the same goes for a server that answers in open sessions but takes no new
 * connection, since only its postmaster hangs.
 */
public final class ServerSilent extends Rule {
  /** With busy disks and CPUs a healthy server may take seconds to answer. */
  private static final Duration QUERIES = Duration.ofSeconds(5);

  /** For a new connection a busy server has to start a process first, and clients try again. */
  private static final Duration CONNECTIONS = Duration.ofSeconds(10);

  ServerSilent() {
    super(
        "server-silent",
        "If the leader's PostgreSQL answers no query for ttl (at least 5 s) or accepts no new"
            + " connection for ttl (at least 10 s), and another node is eligible, stop it and"
            + " release the leader key.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    // During a handover the candidates have been found eligible already and are not asked again.
    return concerns(seen) && (seen.job().isPresent() || Eligibility.anotherCouldLead(seen))
        ? decide(
            isSilent(seen, seen.fromServer().silentSince().queries(), QUERIES)
                ? "demoting self because postgres does not respond to queries"
                : "demoting self because postgres does not accept new connections",
            new Action.Demote(StopMode.IMMEDIATE, true))
        : Optional.empty();
  }

  /** Whether this rule needs the answers of other members. */
  public static boolean concerns(Observation seen) {
    return seen.leads()
        && HandoverInProgress.leadsByServer(seen)
        && !seen.settings().paused()
        && (isSilent(seen, seen.fromServer().silentSince().queries(), QUERIES)
            || isSilent(seen, seen.fromServer().silentSince().connections(), CONNECTIONS));
  }

  private static boolean isSilent(Observation seen, Optional<Moment> since, Duration least) {
    Duration timeout = max(seen.settings().timing().timeToLive(), least);
    return since.filter(begun -> !seen.now().isBefore(begun.plus(timeout))).isPresent();
  }
}
