package dev.ordeal.fulltier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell script stands in for Maven. */
class ShardRunTest {
  private static final ShardPlan PLAN =
      new ShardPlan(List.of(List.of("OneIT", "TwoIT", "crash.yaml"), List.of(ShardPlan.BUILD)));

  private static final String PRELUDE =
      """
      echo "$*" >arguments
      mkdir -p reported
      report() { printf '%s\\n60\\n%s' "$2" "$3" >new && mv new "reported/$1.txt"; }
      """;

  private static final String ALL_PASS =
      "report OneIT PASSED; report TwoIT PASSED; report crash.yaml PASSED";

  @TempDir private Path folder;

  @Test
  void the_tier_passes_only_when_every_shard_has() throws Exception {
    run(1, ALL_PASS);
    assertThat(merged(1).exitCode()).isZero();
    assertThat(merged(1, 2).exitCode()).isEqualTo(3);
    run(2, "true");
    assertThat(merged(1, 2).exitCode()).isZero();
    assertThat(merged(1, 2).markdown()).startsWith("Passed: 4 of 4 jobs");
  }

  @Test
  void an_interrupted_shard_continues_without_the_failure_that_the_interruption_caused()
      throws Exception {
    assertThatIOException()
        .isThrownBy(() ->
            run(
                1,
                "report OneIT PASSED; timeout 60 sh -c 'until [ -e OneIT.txt ]; do sleep 0.05;"
                    + " done'; exit 130"));
    Files.writeString(folder.resolve("reported/TwoIT.txt"), "FAILED\n1\nthe container is gone");

    run(1, "report crash.yaml PASSED");

    assertThat(folder.resolve("arguments"))
        .content()
        .contains("-Dit.test=TwoIT,LibraryIT ", "-Dordeal.library=^(crash.yaml)$ ");
    assertThat(merged(1).markdown()).startsWith("Incomplete: 2 of 3 jobs");
  }

  @Test
  void a_failure_is_not_retried() throws Exception {
    run(1, "report OneIT FAILED 'lost 3 writes'; exit 1");
    run(1, ALL_PASS);
    assertThat(merged(1).exitCode()).isOne();
    assertThat(merged(1).markdown()).contains("2 of 3 jobs", "`OneIT`", "    lost 3 writes");
  }

  @Test
  void a_failure_outside_all_jobs_fails_the_shard() throws Exception {
    run(1, ALL_PASS + "; exit 1");
    run(2, "exit 1");
    assertThat(merged(1).exitCode()).isOne();
    assertThat(merged(2).exitCode()).isOne();
  }

  @Test
  void a_skipped_job_has_not_passed() throws Exception {
    run(1, "report OneIT SKIPPED 'no spin'; report TwoIT PASSED; report crash.yaml PASSED");
    assertThat(merged(1).exitCode()).isEqualTo(3);
  }

  @Test
  void a_hang_remains_a_failure_after_the_shard_was_continued() throws Exception {
    run(1, "exec sleep 60", Duration.ZERO);
    run(1, ALL_PASS);
    assertThat(merged(1).exitCode()).isOne();
    assertThat(merged(1).markdown()).contains("waited for [OneIT, TwoIT, crash.yaml]");
  }

  private void run(int shard, String script) throws Exception {
    run(shard, script, Duration.ofMinutes(5));
  }

  private void run(int shard, String script, Duration jobLimit) throws Exception {
    var maven = new ProcessBuilder("sh", "-c", PRELUDE + script, "mvn").directory(folder.toFile());
    new ShardRun(new JobResults(folder), 1, maven, jobLimit)
        .run(shard, PLAN.shards().get(shard - 1));
  }

  private MergedShards merged(Integer... shards) throws IOException {
    return MergedShards.of(PLAN, List.of(shards), new JobResults(folder));
  }
}
