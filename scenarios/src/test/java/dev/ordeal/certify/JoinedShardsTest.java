package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two shards with one trial each, made from the stored sample of a certification. */
class JoinedShardsTest {
  private static final String PLAN = "certification.json";
  private static final String TRIALS = "trials.jsonl";

  @TempDir Path folder;
  private Path first;
  private Path second;

  @BeforeEach
  void writeShards() throws IOException, URISyntaxException {
    first = shard(1);
    second = shard(2);
  }

  private Path shard(int number) throws IOException, URISyntaxException {
    Path sample =
        Path.of(Objects.requireNonNull(getClass().getResource("/formats/certification-1")).toURI());
    Path shard = Files.createDirectory(folder.resolve("shard-" + number));
    Files.writeString(
        shard.resolve(PLAN),
        Files.readString(sample.resolve(PLAN))
            .replace("\"number\" : 1", "\"number\" : " + number)
            .replace("\"of\" : 1", "\"of\" : 2"));
    String trial = Files.readAllLines(sample.resolve(TRIALS)).getFirst();
    Files.writeString(
        shard.resolve(TRIALS),
        trial
                .replace("\"seed\":7", "\"seed\":" + (6 + number))
                .replace(
                    "\"versions\":{",
                    "\"versions\":{\"image ordeal/etcd:local\":\"sha256:"
                        + number
                        + "\",\"image inputs of docker/setup\":\"one\",\"image"
                        + " shop/db:17\":\"sha256:aa\",")
            + "\n");
    return shard;
  }

  @Test
  void shards_of_one_certification_are_joined() {
    CertificationState.Content joined = JoinedShards.of(List.of(second, first)).content();
    assertThat(joined.plan().shard()).isEqualTo(Shard.ALL);
    assertThat(joined.plan())
        .usingRecursiveComparison()
        .ignoringFields("shard")
        .isEqualTo(CertificationState.read(first).plan());
    assertThat(joined.trials())
        .extracting(trial -> trial.trial().seed())
        .containsExactlyInAnyOrder(7L, 8L);
  }

  @ParameterizedTest
  @CsvSource({
    "trials.jsonl, '\"seed\":8', '\"seed\":7', 'the trial of server-crashes, seed 7 is also in '",
    "trials.jsonl, '\"agent\":\"', '\"agent\":\"other ', this shard ran with agent other reference"
        + " agent",
    "trials.jsonl, '\"one\"', '\"two\"', 'this shard ran with image inputs of docker/setup two'",
    "trials.jsonl, sha256:aa, sha256:bb, 'this shard ran with image shop/db:17 sha256:bb, not"
        + " sha256:aa'",
    "certification.json, '\"firstSeed\" : 7', '\"firstSeed\" : 70', cannot merge this shard with ",
    "certification.json, '\"ordeal\" : \"', '\"ordeal\" : \"1', cannot merge this shard with ",
    "certification.json, '\"sha256\" : \"', '\"sha256\" : \"0', cannot merge this shard with "
  })
  void shards_that_do_not_belong_together_are_refused(
      String name, String from, String to, String message) throws IOException {
    Path file = second.resolve(name);
    String text = Files.readString(file);
    assertThat(text).contains(from);
    Files.writeString(file, text.replace(from, to));
    assertThatThrownBy(() -> JoinedShards.of(List.of(first, second)))
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageStartingWith(second + ":1:1: " + message);
  }

  @Test
  void the_trials_of_a_shard_stay_in_a_row_for_the_test_of_independence() throws IOException {
    ranAt(first, 7, "09:56:00", "09:58:00");
    ranAt(second, 8, "09:55:00", "09:57:00");
    assertThat(JoinedShards.of(List.of(first, second)).content().trials())
        .extracting(trial -> trial.trial().seed())
        .containsExactly(8L, 10L, 7L, 9L);
  }

  private static void ranAt(Path shard, int seed, String... times) throws IOException {
    String trial = Files.readString(shard.resolve(TRIALS));
    var lines = new StringBuilder();
    for (int i = 0; i < times.length; i++) {
      lines.append(
          trial
              .replace("\"seed\":" + seed, "\"seed\":" + (seed + 2 * i))
              .replace("09:55:39", times[i]));
    }
    Files.writeString(shard.resolve(TRIALS), lines);
  }

  /** Lost writes and split brain in such an attempt count for its trial. */
  @Test
  void the_evidence_of_an_attempt_that_was_cut_off_is_merged_too() throws IOException {
    String attempt = "evidence/server-crashes-reference-5-1-2-simulated-7-cut-off";
    Files.writeString(Files.createDirectories(first.resolve(attempt)).resolve("run.json"), "{}");
    JoinedShards.of(List.of(first)).write(folder.resolve("all"));
    assertThat(folder.resolve("all").resolve(attempt).resolve("run.json")).hasContent("{}");
  }
}
