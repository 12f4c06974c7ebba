package dev.ordeal.sensors;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.names.NodeName;
import dev.ordeal.sensors.SamplingIntervals.Interval;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The sensors of a run: they probe every component of an environment directly and record the
 * results. A refused connection is a sample; an answer that did not come within {@link
 * SamplingIntervals#silence} is a sample of silence.
 */
public final class Sensors {
  private final World world;
  private final Recorder recorder;
  private final QueuedRecorder commits;
  private final SamplingIntervals intervals;
  private final TaskGroup group;
  private final Probes probes;
  private final List<SensorTask> sensorTasks = new ArrayList<>();
  private final List<Task> tasks = new ArrayList<>();

  public Sensors(
      World world,
      Recorder recorder,
      Probes probes,
      EnvironmentPlan plan,
      SamplingIntervals intervals) {
    this.world = world;
    this.recorder = recorder;
    this.commits = new QueuedRecorder(world, recorder);
    this.intervals = intervals;
    this.group = world.group("sensors");
    this.probes = probes;
    var sensorProbes = new SensorProbes(probes, recorder, intervals.silence());
    sensorTasks.add(
        new LeaderKeySensorTask(
            world, recorder, probes.leaderSource().target(), probes, this::raise));
    schedule(Sensor.SERVER, plan.nodes(), intervals.server(), sensorProbes::server);
    schedule(
        Sensor.COMMIT,
        plan.nodes(),
        intervals.commit(),
        node -> sensorProbes.commit(node, this::raise));
    schedule(
        Sensor.AGENT,
        plan.nodes(),
        intervals.agent(),
        node -> sensorProbes.agent(node, this::raise));
    schedule(Sensor.STORE, plan.store().members(), intervals.store(), sensorProbes::store);
    schedule(Sensor.PROXY, plan.proxyNames(), intervals.proxy(), sensorProbes::proxy);
    schedule(
        Sensor.ADDRESS,
        VirtualAddressPlan.candidates(plan),
        intervals.proxy(),
        sensorProbes::address);
  }

  /**
   * A target that a sensor cannot see gets no samples; promises that need them are inconclusive.
   */
  private void schedule(
      Sensor sensor,
      List<NodeName> members,
      Interval interval,
      Function<NodeName, SensorProbe> probe) {
    List<NodeName> targets = members.stream().filter(each -> probes.canSee(sensor, each)).toList();
    for (int i = 0; i < targets.size(); i++) {
      NodeName target = targets.get(i);
      Duration phase = interval.active().multipliedBy(i).dividedBy(targets.size());
      var sensorTarget = new ScheduledSensorTask.SensorTarget(sensor, target.value());
      sensorTasks.add(
          new ScheduledSensorTask(
              world,
              sensor == Sensor.COMMIT ? commits : recorder,
              sensorTarget,
              interval,
              phase,
              probe.apply(target),
              () -> probes.answerAtOnce(sensor, target)));
    }
  }

  /** Raises the sampling rate if the event is one of those that {@link SamplingRate} names. */
  public void onEvent(Event event) {
    if (event instanceof Event.FaultMarked) {
      raise();
    }
  }

  /** Raises the sampling rate as such an event does. */
  public void raise() {
    for (SensorTask task : sensorTasks) {
      if (task instanceof ScheduledSensorTask scheduled) {
        scheduled.raiseRate();
      }
    }
  }

  /**
   * Starts every sensor. None queues behind the virtual threads of idle clients, because a gap
   * between test writes could hide a split brain.
   */
  public void start() {
    // Recording takes no simulated time, and another task would change what every seed does.
    if (!(world instanceof SimulatedWorld)) {
      commits.start(group);
    }
    raise();
    for (SensorTask sensorTask : sensorTasks) {
      String name = sensorTask.sensor() + " " + sensorTask.target();
      tasks.add(group.spawnDedicated(name, sensorTask::run));
    }
  }

  /**
   * Switches a sensor off for a target; {@code any} means all of its targets.
   *
   * @return whether there was such a sensor
   */
  public boolean switchOff(Sensor sensor, String target) {
    boolean found = false;
    for (SensorTask sensorTask : sensorTasks) {
      if (sensorTask.sensor() == sensor
          && (target.equals("any") || target.equals(sensorTask.target()))) {
        sensorTask.close("switched off");
        found = true;
      }
    }
    return found;
  }

  /**
   * Stops every sensor and waits until its last sample is recorded. The watch on the leader key
   * stops last, because every recorded commit must be matched with the leader at that time.
   */
  public void stop() {
    try {
      close(sensorTask -> sensorTask instanceof ScheduledSensorTask);
      close(sensorTask -> sensorTask instanceof LeaderKeySensorTask);
      commits.drain();
    } finally {
      group.kill();
    }
  }

  private void close(Predicate<SensorTask> selected) {
    Moment deadline = world.monotonic().plus(intervals.silence()).plus(Duration.ofSeconds(2));
    List<Task> closing = new ArrayList<>();
    for (int i = 0; i < tasks.size(); i++) {
      if (selected.test(sensorTasks.get(i))) {
        sensorTasks.get(i).close("the run ends");
        closing.add(tasks.get(i));
      }
    }
    for (Task task : closing) {
      task.join(deadline.since(world.monotonic()));
    }
  }
}
