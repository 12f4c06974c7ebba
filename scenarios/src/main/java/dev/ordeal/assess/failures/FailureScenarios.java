package dev.ordeal.assess.failures;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the scenario of a standard failure, with the waits that follow from the timings of an
 * environment.
 */
public record FailureScenarios(EnvironmentPlan plan, Timings timings, RecoveryObjective objective) {
  /** The outage of a proxy with unknown settings, and of a busy machine. */
  private static final double ALLOWANCE = 15;

  /**
   * @param environment its path, as the scenario file has it
   * @param reconfigure dynamic settings to apply first
   */
  public String text(StandardFailure failure, String environment, Optional<String> reconfigure) {
    boolean watchesSessions =
        failure == StandardFailure.ISOLATED_PRIMARY && plan.offers(Capability.PROXY);
    double closing = 5 + Math.max(0, timings.fall() - timings.ttl() + timings.loopWait());
    var text =
        new StringBuilder(
            """
            scenario: %s
            environment: %s
            workload: { writes: %d/s%s }
            settle: %s
            """
                .formatted(
                    failure.title(),
                    JsonMapper.shared().writeValueAsString(environment),
                    RecoveryObjective.WRITES_PER_SECOND,
                    watchesSessions ? ", long-sessions: 2" : "",
                    time(90 + 3 * timings.loopWait())));
    String first =
        reconfigure
            .map(keys ->
                "  - reconfigure: %s\n  - wait: %s\n"
                    .formatted(keys, time(3 * Timings.of(plan).loopWait() + 3)))
            .orElse("");
    boolean isSynchronous =
        plan.offers(Capability.SYNCHRONOUS_MODE) || first.contains("synchronous_mode");
    text.append(
        PageFrame.resource(FailureScenarios.class, failure.word() + ".template")
            .replace("steps:\n", "steps:\n" + first)
            // The clients recover from their backlog before the healing.
            .replace("promises:\n", "  - wait: 2s\npromises:\n")
            .replace("${FAILOVER}", time(patience()))
            .replace("${LEASE}", time(timings.ttl() + timings.loopWait()))
            .replace("${CYCLE}", time(timings.loopWait() + 5))
            .replace("${CLOSING}", time(closing))
            .replace("${LAG}", time(objective.lag()))
            .replace("${REPLICA}", isSynchronous ? "synchronous-standby" : "any-replica")
            .replace("${PROXY}", entry()));
    text.append("  leaders-at-once: { at-most: 1 }\n");
    if (watchesSessions) {
      text.append("  old-sessions-closed: { within: %s }\n".formatted(time(closing)));
    }
    // Synchronous commits also wait during the lag, whose length is Ordeal's choice.
    boolean waitsForLag = failure == StandardFailure.LAGGING_REPLICATION && isSynchronous;
    objective
        .rto()
        .ifPresent(rto ->
            text.append(
                "  writes-out: { at-most: %s }\n"
                    .formatted(time(rto + (waitsForLag ? objective.lag() : 0)))));
    objective
        .rpo()
        .ifPresent(_ ->
            text.append(
                "  acknowledged-writes-lost: { at-most: %d }\n"
                    .formatted(objective.allowedLoss())));
    return text.toString();
  }

  /** After this time writes are taken not to resume. Other agents do not tell their timings. */
  private double patience() {
    return plan.agent().kind() == AgentPlan.Kind.OTHER
        ? Math.max(120, objective.rto().orElse(0.0))
        : timings.failover() + timings.retryTimeout() + ALLOWANCE;
  }

  private String entry() {
    return plan.writeLinks().stream()
        .map(Link::destination)
        .filter(name -> plan.proxyNames().contains(new NodeName(name)))
        .findFirst()
        .map(name -> plan.offers(Capability.VIRTUAL_ADDRESS) ? "address-holder" : name)
        .orElse("proxy");
  }

  /** A rough estimate of the seconds of one run, with the recovery. */
  public double duration(StandardFailure failure) {
    boolean isLong =
        failure.waitsForLease()
            || failure == StandardFailure.STORE_OUTAGE
            || failure == StandardFailure.FULL_DISK;
    int startAndEnd =
        plan.offers(Capability.MANAGED_SETTINGS) || plan.offers(Capability.RUNNING_CLUSTER)
            ? 20
            : 70;
    return startAndEnd + 3 * timings.loopWait() + (isLong ? timings.failover() : 0);
  }

  public static String time(double seconds) {
    return Quantity.text(Duration.ofMillis(Math.round(seconds * 1000)));
  }
}
