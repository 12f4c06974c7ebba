package dev.ordeal.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunFolderTest {
  private static final Evidence RUN =
      new EvidenceBuilder().leader(1, "node1").appends("node1", 10, 100, 5, 1).ended(200).build();

  @TempDir Path folder;

  private RunFolder write(Path path) {
    try (var writer =
        RunWriter.open(path, RUN.run(), "scenario: made by hand\n", RealWorld.of(7))) {
      RUN.events().forEach(writer::record);
      return writer.folder();
    }
  }

  @Test
  void a_run_can_be_read_back() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    assertThat(written.read().run()).isEqualTo(RUN.run());
    assertThat(written.read().events()).isEqualTo(RUN.events());
    assertThat(written.path().resolve("made-by-hand.yaml")).hasContent("scenario: made by hand");
  }

  @Test
  void the_same_events_give_the_same_bytes() throws IOException {
    assertThat(Files.readAllBytes(write(folder.resolve("a")).events()))
        .isEqualTo(Files.readAllBytes(write(folder.resolve("b")).events()));
  }

  @Test
  void every_event_is_on_disk_when_record_returns() throws IOException {
    try (var writer = RunWriter.open(folder, RUN.run(), "", RealWorld.of(7))) {
      writer.record(RUN.events().getFirst());
      assertThat(writer.folder().read().events()).containsExactly(RUN.events().getFirst());
    }
  }

  @Test
  void an_incomplete_last_line_is_ignored_and_the_run_counts_as_aborted() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    Files.writeString(
        written.events(), "{\"v\":1,\"event\":\"Note\",\"at", StandardOpenOption.APPEND);
    Evidence read = written.read();
    assertThat(read.events()).startsWith(RUN.events().toArray(Event[]::new));
    assertThat(read.events().getLast())
        .isInstanceOfSatisfying(
            Event.RunEnded.class, ended -> assertThat(ended.completed()).isFalse());
  }

  @Test
  void an_invalid_line_is_reported_with_its_position() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    Files.writeString(written.events(), "nonsense\n", StandardOpenOption.APPEND);
    assertThatThrownBy(written::read)
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageContaining("events.jsonl:" + (RUN.events().size() + 1) + ":");
  }

  @Test
  void a_damaged_description_is_reported_with_its_position() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    String text = Files.readString(written.description());
    Files.writeString(written.description(), text.replace("\"seed\" : 7", "\"seed\" : seven"));
    assertThatThrownBy(written::read)
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageStartingWith(written.description() + ":10:")
        .hasMessageContaining("the file is damaged")
        .hasMessageNotContaining("\n");
    Files.writeString(written.description(), text.replace("\"seed\" : 7", "\"seed\" : \"x\""));
    assertThatThrownBy(written::read)
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageStartingWith(written.description() + ":10:");
    Files.writeString(written.description(), text.replace("\"schema\" : 1", "\"schema\" : 2"));
    assertThatThrownBy(written::read)
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageContaining("version 2");
  }

  @Test
  void files_changed_after_the_run_are_reported() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    assertThat(written.changes()).isEmpty();
    String events = Files.readString(written.events());
    Files.writeString(written.events(), events.replace("\n", "\r\n"));
    assertThat(written.changes()).as("line ends say nothing").isEmpty();
    assertThat(written.read().events()).isEqualTo(RUN.events());
    Files.writeString(written.events(), events.replace("INDEFINITE", "OK").replace("node1", "n"));
    assertThat(written.changes())
        .singleElement(InstanceOfAssertFactories.STRING)
        .startsWith(written.events() + ":1:1: the file was changed after the run");
    Files.delete(written.events());
    assertThat(written.changes())
        .containsExactly(written.events() + ":1:1: the file was deleted after the run");
  }

  @Test
  void the_checksums_have_the_format_of_sha256sum() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    assertThat(Files.readAllLines(written.path().resolve("SHA256SUMS")))
        .contains(
            "f1f7ebfbe75c9bcd49ebfda46749218842aed8a94a1e6fa5518b0a5f4064938d  made-by-hand.yaml")
        .allMatch(line -> line.matches("[0-9a-f]{64}  \\S+"))
        .hasSize(3);
  }

  @Test
  void a_file_about_the_finished_run_gets_a_checksum_too() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    Optional<String> before = written.sha256();
    written.add("verdict.json", "{}");
    assertThat(Files.readAllLines(written.path().resolve("SHA256SUMS"))).hasSize(4);
    assertThat(written.sha256()).isPresent().isNotEqualTo(before);
    assertThat(written.changesOfAllFiles()).isEmpty();
    Files.writeString(written.path().resolve("verdict.json"), "{ }");
    assertThat(written.changesOfAllFiles())
        .isEqualTo(written.changes())
        .singleElement(InstanceOfAssertFactories.STRING)
        .startsWith(
            written.path().resolve("verdict.json") + ":1:1: the file was changed after the run");
  }

  @Test
  void checksums_of_files_elsewhere_are_ignored() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    Files.writeString(folder.resolve("elsewhere"), "text");
    Files.writeString(written.path().resolve("SHA256SUMS"), "0".repeat(64) + "  ../elsewhere\n");
    assertThat(written.changesOfAllFiles()).isEmpty();
  }

  @Test
  void a_run_without_checksums_counts_as_unchanged() throws IOException {
    RunFolder written = write(folder.resolve("a"));
    Files.delete(written.path().resolve("SHA256SUMS"));
    Files.writeString(written.events(), "");
    assertThat(written.changes()).isEmpty();
  }

  @Test
  void a_folder_that_has_a_run_is_refused() {
    write(folder.resolve("a"));
    assertThatThrownBy(() -> write(folder.resolve("a"))).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void a_folder_without_a_run_is_reported() {
    assertThatThrownBy(() -> new RunFolder(folder).read())
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageContaining("no run.json");
  }
}
