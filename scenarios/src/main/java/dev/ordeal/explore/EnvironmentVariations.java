package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.Replication;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Changes an environment at random: its size, archive, tags and settings. No change weakens the
 * promises that hold under any faults.
 */
final class EnvironmentVariations {
  private static final int ONE_IN = 4;
  private static final int MOST_SETTINGS = 3;

  private static final List<Map<String, Object>> SETTINGS =
      List.of(
          group("primary_start_timeout", 0),
          group("primary_start_timeout", 3),
          group("primary_stop_timeout", 2),
          group("maximum_lag_on_syncnode", 2000),
          group("max_timelines_history", 1),
          group("check_timeline", true),
          group("failsafe_mode", true),
          group("member_slots_ttl", 0),
          group("member_slots_ttl", "8s"),
          group("slots", group("backup", group("type", "physical"))),
          group("ignore_slots", List.of(group("name", "node9", "type", "physical"))),
          group(
              "slots",
              group(
                  "changes",
                  group("type", "logical", "database", "postgres", "plugin", "pgoutput"))),
          group("postgresql", group("use_slots", false)),
          group("postgresql", group("remove_data_directory_on_rewind_failure", true)),
          group(
              "postgresql",
              group("use_pg_rewind", false, "remove_data_directory_on_diverged_timelines", true)));

  private static final List<Map<String, Object>> TAGS =
      List.of(
          group("nofailover", true),
          group("failover_priority", 2),
          group("failover_priority", 0),
          group("nofailover", false, "nosync", "off", "failover_priority", "3"),
          group("nosync", true),
          group("sync_priority", 0),
          group("sync_priority", 2),
          group("clonefrom", true),
          group("replicatefrom", "node2"),
          group("replicatefrom", "node1"));

  private EnvironmentVariations() {}

  static DraftEnvironment of(DraftEnvironment base, RandomSteps randomSteps) {
    DraftEnvironment varied = base;
    if (sometimes(randomSteps)) {
      varied = varied.with("archive", "on");
    }
    int nodes = randomSteps.plan().nodes().size();
    if (sometimes(randomSteps)) {
      nodes = randomSteps.pick(List.of(2, 4, 4, 5));
      varied = varied.with("nodes", nodes);
    }
    Replication.Mode mode = randomSteps.plan().replication().mode();
    if (mode != Replication.Mode.ASYNCHRONOUS && nodes > 2 && sometimes(randomSteps)) {
      varied = varied.with("replication", group("standbys", 2));
    } else if (mode == Replication.Mode.SYNCHRONOUS && sometimes(randomSteps)) {
      varied = varied.with("replication", group("mode", "strict"));
    } else if (sometimes(randomSteps)) {
      varied = varied.with("replication", group("maximum-lag-on-failover", "16KB"));
    }
    SequencedMap<String, Object> agent = group();
    if (nodes > 2 && sometimes(randomSteps)) {
      SequencedMap<String, Object> tags = group("node" + nodes, randomSteps.pick(TAGS));
      tags.put("node" + randomSteps.between(2, nodes), randomSteps.pick(TAGS));
      agent.put("tags", tags);
    }
    if (randomSteps.random().nextBoolean()) {
      SequencedMap<String, Object> settings = group();
      for (int i = randomSteps.between(1, MOST_SETTINGS); i > 0; i--) {
        settings.putAll(randomSteps.pick(SETTINGS));
      }
      if (mode == Replication.Mode.QUORUM && randomSteps.random().nextBoolean()) {
        settings.put("synchronous_mode_strict", true);
      }
      agent.put("configuration", settings);
    }
    return agent.isEmpty() ? varied : varied.with("agent", agent);
  }

  private static boolean sometimes(RandomSteps randomSteps) {
    return randomSteps.between(1, ONE_IN) == 1;
  }
}
