package dev.ordeal.explore;

import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.simulation.mistakes.PlantedBug;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The schedule that exposes a planted mistake, usually as {@link PlantedMistakesExplored} found it.
 */
record StoredSchedule(Scenario scenario, String promise, long seed) {
  private static final Pattern TITLE = Pattern.compile(": (\\S+) broken");
  private static final Pattern SEED = Pattern.compile("with seed (\\d+) in simulation");

  static String name(PlantedBug mistake) {
    return mistake.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Path file(PlantedBug mistake) {
    return Path.of(System.getProperty("ordeal.home"), "scenarios/src/test/resources/planted")
        .resolve(name(mistake) + ".yaml");
  }

  static StoredSchedule of(PlantedBug mistake) {
    var problems = new Problems();
    Scenario scenario =
        ScenarioReader.read(file(mistake), problems)
            .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
    return new StoredSchedule(
        scenario, find(TITLE, scenario.title()), Long.parseLong(find(SEED, scenario.about())));
  }

  private static String find(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().orElseThrow().group(1);
  }

  boolean isBroken(long withSeed, Set<PlantedBug> planted) {
    return ScheduleRun.of(scenario, withSeed, planted).breaks(promise);
  }

  boolean isKeptByCorrectAgent(long withSeed) {
    return ScheduleRun.of(scenario, withSeed, Set.of()).keeps(promise);
  }
}
