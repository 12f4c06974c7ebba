package dev.ordeal.environment.running;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.LinkList;
import dev.ordeal.evidence.Recorder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An environment that only another process can reach. That process runs the scenario with its
 * clients and sensors, and sends the events here, so none of the ports is available.
 */
public abstract class RemoteEnvironment implements Environment {
  /**
   * What the other process needs for a run.
   *
   * @param scenario its text; the environment that it names is replaced
   * @param environment the text of the environment file, without commands
   * @param offset the upper bound of the delay before the first step
   * @param version that of this Ordeal
   */
  public record Order(
      String scenario, String environment, long seed, Duration offset, String version) {}

  /**
   * Returns when the run has ended and its faults are undone.
   *
   * @param started called once {@link #versions} and {@link #settings} are known
   * @throws EnvironmentFailed if the run could not begin, or the other process was lost
   */
  public abstract void run(Order order, Recorder recorder, Runnable started);

  /** Aborts the run at its next pause. May be called from any thread. */
  public abstract void interrupt(String reason);

  @Override
  public final Optional<RemoteEnvironment> remote() {
    return Optional.of(this);
  }

  /** Each run prepares the cluster itself. */
  @Override
  public final void start() {}

  @Override
  public final void recycle() {}

  @Override
  public final Faults faults() {
    throw elsewhere();
  }

  @Override
  public final Operations operations() {
    throw elsewhere();
  }

  @Override
  public final Sessions sessions() {
    throw elsewhere();
  }

  @Override
  public final Probes probes() {
    throw elsewhere();
  }

  @Override
  public final List<Link> links() {
    return LinkList.of(plan());
  }

  @Override
  public final Access access() {
    return new Access(plan().name(), List.of(), List.of());
  }

  @Override
  public final void collectLogs(Path folder) {}

  private static IllegalStateException elsewhere() {
    return new IllegalStateException("only the remote process can reach this environment");
  }
}
