package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.SyncState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordFileTest {
  private static final ClusterRecord SAMPLE = sample(List.of(5, 3), true);

  private static ClusterRecord sample(List<Integer> claims, boolean historySeen) {
    return new ClusterRecord(
        Optional.of("71"),
        2,
        5,
        claims,
        historySeen,
        Optional.of(new ClusterRecord.Leader("node2", 40)),
        7,
        SyncState.of("node2", Set.of("node1", "node3"), 1, 44),
        new TreeMap<>(
            Map.of(
                "node1",
                new ClusterRecord.Address(
                    "http://node1:8008/patroni", "postgres://node1:5432/postgres"))));
  }

  @TempDir Path folder;

  /** The sample must never change: nodes have such files. */
  @Test
  void format_1_is_read() {
    Path data = Path.of("src/test/resources/formats/cluster-record-1/data");
    assertThat(RecordFile.beside(data, "main").read()).contains(sample(List.of(), false));
  }

  @Test
  void a_record_is_read_back_only_in_its_own_cluster() {
    Path data = folder.resolve("data");
    assertThat(RecordFile.beside(data, "main").read()).isEmpty();
    RecordFile.beside(data, "main").write(SAMPLE);
    assertThat(RecordFile.beside(data, "main").read()).contains(SAMPLE);
    assertThat(RecordFile.beside(data, "staging").read()).isEmpty();
  }

  @Test
  void a_damaged_file_is_no_record() throws IOException {
    RecordFile file = RecordFile.beside(folder.resolve("data"), "main");
    Files.writeString(file.file(), "{\"scope\": \"main\", \"lea");
    assertThat(file.read()).isEmpty();
  }
}
