package dev.ordeal.language;

import dev.ordeal.checks.BackupRestores;
import dev.ordeal.checks.Check;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that the steps of a scenario prepare what {@code backup-restores} restores. */
final class RestoreRules {
  private RestoreRules() {}

  static void check(Values file, List<Step> steps, EnvironmentPlan plan, Problems problems) {
    // A cluster that already runs has its own backups.
    boolean hasBackup = !plan.offers(Capability.BACKUPS);
    Set<String> names = new TreeSet<>(List.of(BackupRestores.LATEST));
    for (Step step : steps) {
      hasBackup |= step.action() instanceof StepAction.TakeBackup;
      if (step.action() instanceof StepAction.RestorePoint(String name)) {
        names.add(name);
        if (!hasBackup) {
          problems.add(
              step.position(),
              "there is no backup before this restore point",
              "add an earlier step `backup: {}`");
        }
      }
    }
    Optional<Values> promises = file.get(ScenarioForm.PROMISES);
    for (Field<Check> key : ScenarioForm.EACH_PROMISE) {
      if (promises.flatMap(all -> all.get(key)).orElse(null) instanceof BackupRestores promise) {
        Position place = promises.orElseThrow().keyOf(key);
        if (!hasBackup) {
          problems.add(place, "there is no backup to restore", "add a step `backup: {}`");
        }
        promise.points().stream()
            .filter(name -> !names.contains(name))
            .forEach(name ->
                problems.add(
                    place,
                    "there is no step `restore-point: " + name + "`",
                    names.size() == 1
                        ? "add that step at the moment to restore, or use `latest`"
                        : Suggestion.hint(name, List.copyOf(names))));
      }
    }
  }
}
