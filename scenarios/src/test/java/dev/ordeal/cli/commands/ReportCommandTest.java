package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.cli.Called;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {
  @TempDir Path folder;

  @Test
  void a_folder_without_runs_and_results_is_reported() throws IOException {
    Path empty = Files.createDirectories(folder.resolve("empty"));
    var called =
        Called.with(
            "report",
            empty.toString(),
            "--output",
            folder.toString(),
            "--history",
            folder.resolve("history").toString());
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error().lines())
        .containsExactly(
            empty
                + ":1:1: no runs or Allure results found; specify a run folder, or run `mvn"
                + " verify` first",
            "--output: " + folder + " is a folder; expected a file");
  }

  /** A script stands in for Allure; it writes its arguments as the report. */
  @Test
  void allure_gets_configuration_and_results() throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("allure.sh"), "mkdir \"$5\"; echo \"$@\" > \"$5/index.html\"\n");
    var allure = new AllureTool(List.of("/bin/sh", script.toString()));
    Path page = allure.generate(List.of(folder), folder.resolve("allurerc.json"), folder);
    assertThat(page)
        .hasContent(
            "generate --config %s/allurerc.json --output %s/report %s"
                .formatted(folder, folder, folder));
  }

  @Test
  void a_failure_of_allure_is_told_in_its_words() throws IOException {
    Path script = Files.writeString(folder.resolve("allure.sh"), "echo no memory; exit 7\n");
    var allure = new AllureTool(List.of("/bin/sh", script.toString()));
    assertThatThrownBy(() -> allure.generate(List.of(folder), folder.resolve("rc"), folder))
        .isInstanceOf(IOException.class)
        .hasMessage("Allure failed with exit code 7: no memory");
  }

  @Test
  void users_are_told_that_npm_may_download_allure() {
    assertThat(new AllureTool(List.of("npx", "--yes", AllureTool.PACKAGE)).progress())
        .contains("npm downloads");
    assertThat(new AllureTool(List.of("allure")).progress()).doesNotContain("npm");
  }

  @Test
  void the_attached_page_has_the_verdict_of_the_report_and_not_an_earlier_one() throws IOException {
    Path scenario =
        Path.of(
            System.getProperty("ordeal.home"),
            "scenarios/src/test/resources/formats/judged-run-1/server-crashes.yaml");
    Called.with("run", scenario.toString(), "--world=simulated", "--seed=7", "--runs=" + folder);
    Path run = ReportCommand.runsIn(folder).getFirst();
    Files.writeString(run.resolve("page.html"), "<h1>Held</h1>");
    ReportCommand.write(run, folder.resolve("results"), new ArrayList<>());
    try (var files = Files.list(folder.resolve("results"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".html")).findFirst().orElseThrow())
          .content()
          .contains("<h1>Broken")
          .doesNotContain("<h1>Held");
    }
  }
}
