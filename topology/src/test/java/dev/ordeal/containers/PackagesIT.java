package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.configuration.Home;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the reference agent's Debian package and archive, and runs them on a node without Java and
 * under systemd.
 */
@Tag("container")
@Tag("full")
class PackagesIT {
  private static final Path AGENT = Home.folder().resolve("reference-agent");

  /** Equal outcomes are not enough for these: both agents could be wrong. */
  private static final Map<String, String> REQUIRED =
      Map.of(
          "variable SITE", "east",
          "WAL that was unarchived at the failover", "archived",
          "/primary after the installation", "200",
          "server during an upgrade", "kept running",
          "rows after a reboot of all hosts", "1 2 3 4 5 6 7 8 9",
          "data directory after a stop", "shut down",
          "rows after point-in-time recovery", "1 2 3 4");

  @TempDir static Path folder;

  @BeforeAll
  static void build() throws Exception {
    assertThat(outputOf("build")).contains(".deb", ".tar.gz");
  }

  @Test
  void the_package_installs_joins_a_cluster_and_takes_over() throws Exception {
    assertThat(outputOf("test")).contains("PASS  the node takes over");
  }

  @Test
  void operations_on_a_host_end_as_under_patroni_except_as_documented() throws Exception {
    Map<String, String> patroni = outcomesUnder("patroni");
    Map<String, String> reference = outcomesUnder("ordeal-agent");

    assertThat(reference).containsAllEntriesOf(REQUIRED);
    assertThat(
            Stream.concat(patroni.keySet().stream(), reference.keySet().stream())
                .distinct()
                .map(subject ->
                    List.of(
                        subject,
                        patroni.getOrDefault(subject, "none"),
                        reference.getOrDefault(subject, "none")))
                .filter(row -> !row.get(1).equals(row.get(2))))
        .containsExactlyInAnyOrderElementsOf(documentedDifferences());
  }

  private static Map<String, String> outcomesUnder(String unit) throws Exception {
    return outputOf("operations", unit)
        .lines()
        .map(line -> line.split(": ", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  /** The first three cells of each row. */
  private static List<List<String>> documentedDifferences() throws Exception {
    return Files.readAllLines(Home.folder().resolve("docs/agent/patroni.md")).stream()
        .dropWhile(line -> !line.startsWith("| outcome |"))
        .skip(2)
        .takeWhile(line -> line.startsWith("|"))
        .map(line -> List.of(line.replace("`", "").split(" *\\| *", -1)).subList(1, 4))
        .toList();
  }

  private static String outputOf(String script, String... arguments) throws Exception {
    Path errors = folder.resolve("errors");
    var builder = new ProcessBuilder(AGENT.resolve("packaging/" + script).toString());
    builder.command().addAll(List.of(arguments));
    Process process = builder.redirectError(errors.toFile()).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output + Files.readString(errors)).isZero();
    return output;
  }
}
