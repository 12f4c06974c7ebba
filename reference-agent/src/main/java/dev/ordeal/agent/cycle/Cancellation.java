package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Progress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * A request to end the programs of one job. Unlike an interrupt it does not affect the job's file
 * operations and queries, so the job can still clean up. The programs also report their progress
 * here.
 */
public final class Cancellation {
  private static final ScopedValue<Cancellation> CURRENT = ScopedValue.newInstance();

  private final AtomicInteger programs = new AtomicInteger();
  private final AtomicInteger steps = new AtomicInteger();
  private volatile boolean requested;

  /** That of the calling job; outside a job, one that is never requested. */
  public static Cancellation current() {
    return CURRENT.orElse(new Cancellation());
  }

  /** Runs {@code job} with this as its {@link #current} cancellation. */
  public void applyTo(Runnable job) {
    ScopedValue.where(CURRENT, this).run(job);
  }

  public void request() {
    requested = true;
  }

  public boolean isRequested() {
    return requested;
  }

  /** Throws {@link PortFailure.Unavailable} once it is requested. */
  public void check() {
    if (requested) {
      throw new PortFailure.Unavailable("the operation was canceled");
    }
  }

  /** Runs a program that ends on request, unless the request has been made already. */
  public <T> T runProgram(Supplier<T> program) {
    programs.incrementAndGet();
    progressed();
    try {
      check();
      return program.get();
    } finally {
      programs.decrementAndGet();
    }
  }

  boolean hasProgram() {
    return programs.get() > 0;
  }

  /** Reports that a program has done some work. */
  public void progressed() {
    steps.incrementAndGet();
  }

  /** Empty while no program runs. */
  Optional<Progress> progress() {
    return hasProgram() ? Optional.of(new Progress(false, steps.get())) : Optional.empty();
  }
}
