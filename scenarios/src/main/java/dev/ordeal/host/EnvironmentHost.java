package dev.ordeal.host;

import dev.ordeal.containers.SpareEnvironment;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.host.control.ControlReply;
import dev.ordeal.host.control.ControlRequest;
import dev.ordeal.host.control.ControlServer;
import dev.ordeal.language.Step;
import dev.ordeal.terminal.EventText;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an environment running until its end is requested. Meanwhile it handles the requests of
 * control clients one at a time, and prints events both to the client and to the terminal.
 */
public final class EnvironmentHost implements ControlServer.Handler, Recorder {
  private static final long LAST_STEP_LIMIT_SECONDS = 10;

  private final World world;
  private final Moment start;
  private final PrintWriter out;
  private final Optional<SpareEnvironment> spare;
  private final Function<String, List<String>> remainingResources;
  private final ExecutorService spareExecutor =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("spare").factory());
  private final ReentrantLock stepLock = new ReentrantLock();
  private final CountDownLatch endRequested = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final AtomicInteger steps = new AtomicInteger();
  private volatile @Nullable HostedEnvironment current;
  private volatile String endMessage =
      "the environment did not start; see the output of `ordeal up`";
  private volatile boolean fullyRemoved = true;
  private volatile Consumer<Event> listener = _ -> {};

  /**
   * @param spare the spare environment; empty if none is kept
   * @param remainingResources returns what the container engine still has of an environment, by its
   *     name
   */
  public EnvironmentHost(
      World world,
      PrintWriter out,
      Optional<SpareEnvironment> spare,
      Function<String, List<String>> remainingResources) {
    this.world = world;
    this.out = out;
    this.spare = spare;
    this.remainingResources = remainingResources;
    this.start = world.monotonic();
  }

  @Override
  public void record(Event event) {
    EventText.of(event).ifPresent(text -> print(EventText.withTime(event.atNs(), text)));
    listener.accept(event);
  }

  @Override
  public long nowNs() {
    return world.monotonic().since(start).toNanos();
  }

  private void print(String line) {
    synchronized (out) {
      out.println(line);
      out.flush();
    }
  }

  /**
   * Keeps the running {@code environment} until its end is requested, then heals and ends it. Call
   * it once.
   *
   * @param introduction lines about the environment and how to end it
   */
  public void hold(Environment environment, List<String> introduction) {
    var hosted = new HostedEnvironment(world, environment, this);
    current = hosted;
    introduction.forEach(this::print);
    hosted.watchLeaderKey();
    spare.ifPresent(_ -> spareExecutor.execute(this::prepareSpare));
    try {
      endRequested.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    end();
  }

  /** Requests the end of the environment after its current step. Thread-safe and idempotent. */
  public void requestEnd() {
    endRequested.countDown();
    HostedEnvironment hosted = current;
    if (hosted != null) {
      hosted.session().interrupt("the environment is shutting down");
    }
  }

  /** Whether the end was requested, so that starting the environment is pointless. */
  public boolean isEndRequested() {
    return endRequested.getCount() == 0;
  }

  /** Releases the clients that wait for the end. Idempotent. */
  public void markEnded() {
    ended.countDown();
  }

  /** Removes the environment and the spare without healing. */
  public void remove() {
    HostedEnvironment hosted = current;
    if (hosted != null) {
      hosted.close();
    }
    spare.ifPresent(SpareEnvironment::close);
  }

  private void end() {
    HostedEnvironment ending = current;
    if (ending == null) {
      return;
    }
    boolean locked = awaitLastStep();
    try {
      Moment from = world.monotonic();
      String healed = healed(ending);
      String name = ending.environment().access().name();
      ending.close();
      spareExecutor.shutdown();
      spareExecutor.awaitTermination(1, TimeUnit.MINUTES);
      spare.ifPresent(SpareEnvironment::close);
      List<String> left = remainingResources.apply(name);
      fullyRemoved = left.isEmpty();
      endMessage =
          "%s%s ended in %s; %s"
              .formatted(
                  healed,
                  name,
                  DurationText.seconds(world.monotonic().since(from)),
                  left.isEmpty() ? "all removed" : "could not remove: " + String.join(", ", left));
      print(endMessage);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      if (locked) {
        stepLock.unlock();
      }
      markEnded();
    }
  }

  private boolean awaitLastStep() {
    try {
      return stepLock.tryLock(LAST_STEP_LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static String healed(HostedEnvironment ending) {
    try {
      int healed = ending.session().healAll();
      return healed == 0 ? "" : "faults healed: " + healed + "; ";
    } catch (RuntimeException failure) {
      return "could not heal faults: " + oneLine(failure) + "; ";
    }
  }

  private void prepareSpare() {
    Moment from = world.monotonic();
    try {
      spare.orElseThrow().prepare();
      print(
          EventText.withTime(
              nowNs(),
              "  spare environment ready after "
                  + DurationText.seconds(world.monotonic().since(from))));
    } catch (RuntimeException failure) {
      print(
          EventText.withTime(
              nowNs(), "  could not start the spare environment: " + oneLine(failure)));
    }
  }

  @Override
  public int answer(ControlRequest request, Consumer<ControlReply> replies) {
    var sender = new ReplySender(replies);
    if (request.kind() == ControlRequest.Kind.END) {
      return endAndAnswer(sender);
    }
    stepLock.lock();
    try {
      HostedEnvironment hosted = current;
      if (hosted == null || isEndRequested()) {
        return sender.refuse(
            hosted == null
                ? "the environment is still starting; try again when it is up"
                : "the environment is shutting down");
      }
      return switch (request.kind()) {
        case STEP -> step(hosted, request.text(), sender);
        case HEAL -> heal(hosted, sender);
        case LIST -> list(hosted, sender);
        case TAKE_SPARE -> takeSpare(hosted, sender);
        case END -> throw new IllegalStateException("END is handled above");
      };
    } finally {
      stepLock.unlock();
    }
  }

  private int endAndAnswer(ReplySender sender) {
    requestEnd();
    try {
      ended.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    sender.line(endMessage);
    return (fullyRemoved ? ExitCode.HELD : ExitCode.COULD_NOT_RUN).number();
  }

  private int step(HostedEnvironment hosted, String text, ReplySender sender) {
    var problems = new Problems();
    Optional<Step> step = hosted.session().read("step", text, problems);
    if (step.isEmpty()) {
      problems.inOrder().forEach(problem -> sender.problem(problem.toString()));
      return ExitCode.BAD_INPUT.number();
    }
    return answerEvents(
        sender,
        () -> {
          record(
              new Event.StepStarted(
                  nowNs(), steps.getAndIncrement(), step.get().text(), step.get().verb()));
          hosted.session().run(step.get());
        });
  }

  private int heal(HostedEnvironment hosted, ReplySender sender) {
    var healed = new AtomicInteger();
    int code = answerEvents(sender, () -> healed.set(hosted.session().healAll()));
    if (healed.get() == 0) {
      sender.line("no active faults");
    }
    return code;
  }

  /** Runs {@code work} and sends its events to the client. */
  private int answerEvents(ReplySender sender, Runnable work) {
    long startNs = nowNs();
    var failed = new AtomicInteger();
    listener =
        event -> {
          EventText.of(event)
              .ifPresent(text -> sender.line(EventText.withTime(event.atNs() - startNs, text)));
          if (event instanceof Event.FaultMarked marked && marked.mark() == FaultMark.FAILED) {
            failed.incrementAndGet();
          }
        };
    try {
      work.run();
    } finally {
      listener = _ -> {};
    }
    return (failed.get() == 0 ? ExitCode.HELD : ExitCode.INCONCLUSIVE).number();
  }

  private int list(HostedEnvironment hosted, ReplySender sender) {
    ActiveFaultsText.of(hosted.session().inForce()).forEach(sender::line);
    return ExitCode.HELD.number();
  }

  private int takeSpare(HostedEnvironment hosted, ReplySender sender) {
    if (spare.isEmpty()) {
      return sender.refuse(
          "there is no spare environment; start one with `ordeal up ENVIRONMENT --spare`");
    }
    Moment from = world.monotonic();
    Environment next;
    try {
      next = spare.get().take();
    } catch (EnvironmentFailed none) {
      sender.problem("ordeal: " + none.getMessage());
      return ExitCode.COULD_NOT_RUN.number();
    }
    Duration taken = world.monotonic().since(from);
    var replacement = new HostedEnvironment(world, next, this);
    current = replacement;
    spareExecutor.execute(() -> {
      hosted.close();
      prepareSpare();
    });
    String text = "switched to the spare environment in " + DurationText.seconds(taken);
    print(EventText.withTime(nowNs(), "  " + text));
    sender.line(text);
    List<String> access = AccessText.of(next);
    access.forEach(this::print);
    access.forEach(sender::line);
    replacement.watchLeaderKey();
    return ExitCode.HELD.number();
  }

  private static String oneLine(Throwable failure) {
    return TerminalText.line(String.valueOf(failure.getMessage()));
  }

  /** Sends the replies to one client. */
  private record ReplySender(Consumer<ControlReply> replies) {
    void line(String text) {
      replies.accept(new ControlReply(ControlReply.Kind.LINE, text, 0));
    }

    void problem(String text) {
      replies.accept(new ControlReply(ControlReply.Kind.PROBLEM, text, 0));
    }

    int refuse(String why) {
      problem("ordeal: " + why);
      return ExitCode.BAD_INPUT.number();
    }
  }
}
