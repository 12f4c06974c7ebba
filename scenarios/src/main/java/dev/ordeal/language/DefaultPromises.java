package dev.ordeal.language;

import dev.ordeal.checks.AcknowledgedWritesLost;
import dev.ordeal.checks.ApplicationWrites;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.LeadersAtOnce;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Scalars;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The safety promises that a scenario makes unless it sets its own bounds, or allows the harm. */
public final class DefaultPromises {
  /** What a scenario can list under {@code allow}. */
  enum Harm {
    SPLIT_BRAIN,
    LOST_WRITES
  }

  private static final Check ONE_PRIMARY = new LeadersAtOnce(1);
  private static final Check NO_LOSS = new AcknowledgedWritesLost(0, 0);
  private static final Check NO_APPLICATION_LOSS =
      new ApplicationWrites(ApplicationWrites.Kind.LOST, 0, 0);

  /** The names of all promises that can be made by default. */
  public static final List<String> NAMES =
      List.of(ONE_PRIMARY.promise(), NO_LOSS.promise(), NO_APPLICATION_LOSS.promise());

  private DefaultPromises() {}

  /**
   * @param own the promises in the file
   * @param expected the promises for which the file expects an outcome, which must have a verdict
   */
  static List<Check> of(
      EnvironmentPlan plan,
      WorkloadPlan workload,
      List<Step> steps,
      List<Harm> allowed,
      List<Check> own,
      List<String> expected) {
    List<Check> defaults = new ArrayList<>();
    if (!allowed.contains(Harm.SPLIT_BRAIN) && plan.kind().knowsNodes()) {
      defaults.add(ONE_PRIMARY);
    }
    if (!allowed.contains(Harm.LOST_WRITES) && isEverSynchronous(plan, steps)) {
      if (workload.writesPerSecond() > 0) {
        defaults.add(NO_LOSS);
      }
      if (workload
          .application()
          .filter(load -> load.http().stream().allMatch(http -> http.readBack().isPresent()))
          .isPresent()) {
        defaults.add(NO_APPLICATION_LOSS);
      }
    }
    Stream.of(ONE_PRIMARY, NO_LOSS, NO_APPLICATION_LOSS)
        .filter(check -> expected.contains(check.promise()) && !defaults.contains(check))
        .toList()
        .forEach(defaults::add);
    defaults.removeIf(
        check -> own.stream().anyMatch(each -> each.promise().equals(check.promise())));
    return defaults;
  }

  private static boolean isEverSynchronous(EnvironmentPlan plan, List<Step> steps) {
    return plan.offers(Capability.SYNCHRONOUS_MODE)
        || steps.stream().anyMatch(step -> synchronousModeAfter(step).orElse(false));
  }

  /** Whether the step turns synchronous mode on or off; empty if it does neither. */
  public static Optional<Boolean> synchronousModeAfter(Step step) {
    return step.action() instanceof StepAction.Reconfigure(var keys)
        ? synchronousModeAfter(keys)
        : Optional.empty();
  }

  /** The same for a change of the dynamic configuration. */
  public static Optional<Boolean> synchronousModeAfter(Map<String, String> keys) {
    return ConfiguredSetting.of(keys)
        .filter(setting -> setting.path().equals("synchronous_mode"))
        .findFirst()
        .map(setting -> List.of("on", "true", "yes", "1", "quorum").contains(setting.value()));
  }

  /**
   * Whether a loss is forbidden by default, and replication is synchronous in a part of the run.
   */
  public static boolean dependOnMode(Scenario scenario) {
    boolean atStart = scenario.plan().offers(Capability.SYNCHRONOUS_MODE);
    return Stream.of(NO_LOSS, NO_APPLICATION_LOSS)
            .anyMatch(check -> scenario.promisedByDefault().contains(check.promise()))
        && scenario.steps().stream()
            .anyMatch(step -> synchronousModeAfter(step).equals(Optional.of(!atStart)));
  }

  /** The word under {@code allow} that withdraws the default promise. */
  public static String allowance(String promise) {
    return Scalars.word(
        promise.equals(ONE_PRIMARY.promise()) ? Harm.SPLIT_BRAIN : Harm.LOST_WRITES);
  }
}
