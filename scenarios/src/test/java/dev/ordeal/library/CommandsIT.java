package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Application;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.junit.ScenarioTests;
import dev.ordeal.trials.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands and applications that misbehave, in containers. */
@Tag("container")
@Tag("full")
class CommandsIT {
  @TempDir Path folder;

  private Trial.Result run(String rest, UnaryOperator<ScenarioTests> change) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("case.yaml"),
            "scenario: a case\n"
                + "environment: { based-on: three-nodes, nodes: 2, store: { members: 1 } }\n"
                + rest);
    List<Trial.Result> results = new ArrayList<>();
    try (var tests = new ScenarioTests(folder.resolve("runs"), 1, results::add)) {
      change.apply(tests).run(file);
    }
    return results.getFirst();
  }

  @Test
  void commands_are_bounded_stopped_and_undone() throws IOException {
    Trial.Result result =
        run(
            """
            workload: { writes: 50/s }
            steps:
              - remember: { old: leader }
              - exec: { on: $old, run: test $old = $(hostname) }
              - exec: { on: $old, run: touch /tmp/mark, undo: rm /tmp/mark }
              - exec: { on: $old, run: sleep 777 | cat, fault: on }
                background: on
              - sql: { on: $old, run: select pg_sleep(777) }
                background: on
              - heal: everything
              - exec: { on: $old, run: 'ls /tmp/mark || grep -lsxz "77[7]" /proc/[0-9]*/cmdline | grep .', status: 1 }
              - sql: { on: $old, run: select count(*) from pg_stat_activity where wait_event = 'PgSleep', result: "0" }
                within: 5s
              - sql: { on: $old, run: select 1 / 0, status: 1 }
              - exec: { on: $old, run: "yes", limit: 1s }
            promises:
              leader-changes: { exactly: 0 }
            expected: { any: { breaks: story, because: The last command never ends. } }
            """,
            tests -> tests);

    Event.CommandEnded flood = result.evidence().of(Event.CommandEnded.class).toList().getLast();
    assertThat(flood.command()).isEqualTo("yes");
    assertThat(flood.output())
        .startsWith("it did not end within 1 s")
        .endsWith("(truncated)")
        .hasSizeLessThan(17_000);
  }

  @Test
  void a_missing_image_of_an_update_is_refused() {
    String rest =
        """
        workload: { writes: 50/s }
        steps:
          - rolling-update: { image: "ordeal/missing:1" }
        promises:
          leaders-at-once: { at-most: 1 }
        """;

    assertThatThrownBy(() -> run(rest, tests -> tests))
        .isInstanceOf(UnsupportedProject.class)
        .hasMessageStartingWith("could not find the image 'ordeal/missing:1'");
  }

  @Test
  void code_that_throws_and_blocks_is_recorded_and_the_run_ends() throws IOException {
    Application application =
        number -> {
          if (number % 2 == 0) {
            throw new IllegalStateException("x".repeat(1_000_000));
          }
          new CountDownLatch(1).await();
        };
    Trial.Result result =
        run(
            """
            workload: { application: { rate: 100/s, limit: 500ms } }
            settle: 10s
            steps:
              - reset: { between: leader, and: every-replica }
            promises:
              service-restored: { within: 2s }
            expected: { any: { inconclusive: service-restored, because: No call succeeds. } }
            """,
            tests -> tests.with(_ -> application));

    assertThat(
            result
                .evidence()
                .of(Event.ApplicationCall.class)
                .map(call -> call.error().orElseThrow())
                .distinct())
        .contains("hung", "all 200 threads are busy")
        .anyMatch(error -> error.startsWith("java.lang.IllegalStateException: xxx"))
        .allMatch(error -> error.length() <= 200);
    Awaitility.await()
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("application-")));
  }

  @Test
  void a_store_that_lost_all_its_data_is_founded_again() throws IOException {
    Trial.Result result =
        run(
            """
            workload: { writes: 20/s }
            steps: [{ wipe: every-dcs-member, for: 1s }]
            promises:
              leaders-at-once: { at-most: 2 }
            """,
            tests -> tests);

    assertThat(result.evidence().of(Event.FaultMarked.class).map(Event.FaultMarked::mark))
        .contains(FaultMark.HEALED)
        .doesNotContain(FaultMark.FAILED);
  }

  @Test
  void retries_a_missing_undo_and_an_application_that_stores_nothing_are_reported()
      throws IOException {
    Trial.Result result =
        run(
            """
            workload:
              writes: 50/s
              application:
                rate: 30/s
                image: ordeal/postgres:local
                command: [python3, -m, http.server, "8080", -d, /mnt]
                port: 8080
                request: { method: GET, path: "/?${NUMBER}" }
                read-back: select 1 where false
            steps:
              - exec: { on: leader, run: "true", fault: on }
              - exec: { on: leader, run: "false" }
                within: 3s
            promises:
              leader-changes: { exactly: 0 }
            expected: { any: { breaks: story, because: The last command always fails. } }
            """,
            tests -> tests);
    assertThat(result.judgement().verdicts().getFirst().words())
        .containsPattern("\\d+ attempts in .* failed; the last: .*status 1 and no output");
    assertThat(result.folder().resolve("page.html"))
        .content()
        .contains("ended without undo", "writes of the application were lost");
    assertThat(result.folder().resolve("logs").toFile().list())
        .filteredOn(name -> name.contains("application"))
        .containsExactly("application.log");
  }
}
