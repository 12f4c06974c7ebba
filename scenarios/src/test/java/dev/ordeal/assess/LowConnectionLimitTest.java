package dev.ordeal.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.ClusterFacts;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.checks.Outcome;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LowConnectionLimitTest {
  @ParameterizedTest
  @CsvSource({"197, true", "12, false", ", false"})
  void it_needs_a_proxy_that_was_seen_to_stay_full(
      @Nullable Long left, boolean explains, @TempDir Path folder) throws IOException {
    PlantedWeakness.write(
        folder, "defaults\n", "global\n maxconn 200\nfrontend metrics\n maxconn 10\ndefaults\n");
    var problems = new Problems();
    List<UserFile> files =
        Stream.of("patroni.yml", "haproxy.cfg")
            .map(name -> UserFile.read(folder.resolve(name), problems).orElseThrow())
            .toList();
    Subject subject =
        Subject.ofConfiguration(files, ClusterFacts.UNKNOWN, folder, problems).orElseThrow();
    var result =
        new FailureResult(
            StandardFailure.POWER_LOSS,
            "run",
            Outcome.FAIL,
            List.of(Harm.NO_WRITES),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.ofNullable(left),
            Timings.of(subject.plan()),
            List.of(),
            List.of(),
            Optional.empty());
    assertThat(
            new Review(
                    new Situation(
                        subject,
                        new RecoveryObjective(Optional.empty(), Optional.empty()),
                        List.of(result)),
                    StandardFailure.POWER_LOSS::equals)
                .weaknesses())
        .filteredOn(each -> !each.findings().isEmpty())
        .extracting(Weakness::rule)
        .containsExactly(explains ? "low-connection-limit" : Weakness.UNEXPLAINED);
  }
}
