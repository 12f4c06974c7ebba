package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.takeover.FastFailover;
import java.util.Optional;

/** Logs on the leader each change of whether fast failover can work. */
final class FastFailoverLog {
  private Optional<String> lastObstacle = Optional.empty();
  private Optional<String> lastShortage = Optional.empty();

  void report(Observation seen, AgentMessages log) {
    // After a promotion, the member key shows the new role only at the end of the cycle.
    boolean isPublished =
        seen.store()
            .leaderMember()
            .filter(member -> member.role() == MemberRole.PRIMARY)
            .isPresent();
    if (!seen.isNamedLeader() || !seen.server().isPrimary() || !isPublished) {
      return;
    }
    Optional<String> obstacle = FastFailover.obstacle(seen);
    if (!obstacle.equals(lastObstacle)) {
      lastObstacle = obstacle;
      String usual = FastFailover.timeout(seen).isPresent() ? "available" : "off";
      log.info("fast failover is " + obstacle.map(why -> "not available: " + why).orElse(usual));
    }
    Optional<String> shortage = FastFailover.senderShortage(seen);
    if (!shortage.equals(lastShortage)) {
      lastShortage = shortage;
      shortage.ifPresent(log::warning);
    }
  }
}
