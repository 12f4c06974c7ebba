package dev.ordeal.cli.commands;

import dev.ordeal.trials.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary folder that only this user can read. It is also removed if a signal ends the process.
 */
final class ScratchFolder implements AutoCloseable {
  private final Path path;

  ScratchFolder() throws IOException {
    path = Files.createTempDirectory("ordeal-");
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  Path path() {
    return path;
  }

  @Override
  public synchronized void close() {
    Folders.remove(path);
  }
}
