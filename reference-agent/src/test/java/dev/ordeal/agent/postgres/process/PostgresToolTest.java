package dev.ordeal.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.Cancellation;
import dev.ordeal.agent.processes.ProcessStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class PostgresToolTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @TempDir Path folder;

  private List<String> shell(String script) {
    return List.of("sh", "-c", "cd \"$0\"; " + script, folder.toString());
  }

  @Test
  void only_the_end_of_a_long_output_is_kept() {
    String output =
        PostgresTool.runOrFail(shell("head -c 9000000 /dev/zero; echo end"), Map.of(), LIMIT);
    assertThat(output.length()).isLessThan(3_000_000);
    assertThat(output).endsWith("end");
  }

  @Test
  void output_need_not_be_utf8() {
    assertThat(PostgresTool.runOrFail(shell("printf 'f\\374r'"), Map.of(), LIMIT)).matches("f.r");
  }

  @Test
  void parsed_output_is_not_translated() {
    Map<String, String> german = Map.of("LANGUAGE", "de", "LC_ALL", "de_DE.UTF-8");
    assertThat(PostgresTool.runOrFail(shell("echo $LANGUAGE $LC_ALL"), german, LIMIT))
        .isEqualTo("C");
  }

  @Test
  void a_silent_program_outlives_its_limit_while_a_descendant_works() {
    List<String> copy = shell("timeout 2 cat /dev/zero >/dev/null; echo copied");
    assertThat(PostgresTool.runOrFail(copy, Map.of(), Duration.ofSeconds(1))).isEqualTo("copied");
  }

  @Test
  void a_program_without_progress_times_out() {
    assertThatThrownBy(() -> PostgresTool.run(shell("sleep 100"), Map.of(), Duration.ofMillis(100)))
        .hasMessageContaining("timed out");
  }

  @Test
  void a_canceled_job_ends_its_program_with_descendants_and_runs_only_queries() {
    var job = new Cancellation();
    List<Long> children = new ArrayList<>();
    ChildProgram restore =
        PostgresTool.work(shell("sh -c 'echo $$; exec sleep 100' & wait; touch next"), Map.of())
            .onLine(line -> {
              children.add(Long.valueOf(line));
              job.request();
            });
    job.applyTo(() -> {
      assertThatThrownBy(restore::run).hasMessage("sh was canceled");
      assertThatThrownBy(PostgresTool.work(shell("touch next"), Map.of())::run)
          .hasMessageContaining("canceled");
      assertThat(PostgresTool.runOrFail(shell("echo answer"), Map.of(), LIMIT)).isEqualTo("answer");
    });
    assertThat(ProcessStatus.of(children.getFirst())).isEmpty();
    assertThat(folder.resolve("next")).doesNotExist();
  }

  @Test
  void a_background_process_of_a_script_is_not_awaited_and_can_still_write() throws Exception {
    var lines = new LinkedBlockingQueue<String>();
    PostgresTool.work(
            shell("touch hold; (while [ -e hold ]; do sleep 0.05; done; echo later) &"), Map.of())
        .onLine(lines::add)
        .runOrFail();
    Files.delete(folder.resolve("hold"));
    assertThat(lines.take()).isEqualTo("later");
  }

  @Test
  void children_get_the_environment_of_the_user() {
    var variables = new TreeMap<>(Map.of("LANG", "de_DE.UTF-8", "PATRONI_NAME", "a"));
    variables.putAll(Map.of("MALLOC_ARENA_MAX", "1", "ORDEAL_USER_MALLOC_ARENA_MAX", ""));
    ChildEnvironment.ofUser(variables);
    assertThat(variables).isEqualTo(Map.of("LANG", "de_DE.UTF-8"));
  }

  @Test
  void the_server_gets_its_own_arenas_and_utf8_without_a_locale() {
    var variables = new TreeMap<>(Map.of("MALLOC_ARENA_MAX", "1", "PG_MALLOC_ARENA_MAX", "4"));
    ChildEnvironment.ofUser(variables);
    ChildEnvironment.ofServer(variables);
    assertThat(variables).isEqualTo(Map.of("MALLOC_ARENA_MAX", "4", "LC_CTYPE", "C.UTF-8"));
  }
}
