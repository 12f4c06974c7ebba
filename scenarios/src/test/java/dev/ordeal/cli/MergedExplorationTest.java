package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.explore.ExplorationState;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergedExplorationTest {
  @TempDir Path folder;

  private String shard(int number, long next) {
    Path shard = folder.resolve("shard-" + number);
    new ExplorationState(
            List.of("three-nodes"),
            Optional.empty(),
            Optional.empty(),
            1,
            next,
            number + "/2",
            2,
            2,
            0,
            0,
            1,
            new TreeSet<>(),
            new TreeMap<>(),
            List.of())
        .write(shard);
    return shard.toString();
  }

  private static String merged(String... folders) {
    var out = new StringWriter();
    var commandLine = Ordeal.commandLine().setOut(new PrintWriter(out));
    List<String> arguments = new ArrayList<>(List.of("merge"));
    arguments.addAll(List.of(folders));
    assertThat(commandLine.execute(arguments.toArray(String[]::new))).isZero();
    return out.toString();
  }

  @Test
  void the_sum_of_shards_names_no_last_seed() {
    String first = shard(1, 5);
    assertThat(merged(first)).contains("2 schedules (seeds 1 to 4)");
    assertThat(merged(first, shard(2, 4))).contains("4 schedules (seeds from 1)");
  }
}
