package dev.ordeal.host;

import dev.ordeal.engine.InteractiveSession;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;

/** A running environment with its interactive session and a watch on its leader key. */
final class HostedEnvironment implements AutoCloseable {
  private static final Duration WATCH_INTERVAL = Duration.ofMinutes(1);

  private final Environment environment;
  private final InteractiveSession session;
  private final TaskGroup watchTasks;
  private final Recorder recorder;

  /**
   * @param recorder receives every fault mark and every change of leader
   */
  HostedEnvironment(World world, Environment environment, Recorder recorder) {
    this.environment = environment;
    this.recorder = recorder;
    session = new InteractiveSession(world, environment, recorder);
    watchTasks = world.group("leader key");
  }

  /** Records every change of the leader key from now on. */
  void watchLeaderKey() {
    watchTasks.spawn("watch", this::watch);
  }

  Environment environment() {
    return environment;
  }

  InteractiveSession session() {
    return session;
  }

  private void watch() {
    Mailbox<LeaderKey> changes = environment.probes().watchLeaderKey();
    Optional<NodeName> leader = Optional.empty();
    boolean first = true;
    while (true) {
      Optional<LeaderKey> change = changes.take(WATCH_INTERVAL);
      if (change.isPresent() && (first || !change.get().leader().equals(leader))) {
        first = false;
        leader = change.get().leader();
        recorder.record(
            new Event.LeaderKeyChanged(
                recorder.nowNs(), leader.map(NodeName::value), change.get().revision()));
      }
    }
  }

  /** Ends the environment without healing its faults. Idempotent. */
  @Override
  public void close() {
    watchTasks.kill();
    session.close();
    environment.close();
  }
}
