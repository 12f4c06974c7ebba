package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A later release signs a finished certification again, even if it has reworded its library. */
class CertificationPlanTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path SCENARIO = HOME.resolve("scenarios/library/agent-freezes.yaml");

  private static CertificationPlan plan(String ordeal, FileKind kind, Path file, String text) {
    return new CertificationPlan(
        ordeal,
        "title",
        Instant.EPOCH,
        Duration.ofDays(1),
        "simulated",
        "reference",
        1,
        29,
        0.95,
        7,
        List.of(),
        List.of(),
        List.of(TestedFile.of(kind, file.toString(), text)),
        Shard.ALL,
        Optional.empty(),
        Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 | The agent hangs | The agent is stuck | true",
        "1 | Without a watchdog | With no watchdog | true",
        "2 | The agent hangs | The agent is stuck | false",
        "1 | three-nodes | five-stores | false",
        "1 | steps: | steps: [ | false",
      })
  void only_the_descriptions_of_a_library_scenario_may_differ_between_releases(
      String release, String from, String to, boolean isAccepted) throws IOException {
    String text = Files.readString(SCENARIO);
    assertThat(text).contains(from);
    var before = plan(release, FileKind.SCENARIO, SCENARIO, text.replace(from, to));

    assertThat(
            plan("2", FileKind.SCENARIO, SCENARIO, text).differenceBesideOrdeal(before).isEmpty())
        .isEqualTo(isAccepted);
  }

  @Test
  void the_comments_of_a_shipped_environment_may_differ_between_releases() throws IOException {
    Path file = Path.of("five-stores.yaml");
    String text = Files.readString(HOME.resolve("topology/environments").resolve(file));
    var now = plan("2", FileKind.ENVIRONMENT, file, text);

    assertThat(now.differenceBesideOrdeal(plan("1", FileKind.ENVIRONMENT, file, "# Old.\n" + text)))
        .isEmpty();
    assertThat(
            now.differenceBesideOrdeal(
                plan("1", FileKind.ENVIRONMENT, file, text.replace('5', '7'))))
        .isPresent();
  }

  @ParameterizedTest
  @CsvSource({"SCENARIO, steps: []", "ENVIRONMENT, nodes: 3"})
  void a_file_of_the_user_must_not_differ_at_all(FileKind kind, String text) {
    Path file = Path.of("three-nodes.yaml");

    assertThat(
            plan("2", kind, file, text)
                .differenceBesideOrdeal(plan("1", kind, file, "# Old.\n" + text)))
        .contains("three-nodes.yaml has changed since it was started");
  }
}
