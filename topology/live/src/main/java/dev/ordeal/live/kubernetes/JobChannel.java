package dev.ordeal.live.kubernetes;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EventCodec;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.world.DurationText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;

/**
 * One end of the stream between Ordeal and its Job: a line of JSON for each message or event.
 * Sending never waits, so that a slow connection delays no sensor.
 */
final class JobChannel implements AutoCloseable {
  private static final Duration HEARTBEAT = Duration.ofSeconds(5);
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(60);
  private static final String MESSAGE = "{\"message\":";

  private final BlockingQueue<String> outgoing = new LinkedBlockingQueue<>();

  /** An empty element is the end. */
  private final BlockingQueue<Optional<String>> incoming = new LinkedBlockingQueue<>();

  private final Thread reader;
  private final Thread writer;

  JobChannel(InputStream input, OutputStream output) {
    reader = Thread.ofPlatform().daemon().name("job input").start(() -> read(input));
    writer = Thread.ofPlatform().daemon().name("job output").start(() -> write(output));
  }

  private void read(InputStream input) {
    try (var lines = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8))) {
      lines.lines().forEach(line -> incoming.add(Optional.of(line)));
    } catch (IOException | UncheckedIOException lost) {
      // The receiver finds that the last message is missing.
    } finally {
      incoming.add(Optional.empty());
    }
  }

  private void write(OutputStream output) {
    try {
      while (true) {
        List<String> lines = new ArrayList<>();
        lines.add(
            Objects.requireNonNullElseGet(
                outgoing.poll(HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS),
                () -> line(new JobMessage.Alive())));
        outgoing.drainTo(lines);
        output.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        output.flush();
      }
    } catch (IOException | InterruptedException | UncheckedIOException ended) {
      // The other side finds that nothing arrives.
    }
  }

  private static String line(JobMessage message) {
    return StoredJson.LINES.writerFor(JobMessage.class).writeValueAsString(message);
  }

  void send(JobMessage message) {
    outgoing.add(line(message));
  }

  void send(Event event) {
    outgoing.add(EventCodec.line(event));
  }

  /**
   * The next message, after passing the events before it to {@code events}.
   *
   * @throws IOException if the other side is gone or silent, or sends something else
   */
  JobMessage receive(Consumer<Event> events) throws IOException {
    try {
      while (true) {
        Optional<String> line = incoming.poll(LONGEST_SILENCE.toMillis(), TimeUnit.MILLISECONDS);
        if (line == null) {
          throw new IOException("it was silent for " + DurationText.of(LONGEST_SILENCE));
        }
        if (line.isEmpty()) {
          incoming.add(line);
          throw new IOException("the connection has ended");
        }
        if (line.get().startsWith(MESSAGE)) {
          return StoredJson.LINES.readValue(line.get(), JobMessage.class);
        }
        events.accept(EventCodec.event(line.get()));
      }
    } catch (JacksonException | UnreadableEvidence e) {
      throw new IOException("it has sent a line that this version cannot read", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Waits until the other side has closed the stream, at most for {@code limit}. */
  void awaitEnd(Duration limit) throws InterruptedException {
    reader.join(limit);
  }

  @Override
  public void close() {
    writer.interrupt();
  }
}
