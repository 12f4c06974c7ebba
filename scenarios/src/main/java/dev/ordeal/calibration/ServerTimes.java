package dev.ordeal.calibration;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.world.TextFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** How long PostgreSQL and its tools take on a node, measured by a script that runs there. */
final class ServerTimes {
  private static final String SCRIPT = "server-times.sh";
  private static final String FOLDER = "/var/lib/postgresql/times";

  private ServerTimes() {}

  /**
   * All durations, in microseconds by name.
   *
   * @throws EnvironmentFailed when the script fails
   */
  static SortedMap<String, List<Long>> on(MemberContainer node, Duration limit) {
    ExecAnswer answer =
        node.exec(
            "postgres",
            limit,
            "bash",
            "-c",
            TextFiles.resource(ServerTimes.class, SCRIPT),
            "server-times",
            FOLDER);
    if (!answer.ok()) {
      throw new EnvironmentFailed(
          "could not measure the server times on " + node.name() + ": " + answer.describe());
    }
    SortedMap<String, List<Long>> times = new TreeMap<>();
    answer
        .output()
        .lines()
        .map(line -> line.split(" ", -1))
        .forEach(fields ->
            times
                .computeIfAbsent(fields[0], name -> new ArrayList<>())
                .add(Long.parseLong(fields[1])));
    return times;
  }
}
