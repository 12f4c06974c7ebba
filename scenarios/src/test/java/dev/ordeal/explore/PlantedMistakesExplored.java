package dev.ordeal.explore;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.simulation.mistakes.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how many schedules and seconds the explorer needs to find each planted mistake, and the
 * size of the shrunk schedule. It tests no limit; run it by name. {@code -Dordeal.runs=10000} sets
 * the number of schedules, {@code -Dordeal.mistakes=ignores-lag,minds-no-job} and {@code
 * -Dordeal.environments=three-nodes} select mistakes and environments. A mistake of one store runs
 * on that store, all others on {@code -Dordeal.store=etcd}. With {@code -Dordeal.keep=true}, each
 * shrunk schedule replaces the one that {@link PlantedMistakesTest} runs.
 */
final class PlantedMistakesExplored {
  @TempDir Path folders;

  @Test
  void table() throws IOException {
    long most = Long.getLong("ordeal.runs", 1000);
    List<String> environments =
        List.of(
            System.getProperty(
                    "ordeal.environments",
                    String.join(",", Exploration.defaultEnvironments(Exploration.LATEST_GENERATOR)))
                .split(",", -1));
    StoreKind store =
        StoreKind.valueOf(System.getProperty("ordeal.store", "etcd").toUpperCase(Locale.ROOT));
    String only = System.getProperty("ordeal.mistakes", "");
    System.out.println("| mistake | schedules | seconds | steps | broken |");
    System.out.println("| --- | --- | --- | --- | --- |");
    List<PlantedBug> selected =
        Arrays.stream(PlantedBug.values())
            .filter(each ->
                only.isEmpty() || List.of(only.split(",", -1)).contains(StoredSchedule.name(each)))
            .toList();
    for (PlantedBug planted : selected) {
      Path folder = Files.createDirectory(folders.resolve(StoredSchedule.name(planted)));
      var settings =
          new Exploration.Settings(
              environments,
              planted.store().orElse(store),
              1,
              most,
              Optional.empty(),
              1,
              1,
              2,
              false,
              100,
              folder,
              Exploration.LATEST_GENERATOR);
      ExplorationState state = new Exploration(settings, Set.of(planted)).explore(progress -> {});
      Optional<ExplorationState.Found> found = state.found().stream().findFirst();
      System.out.printf(
          Locale.ROOT,
          "| %s | %d | %.0f | %s | %s |%n",
          StoredSchedule.name(planted).replace('-', ' '),
          state.runs(),
          state.seconds(),
          found.map(each -> String.valueOf(each.steps())).orElse("-"),
          found.map(ExplorationState.Found::promise).orElse("not found"));
      found.map(ExplorationState.Found::words).ifPresent(System.err::println);
      if (found.isPresent() && Boolean.getBoolean("ordeal.keep")) {
        Files.copy(
            Path.of(found.get().file()),
            StoredSchedule.file(planted),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
