package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.simulation.Rotation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Proves the rules under Patroni, from the files that a user has: containers show each harm, and
 * that the advice removes it. Three subclasses share the rules, so that each fits into a shard.
 */
@Tag("container")
@Tag("full")
@Tag("alone")
abstract class RuleProofs {
  static final String OF_REPLICATION =
      "(.*REPLICATION|.*STANDBY|LOCAL_COMMITS|LOW_LAG.*|NO_CANDIDATE|MISSPELT.*)";
  static final String OF_RECOVERY =
      "(.*REWIND.*|SHORT_WAL.*|NO_FAILSAFE.*|MISPLACED.*|SINGLE_STORE.*|LONG_L.*|NO_WATCHDOG|UNWATCHED.*)";

  /**
   * The user has to make these changes; {@link AssessSoundClusterIT} runs the cluster with them.
   */
  private static final Set<PlantedWeakness> BY_HAND =
      EnumSet.of(
          PlantedWeakness.NO_CANDIDATE,
          PlantedWeakness.MISSING_SERVER,
          PlantedWeakness.NO_WATCHDOG,
          PlantedWeakness.UNWATCHED_DISK_SPACE);

  /** Those of which the review does not say that they cannot be tested. */
  static Stream<PlantedWeakness> provable(Predicate<String> names) {
    String selected = System.getProperty("ordeal.rules", ".*");
    List<PlantedWeakness> all =
        Stream.of(PlantedWeakness.values())
            .filter(each ->
                each.isProvable() && names.test(each.name()) && each.rule().matches(selected))
            .toList();
    return Rotation.of(all, Math.ceilDiv(all.size(), 3)).stream();
  }

  @ParameterizedTest
  @MethodSource("weaknesses")
  void containers_show_the_harm_and_the_advice_removes_it(
      PlantedWeakness planted, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws IOException {
    var called = assess(folder, planted.writeInto(folder), planted.options());
    Assessment result = AssessCommandTest.result(called);

    Weakness found =
        result.weaknesses().stream()
            .filter(each -> each.rule().equals(planted.rule()))
            .findFirst()
            .orElseThrow(() -> new AssertionError(called.error()));
    assertThat(result.weaknesses())
        .as(called.error())
        .noneMatch(each -> each.rule().equals(Weakness.UNEXPLAINED));
    assertThat(Finding.in(result.results()))
        .as(called.error())
        .containsAnyElementsOf(found.findings());
    assertThat(found.confirmed()).as(called.error()).isEqualTo(!BY_HAND.contains(planted));
    assertThat(result.advised()).as(called.error()).allMatch(each -> each.harms().isEmpty());
  }

  static Called assess(Path folder, List<String> files, List<String> options) {
    return Called.with(
        Stream.of(
                List.of(
                    "assess",
                    "--json",
                    "--patroni-version=" + Versions.USUAL_PATRONI,
                    "--runs=" + folder),
                files,
                options)
            .flatMap(List::stream)
            .toArray(String[]::new));
  }
}
