package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A rule for CloudNativePG. The environment tells the instances and the mode of replication; all
 * else is known only from the manifest of a {@code Cluster}.
 *
 * @param page that of its documentation
 */
record ManifestRule(
    String name, String page, BiFunction<Situation, JsonNode, Optional<RuleResult>> rule)
    implements AdviceRule {
  private static final String UNTESTED = "a manifest is only reviewed";

  static List<AdviceRule> all() {
    return List.of(
        new ManifestRule("single-instance", "replication", ManifestRule::instances),
        new ManifestRule("asynchronous-instances", "replication", ManifestRule::asynchronous),
        new ManifestRule("no-spare-instance", "replication", ManifestRule::noSpare),
        new ManifestRule("unsafe-parameters", "postgresql_conf", ManifestRule::parameters),
        new ManifestRule("shared-node", "scheduling", ManifestRule::antiAffinity),
        new ManifestRule("no-disruption-budget", "kubernetes_upgrade", ManifestRule::budget),
        new ManifestRule("failover-delay", "failover", ManifestRule::delay),
        new ManifestRule("no-isolation-check", "instance_manager", ManifestRule::isolation));
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return rule.apply(
        situation,
        UserFile.ofKind(situation.subject().files(), UserFile.Kind.MANIFEST).stream()
            .map(file -> file.json("spec"))
            .findFirst()
            .orElse(MissingNode.getInstance()));
  }

  @Override
  public String source() {
    return "https://cloudnative-pg.io/documentation/current/" + page + "/";
  }

  private static Optional<RuleResult> instances(Situation situation, JsonNode spec) {
    return RuleResult.of(
            new Advice(
                "there is only one instance",
                "Set `spec.instances: 3`.",
                "Two more pods with a full copy of the data."))
        .predicting(
            Harm.NO_WRITES,
            StandardFailure.POWER_LOSS,
            StandardFailure.ISOLATED_PRIMARY,
            StandardFailure.OPERATOR_ABSENT)
        .when(situation.nodes() == 1);
  }

  private static Optional<RuleResult> asynchronous(Situation situation, JsonNode spec) {
    boolean isSynchronous = situation.has(Capability.SYNCHRONOUS_MODE);
    RuleResult result =
        RuleResult.of(
                new Advice(
                    isSynchronous
                        ? "commits do not wait while no standby is available"
                        : "replication is asynchronous",
                    "Set `spec.postgresql.synchronous: { method: any, number: 1, dataDurability:"
                        + " required }`"
                        + (spec.path("maxSyncReplicas").asInt(0) > 0
                            ? ", and remove `minSyncReplicas` and `maxSyncReplicas`."
                            : "."),
                    "Each commit waits for a round trip to a standby, and stalls while there is"
                        + " none."))
            .explaining(finding -> finding.harm() == Harm.LOST_WRITES);
    return result
        .predicting(
            Harm.LOST_WRITES,
            isSynchronous ? StandardFailure.LONE_PRIMARY : StandardFailure.LAGGING_REPLICATION)
        .warning("A failover can lose acknowledged writes", "it needs replicas that are behind")
        .when(situation.nodes() > 1 && !situation.has(Capability.STRICT_MODE));
  }

  private static Optional<RuleResult> noSpare(Situation situation, JsonNode spec) {
    int standbys = situation.plan().replication().synchronousStandbys();
    return RuleResult.of(
            new Advice(
                "commits wait for every replica",
                "Set `spec.instances: %d`.".formatted(standbys + 2),
                "One more pod with a full copy of the data."))
        .predicting(Harm.NO_WRITES, StandardFailure.POWER_LOSS, StandardFailure.ISOLATED_PRIMARY)
        .when(
            situation.nodes() > 1
                && situation.has(Capability.STRICT_MODE)
                && !situation.hasSpareStandby());
  }

  private static Optional<RuleResult> parameters(Situation situation, JsonNode spec) {
    List<String> unsafe =
        Stream.of("synchronous_commit", "fsync", "full_page_writes")
            .filter(name ->
                spec.at("/postgresql/parameters/" + name)
                    .asString("")
                    .matches(
                        "(?i)off|false|no|0"
                            + (situation.has(Capability.SYNCHRONOUS_MODE) ? "|local" : "")))
            .toList();
    String names = unsafe.stream().collect(Collectors.joining("`, `", "`", "`"));
    return RuleResult.of(
            new Advice(
                "the setting of " + names + " gives up durability",
                "Remove " + names + " from `spec.postgresql.parameters`.",
                "Commits take longer."))
        .predicting(Harm.LOST_WRITES, StandardFailure.POWER_LOSS)
        .warning("A failure can lose acknowledged writes", UNTESTED)
        .when(!unsafe.isEmpty());
  }

  private static Optional<RuleResult> antiAffinity(Situation situation, JsonNode spec) {
    boolean isOff = isOff(spec, "/affinity/enablePodAntiAffinity");
    boolean isSpreadOtherwise =
        !spec.at(
                    "/affinity/additionalPodAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution")
                .isEmpty()
            || spec.path("topologySpreadConstraints")
                .valueStream()
                .anyMatch(
                    each -> each.path("whenUnsatisfiable").asString("").equals("DoNotSchedule"));
    return RuleResult.of(
            new Advice(
                isOff
                    ? "the anti-affinity of the pods is off"
                    : "the anti-affinity of the pods is only preferred",
                "Set `spec.affinity: { enablePodAntiAffinity: true, podAntiAffinityType: required"
                    + " }`.",
                "A pod stays pending unless a node without another instance can take it."))
        .warning(
            "One node can fail with all instances on it",
            "it depends on where the pods are scheduled")
        .when(
            spec.isObject()
                && situation.nodes() > 1
                && !isSpreadOtherwise
                && (isOff
                    || !spec.at("/affinity/podAntiAffinityType").asString("").equals("required")));
  }

  private static Optional<RuleResult> budget(Situation situation, JsonNode spec) {
    return RuleResult.of(
            new Advice(
                "`enablePDB` is off",
                "Remove `spec.enablePDB: false`.",
                "A drain waits for a switchover, or for the return of another replica."))
        .warning(
            "An upgrade of the nodes can evict the primary and its replicas together",
            "it needs several drains at once")
        .when(situation.nodes() > 1 && isOff(spec, "/enablePDB"));
  }

  private static Optional<RuleResult> delay(Situation situation, JsonNode spec) {
    int seconds = spec.path("failoverDelay").asInt(0);
    return RuleResult.of(
            new Advice(
                "`failoverDelay` is %d s".formatted(seconds),
                "Lower or remove `spec.failoverDelay`.",
                "A short fault of the primary causes a failover."))
        .predicting(
            Harm.TOO_SLOW,
            situation.objective().isExceededBy(seconds)
                ? List.of(StandardFailure.POWER_LOSS, StandardFailure.ISOLATED_PRIMARY)
                : List.of())
        .warning("Each failover begins %d s later".formatted(seconds), UNTESTED)
        .when(situation.nodes() > 1 && seconds > 0);
  }

  private static Optional<RuleResult> isolation(Situation situation, JsonNode spec) {
    return RuleResult.of(
            new Advice(
                "the isolation check is off",
                "Remove `spec.probes.liveness.isolationCheck.enabled: false`.",
                "A primary that reaches neither the API server nor the other instances is"
                    + " restarted."))
        .predicting(Harm.TWO_PRIMARIES, StandardFailure.ISOLATED_PRIMARY)
        .when(situation.nodes() > 1 && isOff(spec, "/probes/liveness/isolationCheck/enabled"));
  }

  /** These are on by default. */
  private static boolean isOff(JsonNode spec, String pointer) {
    return !spec.at(pointer).asBoolean(true);
  }
}
