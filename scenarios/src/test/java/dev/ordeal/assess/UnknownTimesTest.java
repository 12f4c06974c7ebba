package dev.ordeal.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.input.ClusterFacts;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The times of a Compose project are known only from a run. */
class UnknownTimesTest {
  @Test
  void advice_before_the_first_run_has_no_value_that_rests_on_the_times() {
    var problems = new Problems();
    Path file =
        Path.of(
            System.getProperty("ordeal.home"),
            "scenarios/src/test/resources/adopt/mounted-files/environment.yaml");
    EnvironmentPlan plan = Drafts.read(file, problems).orElseThrow();
    UserFile node = UserFile.read(file.resolveSibling("patroni/db-a.yml"), problems).orElseThrow();
    var subject =
        new Subject(
            file,
            plan,
            List.of(node),
            List.of(),
            List.of(),
            Set.of(),
            ClusterFacts.UNKNOWN,
            List.of());
    var objective = new RecoveryObjective(Optional.of(60.0), Optional.empty());

    List<Weakness> found =
        new Review(new Situation(subject, objective, List.of()), _ -> true).weaknesses();

    assertThat(found)
        .filteredOn(each -> each.rule().matches("long-.*-timeout"))
        .hasSize(2)
        .allSatisfy(each -> {
          assertThat(each.settings()).isEmpty();
          assertThat(each.advice().orElseThrow().change()).contains("unknown");
        });
  }
}
