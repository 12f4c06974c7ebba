package dev.ordeal.language;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.Expected;
import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A scenario file after reading and validation: an environment, a workload, the steps and the
 * promises.
 *
 * @param text the unchanged text of the file, for the run folder
 * @param root the document that was read, in which other files may have replaced some keys
 * @param about a description of the case and what it shows; may be empty
 * @param incident a link to the source of the case; empty if none is given
 * @param basedOn the environment as given in the file: its name or the path of its file
 * @param plan the environment with the changes of the scenario
 * @param offset upper bound of a random delay before the first step, uniformly distributed, so that
 *     faults hit every phase of the agent's loop; zero for none
 * @param settle how long the environment may take to settle after healing
 * @param skipsMissingTargets whether a step without a matching target is skipped, as in generated
 *     scenarios; otherwise the run is inconclusive
 * @param sensorsOff the sensors that are off from the start
 * @param promises the checks of the scenario, in the order of the file, and then the {@link
 *     DefaultPromises}
 * @param expected the expected outcomes by agent name, or {@code any}, optionally with a store
 * @param firstLeader the node that has to lead when the run begins; empty for any
 */
public record Scenario(
    Position position,
    String text,
    LocatedNode root,
    String title,
    String about,
    Optional<String> incident,
    String basedOn,
    EnvironmentPlan plan,
    WorkloadPlan workload,
    Optional<AlertSource> alerts,
    Duration warmUp,
    Duration offset,
    Duration settle,
    boolean skipsMissingTargets,
    List<DisabledSensor> sensorsOff,
    List<Step> steps,
    List<Check> promises,
    SortedMap<String, Expected> expected,
    Optional<NodeName> firstLeader,
    List<Need> needs,
    List<String> promisedByDefault) {
  public Scenario {
    needs = List.copyOf(needs);
    promisedByDefault = List.copyOf(promisedByDefault);
    sensorsOff = List.copyOf(sensorsOff);
    steps = List.copyOf(steps);
    promises = List.copyOf(promises);
    expected = new TreeMap<>(expected);
  }

  /** The same scenario on another environment, with another bound of the random offset. */
  public Scenario with(EnvironmentPlan otherPlan, Duration otherOffset) {
    return new Scenario(
        position,
        text,
        root,
        title,
        about,
        incident,
        basedOn,
        otherPlan,
        workload,
        alerts,
        warmUp,
        otherOffset,
        settle,
        skipsMissingTargets,
        sensorsOff,
        steps,
        promises,
        expected,
        firstLeader,
        needs,
        promisedByDefault);
  }

  /** The same scenario to judge evidence by other promises, without expected outcomes or needs. */
  public Scenario withPromises(List<Check> others) {
    return withPromises(others, List.of());
  }

  /** The same, where {@code byDefault} names those that are made by default. */
  public Scenario withPromises(List<Check> others, List<String> byDefault) {
    return new Scenario(
        position,
        text,
        root,
        title,
        about,
        incident,
        basedOn,
        plan,
        workload,
        alerts,
        warmUp,
        offset,
        settle,
        skipsMissingTargets,
        sensorsOff,
        steps,
        others,
        new TreeMap<>(),
        firstLeader,
        List.of(),
        byDefault);
  }

  /**
   * Whether it may leave other settings, agents or objects behind, or rows of an application whose
   * numbers a further trial cannot continue.
   */
  public boolean changesSettings() {
    return workload
            .application()
            .filter(load -> load.http().flatMap(HttpApplication::readBack).isEmpty())
            .isPresent()
        || steps.stream()
            .map(Step::action)
            .anyMatch(action ->
                action instanceof StepAction.Reconfigure
                    || action instanceof StepAction.RunCommand
                    || action instanceof StepAction.RollingUpdate
                    || action instanceof StepAction.TakeBackup
                    || action instanceof StepAction.ReplaceAgent);
  }

  /**
   * The outcomes expected of {@code agent}: those under its name, else those under {@code any},
   * else that all promises hold. An entry that names the store comes before one that does not.
   */
  public Expected expectedOf(String agent) {
    StoreKind store = plan.store().kind();
    return Stream.of(onStore(agent, store), agent, onStore("any", store), "any")
        .filter(expected::containsKey)
        .findFirst()
        .map(expected::get)
        .orElse(Expected.HOLDS);
  }

  /** The key in {@code expected} for an agent on one store. */
  static String onStore(String agent, StoreKind store) {
    return agent + "-on-" + store.product();
  }

  /**
   * A sensor that is switched off, which makes checks inconclusive.
   *
   * @param target the name of a node, a store member or a proxy, or {@code any} for all targets of
   *     the sensor
   */
  public record DisabledSensor(Sensor sensor, String target) {}
}
