package dev.ordeal.terminal;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles Ctrl-C and SIGTERM: requests the end of the current work and gives it time to heal, close
 * its evidence and remove the environment. The process then ends with 130 after Ctrl-C and 143
 * after SIGTERM, as shells expect, unless a promise was broken or the signal is the regular end of
 * the command.
 */
public final class SignalHandler implements AutoCloseable {
  private static final long END_LIMIT_SECONDS = 60;

  private static final long RESULT_LIMIT_SECONDS = 600;
  private static final String CLEANING = "interrupted; healing faults and removing the environment";

  private static final long EXIT_CODE_LIMIT_SECONDS = 10;
  private static final long AFTER_WORK_LIMIT_SECONDS = 2;

  /** Present in the command line, but not in a process that runs tests. */
  private static volatile Optional<CompletableFuture<ExitCode>> exitCode = Optional.empty();

  private final String message;
  private final long limitSeconds;
  private volatile boolean isRegularEnd;

  private final CountDownLatch ended = new CountDownLatch(1);
  private final Thread hook;

  private SignalHandler(
      String message, Runnable requestEnd, Runnable removeAll, long limitSeconds) {
    this.message = message;
    this.limitSeconds = limitSeconds;
    hook = new Thread(() -> interrupt(requestEnd, removeAll), "interrupt");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /**
   * Installs the handler until it is closed, at the end of the work.
   *
   * @param requestEnd requests the end of the current work
   * @param removeAll removes everything after the end of the work, or after 60 s
   */
  public static SignalHandler install(Runnable requestEnd, Runnable removeAll) {
    return new SignalHandler(CLEANING, requestEnd, removeAll, END_LIMIT_SECONDS);
  }

  /**
   * Installs a handler for work whose partial result is useless, such as a measurement: it removes
   * everything without waiting for that end.
   */
  public static SignalHandler removing(Runnable removeAll) {
    return new SignalHandler(CLEANING, () -> {}, removeAll, 0);
  }

  /** For a command that still writes its result after a signal; {@code message} may be empty. */
  public static SignalHandler awaiting(String message, Runnable requestEnd) {
    return new SignalHandler(message, requestEnd, () -> {}, RESULT_LIMIT_SECONDS);
  }

  /** The same for a command that a signal ends regularly, so that it keeps its own exit code. */
  public static SignalHandler ending(String message, Runnable requestEnd) {
    SignalHandler handler = awaiting(message, requestEnd);
    handler.isRegularEnd = true;
    return handler;
  }

  /** Called by {@code main} before the command; the result must be completed after it. */
  public static CompletableFuture<ExitCode> expectExitCode() {
    var code = new CompletableFuture<ExitCode>();
    exitCode = Optional.of(code);
    return code;
  }

  /** Whether a signal has arrived, so that the process may end at any moment. */
  public static boolean isEnding() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    }
  }

  private void interrupt(Runnable requestEnd, Runnable removeAll) {
    if (ended.getCount() == 0) {
      // Either the command has ended by itself, or the signal came while it wrote its results.
      if (exitCode.filter(code -> !code.isDone()).isPresent()) {
        keepExitCode(AFTER_WORK_LIMIT_SECONDS);
      }
      return;
    }
    if (Terminal.isAttached()) {
      // The current line may show ^C or a status line.
      System.err.println();
    }
    if (!message.isEmpty()) {
      System.err.println("ordeal: " + message);
    }
    requestEnd.run();
    try {
      if (!ended.await(limitSeconds, TimeUnit.SECONDS) && limitSeconds > 0) {
        System.err.println(
            "ordeal: cleanup did not finish within "
                + limitSeconds
                + " s; removing the environment now");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    removeAll.run();
    if (limitSeconds > 0) {
      keepExitCode(EXIT_CODE_LIMIT_SECONDS);
    }
  }

  private void keepExitCode(long waitSeconds) {
    exitCode
        .map(code ->
            code.copy()
                .completeOnTimeout(ExitCode.COULD_NOT_RUN, waitSeconds, TimeUnit.SECONDS)
                .join())
        .filter(code -> isRegularEnd || code == ExitCode.BROKEN)
        // During a shutdown, nothing else can replace the code of the signal.
        .ifPresent(code -> Runtime.getRuntime().halt(code.number()));
  }

  @Override
  public void close() {
    ended.countDown();
    if (exitCode.isPresent()) {
      return;
    }
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook is already running and removes everything.
    }
  }
}
