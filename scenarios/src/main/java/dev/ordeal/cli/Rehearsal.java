package dev.ordeal.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Runs the commands whose start should be fast, while the launcher records the JVM's startup cache.
 * The arguments are Ordeal's folder, and one for the runs.
 */
final class Rehearsal {
  private Rehearsal() {}

  /**
   * A run in containers cannot be rehearsed without an engine, but its classes can be loaded. Each
   * line of their list has a package and its classes; see scenarios/benchmarks/container-classes.
   */
  private static void loadContainerClasses() throws IOException {
    try (var list = Rehearsal.class.getResourceAsStream("container-classes.txt")) {
      for (String line :
          new String(Objects.requireNonNull(list).readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .toList()) {
        List<String> words = List.of(line.split(" "));
        words.stream().skip(1).forEach(name -> load(words.getFirst() + "." + name));
      }
    }
  }

  private static void load(String name) {
    try {
      Class.forName(name, /* initialize= */ false, Rehearsal.class.getClassLoader());
    } catch (ClassNotFoundException | LinkageError gone) {
      // The list is older than this release of the class's library or of the JDK.
    }
  }

  public static void main(String[] arguments) throws IOException {
    FixedTimeZone.install();
    Path scenarios = Path.of(arguments[0], "scenarios");
    String runs = "--runs=" + arguments[1];
    Path tutorial = scenarios.resolve("tutorial");
    // Ordeal's image lacks the tutorial. Its cluster misses this objective, and so gets a patch.
    if (Files.isDirectory(tutorial)) {
      Ordeal.call(
          System.out,
          System.err,
          "assess",
          "--plan",
          tutorial + "/patroni.yml",
          tutorial + "/haproxy.cfg",
          "--rto=25s",
          "--rpo=0",
          runs);
    }
    loadContainerClasses();
    Ordeal.main(
        new String[] {
          "run", scenarios + "/library/server-crashes.yaml", "--world=simulated", runs
        });
  }
}
