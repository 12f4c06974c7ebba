package dev.ordeal.language;

import static dev.ordeal.language.ScenarioForm.*;

import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoredInput;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Checks that the workload's consumer has a slot that it can read. */
final class ConsumerRules {
  private static final int FIRST_WITH_FAILOVER_SLOTS = 17;
  private static final String SET_PARAMETER =
      "set it under `postgresql.parameters` in the environment";

  private ConsumerRules() {}

  /** The simulation has neither databases nor plugins, and would not show these mistakes. */
  static void check(Values file, List<Step> steps, EnvironmentPlan plan, Problems problems) {
    Optional<Values> workload =
        file.get(WORKLOAD).filter(load -> load.get(ScenarioForm.CONSUMER).isPresent());
    if (workload.isEmpty() || !plan.offers(Capability.MANAGED_SETTINGS)) {
      return;
    }
    Position place = workload.get().keyOf(ScenarioForm.CONSUMER);
    var consumer = workload.get().need(ScenarioForm.CONSUMER);
    JsonNode slots = DynamicConfiguration.slots(plan);
    JsonNode slot = slots.path(consumer.slot());
    if (consumer.createsFailoverSlot()) {
      failoverSlot(place, plan, problems);
    }
    if (!slot.isMissingNode()
        && !(slot.path("database").asString("").equals("ordeal")
            && slot.path("plugin").asString("").matches("pgoutput|test_decoding"))) {
      problems.add(
          place,
          "the consumer cannot read the slot `" + consumer.slot() + "`",
          "declare it with `database: ordeal`, and the plugin pgoutput or test_decoding");
    } else if (!consumer.createsFailoverSlot() && !StoredInput.contains(file.position())) {
      if (slot.isMissingNode() && !mayProvide(steps, consumer.slot())) {
        problems.add(
            place,
            "there is no slot `" + consumer.slot() + "`",
            Suggestion.nearest(consumer.slot(), slots.propertyNames())
                .map("did you mean `%s`?"::formatted)
                .orElse("declare it under `agent.configuration.slots` in the environment"));
      } else if (!plan.hasLogicalWal() && !mayProvide(steps, "wal_level")) {
        problems.add(place, "a logical slot needs `wal_level: logical`", SET_PARAMETER);
      }
    }
  }

  /** Whether a step that changes the settings, or runs a command, mentions {@code word}. */
  private static boolean mayProvide(List<Step> steps, String word) {
    return steps.stream()
        .map(step ->
            switch (step.action()) {
              case StepAction.Reconfigure change -> change.configuration().toString();
              case StepAction.RunCommand run -> String.join(" ", run.command().parts());
              default -> "";
            })
        .anyMatch(text -> text.contains(word));
  }

  /** The slot is created before the first step, so no step can provide what it needs. */
  private static void failoverSlot(Position place, EnvironmentPlan plan, Problems problems) {
    int major = plan.images().versions().postgresql().orElse(Versions.USUAL_POSTGRESQL);
    if (major < FIRST_WITH_FAILOVER_SLOTS) {
      problems.add(
          place,
          "PostgreSQL %d has no failover slots".formatted(major),
          "use version %d or later, or a permanent slot".formatted(FIRST_WITH_FAILOVER_SLOTS));
    } else if (!plan.hasLogicalWal()) {
      problems.add(place, "a failover slot needs `wal_level: logical`", SET_PARAMETER);
    }
  }
}
