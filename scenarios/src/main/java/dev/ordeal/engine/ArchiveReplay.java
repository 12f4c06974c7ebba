package dev.ordeal.engine;

import dev.ordeal.engine.StepResult.Missed;
import dev.ordeal.engine.StepResult.Unknown;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether standbys that restore WAL from an archive have reached the position that their
 * leader had at the first check. The leader completes that segment, so that it is archived.
 */
final class ArchiveReplay {
  private static final Duration LIMIT = Duration.ofSeconds(1);

  private final Probes probes;
  private final Map<NodeName, ServerView> goals = new HashMap<>();
  private final Set<NodeName> switched = new HashSet<>();

  ArchiveReplay(Probes probes) {
    this.probes = probes;
  }

  /** A standby that is behind is not known to be broken: the archive may only be slow. */
  StepResult check(NodeName standby, NodeName leader) {
    ServerView goal = goals.getOrDefault(leader, probes.server(leader, LIMIT));
    if (!goal.role().equals(Optional.of(Role.PRIMARY))) {
      return new Unknown("the WAL position of " + leader + " is unknown", leader);
    }
    goals.put(leader, goal);
    if (!switched.contains(leader) && probes.switchWal(leader, LIMIT)) {
      switched.add(leader);
    }
    ServerView view = probes.server(standby, LIMIT);
    if (view.reach() == Reach.REFUSED || view.role().equals(Optional.of(Role.PRIMARY))) {
      return new Missed(standby + " does not run as a standby", standby);
    }
    return view.hasReached(goal)
        ? StepResult.met()
        : new Unknown(
            standby + " has not replayed the WAL of " + leader + " from the archive",
            standby,
            leader);
  }
}
