package dev.ordeal.fulltier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.fulltier.JobResults.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierResultsTest {
  private static final String REFERENCE = "crash.yaml";
  private static final String PATRONI = "crash.yaml under patroni";
  private static final List<String> JOBS = List.of(REFERENCE, PATRONI);

  @TempDir private Path home;
  private JobResults first;

  @BeforeEach
  void passAtTheFirstCommit() throws Exception {
    first = commit("git init -q; mkdir docs reference-agent; echo 1 >reference-agent/Agent.java");
    JOBS.forEach(job -> write(first, job, Status.PASSED));
  }

  @Test
  void only_unaffected_jobs_keep_their_results() throws Exception {
    JobResults second = commit("echo 2 >reference-agent/Agent.java");

    assertThat(kept(second, 1)).containsExactly(PATRONI);

    write(second, REFERENCE, Status.PASSED);
    MergedShards merged = MergedShards.of(new ShardPlan(List.of(JOBS)), List.of(1), second);
    assertThat(merged.exitCode()).isZero();
    assertThat(merged.markdown()).contains("2 of 2 jobs", "Kept from earlier commits: 1.");
  }

  @Test
  void a_moved_file_has_changed_at_its_old_place() throws Exception {
    assertThat(kept(commit("mv reference-agent/Agent.java docs"), 1)).containsExactly(PATRONI);
  }

  @Test
  void an_older_pass_does_not_hide_a_failure() throws Exception {
    write(commit("echo 1 >docs/a.md"), PATRONI, Status.FAILED);

    assertThat(kept(commit("echo 2 >docs/a.md"), 1)).containsExactly(REFERENCE);
  }

  @Test
  void nothing_is_kept_beside_a_failure_outside_the_jobs() throws Exception {
    write(first, ShardRun.remainder(3), Status.FAILED);

    assertThat(kept(commit("echo 1 >docs/a.md"), 1)).isEmpty();
  }

  @Test
  void nothing_is_kept_of_another_seed_or_of_an_unknown_commit() throws Exception {
    write(new JobResults(home.resolve("target/0123456789ab-11")), PATRONI, Status.PASSED);

    assertThat(kept(commit("echo 1 >docs/a.md"), 11)).isEmpty();
  }

  private List<String> kept(JobResults results, long seed) throws Exception {
    new EarlierResults(home, results, seed).keep(JOBS);
    var kept = new ArrayList<String>();
    for (String job : JOBS) {
      results.read(job).ifPresent(_ -> kept.add(job));
    }
    return kept;
  }

  private static void write(JobResults results, String job, Status status) {
    results.write(job, new JobResults.Entry(status, 30, ""));
  }

  private JobResults commit(String change) throws Exception {
    String script =
        change
            + "; git add docs reference-agent; git -c user.name=test -c user.email=test@invalid"
            + " -c commit.gpgsign=false commit -qm change; git rev-parse HEAD";
    Process shell = new ProcessBuilder("sh", "-ec", script).directory(home.toFile()).start();
    String commit = new String(shell.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(shell.waitFor()).isZero();
    return new JobResults(home.resolve("target/" + commit + "-1"));
  }
}
