package dev.ordeal.live.existing;

import dev.ordeal.world.DurationText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A shell that reads scripts from its input, on this machine or through ssh, and can stay open. */
final class Shell implements AutoCloseable {
  /** Higher ones mean a signal, or that ssh has lost its connection. */
  private static final int LAST_OWN_STATUS = 128;

  private static final String DONE = "ordeal: done";

  private final Process process;
  private final BlockingQueue<End> ends = new LinkedBlockingQueue<>();
  private volatile String lastLine = "";

  private enum End {
    OF_SCRIPT,
    OF_SHELL
  }

  /** A script failed. Its output may have secrets, so it is not part of the message. */
  static final class Failed extends IOException {
    private static final long serialVersionUID = 1L;

    final String lastLine;

    /** Whether it was cut short, and may still take effect. */
    final boolean isUnfinished;

    private Failed(String message, String lastLine, boolean isUnfinished) {
      super(message);
      this.lastLine = lastLine;
      this.isUnfinished = isUnfinished;
    }
  }

  Shell(ProcessBuilder builder) throws IOException {
    process = builder.redirectErrorStream(true).start();
    var reading = CompletableFuture.runAsync(this::read, Thread.ofPlatform().daemon()::start);
    // The last lines follow the exit, and a background process may keep the output open.
    var _ =
        process
            .onExit()
            .thenCompose(_ -> reading.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS))
            .whenComplete((_, _) -> ends.add(End.OF_SHELL));
  }

  private void read() {
    try (var output = process.inputReader(StandardCharsets.UTF_8)) {
      output
          .lines()
          .filter(line -> !line.isBlank())
          .forEach(line -> {
            if (line.equals(DONE)) {
              ends.add(End.OF_SCRIPT);
            } else {
              lastLine = line;
            }
          });
    } catch (IOException | UncheckedIOException killed) {
      // The lines so far have been read.
    }
  }

  /** Runs {@code script} in a subshell, which begins only when all of it has arrived. */
  void run(String script, Duration limit) throws IOException {
    String input = "set -e; (\n%s\n) </dev/null; printf '\\n%%s\\n' '%s'\n".formatted(script, DONE);
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
          } catch (IOException ended) {
            // Its exit status tells why.
          }
        });
    try {
      End end = ends.poll(limit.toNanos(), TimeUnit.NANOSECONDS);
      if (end == null) {
        throw failed("its command did not end within " + DurationText.of(limit), true);
      }
      if (end == End.OF_SHELL) {
        ends.add(end);
        int status = process.exitValue();
        throw failed("its command ended with status " + status, status > LAST_OWN_STATUS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed("interrupted", true);
    }
  }

  private Failed failed(String reason, boolean isUnfinished) {
    Stream.concat(Stream.of(process.toHandle()), process.descendants())
        .toList()
        .forEach(ProcessHandle::destroyForcibly);
    return new Failed(reason, lastLine, isUnfinished);
  }

  /** What a script has left running in the background goes on. */
  @Override
  public void close() {
    process.destroy();
  }
}
