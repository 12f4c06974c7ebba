package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.EnvironmentPlan;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The kinds of generated steps. Faults under which no agent could keep the promises are missing: a
 * promotion without the agents, a failure of agent and guardian together, and a node that is paused
 * as a whole until after its lease has expired.
 */
enum FaultKind {
  POWER_OFF(lasting("power-off", RandomSteps::node)),
  KILL_NODE(lasting("kill", RandomSteps::node)),
  KILL_SERVER(momentary("kill", randomSteps -> group("server", randomSteps.node()))),
  KILL_BACKEND(momentary("kill", _ -> group("backend-of", "leader"))),
  KILL_AGENT(lasting("kill", randomSteps -> group("agent", randomSteps.node()))),
  PAUSE_AGENT(lasting("pause", randomSteps -> group("agent", randomSteps.node()))),
  KILL_GUARDIAN(lasting("kill", randomSteps -> group("guardian", randomSteps.node()))),
  PAUSE_GUARDIAN(lasting("pause", randomSteps -> group("guardian", randomSteps.node()))),
  PAUSE_SERVER(lasting("pause", randomSteps -> group("server", randomSteps.node()))),
  KILL_MEMBER(lasting("kill", RandomSteps::member)),
  PAUSE_MEMBER(lasting("pause", RandomSteps::member)),
  RESTART_MEMBER(
      momentary(
          "restart",
          randomSteps ->
              group(
                  "member",
                  randomSteps.member(),
                  "down-for",
                  randomSteps.duration().toMillis() + "ms"))),
  CUT_NODE_FROM_STORE(cut(RandomSteps::node, _ -> "every-dcs-member")),
  CUT_NODE_FROM_MEMBER(cut(RandomSteps::node, RandomSteps::member)),
  NODE_UNHEARD_BY_STORE(dropOneWay(RandomSteps::node, _ -> "every-dcs-member")),
  STORE_UNHEARD_BY_NODE(dropOneWay(_ -> "every-dcs-member", RandomSteps::node)),
  CUT_MEMBER_OFF(isolate(RandomSteps::member)),
  CUT_MEMBER_FROM_MEMBERS(cut(RandomSteps::member, _ -> "every-dcs-member", "dcs-peers")),
  CUT_REPLICATION(cut(RandomSteps::node, _ -> "every-node", "postgresql")),
  CUT_PEERS(cut(RandomSteps::node, _ -> "every-node", "rest")),
  CUT_PROXY_FROM_AGENT(cut(_ -> "proxy", RandomSteps::node, "rest")),
  ISOLATE_NODE(isolate(RandomSteps::node)),
  SLOW_NODE(lasting("slow", FaultKind::slow)),
  THROTTLE_REPLICATION(
      lasting(
          "throttle",
          randomSteps ->
              group(
                  "between",
                  randomSteps.node(),
                  "and",
                  "every-node",
                  "services",
                  "postgresql",
                  "at-most",
                  randomSteps.between(1, 64) + "KB/s"))),
  RESET_CLIENTS(
      momentary("reset", _ -> group("between", "clients", "and", "proxy", "services", "proxy"))),
  FILL_DISK(lasting("fill-disk", RandomSteps::node)),
  SLOW_DISK(
      lasting(
          "slow-disk",
          randomSteps ->
              group("node", randomSteps.node(), "fsync", randomSteps.between(2, 500) + "ms"))),
  SKEW_CLOCK(
      lasting(
          "skew",
          randomSteps ->
              group(
                  "node",
                  randomSteps.node(),
                  "offset",
                  randomSteps.pick("-2h", "-30s", "-3s", "3s", "30s", "2h")))),
  SWITCHOVER(momentary("switchover", _ -> group("to", "any-replica"))),
  RESTART_SERVER(momentary("restart-server", RandomSteps::node)),
  REINITIALIZE(momentary("reinitialize", _ -> "any-replica")),
  REVOKE_LEASE(momentary("revoke-lease", RandomSteps::node)),

  // Since version 2 of the generator.
  STOP_NODE(lasting("stop", RandomSteps::node)),
  STOP_AGENT(lasting("stop", randomSteps -> group("agent", randomSteps.node()))),
  STOP_SERVER(momentary("stop", randomSteps -> group("server", randomSteps.node()))),
  PAUSE_POSTMASTER(lasting("pause", randomSteps -> group("postmaster", randomSteps.node()))),
  PAUSE_REPLAY(lasting("pause", _ -> group("replay", "any-replica"))),
  SWITCHOVER_TO_ANY(momentary("switchover", _ -> group())),
  DISTURB_CALLS(
      lasting(
          DraftStep.DISTURB_CALLS,
          randomSteps -> group("node", randomSteps.node(), "share", "50%"))),
  CUT_ARCHIVE(
      lasting(
          "cut-archive",
          randomSteps ->
              group("node", randomSteps.node(), "by", randomSteps.pick("refusal", "stall")))),
  SLOW_ARCHIVE(
      lasting(
          "slow-archive",
          randomSteps ->
              group("node", randomSteps.node(), "latency", randomSteps.between(10, 4000) + "ms")));

  private static final Set<FaultKind> ON_AGENTS =
      EnumSet.of(KILL_AGENT, PAUSE_AGENT, STOP_AGENT, DISTURB_CALLS);
  private static final Set<FaultKind> ON_GUARDIANS = EnumSet.of(KILL_GUARDIAN, PAUSE_GUARDIAN);

  private final Function<RandomSteps, DraftStep> stepGenerator;

  FaultKind(Function<RandomSteps, DraftStep> stepGenerator) {
    this.stepGenerator = stepGenerator;
  }

  DraftStep generate(RandomSteps randomSteps) {
    return stepGenerator.apply(randomSteps);
  }

  /** The kinds that a version of the generator uses in an environment. */
  static List<FaultKind> of(int version, EnvironmentPlan plan) {
    Set<FaultKind> kinds = EnumSet.range(POWER_OFF, version == 1 ? REVOKE_LEASE : SLOW_ARCHIVE);
    if (!plan.hasArchive()) {
      kinds.removeAll(List.of(CUT_ARCHIVE, SLOW_ARCHIVE));
    }
    return List.copyOf(kinds);
  }

  /** Whether the step revokes a lease. */
  static boolean revokesLease(DraftStep step) {
    return step.verb().equals("revoke-lease");
  }

  /**
   * The kinds used in one schedule: a random half of all, so that kinds that mask each other's
   * effects are also tried separately (Groce et al., Swarm Testing, ISSTA 2012).
   */
  static List<FaultKind> swarm(RandomSteps randomSteps) {
    List<FaultKind> kinds = List.of();
    while (kinds.isEmpty()) {
      kinds =
          withoutConflicts(
              randomSteps.faultKinds().stream()
                  .filter(_ -> randomSteps.random().nextBoolean())
                  .toList(),
              randomSteps.random().nextBoolean());
    }
    return kinds;
  }

  /**
   * Leaves faults either of agents or of guardians: without both no process would stop a server
   * whose lease has expired.
   */
  static List<FaultKind> withoutConflicts(List<FaultKind> kinds, boolean guardians) {
    Set<FaultKind> excluded = guardians ? ON_AGENTS : ON_GUARDIANS;
    return kinds.stream().filter(kind -> !excluded.contains(kind)).toList();
  }

  private static Object slow(RandomSteps randomSteps) {
    int latency = randomSteps.between(5, 400);
    return group(
        "between",
        randomSteps.node(),
        "and",
        "everything-else",
        "latency",
        latency + "ms",
        "jitter",
        randomSteps.between(1, latency) + "ms");
  }

  /** A cut in a random manner, of the given service or else of all. */
  private static Function<RandomSteps, DraftStep> cut(
      Function<RandomSteps, Object> one, Function<RandomSteps, Object> other, String... service) {
    return lasting(
        "cut",
        random -> {
          var cut = group("between", one.apply(random), "and", other.apply(random));
          Arrays.stream(service).forEach(name -> cut.put("services", name));
          cut.put("by", random.manner());
          return cut;
        });
  }

  private static Function<RandomSteps, DraftStep> dropOneWay(
      Function<RandomSteps, Object> from, Function<RandomSteps, Object> to) {
    return lasting(
        "cut",
        random -> group("from", from.apply(random), "to", to.apply(random), "by", "silence"));
  }

  private static Function<RandomSteps, DraftStep> isolate(Function<RandomSteps, Object> member) {
    return lasting(
        "cut",
        random ->
            group("between", member.apply(random), "and", "everything-else", "by", "silence"));
  }

  /** A fault that is healed after a random time. */
  private static Function<RandomSteps, DraftStep> lasting(
      String verb, Function<RandomSteps, Object> valueGenerator) {
    return randomSteps -> {
      Object value = valueGenerator.apply(randomSteps);
      return new DraftStep(randomSteps.after(), verb, value, Optional.of(randomSteps.duration()));
    };
  }

  /** A fault or operation that needs no healing. */
  private static Function<RandomSteps, DraftStep> momentary(
      String verb, Function<RandomSteps, Object> valueGenerator) {
    return randomSteps -> {
      Object value = valueGenerator.apply(randomSteps);
      return new DraftStep(randomSteps.after(), verb, value, Optional.empty());
    };
  }
}
