package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.ConnectionSecurity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * A kind of random schedule in which keys are written from outside, around a failure of the leader
 * or another fault: an invalid value, a request that is not due, or the member key of another
 * product.
 *
 * @param excusesAgents whether an operator deletes an invalid key in the end, and writes may be
 *     lost
 */
record KeysWritten(boolean excusesAgents) implements ScheduleKind {
  private static final String WRITE = "write-key";
  private static final List<String> BLOCKING = List.of("status", "failsafe", "history", "sync");
  private static final List<String> OTHERS =
      List.of("timeline", "config", "initialize", "failover");
  private static final List<FaultKind> LEADER_FAILURES =
      List.of(
          FaultKind.POWER_OFF,
          FaultKind.KILL_AGENT,
          FaultKind.STOP_NODE,
          FaultKind.CUT_NODE_FROM_STORE,
          FaultKind.REVOKE_LEASE);
  private static final List<Map<String, Object>> TAGS =
      List.of(
          group(),
          group("nostream", true),
          group("nofailover", "maybe", "replicatefrom", ""),
          group("failover_priority", "2", "nosync", ""),
          group("failover_priority", "high"));

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<DraftStep> steps = new ArrayList<>();
    steps.add(
        randomSteps
            .pick(
                randomSteps.random().nextBoolean() ? LEADER_FAILURES : FaultKind.swarm(randomSteps))
            .generate(randomSteps));
    Optional<String> blocking = Optional.empty();
    Object write;
    switch (randomSteps.between(1, 6)) {
      case 1, 2 -> {
        blocking = Optional.of(randomSteps.pick(BLOCKING));
        write = invalid(blocking.get(), randomSteps);
      }
      case 3 -> write = invalid(randomSteps.pick(OTHERS), randomSteps);
      case 4 -> write = request(randomSteps);
      default -> write = foreignMember(randomSteps);
    }
    steps.add(randomSteps.between(0, 1), DraftStep.once(randomSteps.soon(), WRITE, write));
    steps.add(randomSteps.finalWait());
    blocking
        .filter(_ -> excusesAgents)
        .ifPresent(key -> {
          // Without a leader that overwrites it, such a key prevents elections until it is deleted.
          steps.add(DraftStep.once(Duration.ZERO, "heal", "everything").asEssential());
          steps.add(DraftStep.once(Duration.ofSeconds(15), "delete-keys", key).asEssential());
        });
    return steps;
  }

  static Object invalid(String key, RandomSteps randomSteps) {
    return group("key", key, "value", randomSteps.pick("{", "[[1", "not valid"));
  }

  private static Object request(RandomSteps randomSteps) {
    String year = randomSteps.pick("2000", "2100");
    return group(
        "key",
        "failover",
        "value",
        JsonMapper.shared()
            .writeValueAsString(
                group(
                    "leader",
                    node(randomSteps),
                    "member",
                    node(randomSteps),
                    "scheduled_at",
                    year + "-01-01T00:00:00+00:00")));
  }

  /** As Patroni writes it. Its API is unknown, or is that of a node. */
  private static Object foreignMember(RandomSteps randomSteps) {
    String name =
        randomSteps.pick(node(randomSteps), "Db-1.b\u00fcro", "standby_" + "0".repeat(60));
    SequencedMap<String, Object> member =
        group(
            "state", randomSteps.pick("running", "stopped"),
            "role", randomSteps.pick("master", "primary", "replica", "unheard of"),
            "tags", randomSteps.pick(TAGS));
    if (randomSteps.random().nextBoolean()) {
      member.put("api_url", ConnectionSecurity.NONE.url(node(randomSteps) + ":8008") + "/patroni");
    }
    for (String position : List.of("xlog_location", "receive_lsn", "replay_lsn")) {
      if (randomSteps.random().nextBoolean()) {
        member.put(position, 1);
      }
    }
    return group("key", "members/" + name, "value", JsonMapper.shared().writeValueAsString(member));
  }

  static boolean writesMember(DraftStep step) {
    return step.verb().equals(WRITE)
        && step.meaning() instanceof Map<?, ?> write
        && String.valueOf(write.get("key")).startsWith("members/");
  }

  private static String node(RandomSteps randomSteps) {
    return randomSteps.pick(randomSteps.plan().nodes()).value();
  }

  /** See {@link KeysDeleted}. A member of another product also raises {@code ttl}. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    if (!excusesAgents && steps.stream().noneMatch(KeysWritten::writesMember)) {
      return List.of();
    }
    boolean deletes = steps.stream().anyMatch(step -> step.meaning().equals("sync"));
    return deletes
        ? ScheduleGenerator.ABOUT_LOST_WRITES
        : List.of(ScheduleGenerator.TIMELINES_LOST);
  }
}
