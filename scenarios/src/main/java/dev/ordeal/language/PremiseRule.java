package dev.ordeal.language;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;

/**
 * Some scenarios test a setting of their own environment, such as synchronous replication. In a
 * Compose environment without that setting, their verdicts would be meaningless.
 */
final class PremiseRule {
  private static final String FAILSAFE = "failsafe_mode";

  /** The number of store members unless a scenario needs more. */
  private static final int USUAL_STORE = 3;

  private PremiseRule() {}

  /**
   * @param place where the scenario names its own environment
   */
  static void check(EnvironmentPlan own, EnvironmentPlan copy, Position place, Problems problems) {
    Replication.Mode mode = own.replication().mode();
    if (mode != Replication.Mode.ASYNCHRONOUS && mode != copy.replication().mode()) {
      add(
          "%s replication, but the environment has %s replication"
              .formatted(Scalars.word(mode), Scalars.word(copy.replication().mode())),
          place,
          problems);
    }
    // The file of a Compose environment does not show whether failsafe mode is on.
    if ("true".equals(own.agent().configuration().get(FAILSAFE))) {
      problems.add(
          place,
          "this scenario needs `"
              + FAILSAFE
              + "`, which cannot be checked in a Compose environment",
          "use an environment without `compose`");
    }
    int members = own.store().members().size();
    int others = copy.store().members().size();
    if (members > USUAL_STORE && members > others && others > 0) {
      add(
          "%d store members, but the environment has %d".formatted(members, others),
          place,
          problems);
    }
  }

  private static void add(String premise, Position place, Problems problems) {
    problems.add(place, "this scenario needs " + premise, "choose another scenario or environment");
  }
}
