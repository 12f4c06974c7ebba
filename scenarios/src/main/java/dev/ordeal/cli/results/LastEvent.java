package dev.ordeal.cli.results;

import dev.ordeal.evidence.EventCodec;
import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Finds the end of a stored run without reading all of its events. */
final class LastEvent {
  /** Longer than any event that ends a run. */
  private static final int TAIL_BYTES = 64 << 10;

  private LastEvent() {}

  /** The time of the last event since the start of the run; zero if there is none. */
  static Duration time(Path events) {
    if (!Files.isRegularFile(events)) {
      return Duration.ZERO;
    }
    try (var file = new RandomAccessFile(events.toFile(), "r")) {
      byte[] tail = new byte[(int) Math.min(TAIL_BYTES, file.length())];
      file.seek(file.length() - tail.length);
      file.readFully(tail);
      String text = new String(tail, StandardCharsets.UTF_8);
      List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
      return lines.isEmpty()
          ? Duration.ZERO
          : Duration.ofNanos(EventCodec.event(lines.getLast()).atNs());
    } catch (UnreadableEvidence damaged) {
      return Duration.ZERO;
    } catch (IOException error) {
      throw new UncheckedIOException("could not read " + events, error);
    }
  }
}
