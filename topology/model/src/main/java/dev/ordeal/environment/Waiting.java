package dev.ordeal.environment;

import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.World;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Declares what this process is waiting for, until it is closed. A {@link WaitReporter} tells the
 * user about waits that take long. Like a log it belongs to the process, and is no part of a run's
 * evidence.
 *
 * <pre>{@code
 * try (var waiting = Waiting.begin("the image " + name + " to be pulled")) {
 *   waiting.detail("3 of 7 layers");
 * }
 * }</pre>
 */
public final class Waiting implements AutoCloseable {
  private static final List<Waiting> OPEN = new CopyOnWriteArrayList<>();

  private final String subject;
  private volatile String detail = "";

  private Waiting(String subject) {
    this.subject = subject;
  }

  /**
   * Waits may be nested; the latest one is reported.
   *
   * @param subject completes "waiting for"
   */
  public static Waiting begin(String subject) {
    var waiting = new Waiting(subject);
    OPEN.add(waiting);
    return waiting;
  }

  /** The same for code that also runs in virtual time, where nobody has to wait. */
  public static Waiting begin(World world, String subject) {
    return world instanceof SimulatedWorld ? new Waiting(subject) : begin(subject);
  }

  /** Runs {@code action} as a wait for {@code subject}. */
  public static void during(String subject, Runnable action) {
    try (var _ = begin(subject)) {
      action.run();
    }
  }

  /** Replaces the description of what is still missing. It must not contain a password. */
  public void detail(String text) {
    detail = text;
  }

  String detail() {
    return detail;
  }

  String subject() {
    return subject;
  }

  /** The waits of this process, oldest first. */
  static List<Waiting> open() {
    return List.copyOf(OPEN);
  }

  @Override
  public void close() {
    OPEN.remove(this);
  }
}
