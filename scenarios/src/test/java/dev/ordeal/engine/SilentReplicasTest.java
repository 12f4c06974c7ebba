package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store is unreadable, and no replica reports whether it has taken over. */
final class SilentReplicasTest {
  private boolean isExpecting;
  private List<NodeName> replicas = List.of();

  @ParameterizedTest
  @CsvSource({
    "power-off: every-replica, true",
    "pause: every-replica, true",
    "'cut: { between: every-replica, and: leader, by: silence }', false"
  })
  void a_failover_is_missed_only_if_the_silent_nodes_do_not_run(String fault, boolean missed) {
    var scenario =
        SimulatedRun.written(
            """
            scenario: silent replicas
            environment: three-nodes
            workload: { writes: 20/s }
            steps:
              - %s
              - expect: { leader: another-node }
                within: 1s
            promises:
              leaders-at-once: { at-most: 1 }
            """
                .formatted(fault));

    List<Event> events =
        SimulatedWorld.compute(
            1,
            SimulationLimits.USUAL,
            world -> {
              var recorder = new MemoryRecorder(world);
              try (var simulated = new SimulatedEnvironment(scenario.plan(), world, Set.of())) {
                Environment environment =
                    changing(
                        Environment.class,
                        simulated,
                        "probes",
                        probes -> changing(Probes.class, probes, "cluster", this::seen));
                new ScenarioEngine(
                        world,
                        environment,
                        scenario,
                        recorder,
                        List.of(this::follow),
                        Optional.empty())
                    .run(Environment::start);
              }
              return recorder.events();
            });

    assertThat(events)
        .filteredOn(event -> event instanceof Event.StepEnded step && step.index() == 1)
        .singleElement()
        .isInstanceOfSatisfying(
            Event.StepEnded.class,
            step -> {
              assertThat(step.done()).isFalse();
              assertThat(step.failed()).as(step.words()).isEqualTo(missed);
            });
  }

  private void follow(Event event) {
    if (event instanceof Event.StepStarted step) {
      isExpecting = step.index() == 1;
    }
  }

  private Object seen(Object view) {
    if (isExpecting) {
      var unknown = new ClusterView.Unknown(true, true, replicas);
      return new ClusterView(Optional.empty(), List.of(), false, List.of(), unknown);
    }
    replicas = ((ClusterView) view).streaming();
    return view;
  }

  /** Delegates to {@code real}, and changes the results of one method. */
  private static <T> T changing(
      Class<T> port, Object real, String name, UnaryOperator<Object> change) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (_, method, arguments) -> {
              Object result = method.invoke(real, arguments);
              return method.getName().equals(name) ? change.apply(result) : result;
            }));
  }
}
