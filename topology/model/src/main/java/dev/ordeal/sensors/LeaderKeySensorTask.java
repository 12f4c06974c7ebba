package dev.ordeal.sensors;

import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;

/** Watches the leader key: records its current state, then every change. */
final class LeaderKeySensorTask extends SensorTask {
  private static final Duration STOP_CHECK_INTERVAL = Duration.ofMillis(200);
  private final Probes probes;
  private final Runnable onChange;

  /**
   * @param onChange run at each change
   */
  LeaderKeySensorTask(
      World world, Recorder recorder, String target, Probes probes, Runnable onChange) {
    super(world, recorder, Sensor.LEADER_KEY, target, Duration.ZERO);
    this.probes = probes;
    this.onChange = onChange;
  }

  @Override
  String sampleUntilClosed() {
    Mailbox<LeaderKey> changes = probes.watchLeaderKey();
    while (true) {
      changes.take(STOP_CHECK_INTERVAL).ifPresent(this::report);
      Optional<String> reason = awaitStop(Duration.ZERO);
      if (reason.isPresent()) {
        return reason.get();
      }
    }
  }

  private void report(LeaderKey key) {
    recorder.record(
        new Event.LeaderKeyChanged(
            recorder.nowNs(),
            key.leader().map(NodeName::value),
            key.revision(),
            Optional.of(true).filter(_ -> key.creatorUnknown())));
    onChange.run();
  }
}
