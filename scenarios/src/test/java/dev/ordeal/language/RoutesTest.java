package dev.ordeal.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.ReadsMisrouted;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a scenario may target and promise on the route of a copy. */
class RoutesTest {
  private static final String HOPS =
      "route: {through: [pooler, door], writes: pooler, reads: door}";
  private static final String ABOUT_READS =
      "reads-misrouted: {at-most: 0}, reads-balanced: {within: 10%}, replica-reads-never-go-back:"
          + " {}";

  @TempDir Path folder;
  private final Problems problems = new Problems();

  private Optional<Scenario> read(String route, String step, String promises) throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), "services: {}\n");
    Files.writeString(
        folder.resolve("copy.yaml"), "{compose: {file: compose.yaml}, " + route + "}");
    String text =
        """
        scenario: a route
        environment: copy
        workload: { reads: 10/s }
        steps:
          - %s
        promises: { %s }
        """
            .formatted(step, promises);
    return ScenarioReader.read(
        "s.yaml", text, EnvironmentLibrary.besideFile(folder.resolve("s.yaml")), problems);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill: pooler",
        "pause: door",
        "restart: {member: proxy, down-for: 1s}",
        "cut: {between: clients, and: pooler, by: stall}",
        "cut: {between: pooler, and: door, services: proxy, by: stall}",
        "cut: {between: proxy, and: leader, services: rest, by: stall}",
        "reset: {between: door, and: everything-else}"
      })
  void every_hop_is_a_target(String step) throws IOException {
    read(HOPS, step, ABOUT_READS);
    assertThat(problems.inOrder()).isEmpty();
  }

  @Test
  void proxy_means_every_hop_unless_one_has_that_name() throws IOException {
    assertThat(proxies(HOPS)).containsExactly("pooler", "door");
    assertThat(proxies(HOPS.replace("door", "proxy"))).containsExactly("proxy");
  }

  private Iterable<String> proxies(String route) throws IOException {
    EnvironmentPlan plan = read(route, "kill: proxy", ABOUT_READS).orElseThrow().plan();
    return new PossibleMembers(plan, new EarlierFaults())
        .of(new Target.ByRole(Target.RoleWord.PROXY));
  }

  @Test
  void a_step_on_the_proxy_is_refused_on_a_direct_route() throws IOException {
    assertThat(read("route: direct", "cut: {between: proxy, and: leader, by: stall}", ABOUT_READS))
        .isEmpty();
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .startsWith("s.yaml:5:20: `proxy` needs a proxy; use");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          route: direct                                                         | 1 | reads-misrouted reads-balanced
          route: {through: a, writes: a, reads: a, reads-include-primary: true} | 2 | reads-balanced
          route: {through: a, writes: a, reads: a}                              | 2 | reads-balanced
          route: {through: a, writes: a, reads: a}, proxy: {balance: source}    | 3 |
          proxy: {name: a}                                                      | 3 |
          """)
  void promises_that_the_route_does_not_make_are_not_judged(String route, int judged, String note)
      throws IOException {
    Scenario scenario = read(route, "kill: leader", ABOUT_READS).orElseThrow();

    assertThat(Applicability.of(scenario, false).notes())
        .allMatch(line -> line.endsWith("so it is left out"))
        .map(line -> line.split("`", -1)[1])
        .containsExactly(note == null ? new String[0] : note.split(" ", -1));
    assertThat(scenario.promises())
        .filteredOn(NotJudged.class::isInstance)
        .hasSize(3 - judged)
        .allMatch(check -> note != null && note.contains(check.promise()));
    assertThat(scenario.workload().readsPerSecond()).isPositive();
  }

  @Test
  void reads_from_the_primary_are_allowed_only_where_they_are_meant() throws IOException {
    String route = "route: {through: a, writes: a, reads: a, reads-include-primary: %s}";
    for (boolean meant : new boolean[] {true, false}) {
      assertThat(read(route.formatted(meant), "kill: leader", ABOUT_READS).orElseThrow().promises())
          .contains(new ReadsMisrouted(0, meant));
    }
  }

  @Test
  void a_scenario_with_no_other_promise_is_refused() throws IOException {
    assertThat(read("route: direct", "kill: leader", "reads-misrouted: {at-most: 0}")).isEmpty();
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .startsWith("s.yaml:6:13: `reads-misrouted` needs a proxy that routes the reads");
  }
}
