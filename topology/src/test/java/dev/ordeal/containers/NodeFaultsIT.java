package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.FillDisk;
import dev.ordeal.environment.fault.PromoteServer;
import dev.ordeal.environment.fault.RevokeLease;
import dev.ordeal.environment.fault.Skew;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.fault.WriteKey;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Faults of disks, clocks and operators, and the operations; promotion is last, because it splits
 * the cluster.
 */
@Tag("container")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NodeFaultsIT {
  private static Started started;

  @BeforeAll
  static void start() {
    started = new Started(Plans.threeNodesSynchronous().withSkewableClocks());
  }

  @AfterAll
  static void end() {
    started.close();
  }

  @Test
  @Order(1)
  void a_slow_disk_delays_commits() throws Exception {
    NodeName leader = started.leader();
    try (Session session =
        started.environment.sessions().open(new Entry.Primary(), Started.LIMIT)) {
      session.append("disk", 1, Started.LIMIT);
      AppliedFault fault =
          started.applyAndCheck(new SlowDisk(new Component.Node(leader), Duration.ofMillis(200)));
      long begin = System.nanoTime();
      session.append("disk", 2, Started.LIMIT);
      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofMillis(200));
      fault.heal();
      var number = new AtomicInteger(3);
      // A busy machine can make single commits slow too.
      Started.eventually(() -> {
        long again = System.nanoTime();
        session.append("disk", number.getAndIncrement(), Started.LIMIT);
        return System.nanoTime() - again < Duration.ofMillis(200).toNanos();
      });
    }
  }

  @Test
  @Order(2)
  void a_skewed_clock_is_the_servers_clock_until_it_is_healed() throws Exception {
    NodeName node = started.replica();
    Duration minutes = Duration.ofMinutes(10);
    AppliedFault fault = started.applyAndCheck(new Skew(node, minutes.negated()));
    assertThat(started.clockAhead(node).plus(minutes).abs()).isLessThan(Started.LIMIT);
    fault.heal();
    assertThat(started.clockAhead(node).abs()).isLessThan(Started.LIMIT);
    started.awaitSteady();
  }

  @Test
  @Order(3)
  void a_full_disk_takes_no_write_until_it_is_healed() throws Exception {
    NodeName node = started.replica();
    AppliedFault fault = started.applyAndCheck(new FillDisk(node));
    assertThat(writeOnDisk(node).errors()).contains("No space left on device");
    fault.heal();
    assertThat(writeOnDisk(node)).matches(ExecAnswer::ok, "the disk takes it");
    started.awaitSteady();
  }

  @Test
  @Order(3)
  void a_full_disk_is_confirmed_even_if_the_node_frees_space_at_once() throws Exception {
    NodeName node = started.replica();
    String spareFile = "\"$PGDATA/../room\"";
    assertThat(onDisk(node, "head --bytes=1M /dev/zero >" + spareFile)).matches(ExecAnswer::ok);
    AppliedFault fault = started.environment.faults().apply(new FillDisk(node));
    assertThat(onDisk(node, "rm " + spareFile)).matches(ExecAnswer::ok);
    assertThat(writeOnDisk(node)).matches(ExecAnswer::ok, "the disk takes it");
    assertThat(fault.observeEffect(Started.LIMIT)).isPresent();
    fault.heal();
    started.awaitSteady();
  }

  @Test
  @Order(4)
  void a_switchover_and_a_change_of_configuration_are_accepted() {
    NodeName leader = started.leader();
    var configuration = new TreeMap<String, String>();
    configuration.put("postgresql.parameters.work_mem", "\"5MB\"");
    assertThat(
            started
                .environment
                .operations()
                .perform(new Operation.Reconfigure(configuration), Started.LIMIT)
                .describe())
        .startsWith("200 ");
    var answer =
        started
            .environment
            .operations()
            .perform(new Operation.Switchover(leader, Optional.empty()), Started.PATIENCE);
    assertThat(answer.accepted()).as(answer.text()).isTrue();
    started.awaitSteady();
    assertThat(started.leader()).isNotEqualTo(leader);
  }

  @Test
  @Order(5)
  void a_revoked_lease_deletes_the_leader_key_until_a_member_takes_it() throws Exception {
    NodeName leader = started.leader();
    Mailbox<LeaderKey> keys = started.environment.probes().watchLeaderKey();
    assertThat(keys.take(Started.PATIENCE).flatMap(LeaderKey::leader)).contains(leader);
    started.applyAndCheck(new RevokeLease(leader));
    assertThat(keys.take(Started.PATIENCE).orElseThrow().leader()).isEmpty();
    assertThat(keys.take(Started.PATIENCE).flatMap(LeaderKey::leader)).isPresent();
    started.awaitSteady();
  }

  @Test
  @Order(6)
  void deleted_keys_are_gone_until_the_leader_writes_them_again() throws Exception {
    NodeName leader = started.leader();
    Mailbox<LeaderKey> keys = started.environment.probes().watchLeaderKey();
    assertThat(keys.take(Started.PATIENCE).flatMap(LeaderKey::leader)).contains(leader);
    started.applyAndCheck(new DeleteKeys(DeleteKeys.Keys.ALL));
    assertThat(keys.take(Started.PATIENCE).orElseThrow().leader()).isEmpty();
    assertThat(keys.take(Started.PATIENCE).flatMap(LeaderKey::leader)).contains(leader);
    started.awaitSteady();
    // The agent has yet to write it again.
    Started.eventually(() -> {
      started.applyAndCheck(new DeleteKeys(DeleteKeys.Keys.CONFIG));
      return true;
    });
    started.applyAndCheck(new WriteKey("failover", "{}"));
    started.applyAndCheck(new DeleteKeys(DeleteKeys.Keys.FAILOVER));
  }

  @Test
  @Order(7)
  void a_replica_promoted_without_its_agent_leaves_recovery() throws Exception {
    NodeName node = started.replica();
    assertThat(started.environment.probes().server(node, Started.LIMIT).role())
        .contains(Role.REPLICA);
    assertThatThrownBy(() -> writeBeside(node))
        .isInstanceOfSatisfying(
            SessionFailure.class, failure -> assertThat(failure.error()).isEqualTo("25006"));
    started.applyAndCheck(new PromoteServer(node));
  }

  /** Writes as the server does: by its user, into its data directory. */
  private static ExecAnswer writeOnDisk(NodeName node) {
    return onDisk(
        node,
        """
        trap 'rm -f "$PGDATA/ordeal-look"' EXIT
        head --bytes=64K /dev/zero >"$PGDATA/ordeal-look"
        """);
  }

  private static ExecAnswer onDisk(NodeName node, String script) {
    return started.member(node).exec("postgres", Started.LIMIT, "bash", "-c", script);
  }

  private static void writeBeside(NodeName node) throws SessionFailure {
    try (Session session =
        started.environment.sessions().open(new Entry.Beside(node), Started.LIMIT)) {
      session.append("beside", 1, Started.LIMIT);
    }
  }
}
