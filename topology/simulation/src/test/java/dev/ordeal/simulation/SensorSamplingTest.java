package dev.ordeal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WritersAtOnce;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.CommitView;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.names.NodeName;
import dev.ordeal.sensors.SamplingIntervals;
import dev.ordeal.sensors.Sensors;
import dev.ordeal.world.World;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Sensors sample often after a fault or a leader change, and rarely otherwise. */
final class SensorSamplingTest {
  private static final long SECOND_NS = 1_000_000_000;

  /** The events of the sensors. */
  private record RecordedEvents(World world, List<Event> events) implements Recorder {
    @Override
    public void record(Event event) {
      events.add(event);
    }

    @Override
    public long nowNs() {
      return world.monotonic().nanos();
    }

    /** The longest time between two commit probes of a node. */
    long longestGapNs(String node, long fromNs, long toNs) {
      long last = fromNs;
      long longest = 0;
      for (Event event : events) {
        boolean within = fromNs < event.atNs() && event.atNs() <= toNs;
        if (within && event instanceof Event.CommitProbe probe && probe.node().equals(node)) {
          longest = Math.max(longest, probe.sentNs() - last);
          last = Math.max(last, probe.sentNs());
        }
      }
      return Math.max(longest, toNs - last);
    }
  }

  private interface Trigger {
    void run(Environment environment, Sensors sensors, long nowNs);
  }

  /** The longest intervals between probes before the trigger, right after it, and later. */
  private static List<Long> longest(Trigger trigger) {
    List<Long> longest = new ArrayList<>();
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          String replica = SimulationTestSupport.others(environment, leader).getFirst().value();
          var recorded = new RecordedEvents(world, new ArrayList<>());
          var sensors =
              new Sensors(
                  world,
                  recorded,
                  environment.probes(),
                  environment.plan(),
                  SamplingIntervals.USUAL);
          sensors.start();
          world.sleep(Duration.ofSeconds(15));
          long idleNs = recorded.nowNs();
          longest.add(recorded.longestGapNs(replica, idleNs - 2 * SECOND_NS, idleNs));
          trigger.run(environment, sensors, recorded.nowNs());
          long triggeredNs = recorded.nowNs();
          world.sleep(Duration.ofSeconds(1));
          longest.add(recorded.longestGapNs(replica, triggeredNs, recorded.nowNs()));
          world.sleep(Duration.ofSeconds(10));
          longest.add(
              recorded.longestGapNs(replica, recorded.nowNs() - 2 * SECOND_NS, recorded.nowNs()));
          sensors.stop();
        });
    return longest;
  }

  @Test
  void a_fault_raises_the_sampling_rate_at_once_and_for_a_while() {
    List<Long> longest =
        longest((_, sensors, nowNs) ->
            sensors.onEvent(
                new Event.FaultMarked(
                    nowNs, 1, "pause", List.of("node1"), FaultMark.ASKED, "", "")));
    assertThat(longest.get(0)).isBetween(75_000_000L, 85_000_000L);
    assertThat(longest.get(1)).isLessThan(25_000_000L);
    assertThat(longest.get(2)).isBetween(75_000_000L, 85_000_000L);
  }

  @Test
  void so_does_any_change_of_the_leader_key() {
    List<Long> longest =
        longest((environment, _, _) ->
            environment
                .operations()
                .perform(
                    new Operation.Switchover(
                        SimulationTestSupport.leader(environment), Optional.empty()),
                    Duration.ofSeconds(30)));
    assertThat(longest.get(1)).isLessThan(25_000_000L);
  }

  /** The limit that the manual states, at every phase of the lowest sampling rate. */
  @Test
  void a_split_brain_of_more_than_100_ms_is_seen_without_any_other_event() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          Set<Object> writers = new HashSet<>();
          InvocationHandler staged =
              (_, method, arguments) ->
                  method.getName().equals("commit")
                      ? new CommitView(
                          writers.contains(arguments[0])
                              ? CommitResult.COMMITTED
                              : CommitResult.READ_ONLY,
                          Optional.empty())
                      : method.invoke(environment.probes(), arguments);
          var probes =
              (Probes)
                  Proxy.newProxyInstance(
                      Probes.class.getClassLoader(), new Class<?>[] {Probes.class}, staged);
          var recorded = new RecordedEvents(world, new ArrayList<>());
          var sensors =
              new Sensors(world, recorded, probes, environment.plan(), SamplingIntervals.USUAL);
          List<NodeName> nodes = environment.plan().nodes();
          writers.add(nodes.getFirst());
          sensors.start();
          for (int i = 0; i < 40; i++) {
            world.sleep(Duration.ofMillis(2_500 + 2L * i));
            writers.add(nodes.get((i + 1) % 2));
            world.sleep(Duration.ofMillis(101));
            writers.remove(nodes.get(i % 2));
          }
          world.sleep(Duration.ofSeconds(1));
          sensors.stop();
          var evidence = new EvidenceBuilder();
          recorded.events().forEach(evidence::add);

          assertThat(WritersAtOnce.of(Run.of(evidence.build()))).hasSize(40);
        });
  }

  /** A gap of more than 1 s between recorded samples makes a check inconclusive. */
  @Test
  void a_timeout_at_the_lowest_rate_leaves_no_gap_in_the_evidence() {
    SamplingIntervals usual = SamplingIntervals.USUAL;

    assertThat(List.of(usual.server(), usual.commit(), usual.agent(), usual.proxy()))
        .map(each -> each.active().multipliedBy(each.calmEvery()).plus(usual.silence()))
        .allSatisfy(gap -> assertThat(gap).isLessThan(Duration.ofSeconds(1)));
  }

  @Test
  void a_short_timeout_of_fast_failover_keeps_the_rate_high() {
    var change =
        new Operation.Reconfigure(
            new TreeMap<>(Map.of("fast_failover", "true", "fast_failover_timeout", "0.15")));
    List<Long> longest =
        longest((environment, _, _) ->
            environment.operations().perform(change, Duration.ofSeconds(30)));

    assertThat(longest.get(2)).isLessThan(25_000_000L);
  }

  @Test
  void other_events_do_not_raise_the_sampling_rate() {
    List<Long> longest =
        longest((_, sensors, nowNs) ->
            sensors.onEvent(new Event.StepStarted(nowNs, 0, "wait: 1s", "wait")));
    assertThat(longest.get(1)).isBetween(75_000_000L, 85_000_000L);
  }
}
