package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.trials.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** The process of {@link FullDiskIT}, which alone sees the small file system. */
final class FullDiskRounds {
  static final long DISK_BYTES = 32 << 20;
  private static final int POINTS = 20;
  private static final int BLOCK = 4096;

  private FullDiskRounds() {}

  static String[] assess(Path inputs, Path runs) throws IOException {
    Path file =
        Files.writeString(
            inputs.resolve("cluster.yaml"),
            "{ nodes: 3, agent: { ttl: 5s, loop-wait: 1s, retry-timeout: 2s } }");
    return new String[] {
      "assess",
      file.toString(),
      "--world=simulated",
      "--seed=1",
      "--quick",
      "--no-proof",
      "--runs=" + runs
    };
  }

  private static String[] arguments(String command, Path inputs, Path output) throws IOException {
    String scenario =
        Files.writeString(
                inputs.resolve("crash.yaml"),
                """
                scenario: the server crashes
                environment: three-nodes
                workload: { writes: 20/s }
                steps: [kill: { server: leader }, { expect: { writes: flowing }, within: 30s }]
                promises: { writes-out: { at-most: 20s } }
                """)
            .toString();
    return switch (command) {
      case "assess" -> assess(inputs, output);
      case "certify" ->
          new String[] {
            command,
            scenario,
            "--promise=writes-out: { at-most: 20s, in: 50% }",
            "--confidence=80%",
            "--world=simulated",
            "--seed=1",
            "--folder=" + output.resolve("state"),
            "--key=" + output.resolve("key.pem")
          };
      case "explore" ->
          new String[] {
            command, "--runs=1", "--generator=1", "--environment=three-nodes", "--folder=" + output
          };
      case "trials" ->
          new String[] {
            command, scenario, "--count=2", "--world=simulated", "--seed=1", "--runs=" + output
          };
      default ->
          new String[] {command, scenario, "--world=simulated", "--seed=1", "--runs=" + output};
    };
  }

  /**
   * @param given the command, a folder for its inputs, and the empty file system
   */
  public static void main(String[] given) throws IOException {
    Path disk = Path.of(given[2]);
    Path output = disk.resolve("output");
    String[] arguments = arguments(given[0], Path.of(given[1]), output);
    int usual = Called.with(arguments).exitCode();
    assertThat(usual).isIn(0, 1);
    long blocks = (DISK_BYTES - Files.getFileStore(disk).getUsableSpace()) / BLOCK;
    var random = new SplittableRandom(1);
    for (int point = 0; point < POINTS; point++) {
      Folders.remove(output);
      // Half of the points are early, where the small files are written.
      long room = random.nextLong(point % 2 == 0 ? blocks : Math.min(blocks, 12)) * BLOCK;
      Path ballast = Files.write(disk.resolve("ballast"), new byte[(int) (DISK_BYTES - room)]);

      Called full = Called.with(arguments);
      Files.delete(ballast);
      Called again = Called.with(arguments);

      assertThat(full.exitCode()).as("%d bytes: %s", room, full).isEqualTo(4);
      assertThat(full.error())
          .as("%d bytes", room)
          .contains("the disk is full", "No space left on device")
          .hasLineCount(1);
      assertThat(again.exitCode()).as("after %d bytes: %s", room, again).isEqualTo(usual);
    }
  }
}
