package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A loss that no promise forbids changes no exit code, and no output hides it. */
class UnpromisedLossTest {

  private static final String SCENARIO = "library/primary-isolated-with-its-clients.yaml";
  private static final String LOSS =
      "\\d+ acknowledged writes were lost \\(no promise forbids it\\)";
  private static final String BUT = "held, but \\d+ acknowledged writes were lost";

  @TempDir Path folder;

  private String call(String... arguments) {
    Called called =
        Called.with(
            Stream.concat(
                    Stream.of(arguments),
                    Stream.of(
                        "--world",
                        "simulated",
                        "--seed",
                        "1",
                        "--runs",
                        folder.resolve("runs").toString()))
                .toArray(String[]::new));
    assertThat(called.exitCode()).as(called.error()).isZero();
    return called.output();
  }

  private Path first(String parent, String ending) throws IOException {
    try (var files = Files.list(folder.resolve(parent))) {
      return files.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
    }
  }

  @Test
  void one_run() throws IOException {
    Path xml = folder.resolve("junit.xml");
    String output = call("run", SCENARIO, "--junit-xml", xml.toString());
    Path run = first("runs", "");
    for (String text : List.of(output, Called.with("judge", run.toString()).output())) {
      assertThat(text)
          .containsPattern(LOSS)
          .containsSubsequence(
              "writes out   ",
              "lost writes  ",
              "split brain  none",
              "not tested   real servers",
              "| promise",
              "Every promise held, but 340 acknowledged writes were lost");
    }
    assertThat(run.resolve("page.html"))
        .content()
        .containsPattern(LOSS)
        .contains("<header class=\"inconclusive\">");
    assertThat(xml).content().containsPattern("<skipped message=\"" + LOSS);
    assertThat(Called.with("judge", run.toString(), "--json").output())
        .containsPattern(LOSS + "\",\"value\":[1-9]");
    ReportCommand.write(run, folder.resolve("allure"), new ArrayList<>());
    JsonNode result = JsonMapper.shared().readTree(first("allure", "-result.json"));
    assertThat(result.path("status").asString()).isEqualTo("skipped");
    assertThat(result.path("name").asString()).matches(BUT + ".*");
    assertThat(result.path("description").asString())
        .startsWith("time without writes: ")
        .containsPattern(LOSS);
  }

  @Test
  void several_scenarios() throws IOException {
    assertThat(call("run", SCENARIO, "library/switchover-under-load.yaml"))
        .containsPattern(LOSS)
        .containsSubsequence("| lost writes", "not tested", "| promise")
        .containsPattern("2 " + BUT + ".*\\R$");
    Path trials = first("runs", "");
    assertThat(trials.resolve("page.html"))
        .content()
        .containsPattern(BUT)
        .contains(
            "<header class=\"inconclusive\">", "<a class=\"inconclusive\"", "<a class=\"held\"");
    assertThat(trials.resolve("results.json")).content().containsPattern(LOSS);
    assertThat(Called.with("judge", trials.toString()).output())
        .contains("| lost writes")
        .containsPattern("1 " + BUT);
  }

  @Test
  void a_loss_that_cannot_be_seen_is_not_denied_even_in_an_older_run() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("blackout.yaml"),
            """
            scenario: all nodes lose power with fsync off
            environment:
              based-on: three-nodes-synchronous
              agent: { ttl: 15s, retry-timeout: 6s }
              postgresql: { parameters: { fsync: "off", full_page_writes: "off" } }
            workload: { writes: 20/s }
            steps:
              - power-off: every-node
              - after: 1s
                start: [node1, node2, node3]
            promises:
              leader-changes: { at-most: 9 }
            allow: lost-writes
            """);
    String line = "lost writes  not observed: .*fsync";
    assertThat(call("run", file.toString())).containsPattern(line);
    Path run = first("runs", "");
    Path events = run.resolve("events.jsonl");
    Files.write(
        events,
        Files.readAllLines(events).stream().filter(each -> !each.contains("fsync")).toList());
    Files.delete(run.resolve("SHA256SUMS"));
    Files.delete(run.resolve("verdict.json"));
    assertThat(Called.with("judge", run.toString()).output()).containsPattern(line);
  }
}
