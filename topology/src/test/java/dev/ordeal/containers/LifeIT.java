package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Skew;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.names.NodeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A recycled environment shows no trace of the trial before, and a closed one leaves nothing.
 * Prints how long start, recycling and end take.
 */
@Tag("container")
class LifeIT {
  private static final Duration LATENCY = Duration.ofMillis(200);
  private static final Link WRITES = new Link(Link.CLIENTS, "proxy1", ServicePorts.PROXY_PRIMARY);
  private static final String WORK_MEM = "show work_mem";

  @Test
  void an_environment_starts_and_routes_and_recycles_and_leaves_nothing(@TempDir Path folder)
      throws Exception {
    Stopwatch watch = new Stopwatch();
    String name;
    try (Started started = new Started(Plans.named("life").withSkewableClocks())) {
      watch.print("start");
      ContainerEnvironment environment = started.environment;
      name = environment.access().name();
      NodeName leader = started.leader();

      try (Session writes = environment.sessions().open(new Entry.Primary(), Started.LIMIT);
          Session reads = environment.sessions().open(new Entry.Replicas(), Started.LIMIT)) {
        assertThat(writes.append("w", 1, Started.LIMIT).node().orElseThrow())
            .isEqualTo(leader.value());
        assertThat(reads.readLatest("w", Started.LIMIT).node().orElseThrow())
            .isNotEqualTo(leader.value());
      }
      leaveTraces(started);
      environment.collectLogs(folder);
      String firstLine = Files.readAllLines(folder.resolve(leader + ".log")).getFirst();

      watch.reset();
      environment.recycle();
      watch.print("recycle");
      assertNoTrace(started);

      environment.collectStates(folder);
      assertThat(Files.readAllLines(folder.resolve(leader + ".processes")))
          .anyMatch(line -> line.matches("\\d+ \\d+ [RSDI] \\d+ \\S+ postgres"));
      environment.collectLogs(folder);
      assertThat(Files.readAllLines(folder.resolve(leader + ".log")))
          .anyMatch(line -> line.contains(" INFO: "))
          .as("what was before")
          .doesNotContain(firstLine);
      assertThat(environment.versions()).containsKeys("postgresql", "patroni", "etcd");
      // Eight containers, a volume for each node, and the network: all are found by their label.
      assertThat(ContainerEngine.connect().labelled(name)).hasSize(12);
      assertLogsDoNotBlock(name);
      watch.reset();
    }
    watch.print("end");
    assertThat(ContainerEngine.connect().labelled(name)).isEmpty();
  }

  private static void assertLogsDoNotBlock(String environment) {
    var client = ContainerEngine.connect().client();
    assertThat(
            client
                .listContainersCmd()
                .withLabelFilter(Map.of(ContainerEngine.LABEL, environment))
                .exec())
        .hasSize(8)
        .extracting(
            container -> client.inspectContainerCmd(container.getId()).exec().getHostConfig())
        .allSatisfy(host ->
            assertThat(host.getLogConfig().getConfig()).containsEntry("mode", "non-blocking"));
  }

  /** Leaves faults in force and a changed configuration. */
  private static void leaveTraces(Started started) throws Exception {
    var configuration = new TreeMap<String, String>();
    configuration.put("postgresql.parameters.work_mem", "\"5MB\"");
    var changed =
        started
            .environment
            .operations()
            .perform(new Operation.Reconfigure(configuration), Started.LIMIT);
    assertThat(changed.accepted()).as(changed.text()).isTrue();
    NodeName leader = started.leader();
    Started.eventually(() -> started.ask(leader, WORK_MEM).equals("5MB"));

    started.applyAndCheck(new Skew(leader, Duration.ofMinutes(10)));
    started.applyAndCheck(new Slow(List.of(WRITES), LATENCY, Duration.ZERO));
    Cut.Flow cut = new Cut.Flow(started.besideLink(leader), true, true);
    started.applyAndCheck(new Cut(List.of(cut), Cut.Manner.SILENCE));
  }

  private static void assertNoTrace(Started started) throws Exception {
    ContainerEnvironment environment = started.environment;
    for (NodeName node : environment.plan().nodes()) {
      assertThat(environment.probes().rows(node, "w", Started.LIMIT))
          .hasValueSatisfying(rows -> assertThat(rows.present()).isEmpty());
      assertThat(started.ask(node, WORK_MEM)).isEqualTo("4MB");
      assertThat(started.clockAhead(node).abs()).isLessThan(Started.LIMIT);
      environment.sessions().open(new Entry.Beside(node), Started.LIMIT).close();
    }
    NodeName proxy = environment.plan().proxyNames().getFirst();
    assertThat(environment.probes().proxy(proxy, Started.LIMIT).lines())
        .filteredOn(line -> line.backend().equals("replicas"))
        .extracting(ProxyLine::totalSessions)
        .containsOnly(0L);
    try (RoundTrips trips = RoundTrips.over(environment, WRITES)) {
      trips.awaitFasterThan(LATENCY, 1);
    }
  }

  static final class Stopwatch {
    private long begin = System.nanoTime();

    void reset() {
      begin = System.nanoTime();
    }

    void print(String what) {
      System.out.println(
          Map.of(what + ", seconds", (System.nanoTime() - begin) / 100_000_000 / 10.0));
    }
  }
}
