package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.Environments;
import dev.ordeal.containers.configuration.Home;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.Throttle;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients of a copy work through Debian's PgBouncer and Pgpool-II, and without any proxy. */
@Tag("container")
@Tag("full")
class RoutesIT {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Entry WRITES = new Entry.Primary();
  private static final Entry READS = new Entry.Replicas();

  /** Does nothing where the machine has it. */
  @BeforeAll
  static void buildCompose() throws Exception {
    String script = Home.folder().resolve("docker/compose").toString();
    assertThat(new ProcessBuilder(script).inheritIO().start().waitFor()).isZero();
  }

  private static Environment copy(String name) {
    Path file = Home.folder().resolve("topology/src/test/resources/routes").resolve(name);
    var problems = new Problems();
    return Environments.of(
        EnvironmentReader.read(file, problems)
            .orElseThrow(() -> new AssertionError(problems.inOrder().toString())),
        RealWorld.of(1));
  }

  @Test
  void clients_work_through_poolers_and_every_hop_takes_faults() throws Exception {
    try (Environment copy = copy("hops.yaml")) {
      copy.start();
      String leader = leader(copy);

      everyOperationIsServedBy(leader, copy, "through PgBouncer");
      pgpoolBalancesReads(copy);
      aCutInterruptsWrites(copy, "pooler", "door");
      aCutInterruptsWrites(copy, "door", leader);
      Link entry = new Link(Link.CLIENTS, "pooler", ServicePorts.PROXY_PRIMARY);
      applied(copy, new Throttle(List.of(entry), 100_000)).heal();

      applied(copy, new Kill(new Component.Proxy(new NodeName("pooler"))));
      everyOperationIsServedBy(leader, copy, "through Pgpool-II");

      copy.recycle();
      everyOperationIsServedBy(leader(copy), copy, "in a new cluster");
    }
  }

  @Test
  void without_a_proxy_clients_pass_over_a_node_that_does_not_answer() throws Exception {
    try (Environment copy = copy("direct.yaml")) {
      copy.start();
      String leader = leader(copy);
      String replica = leader.equals("east") ? "west" : "east";

      everyOperationIsServedBy(leader, copy, "directly");
      assertThat(reader(copy)).isEqualTo(replica);

      applied(copy, new Pause(new Component.Node(new NodeName(replica))));
      everyOperationIsServedBy(leader, copy, "beside a paused replica");
      assertThat(reader(copy)).isEqualTo(leader);
    }
  }

  /** More often than the driver needs to prepare a statement by name. */
  private static void everyOperationIsServedBy(String leader, Environment copy, String key)
      throws SessionFailure {
    try (Session session = copy.sessions().open(WRITES, LIMIT)) {
      assertThat(session.compareAndSet(key, 0, 1, LIMIT))
          .isEqualTo(new Session.Swapped(leader, 1, true));
      for (int i = 1; i <= 12; i++) {
        assertThat(session.append(key, i, LIMIT)).isEqualTo(new Session.Served(leader, 1));
        assertThat(session.writeRegister(key, i, LIMIT)).isEqualTo(new Session.Served(leader, 1));
        assertThat(session.compareAndSet(key, i, -i, LIMIT))
            .isEqualTo(new Session.Swapped(leader, 1, true));
        assertThat(session.readRegister(key, LIMIT)).isEqualTo(new Session.Read(leader, 1, -i));
      }
    }
  }

  /** Each statement goes to a random node; one of two is missed once in 10^18 runs. */
  private static void pgpoolBalancesReads(Environment copy) throws SessionFailure {
    Set<String> nodes = new HashSet<>();
    try (Session session = copy.sessions().open(READS, LIMIT)) {
      for (int i = 0; i < 60; i++) {
        nodes.add(session.readLatest("w", LIMIT).node().orElseThrow());
      }
    }
    assertThat(nodes).containsExactlyInAnyOrder("east", "west");
  }

  /** Spares the health checks, so that only the links of SQL can be the cause. */
  private static void aCutInterruptsWrites(Environment copy, String from, String to)
      throws Exception {
    List<Cut.Flow> flows =
        copy.links().stream()
            .filter(link -> link.source().equals(from) && link.destination().equals(to))
            .filter(link -> link.port() != ServicePorts.REST)
            .map(link -> new Cut.Flow(link, true, true))
            .toList();
    try (Session session = copy.sessions().open(WRITES, LIMIT)) {
      session.append("cut", 1, LIMIT);
      AppliedFault cut = applied(copy, new Cut(flows, Cut.Manner.STALL));
      assertThatThrownBy(() -> session.append("cut", 2, Duration.ofSeconds(1)))
          .hasMessageContaining("no answer");
      cut.heal();
    }
    Awaitility.await("writes after the cut between " + from + " and " + to)
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(SessionFailure.class)
        .untilAsserted(() -> {
          try (Session session = copy.sessions().open(WRITES, LIMIT)) {
            session.append("cut", 3, LIMIT);
          }
        });
  }

  private static String reader(Environment copy) throws SessionFailure {
    try (Session session = copy.sessions().open(READS, LIMIT)) {
      return session.readLatest("w", LIMIT).node().orElseThrow();
    }
  }

  private static AppliedFault applied(Environment copy, Fault fault) throws FaultUnavailable {
    AppliedFault applied = copy.faults().apply(fault);
    assertThat(applied.observeEffect(LIMIT)).as("the effect of " + fault).isPresent();
    return applied;
  }

  private static String leader(Environment copy) {
    return copy.probes().cluster(LIMIT).leader().orElseThrow().value();
  }
}
