package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.Timing;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import dev.ordeal.agent.policy.model.StoreView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How a synchronous standby gives up its role before its server restarts, stops or is
 * reinitialized: it publishes the tag {@code nosync}, waits until the leader has removed it from
 * the key {@code sync}, and only then stops, so that no commit waits for it. Pure.
 */
public final class SynchronousStandbyExit {
  private SynchronousStandbyExit() {}

  /** Whether this node, not the leader, restarts, stops or is reinitialized, now or soon. */
  public static boolean isLeaving(Observation seen) {
    boolean requested = seen.wanted().restart() || seen.wanted().stop();
    boolean restarts = seen.job().filter(job -> job.kind() == Job.Kind.RESTART).isPresent();
    return (requested || restarts || needsCopy(seen))
        && seen.settings().isSynchronous()
        && !seen.isNamedLeader();
  }

  /** The tag stays until the copy has stopped the server, or the leader would choose it again. */
  private static boolean needsCopy(Observation seen) {
    return seen.wanted().reinitialize().filter(CopyOf.ANY_MEMBER::equals).isPresent()
        || (seen.server().isWithoutData()
            && isListed(seen)
            && seen.otherLeader().isPresent()
            && !seen.settings().paused())
        || (seen.job().filter(job -> job.kind() == Job.Kind.CLONE).isPresent()
            && seen.memory().synchronous().leavingSince().isPresent());
  }

  /**
   * Whether an election takes this node to have the commits that it has confirmed or acknowledged.
   * Of all copies, only a base backup of the leader is certain to contain them.
   */
  public static boolean isListed(Observation seen) {
    return seen.settings().isSynchronous()
        && !seen.isStandbyCluster()
        && seen.store().sync().names(seen.me());
  }

  /** Whether a copy that may lack such commits has to wait for this node's removal. */
  public static boolean delaysCopy(Observation seen) {
    return isListed(seen) && waits(seen);
  }

  /**
   * Whether commits still wait for this node and another leader can change that. Without a leader
   * there are no commits, and no member could remove it from the key. In strict mode only another
   * standby can replace it.
   */
  public static boolean isHeld(DynamicSettings settings, StoreView store, String me) {
    boolean anotherLeads = store.leader().isPresent() && !store.isLeader(me);
    boolean replaceable =
        !settings.synchronous().strict()
            || store.membersBut(me).stream()
                .filter(member -> !store.isLeader(member.name()))
                .anyMatch(member -> member.isRunning() && !member.tags().noSync());
    return settings.isSynchronous() && anotherLeads && replaceable && store.sync().isStandby(me);
  }

  /** The longest time that it waits for its removal. */
  public static Duration timeout(Timing timing) {
    return timing.loopWait().multipliedBy(2);
  }

  public static boolean waits(Observation seen) {
    return isHeld(seen.settings(), seen.store(), seen.me())
        && seen.memory()
            .synchronous()
            .leavingSince()
            .map(since -> seen.now().isBefore(since.plus(timeout(seen.settings().timing()))))
            .orElse(true);
  }

  public static Map<String, Object> tags(Observation seen) {
    if (!isLeaving(seen)) {
      return seen.tags().written();
    }
    Map<String, Object> tags = new LinkedHashMap<>(seen.tags().written());
    tags.put("nosync", true);
    tags.replace("sync_priority", 0);
    return tags;
  }
}
