package dev.ordeal.agent.watchdog;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The driver {@code testing}: writes to a file or named pipe what a device would receive, in
 * Patroni's format. The file stays open while armed: a close without {@code V} means a crash.
 */
final class TestingDevice implements Device {
  private final OutputStream file;

  private TestingDevice(OutputStream file) {
    this.file = file;
  }

  static Device open(Path path) throws IOException {
    if (!Files.exists(path)) {
      throw new NoSuchFileException(path.toString());
    }
    // Not a channel, which an interrupt of the writing task would close.
    return new TestingDevice(new FileOutputStream(path.toFile(), true));
  }

  @Override
  public Duration setTimeout(Duration timeout) throws IOException {
    write("Ctimeout=" + timeout.toSeconds() + "\n");
    return timeout;
  }

  @Override
  public void feed() throws IOException {
    write("1");
  }

  @Override
  public void disarm() throws IOException {
    try (file) {
      write("V");
    }
  }

  private void write(String text) throws IOException {
    file.write(text.getBytes(StandardCharsets.US_ASCII));
  }
}
