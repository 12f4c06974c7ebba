package dev.ordeal.cli.options;

import dev.ordeal.trials.FolderName;
import dev.ordeal.world.RealWorld;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that sets where run folders are created. */
public final class RunsOption {
  @Option(
      names = "--runs",
      paramLabel = "FOLDER",
      description = "Folder for the evidence (default: ${DEFAULT-VALUE}).")
  private Path runs = Path.of("runs");

  public Path path() {
    return runs;
  }

  /** Adds an error if the folder is not writable. */
  public void check(List<String> errors) {
    OutputFolder.problem("--runs", runs).ifPresent(errors::add);
  }

  /**
   * Creates a subfolder, named by the current time, {@code purpose} and {@code seed}. It is removed
   * at the end if it stayed empty.
   */
  public Path newFolder(String purpose, long seed) {
    Path folder =
        FolderName.create(
            runs.resolve(FolderName.of(RealWorld.of(seed).wallClock(), purpose + "-" + seed)));
    folder.toFile().deleteOnExit();
    return folder;
  }
}
