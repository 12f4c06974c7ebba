package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.containers.Environments;
import dev.ordeal.containers.configuration.Home;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.compose.ComposeCommand;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlans;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A copy of the project that Patroni ships starts beside the original, fails over, is made new, and
 * leaves nothing behind.
 */
@Tag("container")
@Tag("full")
class PatroniDemoIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration LIMIT = Duration.ofSeconds(15);
  private static final Duration SHORT = Duration.ofSeconds(1);

  /** A container of the original, with the name that its file gives it. */
  private static final String ORIGINAL = "demo-etcd1";

  private final EnvironmentPlan plan = ComposePlans.patroniDemo();

  /** Does nothing where the machine has it. */
  @BeforeAll
  static void buildCompose() throws Exception {
    String script = Home.folder().resolve("docker/compose").toString();
    assertThat(new ProcessBuilder(script).inheritIO().start().waitFor()).isZero();
  }

  @Test
  void a_copy_fails_over_and_leaves_nothing_and_the_original_goes_on() throws Exception {
    original("up", "--detach", "etcd1");
    try {
      String startedAt = startedAt();
      String name;
      try (Environment copy = Environments.of(plan, RealWorld.of(1))) {
        copy.start();
        name = copy.access().name();
        assertThat(copy.probes().proxy(plan.proxyNames().getFirst(), LIMIT).reach())
            .as("statistics of the servers that confd has added")
            .isEqualTo(Reach.ANSWERED);
        clientsReachTheRightNodes(copy);
        linksCarryWhatMembersSayToEachOther(copy);
        leaderCrashesAndThenLosesItsPower(copy);
        noSessionOutlivesItsTrial(copy);
        copy.recycle();
        assertThat(copy.probes().rows(leader(copy), "w", LIMIT))
            .hasValueSatisfying(rows -> assertThat(rows.present()).isEmpty());
      }
      assertThat(ContainerEngine.connect().labelled(name)).isEmpty();
      assertThat(startedAt()).as("the original").isEqualTo(startedAt);
    } finally {
      original("down", "--volumes");
    }
  }

  private static void clientsReachTheRightNodes(Environment copy) throws Exception {
    NodeName leader = leader(copy);
    try (Session writes = copy.sessions().open(new Entry.Primary(), LIMIT);
        Session reads = copy.sessions().open(new Entry.Replicas(), LIMIT)) {
      assertThat(writes.append("w", 1, LIMIT).node().orElseThrow()).isEqualTo(leader.value());
      assertThat(reads.readLatest("w", LIMIT).node().orElseThrow()).isNotEqualTo(leader.value());
    }
  }

  private static void noSessionOutlivesItsTrial(Environment copy) throws Exception {
    copy.prepareNextTrial();
    try (Session session = copy.sessions().open(new Entry.Primary(), LIMIT)) {
      copy.endSessions();
      assertThatThrownBy(() -> session.append("w", 2, LIMIT)).isInstanceOf(SessionFailure.class);
    }
  }

  /** Members connect by address: only the rules of their network namespace send them to links. */
  private static void linksCarryWhatMembersSayToEachOther(Environment copy) throws Exception {
    NodeName leader = leader(copy);
    NodeName replica =
        copy.plan().nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
    Link replication = new Link(replica.value(), leader.value(), 5432);
    applied(copy, new Slow(List.of(replication), Duration.ofMillis(50), Duration.ZERO)).heal();
    AppliedFault cut =
        applied(copy, new Cut(List.of(new Cut.Flow(replication, true, true)), Cut.Manner.REFUSAL));
    awaitStreaming(copy, replica, false);
    cut.heal();
    awaitStreaming(copy, replica, true);
  }

  private static void awaitStreaming(Environment copy, NodeName replica, boolean expected) {
    Awaitility.await(replica + " streams: " + expected)
        .atMost(PATIENCE)
        .until(() -> copy.probes().cluster(LIMIT).streaming().contains(replica) == expected);
  }

  private static void leaderCrashesAndThenLosesItsPower(Environment copy) throws Exception {
    NodeName first = leader(copy);
    applied(copy, new Kill(new Component.Server(first)));
    Awaitility.await()
        .atMost(PATIENCE)
        .until(() -> copy.probes().server(first, LIMIT).reach() == Reach.ANSWERED);
    NodeName leader = leader(copy);
    AppliedFault power = applied(copy, new PowerOff(leader));
    // The kernel retransmits this query, by the end of the failover only after 25 and 51 s.
    assertThat(copy.probes().server(leader, SHORT).reach()).isEqualTo(Reach.SILENT);
    Awaitility.await().atMost(PATIENCE).until(() -> !leader(copy).equals(leader));
    power.heal();
    assertThat(copy.probes().server(leader, SHORT.multipliedBy(3)).reach())
        .isNotEqualTo(Reach.SILENT);
  }

  private static AppliedFault applied(Environment copy, Fault fault) throws FaultUnavailable {
    AppliedFault applied = copy.faults().apply(fault);
    var seen = applied.observeEffect(PATIENCE);
    System.out.println(fault.yamlName() + " by " + applied.means() + ": " + seen);
    assertThat(seen).as("seen to bite").isPresent();
    return applied;
  }

  private static NodeName leader(Environment copy) {
    return Awaitility.await()
        .atMost(PATIENCE)
        .until(() -> copy.probes().cluster(LIMIT).leader(), leader -> leader.isPresent())
        .orElseThrow();
  }

  private void original(String... command) throws Exception {
    List<String> call = new ArrayList<>(ComposeCommand.find());
    call.addAll(List.of("--file", ComposePlan.of(plan).file().toString()));
    call.addAll(List.of(command));
    Process process = new ProcessBuilder(call).inheritIO().start();
    if (process.waitFor() != 0) {
      throw new IOException("failed: " + call);
    }
  }

  private static String startedAt() {
    DockerClient client = ContainerEngine.connect().client();
    var state = client.inspectContainerCmd(ORIGINAL).exec().getState();
    return state.getStatus() + " " + state.getStartedAt();
  }
}
