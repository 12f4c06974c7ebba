package dev.ordeal.agent.postgres.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/**
 * Reads a program's output in bounded memory: passes on each line and keeps the end. Bytes that are
 * not UTF-8 become replacement characters.
 */
final class ChildOutput {
  private static final int LONGEST_LINE = 8192;

  private final InputStream stream;
  private final int keptBytes;
  private final Consumer<String> onLine;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final ByteArrayOutputStream end = new ByteArrayOutputStream();

  ChildOutput(InputStream stream, int keptBytes, Consumer<String> onLine) {
    this.stream = stream;
    this.keptBytes = keptBytes;
    this.onLine = onLine;
  }

  /** Reads what has arrived, without waiting; returns whether there was anything. */
  boolean read() throws IOException {
    byte[] bytes = stream.readNBytes(stream.available());
    for (byte each : bytes) {
      // Progress meters end their lines with a carriage return.
      boolean endsLine = each == '\n' || each == '\r';
      if (!endsLine) {
        line.write(each);
      }
      if (endsLine || line.size() == LONGEST_LINE) {
        endLine();
      }
    }
    end.writeBytes(bytes);
    if (end.size() > 2 * keptBytes) {
      byte[] all = end.toByteArray();
      end.reset();
      end.write(all, all.length - keptBytes, keptBytes);
    }
    return bytes.length > 0;
  }

  /** Reads the rest after the program has ended, and returns the end of its output. */
  String finish() throws IOException {
    read();
    endLine();
    return end.toString(UTF_8).strip();
  }

  private void endLine() {
    if (line.size() > 0) {
      onLine.accept(line.toString(UTF_8));
      line.reset();
    }
  }
}
