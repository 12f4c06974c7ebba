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
            List.of(),
            Optional.empty())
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

  private static void assertRefused(String words, String... arguments) {
    Called called = Called.with(arguments);
    assertThat(called.exitCode()).isEqualTo(2);
    assertThat(called.error()).contains(words).hasLineCount(1);
  }

  @Test
  void a_seed_is_not_counted_twice() {
    String first = shard(1, 5);
    String second = shard(2, 4);
    String sum = folder.resolve("sum").toString();
    merged(first, second, "--into", sum);

    assertRefused("seed 2 is also in " + first, "merge", first, first);
    assertRefused("seed 1 is also in " + sum, "merge", sum, second);
  }

  @Test
  void a_sum_replaces_only_what_it_contains() {
    String first = shard(1, 5);
    String sum = folder.resolve("sum").toString();
    merged(first, shard(2, 4), "--into", sum);
    merged(first, shard(2, 6), "--into", sum);

    assertRefused("contains other results", "merge", first, "--into", sum);
  }

  @Test
  void a_shard_continues_only_as_itself() {
    String first = shard(1, 5);

    assertRefused("is shard 1/2", "explore", "--folder", first, "--shard", "2/2");
    assertThat(Called.with("explore", "--folder", first, "--runs", "1").output())
        .contains("3 schedules (seeds 1 to 6)");
  }
}
