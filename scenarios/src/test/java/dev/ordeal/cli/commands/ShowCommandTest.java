package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code show} on runs of every released format, and on those of today. */
class ShowCommandTest {
  @TempDir Path temporary;

  /** A copy of the stored run, without the page that an earlier call may have left. */
  private Path copy(String sample) throws Exception {
    Path from =
        Path.of(Objects.requireNonNull(getClass().getResource("/formats/" + sample)).toURI());
    Path to = temporary.resolve(sample);
    try (var files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copied = to.resolve(from.relativize(file).toString());
        Files.createDirectories(copied.getParent());
        Files.copy(file, copied);
      }
    }
    return to;
  }

  @ParameterizedTest
  @ValueSource(strings = {"judged-run-1", "run-with-verdict-1"})
  void a_run_of_any_release_gets_todays_page(String sample) throws Exception {
    Path folder = copy(sample);
    var called = Called.with("show", folder.toString());
    assertThat(called.error()).isEmpty();
    assertThat(called.exitCode()).isZero();
    assertThat(called.output()).isEqualTo(folder.resolve("page.html") + "\n");
    assertThat(Files.readString(folder.resolve("page.html")))
        .contains("<h1>Broken</h1>", "<p class=\"why\">Clients could not write for 6")
        .contains("Promised: at most 100 ms.</p>")
        .contains("without writes, at most <b>100 ms</b> promised")
        .contains("--agent reference:5/1/2 --world simulated --seed 7");
    assertThat(new RunFolder(folder).changesOfAllFiles()).isEmpty();
  }

  @Test
  void a_certification_whose_evidence_is_elsewhere_has_a_page() throws Exception {
    Path folder = copy("certification-1");
    var called = Called.with("show", folder.toString());
    assertThat(called.error()).isEmpty();
    assertThat(called.output()).isEqualTo(folder.resolve("page.html") + "\n");
    assertThat(Files.readString(folder.resolve("page.html")))
        .contains("<h1>No result yet: writes-out at most 600 ms in ", "at most 600 ms promised")
        .contains("<b class=\"broken\" title=\"seed 8: broken, writes out 0.936 s\"")
        .doesNotContain("<a ");
  }

  @Test
  void what_is_no_run_or_was_changed_is_bad_input() throws Exception {
    var none = Called.with("show", temporary.toString());
    assertThat(none.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(none.error()).startsWith(temporary + ":1:1: not a run folder").hasLineCount(1);
    Path folder = copy("run-with-verdict-1");
    Files.writeString(folder.resolve("events.jsonl"), "");
    var changed = Called.with("show", folder.toString());
    assertThat(changed.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(changed.error()).contains("the file was changed after the run").hasLineCount(1);
    assertThat(folder.resolve("page.html")).doesNotExist();
  }
}
