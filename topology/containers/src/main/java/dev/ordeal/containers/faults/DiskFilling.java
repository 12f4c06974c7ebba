package dev.ordeal.containers.faults;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.fault.FillDisk;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Fills a node's volume with a ballast file. Another container, which mounts the volume too, writes
 * it, so that the disk of a paused or dead node can be filled.
 */
final class DiskFilling {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** The exit code of {@link #FILL} for a folder on the engine's disk, which must not be filled. */
  private static final int SHARED = 99;

  private static final String FILL =
      "[[ $(stat -f -c %T \"${1%/*}\") == tmpfs ]] || exit \"$2\"; exec dd if=/dev/zero of=\"$1\""
          + " bs=1M";

  /** Allocates without writing. A sync releases the blocks that ext4 had only reserved. */
  private static final String FILL_EXT4 =
      """
      mountpoint -q "${1%/*}" || exit "$2"
      fallocate --length 2T "$1" 2>/dev/null
      sync --file-system "$1"
      dd if=/dev/zero of="$1" bs=4k oflag=append conv=notrunc
      sync "$1"
      """;

  private DiskFilling() {}

  static AppliedFault apply(FaultContext context, FillDisk fault)
      throws IOException, FaultUnavailable {
    String fill = context.machine(fault.node()).disk().isPresent() ? FILL_EXT4 : FILL;
    String ballast = context.volumeFolder().apply(fault.node()) + "/ballast";
    ExecAnswer written =
        context.execOnVolume(
            fault.node(), LIMIT, "bash", "-c", fill, "fill", ballast, Integer.toString(SHARED));
    if (written.exitCode() == SHARED) {
      throw new FaultUnavailable(
          "cannot fill the disk of "
              + fault.node()
              + ": its data is on the container engine's own disk; mount a volume for it");
    }
    // Checked at once, because an agent may free some of its own space soon.
    Optional<String> seen =
        effectIf(
            written.errors().contains("No space left on device"),
            "a write of one more byte failed: No space left on device");
    return InjectedFault.lasting(
        context.world(),
        fault,
        "ballast file",
        () -> seen,
        () -> {
          context.repeatUntilDone(
              LIMIT,
              () -> {
                ExecAnswer answer =
                    context.execOnVolume(
                        fault.node(),
                        LIMIT,
                        "sh",
                        "-c",
                        "rm -f \"$0\" && sync \"${0%/*}\"",
                        ballast);
                if (!answer.ok()) {
                  throw new IOException(answer.describe());
                }
              });
          return "ballast removed";
        });
  }
}
