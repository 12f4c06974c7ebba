package dev.ordeal.containers;

import static dev.ordeal.containers.Started.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.BrokenDisk;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * On a frozen file system, unlike with {@code slow-disk}, the agent's own writes hang too, and
 * killed processes do not exit.
 */
@Tag("container")
@Tag("full")
class FrozenDiskIT {
  private static final String PLAN =
      """
      nodes: 2
      storage: block
      store: { members: 1 }
      proxy: { check-interval: 200ms, shutdown-sessions: on }
      agent: { kind: reference, ttl: 10s, loop-wait: 1s, retry-timeout: 2s }
      postgresql: { parameters: { max_wal_size: 64MB, shared_buffers: 32MB } }
      """;

  private long written;

  @Test
  void a_primary_is_replaced_only_by_a_node_whose_disk_works() throws Exception {
    try (var started = new Started(Plans.read("frozen", PLAN))) {
      NodeName first = started.leader();
      NodeName second = started.replica();
      int timeline = write(started).timeline();

      try (var _ = freeze(started, second);
          var _ = freeze(started, first)) {
        Started.eventually(() ->
            started
                .member(first)
                .container()
                .getLogs()
                .contains("the disk of pg_wal does not complete writes"));
        // The ttl, and three cycles in which the leader could give up.
        Thread.sleep(Duration.ofSeconds(13));
        assertThat(started.environment.probes().agent(first, LIMIT).primaryStatus()).contains(200);
      }
      started.awaitSteady();
      assertThat(write(started)).isEqualTo(new Session.Served(first.value(), timeline));
      assertThat(started.member(first).container().getLogs()).doesNotContain("demoting self");

      try (var _ = freeze(started, first)) {
        awaitWritesOn(started, second);
      }
      started.awaitSteady();

      try (var _ = freeze(started, second)) {
        // The leader now has to write postgresql.conf, which hangs.
        var change =
            new Operation.Reconfigure(
                new TreeMap<>(Map.of("postgresql.parameters.work_mem", "\"5MB\"")));
        assertThat(started.environment.operations().perform(change, LIMIT).accepted()).isTrue();
        awaitWritesOn(started, first);
      }
      started.awaitSteady();
    }
  }

  private void awaitWritesOn(Started started, NodeName node) {
    long begun = System.nanoTime();
    Started.eventually(() -> write(started).node().equals(Optional.of(node.value())));
    System.out.println("writes are back after " + Duration.ofNanos(System.nanoTime() - begun));
  }

  private Session.Served write(Started started) throws SessionFailure {
    try (Session session = started.environment.sessions().open(new Entry.Primary(), LIMIT)) {
      return session.append("frozen", ++written, LIMIT);
    }
  }

  private static AutoCloseable freeze(Started started, NodeName node) throws FaultUnavailable {
    return started.applyAndCheck(new BrokenDisk(new Component.Node(node), true))::heal;
  }
}
