package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Baseline;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The messages for an environment that does not settle. */
class SettlingTest {
  private static final Optional<NodeName> LEADER = Optional.of(new NodeName("node1"));
  private static final ServerView SILENT =
      new ServerView(Reach.SILENT, Optional.empty(), Optional.empty(), Optional.empty(), false);

  private Optional<Baseline> baseline = Optional.empty();
  private Function<NodeName, ServerView> servers = _ -> SILENT;
  private final List<NodeName> switched = new ArrayList<>();
  private ProxyView proxy = new ProxyView(Reach.FAILED, List.of());

  private StepResult settle(ClusterView view, boolean writesAreExpected) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          var plan =
              SimulatedRun.written(
                      """
                      scenario: nothing happens
                      environment: three-nodes
                      workload: { writes: 50/s }
                      steps:
                        - wait: 1s
                      promises:
                        leaders-at-once: { at-most: 1 }
                      """)
                  .plan();
          var run =
              RunContext.of(world, environment(plan, view), new MemoryRecorder(world), List.of());
          var injector = new FaultInjector(run, new FaultMarks(run.recorder()), false);
          return new Settling(run, new TargetResolver(run, injector), writesAreExpected)
              .settle(Duration.ofSeconds(1));
        });
  }

  /** An environment in which the cluster is seen as {@code view}. */
  private Environment environment(EnvironmentPlan plan, ClusterView view) {
    Probes probes =
        (Probes)
            Proxy.newProxyInstance(
                Probes.class.getClassLoader(),
                new Class<?>[] {Probes.class},
                (_, method, arguments) ->
                    switch (method.getName()) {
                      case "proxy" -> proxy;
                      case "switchWal" -> switched.add((NodeName) arguments[0]);
                      case "server" -> {
                        // As in containers, there is no probe for a server outside the plan.
                        assertThat(plan.nodes()).containsAll(view.leader().stream().toList());
                        yield servers.apply((NodeName) arguments[0]);
                      }
                      default -> view;
                    });
    return answering(
        Environment.class,
        port ->
            switch (port) {
              case "plan" -> plan;
              case "probes" -> probes;
              case "baseline" -> baseline;
              case "faults" ->
                  answering(
                      Faults.class,
                      _ -> {
                        throw new AssertionError("nothing fails here");
                      });
              default -> throw new AssertionError(port);
            });
  }

  private static <T> T answering(Class<T> port, Function<String, Object> answer) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (_, method, _) -> answer.apply(method.getName())));
  }

  @Test
  void a_replica_that_does_not_stream_is_named() {
    var view = new ClusterView(LEADER, List.of(), true, List.of(new NodeName("node3")));

    assertThat(settle(view, true))
        .isInstanceOf(StepResult.Missed.class)
        .asString()
        .contains("node2 does not stream from node1");
  }

  /** A server that is too busy to answer does not list its replicas. */
  @Test
  void a_leader_that_does_not_answer_is_not_reported_as_without_replicas() {
    assertThat(settle(new ClusterView(LEADER, List.of(), false, List.of()), true))
        .isInstanceOf(StepResult.Missed.class)
        .asString()
        .contains("node1 holds the leader key, but its server does not answer")
        .doesNotContain("stream");
  }

  @Test
  void a_leader_that_is_not_in_the_plan_is_named_and_not_probed() {
    var view = new ClusterView(Optional.of(new NodeName("other")), List.of(), false, List.of());

    assertThat(settle(view, false))
        .isInstanceOf(StepResult.Unknown.class)
        .asString()
        .contains("other holds the leader key");
  }

  @Test
  void late_answers_alone_do_not_show_that_the_environment_is_unsettled() {
    var node2 = new NodeName("node2");
    var storeSilent = new ClusterView.Unknown(true, true, List.of());
    var standbySilent = new ClusterView.Unknown(false, false, List.of(node2));

    assertThat(
            List.of(
                new ClusterView(Optional.empty(), List.of(), false, List.of(), storeSilent),
                new ClusterView(LEADER, List.of(), false, List.of()),
                new ClusterView(LEADER, List.of(), true, List.of(), standbySilent)))
        .allSatisfy(view -> assertThat(settle(view, false)).isInstanceOf(StepResult.Unknown.class));
  }

  @Test
  void a_users_proxy_does_not_keep_a_healthy_cluster_from_settling() {
    var healthy =
        new ClusterView(
            LEADER, List.of(), true, List.of(new NodeName("node2"), new NodeName("node3")));
    var onlyWrites =
        new ProxyView(
            Reach.ANSWERED, List.of(new ProxyLine("primary", LEADER.orElseThrow(), true, 0, 0)));
    assertThat(settle(healthy, false)).isInstanceOf(StepResult.Unknown.class);
    proxy = onlyWrites;
    assertThat(settle(healthy, false)).asString().contains("does not route reads to node2");

    var reads = new Baseline.Routing("proxy1", "replicas", false, 2);
    baseline = Optional.of(new Baseline(0, new TreeSet<>(), List.of(reads), Duration.ofMinutes(1)));

    assertThat(settle(healthy, false).isMet()).isTrue();
    assertThat(settle(healthy, true)).asString().contains("no write was acknowledged");
  }

  @Test
  void a_silent_node_may_be_the_leader_of_a_cluster_whose_store_is_unreadable() {
    var unknown = new ClusterView.Unknown(true, true, LEADER.stream().toList());

    assertThat(
            settle(new ClusterView(Optional.empty(), List.of(), false, List.of(), unknown), false))
        .isInstanceOf(StepResult.Unknown.class)
        .asString()
        .contains("no node reports to be the leader, and node1 is silent");
  }

  @Test
  void a_silent_node_is_down_only_if_its_server_refuses_connections() {
    var unknown = new ClusterView.Unknown(true, true, LEADER.stream().toList());
    var view = new ClusterView(Optional.empty(), List.of(), false, List.of(), unknown);

    servers = _ -> unanswered(Reach.FAILED);
    assertThat(settle(view, false)).isInstanceOf(StepResult.Unknown.class);
    servers = _ -> unanswered(Reach.REFUSED);
    assertThat(settle(view, false)).isInstanceOf(StepResult.Missed.class);
  }

  @Test
  void a_standby_fed_from_an_archive_must_reach_the_position_of_the_leader() {
    var fed = new NodeName("node3");
    var view = new ClusterView(LEADER, List.of(), true, List.of(new NodeName("node2")));
    baseline = Optional.of(new Baseline(0, new TreeSet<>(List.of(fed)), List.of(), Duration.ZERO));

    servers =
        node -> node.equals(fed) ? at(Role.REPLICA, "0/3000000") : at(Role.PRIMARY, "0/3000100");
    assertThat(settle(view, false))
        .isInstanceOf(StepResult.Unknown.class)
        .asString()
        .contains("node3 has not replayed the WAL of node1");
    assertThat(switched).containsExactly(LEADER.orElseThrow());

    servers = node -> at(node.equals(fed) ? Role.REPLICA : Role.PRIMARY, "0/4000000");
    assertThat(settle(view, false).isMet()).isTrue();
  }

  private static ServerView unanswered(Reach reach) {
    return new ServerView(reach, Optional.empty(), Optional.empty(), Optional.empty(), false);
  }

  private static ServerView at(Role role, String lsn) {
    return new ServerView(
        Reach.ANSWERED, Optional.of(role), Optional.of(1), Optional.of(Lsn.parse(lsn)), false);
  }
}
