package dev.ordeal.environment.running;

import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.BackgroundJob;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.Database;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** An environment in containers or in simulation: its life cycle and access to its parts. */
public interface Environment extends AutoCloseable {
  EnvironmentPlan plan();

  /**
   * Starts all members and waits for the steady state: a leader with the leader key, every replica
   * streaming, the proxy routing to all of them, the workload's tables created and empty.
   *
   * @throws EnvironmentFailed when it does not get there in time, or cannot be started; what was
   *     started stays until {@link #close}, so that its logs can be collected
   */
  void start();

  /**
   * Makes a start that may take minutes fail soon, now or later, since the environment will only be
   * closed. May be called from any thread.
   */
  default void abandonStart() {}

  /** Resets the environment to its initial steady state, without any data of earlier runs. */
  void recycle();

  /**
   * Prepares the running environment for another trial: heals all faults and empties the tables.
   * Unlike {@link #recycle} it may keep servers, agents and store running.
   *
   * @throws EnvironmentFailed when it is not steady in time
   */
  default void prepareNextTrial() {
    recycle();
  }

  /**
   * Heals all faults and ends the sessions that clients of the last trial left at the proxy, if
   * they could keep clients of the next one out.
   */
  default void endSessions() {}

  /** The steady state at the first start; empty if the plan determines it. */
  default Optional<Baseline> baseline() {
    return Optional.empty();
  }

  /** What users should know about the steady state, and what the sensors cannot see. */
  default List<String> notes() {
    return List.of();
  }

  /** What a run here cannot test or observe; results state it. */
  default List<NotedFact> limitations() {
    return List.of();
  }

  /** Present if another process has to run the scenarios. */
  default Optional<RemoteEnvironment> remote() {
    return Optional.empty();
  }

  Faults faults();

  Operations operations();

  Sessions sessions();

  Probes probes();

  /** Records the results of {@code inspection}; nothing if this environment does not support it. */
  default void inspect(Inspection inspection, Recorder recorder) {}

  /**
   * Checks before the start that this many sessions can be open at once.
   *
   * @throws UnsupportedProject if a limit of the machine forbids it
   */
  default void requireSessions(int sessions) {}

  /**
   * Checks before the start what can be known about the application's container.
   *
   * @throws UnsupportedProject if it cannot run here
   */
  default void require(HttpApplication application) {}

  /**
   * Finds or builds the images of updates before the start, since a build would disturb the run.
   *
   * @throws UnsupportedProject if there is no such image
   */
  default void requireImages(List<Operation.UpdateNode> updates) {}

  /** How an application connects; empty in simulation, where the next two methods throw. */
  default Optional<Database> database() {
    return Optional.empty();
  }

  /** Starts an application and waits until it is ready. The caller closes it. */
  default ApplicationCalls start(HttpApplication application) {
    throw new EnvironmentFailed("a simulated environment cannot run an application");
  }

  /**
   * Starts a command in the container of {@code member}.
   *
   * @param variables for a script
   */
  default Command.Running start(Command command, NodeName member, Map<String, String> variables) {
    throw new EnvironmentFailed("a simulated environment cannot run commands");
  }

  /**
   * Starts background work, after a short attempt of each job.
   *
   * @throws UnsupportedProject if one of them fails
   */
  default BackgroundJob.Running startBackground(List<BackgroundJob> jobs) {
    throw new EnvironmentFailed("this environment cannot run background work");
  }

  /** Needs {@link Capability#RESTORE}. */
  default Backups backups() {
    throw new EnvironmentFailed("this environment has no backups");
  }

  /**
   * Connects to a Prometheus, or starts it and waits until it evaluates its rules. The caller
   * closes it.
   *
   * @throws UnsupportedProject if it does not answer, or rejects the rules
   */
  default Alerts watch(AlertSource source) {
    throw new EnvironmentFailed("this environment has no Prometheus");
  }

  /** Every link of the environment, in a fixed order. */
  List<Link> links();

  /** How users connect to its parts. */
  Access access();

  /**
   * The passwords, tokens and symmetric keys known so far, which a run must not keep. May be called
   * before the start.
   */
  default List<String> secrets() {
    return List.of();
  }

  /** False once it may hold changes that {@link #recycle} does not undo. */
  default boolean isReusable() {
    return true;
  }

  /** The versions of server, agent, store and proxy, and the image digests. */
  SortedMap<String, String> versions();

  /** The settings in effect; to be called while the environment is steady. */
  default EffectiveSettings settings() {
    return EffectiveSettings.of(plan());
  }

  /**
   * Writes the log of every part into {@code folder}, one file each, named after the part. After a
   * failed start, the logs of what had been started.
   */
  void collectLogs(Path folder);

  /**
   * Writes the current state of every process into {@code folder}, one file for each running part.
   * Needed when a run does not settle: the state is lost when the environment is closed.
   */
  default void collectStates(Path folder) {}

  /**
   * Stops the environment and removes all its resources. Idempotent; does not throw if some are
   * already gone.
   */
  @Override
  void close();
}
