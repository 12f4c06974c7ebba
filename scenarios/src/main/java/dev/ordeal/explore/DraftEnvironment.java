package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;

/**
 * The environment of a draft.
 *
 * @param name the name or the file of an environment
 * @param store replaces the environment's own
 */
record DraftEnvironment(String name, Optional<StoreKind> store) {
  private static final Position PLACE = new Position("--environment", 1, 1);

  /** Another environment on the same store. */
  DraftEnvironment named(String other) {
    return new DraftEnvironment(other, store);
  }

  /** As under {@code environment} in a scenario file. */
  Object asValue() {
    return store
        .<Object>map(kind -> group("based-on", name, "store", group("kind", kind.product())))
        .orElse(name);
  }

  EnvironmentPlan plan() {
    var problems = new Problems();
    return EnvironmentLibrary.shipped()
        .find(name, PLACE, problems)
        .flatMap(base -> store.isEmpty() ? Optional.of(base) : changed(base, problems))
        .orElseThrow(() -> new IllegalArgumentException(problems.inOrder().toString()));
  }

  private Optional<EnvironmentPlan> changed(EnvironmentPlan base, Problems problems) {
    String text = new Dump(DumpSettings.builder().build()).dumpToString(asValue());
    return LocatedYaml.read(PLACE.file(), text, problems)
        .flatMap(changes -> EnvironmentReader.changed(base, changes, problems));
  }
}
