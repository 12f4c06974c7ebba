package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.cycle.Cancellation;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.process.PostgresTool.Result;
import dev.ordeal.agent.processes.ProcessStatus;
import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of a program that the agent waits for; see {@link PostgresTool#work}. */
public final class ChildProgram {
  private static final Logger LOG = LoggerFactory.getLogger(ChildProgram.class);

  /** Real processes run in real time, whatever the caller's world. */
  private static final World WORLD = RealWorld.of(0);

  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration POLL_DURING_OUTPUT = Duration.ofMillis(1);
  private static final Duration MEASURE = Duration.ofSeconds(1);
  private static final Duration EXIT_AFTER_SIGNAL = Duration.ofSeconds(5);
  private static final Duration LAST_OUTPUT = Duration.ofMillis(500);
  private static final int ANSWER_BYTES = 1 << 20;
  private static final int TAIL_BYTES = 1 << 14;

  private final List<String> command;
  private final String name;
  private final ProcessBuilder builder;
  private boolean parsed;
  private Supplier<String> input = () -> "";
  private Consumer<String> onLine = _ -> {};
  private Consumer<Process> onStart = _ -> {};
  private Optional<Duration> totalLimit = Optional.empty();

  /** Long, since a user's program may wait for work on another host. */
  private Duration idleLimit = Duration.ofHours(12);

  ChildProgram(List<String> command, Map<String, String> variables) {
    this.command = List.copyOf(command);
    this.name = command.getFirst().substring(command.getFirst().lastIndexOf('/') + 1);
    this.builder = PostgresTool.builder(command).redirectErrorStream(true);
    builder.environment().putAll(variables);
  }

  /** For a program of PostgreSQL whose output is parsed: it is in English, and read completely. */
  public ChildProgram untranslated() {
    ChildEnvironment.untranslated(builder.environment());
    parsed = true;
    return this;
  }

  /** A few lines for its standard input. */
  public ChildProgram input(String text) {
    return input(() -> text);
  }

  /** The same, but asked for when the program has started. Its limits count from the answer. */
  ChildProgram input(Supplier<String> text) {
    input = text;
    return this;
  }

  /** Receives each line of output; the result has only the last ones. */
  public ChildProgram onLine(Consumer<String> listener) {
    onLine = listener;
    return this;
  }

  /** How long the program and its descendants may go without output, I/O and CPU time. */
  public ChildProgram idleLimit(Duration limit) {
    idleLimit = limit;
    return this;
  }

  /** For a program that delays something with a deadline. */
  ChildProgram totalLimit(Duration limit) {
    totalLimit = Optional.of(limit);
    return this;
  }

  /** Receives the process, so that another task can kill it. */
  ChildProgram onStart(Consumer<Process> listener) {
    onStart = listener;
    return this;
  }

  /** Throws {@link PortFailure.Unavailable} if the program is canceled or exceeds a limit. */
  public Result run() {
    Cancellation cancellation = Cancellation.current();
    Consumer<String> logged = onLine.andThen(line -> LOG.info("{}: {}", name, line));
    Result result = cancellation.runProgram(() -> execute(cancellation, TAIL_BYTES, logged));
    if (!result.ok()) {
      LOG.warn("{} exited with code {}", name, result.code());
    }
    return result;
  }

  /** As {@link #run}, but throws {@link PortFailure.Refused} if the program fails. */
  public String runOrFail() {
    return PostgresTool.requireSuccess(command, run());
  }

  /** Returns the output instead of logging it, and also runs in a canceled job. */
  Result query() {
    return untranslated().execute(new Cancellation(), ANSWER_BYTES, onLine);
  }

  private Result execute(Cancellation cancellation, int keptBytes, Consumer<String> lines) {
    List<Process> pipeline = start();
    Process process = pipeline.getFirst();
    Process relay = pipeline.getLast();
    var output = new ChildOutput(relay.getInputStream(), keptBytes, lines);
    try {
      onStart.accept(process);
      writeInput(process);
      await(process, output, cancellation);
      Moment end = WORLD.monotonic().plus(LAST_OUTPUT);
      while (relay.isAlive() && WORLD.monotonic().isBefore(end)) {
        poll(relay, output);
      }
      return new Result(process.exitValue(), output.finish());
    } catch (IOException e) {
      throw new PortFailure.Unavailable(
          "could not read the output of " + name + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PortFailure.Unavailable(name + " was interrupted", e);
    } finally {
      if (process.isAlive()) {
        PostgresTool.kill(process);
      }
      if (!parsed) {
        WORLD.group(name).spawn("log remaining output", () -> logRemaining(relay, output));
      }
    }
  }

  /**
   * Java closes a child's pipe when the child exits, so SIGPIPE would end whatever a script has
   * left in the background. {@code cat} keeps the pipe open for as long as it has a writer.
   */
  private List<Process> start() {
    try {
      return parsed
          ? List.of(builder.start())
          : ProcessBuilder.startPipeline(List.of(builder, new ProcessBuilder("/bin/cat")));
    } catch (IOException e) {
      throw new PortFailure.Refused(
          "could not run " + command.getFirst() + ": " + e.getMessage(), e);
    }
  }

  private void writeInput(Process process) {
    try (OutputStream standardInput = process.getOutputStream()) {
      standardInput.write(input.get().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // The process ended without reading its input; its exit code says why.
    }
  }

  private void await(Process process, ChildOutput output, Cancellation cancellation)
      throws IOException, InterruptedException {
    Moment began = WORLD.monotonic();
    Moment progressed = began;
    Moment measured = began;
    Optional<Long> activity = Optional.empty();
    while (process.isAlive()) {
      if (cancellation.isRequested()) {
        terminate(process, output);
        // Its last lines may tell the caller how far it got.
        output.finish();
        throw new PortFailure.Unavailable(name + " was canceled");
      }
      Moment now = WORLD.monotonic();
      if (totalLimit.filter(limit -> now.isAfter(began.plus(limit))).isPresent()) {
        throw new PortFailure.Unavailable(
            name + " timed out after " + now.since(began).toSeconds() + " s");
      }
      if (now.isAfter(measured.plus(Collections.min(List.of(idleLimit.dividedBy(10), MEASURE))))) {
        Optional<Long> before = activity;
        activity = ServerActivity.LOCAL.ofAll(PostgresTool.withDescendants(process.toHandle()));
        measured = now;
        if (activity.isEmpty() || !activity.equals(before)) {
          cancellation.progressed();
        }
        if (!activity.equals(before)) {
          progressed = now;
        } else if (now.isAfter(progressed.plus(idleLimit))) {
          throw new PortFailure.Unavailable(
              "%s timed out after %d s without progress; check the disk and the network"
                  .formatted(name, idleLimit.toSeconds()));
        }
      }
      if (poll(process, output)) {
        progressed = WORLD.monotonic();
        cancellation.progressed();
      }
    }
  }

  /** Returns whether there was output. */
  private static boolean poll(Process process, ChildOutput output)
      throws IOException, InterruptedException {
    boolean any = output.read();
    process.waitFor(any ? POLL_DURING_OUTPUT : POLL);
    return any;
  }

  /** SIGTERM first, so that a backup tool can release its locks and end its remote processes. */
  private void terminate(Process process, ChildOutput output) throws IOException {
    List<ProcessHandle> all = PostgresTool.withDescendants(process.toHandle());
    all.forEach(ProcessHandle::destroy);
    if (awaitExit(all, output)) {
      return;
    }
    List<ProcessHandle> left =
        all.stream()
            .filter(ProcessHandle::isAlive)
            .flatMap(each -> PostgresTool.withDescendants(each).stream())
            .toList();
    left.forEach(ProcessHandle::destroyForcibly);
    if (!awaitExit(left, output)) {
      LOG.warn("could not end all processes of {}; check those with the IDs {}", name, left);
    }
  }

  private static boolean awaitExit(List<ProcessHandle> all, ChildOutput output) throws IOException {
    Moment end = WORLD.monotonic().plus(EXIT_AFTER_SIGNAL);
    while (all.stream().anyMatch(each -> ProcessStatus.of(each.pid()).isPresent())) {
      if (WORLD.monotonic().isAfter(end)) {
        return false;
      }
      WORLD.sleep(output.read() ? POLL_DURING_OUTPUT : POLL);
    }
    return true;
  }

  private void logRemaining(Process relay, ChildOutput output) {
    try {
      while (relay.isAlive()) {
        WORLD.sleep(output.read() ? POLL_DURING_OUTPUT : POLL);
      }
      output.finish();
    } catch (IOException e) {
      LOG.warn("could not read the output of {}: {}", name, e.getMessage());
    }
  }
}
