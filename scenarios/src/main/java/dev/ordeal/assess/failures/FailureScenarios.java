package dev.ordeal.assess.failures;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.names.NodeName;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the scenario of a standard failure, with the waits that follow from the timings of an
 * environment.
 *
 * @param original the plan without any advice, whose limits the targeted failures exceed
 */
public record FailureScenarios(
    EnvironmentPlan plan,
    EnvironmentPlan original,
    Timings timings,
    RecoveryObjective objective,
    ClusterFeatures features) {
  private static final double LONGEST_IDLE_TIME = 300;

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
                    features.environment(
                        failure, JsonMapper.shared().writeValueAsString(environment)),
                    RecoveryObjective.WRITES_PER_SECOND,
                    watchesSessions
                        ? ", long-sessions: 2"
                        : idleClients(failure) + features.workload(failure),
                    time(settle())));
    String first =
        reconfigure
            .map(keys ->
                "  - reconfigure: %s\n  - wait: %s\n"
                    .formatted(keys, time(3 * Timings.of(plan).loopWait() + 3)))
            .orElse("");
    boolean isSynchronous =
        plan.offers(Capability.SYNCHRONOUS_MODE) || first.contains("synchronous_mode");
    text.append(
        features
            .fill(PageFrame.resource(FailureScenarios.class, failure.word() + ".template"))
            .replace("steps:\n", "steps:\n" + first)
            // The clients recover from their backlog before the healing.
            .replace("promises:\n", "  - wait: 2s\npromises:\n")
            .replace("${FAILOVER}", time(patience()))
            .replace("${LEASE}", time(timings.ttl() + timings.loopWait()))
            .replace("${ABSENCE}", time(absence()))
            .replace("${SLOT_COPY}", time(4 * timings.loopWait() + 10))
            .replace("${CYCLE}", time(timings.loopWait() + 5))
            .replace("${CLOSING}", time(closing))
            .replace("${IDLE}", time(idleTime()))
            .replace("${CHECK}", time(checkTime()))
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
        .filter(_ -> !failure.isTargeted())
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

  private String idleClients(StandardFailure failure) {
    return failure.hasIdleClients()
        ? ", idle-clients: 2, idle-interval: "
            + time(failure == StandardFailure.IDLE_SESSIONS ? idleTime() : 1)
        : "";
  }

  private double idleTime() {
    return 2
        + original.route().proxies().stream()
            .mapToDouble(
                proxy -> Math.min(LONGEST_IDLE_TIME, proxy.connections().idleTimeout().toSeconds()))
            .findFirst()
            .orElse(0);
  }

  /** Long enough for one health check, and too short for three. */
  private double checkTime() {
    return 0.5 + Timings.of(original).checks().map(ProxyChecks::inter).orElse(0.0);
  }

  /** After this time writes are taken not to resume. Other agents do not tell their timings. */
  private double patience() {
    return plan.agent().kind() == AgentPlan.Kind.OTHER
        ? Math.max(plan.offers(Capability.KUBERNETES) ? 240 : 120, objective.rto().orElse(0.0))
        : timings.failover() + timings.retryTimeout() + ALLOWANCE;
  }

  /** Long enough for any lease in the API server to expire; that of CloudNativePG lasts 15 s. */
  private double absence() {
    return plan.agent().kind() == AgentPlan.Kind.OTHER ? 45 : timings.ttl() + timings.loopWait();
  }

  private String entry() {
    return plan.writeLinks().stream()
        .map(Link::destination)
        .filter(name -> plan.proxyNames().contains(new NodeName(name)))
        .findFirst()
        .map(name -> plan.offers(Capability.VIRTUAL_ADDRESS) ? "address-holder" : name)
        .orElse("proxy");
  }

  /** The usual seconds of those of {@code failures} that have no result yet. */
  public double duration(
      Collection<StandardFailure> failures, List<Forecast> forecasts, List<FailureResult> done) {
    double seconds = done.isEmpty() && !failures.isEmpty() ? start() : 0;
    for (StandardFailure failure : failures) {
      if (done.stream().noneMatch(each -> each.failure() == failure)) {
        seconds +=
            duration(
                failure,
                forecasts.stream()
                    .filter(each -> each.failure() == failure)
                    .flatMap(each -> each.harms().stream())
                    .toList());
      }
    }
    return seconds;
  }

  /** The usual seconds until a new cluster is ready. */
  private double start() {
    return plan.offers(Capability.RUNNING_CLUSTER)
        ? 0
        : plan.offers(Capability.MANAGED_SETTINGS) ? 10 + timings.loopWait() : 60;
  }

  /** The usual seconds of one run on a cluster that is ready, with the recovery. */
  private double duration(StandardFailure failure, List<Harm> expected) {
    double cycle = timings.loopWait();
    double failover =
        expected.contains(Harm.NO_WRITES) ? patience() : timings.ttl() + 0.5 * timings.rise();
    double steps =
        switch (failure) {
          case POWER_LOSS, HOST_LOSS, FROZEN_AGENT -> failover;
          case LAGGING_REPLICATION -> objective.lag() + failover;
          case ISOLATED_PRIMARY -> failover + 5;
          case STORE_OUTAGE, LONG_REPLICA_OUTAGE -> timings.ttl() + cycle;
          case OPERATOR_ABSENT -> 30 + failover;
          case API_OUTAGE -> absence() + 5;
          case POD_DELETED, POD_KILLED, NODE_DRAINED, REPLICA_KILLED -> 10 + cycle;
          case ROLLING_RESTART -> 20.0 * plan.nodes().size();
          case POOLED_MAINTENANCE -> (3 + cycle) * (plan.nodes().size() + 1);
          case RESTORE -> 15 + failover;
          case CHANGE_STREAM -> 4 * cycle + 10 + failover;
          case ALERTS -> 90 + failover;
          case FULL_DISK, LONE_PRIMARY -> patience();
          case IDLE_SESSIONS -> 2 * idleTime();
          case PROXY_LOSS, REPLICA_LOSS -> expected.isEmpty() ? 5 : failover;
          case NETWORK_BLIP, SERVER_CRASH, SWITCHOVER, FAILED_CHECK -> 5 + cycle / 2;
        };
    double recovery = expected.contains(Harm.NOT_RECOVERED) ? settle() + start() : 5 + cycle / 2;
    return 6 + cycle / 2 + steps + recovery;
  }

  private double settle() {
    // A kubelet delays the restart of a container that has failed before.
    return (plan.offers(Capability.KUBERNETES) ? 360 : 90) + 3 * timings.loopWait();
  }

  public static String time(double seconds) {
    return Quantity.text(Duration.ofMillis(Math.round(seconds * 1000)));
  }
}
