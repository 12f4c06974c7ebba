package dev.ordeal.calibration;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
        node.exec("postgres", limit, "bash", "-c", script(), "server-times", FOLDER);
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

  private static String script() {
    try (InputStream text = ServerTimes.class.getResourceAsStream(SCRIPT)) {
      if (text == null) {
        throw new IllegalStateException(SCRIPT + " is not on the class path");
      }
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
