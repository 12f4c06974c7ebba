package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checks.Runs;
import dev.ordeal.evidence.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignedDrillRecordTest {
  @TempDir private Path folder;

  @Test
  void a_record_is_read_back_unless_its_page_was_changed() throws IOException {
    var run =
        DrillRecord.Entry.of(
            folder, new RunFolder(folder.resolve("run")), Runs.failover().build(), List.of());
    var record = DrillRecord.of("<shop>", true, Map.of("identifier", "7"), List.of(run));
    String page = SignedDrillRecord.page(record, SigningKey.at(folder.resolve("key.pem")));
    assertThat(page).contains("power-off node1: applied", "&lt;shop&gt;", "3.4");
    Path file = Files.writeString(folder.resolve(DrillRecord.FILE), page);
    assertThat(SignedDrillRecord.read(file).orElseThrow().record()).isEqualTo(record);

    Files.writeString(file, page.replace("node1", "node2"));
    assertThatThrownBy(() -> SignedDrillRecord.read(file))
        .hasMessageContaining("changed after it was signed");
  }

  @Test
  void the_first_format_stays_valid() throws Exception {
    var sample =
        Objects.requireNonNull(
            getClass().getResource("/formats/drill-record-1/" + DrillRecord.FILE));
    DrillRecord record = SignedDrillRecord.read(Path.of(sample.toURI())).orElseThrow().record();
    assertThat(record.facts()).isEqualTo(Map.of("identifier", "7"));
    assertThat(record.runs().getFirst().actions())
        .anyMatch(text -> text.contains("power-off node1: applied"));
  }
}
