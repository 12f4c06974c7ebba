package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.CommitMode;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.ClusterFacts;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The input of the rules: the assessed cluster, the objective, and the results of any runs.
 *
 * @param results of the cluster as it is; none in a review
 */
public record Situation(
    Subject subject,
    ClusterSettings settings,
    RecoveryObjective objective,
    List<FailureResult> results) {
  public Situation(Subject subject, RecoveryObjective objective, List<FailureResult> results) {
    this(subject, new ClusterSettings(subject), objective, results);
  }

  /** The cluster after a change. */
  public Situation with(List<Setting> advice) {
    return new Situation(subject, settings.with(advice), objective, results);
  }

  public EnvironmentPlan plan() {
    return subject.plan();
  }

  public ClusterFacts facts() {
    return subject.facts();
  }

  public boolean has(Capability capability) {
    return plan().offers(capability);
  }

  /** Whether the agent has Patroni's settings. */
  public boolean isConfigurable() {
    return plan().agent().kind() != AgentPlan.Kind.OTHER;
  }

  /** Whether the agent is known to lack what Patroni has since a major version. */
  public boolean isOlderThan(int major) {
    return majorVersion().filter(own -> own < major).isPresent();
  }

  /** Whether the agent is known to have it. */
  public boolean isAtLeast(int major) {
    return majorVersion().map(own -> own >= major).orElse(!has(Capability.PATRONI));
  }

  /** An environment runs Ordeal's version by default, which says nothing about an imported file. */
  private Optional<Integer> majorVersion() {
    boolean imports =
        !subject.isDerived()
            && has(Capability.MANAGED_SETTINGS)
            && subject.files().stream().anyMatch(file -> file.patroni().isPresent());
    return (imports ? plan().images().versions().patroni() : facts().patroniVersion())
        .map(text -> Integer.valueOf(text.replaceFirst("\\..*", "")));
  }

  /**
   * As a run has observed them, or else as the plan has them, which are no basis for advice unless
   * they {@link #areTimingsKnown are known}.
   */
  public Timings timings() {
    return settings.timings(results.isEmpty() ? Timings.of(plan()) : results.getFirst().timings());
  }

  /** Only Ordeal's own environments have them before a run. */
  public boolean areTimingsKnown() {
    return has(Capability.MANAGED_SETTINGS)
        || results.stream().anyMatch(result -> result.worstCase().isPresent());
  }

  public CommitMode commitMode() {
    String mode =
        settings
            .advised(Setting.Place.DYNAMIC, "synchronous_mode")
            .orElse(has(Capability.QUORUM_MODE) ? "quorum" : "" + has(Capability.SYNCHRONOUS_MODE));
    boolean isQuorum = mode.equals("quorum") && !isOlderThan(4);
    boolean isSynchronous = isQuorum || PatroniModes.isTrue(mode);
    return new CommitMode(
        isSynchronous,
        isQuorum,
        isSynchronous && (settings.isOn("synchronous_mode_strict") || has(Capability.STRICT_MODE)),
        has(Capability.PATRONI));
  }

  /** Empty if the settings give no bound, or are not known. */
  public Optional<Double> worstCase(StandardFailure failure) {
    return timings().worstCase(failure, commitMode()).filter(_ -> areTimingsKnown());
  }

  /** The failures whose worst case exceeds the RTO. That of a host is at least that of a node. */
  public List<StandardFailure> slowFailures() {
    return Stream.of(StandardFailure.values())
        .filter(failure -> failure.existsIn(plan()))
        .filter(failure ->
            worstCase(failure == StandardFailure.HOST_LOSS ? StandardFailure.POWER_LOSS : failure)
                .filter(objective::isExceededBy)
                .isPresent())
        .toList();
  }

  public int nodes() {
    return settings
        .advised(Setting.Place.TOPOLOGY, "nodes")
        .map(Integer::valueOf)
        .orElse(plan().nodes().size());
  }

  /** The number of standbys for which commits can wait, if any node that can lead does. */
  public long synchronousCandidates() {
    AgentPlan agent = plan().agent();
    return nodes()
        - 1
        - plan().nodes().stream().filter(node -> !agent.canBeSynchronous(node)).count();
  }

  /** The number of standbys that must confirm a commit in synchronous mode. */
  public long neededStandbys() {
    return Math.max(
        1,
        settings
            .number("synchronous_node_count")
            .orElse((long) plan().replication().synchronousStandbys()));
  }

  /** Whether a standby is left over when commits have those that they need. */
  public boolean hasSpareStandby() {
    return synchronousCandidates() > neededStandbys();
  }

  /** The first proxy of an environment that Ordeal builds. */
  public Optional<ProxyPlan> proxy() {
    return plan().route().proxies().stream()
        .findFirst()
        .filter(_ -> has(Capability.MANAGED_SETTINGS));
  }

  /** A cause that rests on the absence of a setting. */
  public String presumably(String cause) {
    return settings.areKnown()
        ? cause
        : cause + " (presumably: Ordeal could not read that setting)";
  }
}
