package dev.ordeal.containers.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.world.DurationText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A shell in a container, opened when needed and kept. Starting a command through the engine takes
 * a quarter of a second of CPU time, which the nodes would lack just when a fault begins.
 */
public final class KeptShell implements AutoCloseable {
  /** Answers each line with one line: the exit code and the output. */
  private static final String LOOP =
      """
      while IFS= read -r line; do
        output=$(eval "$line" 2>&1 </dev/null)
        echo "$? ${output//$'\\n'/ }"
      done
      """;

  private final BiConsumer<InputStream, ResultCallback<Frame>> connect;
  private volatile @Nullable Attachment attachment;

  KeptShell(DockerClient client, Supplier<String> container, String user) {
    this((input, output) -> {
      String exec =
          client
              .execCreateCmd(container.get())
              .withUser(user)
              .withAttachStdin(true)
              .withAttachStdout(true)
              .withCmd("bash", "-c", LOOP)
              .exec()
              .getId();
      client.execStartCmd(exec).withStdIn(input).exec(output);
    });
  }

  /** For another program that answers as the shell does. */
  KeptShell(BiConsumer<InputStream, ResultCallback<Frame>> connect) {
    this.connect = connect;
  }

  /**
   * Runs one line of Bash.
   *
   * @throws IOException if its result is unknown; the next call opens a new shell
   */
  public synchronized ExecAnswer run(String line, Duration limit) throws IOException {
    try {
      String[] answer = attached().ask(line, limit).split(" ", 2);
      if (answer.length < 2 || !answer[0].matches("\\d{1,3}")) {
        throw new IOException("could not run a shell: " + String.join(" ", answer));
      }
      return new ExecAnswer(Long.parseLong(answer[0]), answer[1], "");
    } catch (IOException | RuntimeException e) {
      close();
      throw new IOException(e.getMessage(), e);
    }
  }

  /** The same for a command whose arguments may contain any text. */
  public ExecAnswer run(Duration limit, String... command) throws IOException {
    return run(Stream.of(command).map(KeptShell::quoted).collect(Collectors.joining(" ")), limit);
  }

  private static String quoted(String word) {
    return "$'" + word.replace("\\", "\\\\").replace("'", "\\'").replace("\n", "\\n") + "'";
  }

  private Attachment attached() {
    Attachment kept = attachment;
    // Between commands, the only message is the end of the output.
    if (kept != null && kept.lines.isEmpty()) {
      return kept;
    }
    close();
    var opened = new Attachment();
    attachment = opened;
    connect.accept(opened.input(), opened);
    return opened;
  }

  @Override
  public void close() {
    Attachment kept = attachment;
    attachment = null;
    if (kept != null) {
      kept.close();
    }
  }

  private static final class Attachment extends ResultCallback.Adapter<Frame> {
    /** Empty at the end of the input. */
    private final BlockingQueue<Optional<String>> commands = new LinkedBlockingQueue<>();

    private final StringBuilder received = new StringBuilder();

    /** Empty at the end of the output. */
    private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

    InputStream input() {
      return new InputStream() {
        private ByteArrayInputStream rest = new ByteArrayInputStream(new byte[0]);

        @Override
        public int read() {
          return filled().read();
        }

        @Override
        public int read(byte[] into, int offset, int length) {
          return filled().read(into, offset, length);
        }

        private ByteArrayInputStream filled() {
          if (rest.available() == 0) {
            rest = new ByteArrayInputStream(nextCommand().orElse("").getBytes(UTF_8));
          }
          return rest;
        }
      };
    }

    private Optional<String> nextCommand() {
      try {
        return commands.take();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    }

    String ask(String line, Duration limit) throws IOException {
      commands.add(Optional.of(line + "\n"));
      try {
        return Optional.ofNullable(lines.poll(limit.toNanos(), TimeUnit.NANOSECONDS))
            .orElseThrow(
                () -> new IOException("the shell did not answer within " + DurationText.of(limit)))
            .orElseThrow(
                () -> new IOException("the shell has ended; check that its container runs"));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    }

    @Override
    public void onNext(Frame frame) {
      received.append(new String(frame.getPayload(), UTF_8));
      int end = received.indexOf("\n");
      if (end >= 0) {
        lines.add(Optional.of(received.substring(0, end)));
        received.setLength(0);
      }
    }

    /** Also called when the output ends or fails. */
    @Override
    public void close() {
      lines.add(Optional.empty());
      commands.add(Optional.empty());
      try {
        super.close();
      } catch (IOException e) {
        // The connection is gone already.
      }
    }
  }
}
