package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Map;

/**
 * Changes at random which nodes may lead or confirm commits: tags, strict mode and the lag limit.
 */
final class EligibilityVariations {
  private static final List<Map<String, Object>> TAGS =
      List.of(
          group("nofailover", true),
          group("nofailover", true),
          group("nofailover", true, "sync_priority", 2),
          group("failover_priority", 0),
          group("failover_priority", 2),
          group("nosync", true),
          group("sync_priority", 2),
          group("replicatefrom", "node2"));

  private EligibilityVariations() {}

  static DraftEnvironment of(DraftEnvironment base, RandomSteps randomSteps) {
    DraftEnvironment varied = base;
    EnvironmentPlan plan = base.plan();
    int nodes = plan.nodes().size();
    // The other tags could leave too few standbys for strict mode.
    if (nodes > 2 && plan.agent().tags().isEmpty() && randomSteps.between(1, 3) == 1) {
      Map<String, Object> tags = randomSteps.pick(TAGS);
      if (plan.replication().synchronousStandbys() < 2 || !isExcluding(tags)) {
        varied = varied.with("agent", group("tags", group("node" + nodes, tags)));
      }
    }
    if (plan.offers(Capability.SYNCHRONOUS_MODE)
        && plan.agent().tags().isEmpty()
        && randomSteps.between(1, 3) == 1) {
      varied =
          plan.offers(Capability.QUORUM_MODE)
              ? varied.withSetting("synchronous_mode_strict", true)
              : varied.with("replication", group("mode", "strict"));
    }
    if (randomSteps.between(1, 4) == 1) {
      varied =
          varied.with(
              "replication", group("maximum-lag-on-failover", randomSteps.pick("1KB", "16KB")));
    }
    boolean isStrict =
        varied.plan().replication().mode() == Replication.Mode.STRICT
            || ScheduleGenerator.isOn(varied.plan(), "synchronous_mode_strict");
    return isStrict ? withStandby(varied) : varied;
  }

  /**
   * Without its tags, if a strict cluster could not commit with them while its first node leads.
   */
  static DraftEnvironment withStandby(DraftEnvironment environment) {
    EnvironmentPlan plan = environment.plan();
    long excluded =
        plan.agent().tags().values().stream().filter(EligibilityVariations::isExcluding).count();
    return excluded >= plan.nodes().size() - 1
        ? environment.with("agent", group("tags", group()))
        : environment;
  }

  private static boolean isExcluding(Map<String, ?> tags) {
    return tags.containsKey("nosync")
        || tags.containsKey("replicatefrom")
        || String.valueOf(tags.get("sync_priority")).equals("0");
  }
}
