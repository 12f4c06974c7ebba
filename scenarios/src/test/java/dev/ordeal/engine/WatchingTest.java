package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The end of an observation. */
class WatchingTest {
  private static final ServerView PRIMARY = view(Reach.ANSWERED, Optional.of(Role.PRIMARY));
  private static final ServerView REPLICA = view(Reach.ANSWERED, Optional.of(Role.REPLICA));
  private static final ServerView SILENT = view(Reach.SILENT, Optional.empty());
  private static final Event WRITE =
      new Event.ClientOperation(
          0,
          1,
          "w1",
          "s1",
          Event.PRIMARY,
          OperationKind.APPEND,
          0,
          0,
          ClientOutcome.OK,
          "w1",
          Optional.of(1L),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private boolean areNodesKnown = true;

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "FAILED"})
  void a_server_that_does_not_tell_its_role_may_be_a_second_primary(Reach reach) {
    assertThat(settle(PRIMARY, view(reach, Optional.empty()), REPLICA))
        .isEqualTo(
            new StepResult.Unknown(
                "the role of node2 was still unknown after 1 s", new NodeName("node2")));
  }

  @Test
  void a_server_that_refuses_connections_is_down() {
    assertThat(settle(PRIMARY, view(Reach.REFUSED, Optional.empty()), REPLICA).isMet()).isTrue();
  }

  @Test
  void two_primaries_are_reported_beside_a_silent_server() {
    assertThat(settle(PRIMARY, SILENT, PRIMARY))
        .isEqualTo(
            new StepResult.Missed(
                "node1 and node3 were still primaries after 1 s",
                new NodeName("node1"),
                new NodeName("node3")));
  }

  @Test
  void without_the_nodes_only_writes_count() {
    areNodesKnown = false;
    assertThat(settle(SILENT, SILENT, SILENT).isMet()).isTrue();
  }

  private StepResult settle(ServerView... servers) {
    var scenario =
        SimulatedRun.written(
            """
            scenario: observation
            environment: three-nodes
            workload: { writes: 50/s }
            settle: 1s
            steps: [wait: 1s]
            promises: { leaders-at-once: { at-most: 1 } }
            """);
    List<NodeName> nodes = scenario.plan().nodes();
    Object probes =
        Proxy.newProxyInstance(
            Probes.class.getClassLoader(),
            new Class<?>[] {Probes.class},
            (_, method, arguments) ->
                method.getName().equals("canSee")
                    ? areNodesKnown
                    : servers[nodes.indexOf((NodeName) arguments[0])]);
    var environment =
        (Environment)
            Proxy.newProxyInstance(
                Environment.class.getClassLoader(),
                new Class<?>[] {Environment.class},
                (_, method, _) -> method.getName().equals("probes") ? probes : List.of());
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          var run = RunContext.of(world, environment, new MemoryRecorder(world), List.of());
          run.acknowledgements().accept(WRITE);
          return new Watching(run, scenario).settle();
        });
  }

  private static ServerView view(Reach reach, Optional<Role> role) {
    return new ServerView(reach, role, Optional.empty(), Optional.empty(), false);
  }
}
