package dev.ordeal.cli;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs the commands whose start should be fast, while the launcher records the JVM's startup cache.
 * The arguments are Ordeal's folder, and one for the runs.
 */
final class Rehearsal {
  private Rehearsal() {}

  public static void main(String[] arguments) {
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
    Ordeal.main(
        new String[] {
          "run", scenarios + "/library/server-crashes.yaml", "--world=simulated", runs
        });
  }
}
