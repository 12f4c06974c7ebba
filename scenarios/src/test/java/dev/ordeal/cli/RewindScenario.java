package dev.ordeal.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A former primary with commits of its own has to rejoin, and {@code wal_log_hints} is off. */
final class RewindScenario {
  private RewindScenario() {}

  /** The logs of the run. */
  static String run(Path folder, String keys, String... options) throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("scenario.yaml"),
            """
            scenario: a diverged primary rejoins
            environment: { based-on: three-nodes, postgresql: { parameters: { wal_log_hints: off } }, %s }
            workload: { writes: 50/s }
            steps:
              - cut: { between: leader, and: [every-replica, every-dcs-member], by: silence }
              - expect: { leader: another-node }
                within: 40s
              - heal: everything
              - wait: 15s
            settle: 5s
            promises:
              leader-changes: { exactly: 1 }
            """
                .formatted(keys));
    Path runs = folder.resolve("runs");
    List<String> arguments =
        new ArrayList<>(List.of("run", scenario.toString(), "--runs", runs.toString()));
    arguments.addAll(List.of(options));
    var logs = new StringBuilder(Called.with(arguments.toArray(String[]::new)).toString());
    try (Stream<Path> files = Files.walk(runs)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".log")).toList()) {
        logs.append(Files.readString(file));
      }
    }
    return logs.toString();
  }
}
