package dev.ordeal.agent.policy.replication;

import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Which permanent replication slots a replica keeps in case it becomes the leader. Pure. */
public final class PermanentSlots {
  private PermanentSlots() {}

  /** Whether it keeps physical slots: a member that never leads needs none. */
  public static boolean keepsPhysical(StoreView store, String me) {
    return !tags(store, me).noFailover();
  }

  /** As {@link #keepsLogical(StoreView, String, Tags)}, with the tags of its member key. */
  public static boolean keepsLogical(StoreView store, String me) {
    return keepsLogical(store, me, tags(store, me));
  }

  private static Tags tags(StoreView store, String me) {
    return store.member(me).map(Member::tags).orElse(Tags.NONE);
  }

  /**
   * Whether it keeps logical slots: it also needs hot standby feedback to reach the leader, so that
   * the leader keeps the rows that the slots need.
   */
  public static boolean keepsLogical(StoreView store, String me, Tags tags) {
    return !tags.noFailover() && isHeardByLeader(store, me, tags);
  }

  /** Directly, or through cascading replicas. */
  private static boolean isHeardByLeader(StoreView store, String me, Tags tags) {
    Set<String> passed = new HashSet<>();
    String name = me;
    Tags its = tags;
    while (passed.add(name)) {
      if (its.noStream()) {
        return false;
      }
      Optional<Member> source =
          its.replicateFrom().filter(name::equals).isPresent()
              ? Optional.empty()
              : its.replicateFrom().flatMap(store::member);
      if (source.isEmpty()) {
        return true;
      }
      name = source.get().name();
      its = source.get().tags();
    }
    return false;
  }
}
