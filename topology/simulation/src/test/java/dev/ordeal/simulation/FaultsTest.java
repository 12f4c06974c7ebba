package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FillDisk;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PromoteServer;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.fault.RevokeLease;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.fault.StoreSnapshot;
import dev.ordeal.environment.fault.Wipe;
import dev.ordeal.environment.fault.WriteKey;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Faults take effect, heal, and leave a working environment. */
final class FaultsTest {
  private static final Duration MINUTE = Duration.ofSeconds(60);

  @Test
  void a_killed_node_refuses_and_a_paused_one_is_silent() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName replica =
              SimulationTestSupport.others(environment, SimulationTestSupport.leader(environment))
                  .getFirst();
          AppliedFault kill = applied(environment, new Kill(new Component.Node(replica)));
          assertThat(environment.probes().server(replica, SECOND).reach()).isEqualTo(Reach.REFUSED);
          kill.heal();
          awaitStreaming(world, environment, replica);
          AppliedFault pause = applied(environment, new Pause(new Component.Node(replica)));
          assertThat(environment.probes().server(replica, SECOND).reach()).isEqualTo(Reach.SILENT);
          pause.heal();
          awaitStreaming(world, environment, replica);
        });
  }

  @Test
  void a_killed_server_is_started_by_its_agent_and_leads_on() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          var fault = environment.faults().apply(new Kill(new Component.Server(leader)));
          SimulationTestSupport.until(
              world, Duration.ofSeconds(10), () -> SimulationTestSupport.writes(environment, 1));
          assertThat(fault.inForce()).isFalse();
          assertThat(SimulationTestSupport.leader(environment)).isEqualTo(leader);
        });
  }

  @Test
  void a_frozen_agent_leaves_no_primary_behind() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          AppliedFault fault = applied(environment, new Pause(new Component.Agent(leader)));
          SimulationTestSupport.until(
              world,
              MINUTE,
              () ->
                  SimulationTestSupport.others(environment, leader).stream()
                      .anyMatch(n -> commits(environment, n)));
          assertThat(environment.probes().server(leader, SECOND).reach()).isEqualTo(Reach.REFUSED);
          fault.heal();
          awaitStreaming(world, environment, leader);
        });
  }

  @Test
  void a_paused_postmaster_serves_open_sessions_and_no_new_ones_until_its_node_is_replaced() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          var server = new Entry.Beside(leader);
          try (Session open = environment.sessions().open(server, SECOND)) {
            open.append("postmaster", 1, SECOND);
            AppliedFault fault = applied(environment, new Pause(new Component.Postmaster(leader)));
            world.sleep(SECOND);
            open.append("postmaster", 2, SECOND);
            assertThatThrownBy(() -> environment.sessions().open(server, SECOND))
                .isInstanceOf(SessionFailure.class);
            SimulationTestSupport.until(
                world,
                MINUTE,
                () ->
                    environment.probes().cluster(SECOND).leader().stream()
                        .anyMatch(now -> !now.equals(leader)));
            fault.heal();
            awaitStreaming(world, environment, leader);
            environment.sessions().open(server, SECOND).close();
          } catch (SessionFailure failure) {
            throw new AssertionError(failure);
          }
        });
  }

  @Test
  void a_store_member_with_a_slow_disk_hands_its_leadership_over() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          Optional<NodeName> slowed = environment.probes().storeLeader(SECOND);
          AppliedFault fault =
              applied(
                  environment,
                  new SlowDisk(
                      new Component.StoreMember(slowed.orElseThrow()), Duration.ofSeconds(2)));
          SimulationTestSupport.until(
              world,
              MINUTE,
              () -> {
                Optional<NodeName> now = environment.probes().storeLeader(SECOND);
                return now.isPresent() && !now.equals(slowed);
              });
          world.sleep(MINUTE);
          assertThat(SimulationTestSupport.leader(environment)).isEqualTo(leader);
          fault.heal();
        });
  }

  @Test
  void a_replica_promoted_without_the_agents_is_a_second_writer_until_its_agent_notices() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          NodeName replica = SimulationTestSupport.others(environment, leader).getFirst();
          AppliedFault fault = applied(environment, new PromoteServer(replica));
          assertThat(fault.inForce()).isFalse();
          assertThat(commits(environment, replica)).isTrue();
          assertThat(commits(environment, leader)).isTrue();
          awaitStreaming(world, environment, replica);
        });
  }

  @Test
  void a_revoked_lease_deletes_the_leader_key_and_the_leader_takes_it_back() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          assertThat(losesAndRegainsKey(environment, new RevokeLease(leader)).inForce()).isFalse();
        });
  }

  @Test
  void a_leader_restores_deleted_keys() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          losesAndRegainsKey(environment, new DeleteKeys(DeleteKeys.Keys.ALL));
          world.sleep(SECOND.multipliedBy(10));
          for (DeleteKeys.Keys each :
              List.of(
                  DeleteKeys.Keys.CONFIG,
                  DeleteKeys.Keys.INITIALIZE,
                  DeleteKeys.Keys.MEMBERS,
                  DeleteKeys.Keys.STATUS)) {
            applied(environment, new DeleteKeys(each));
          }
          assertThat(SimulationTestSupport.leader(environment)).isEqualTo(leader);
        });
  }

  @Test
  void a_written_key_exists_until_an_earlier_snapshot_is_restored() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          Fault restore = new StoreSnapshot(StoreSnapshot.Use.RESTORE);
          Fault write = new WriteKey("failsafe/x", "1");
          assertThatThrownBy(() -> environment.faults().apply(restore))
              .hasMessageContaining("no snapshot was taken");
          applied(environment, new StoreSnapshot(StoreSnapshot.Use.TAKE));
          applied(environment, write);
          applied(environment, new DeleteKeys(DeleteKeys.Keys.FAILSAFE));
          applied(environment, write);

          applied(environment, restore);

          world.sleep(SECOND.multipliedBy(20));
          assertThat(environment.probes().storeLeader(SECOND)).isPresent();
          assertThatThrownBy(
                  () -> environment.faults().apply(new DeleteKeys(DeleteKeys.Keys.FAILSAFE)))
              .hasMessageContaining("there is no key");
        });
  }

  @Test
  void a_wiped_node_is_copied_again() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName node = SimulationTestSupport.leader(environment);
          var data = ((SimulatedEnvironment) environment).running().node(node).server().data();

          AppliedFault wipe = applied(environment, new Wipe(new Component.Node(node)));

          assertThat(data.hasCluster()).isFalse();
          wipe.heal();
          world.sleep(SECOND.multipliedBy(30));
          assertThat(environment.probes().server(node, SECOND).streaming()).isTrue();
        });
  }

  @Test
  void clients_that_are_refused_are_served_again_after_the_cut() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          var flows =
              environment.links().stream()
                  .filter(link -> link.source().equals(Link.CLIENTS))
                  .map(link -> new Cut.Flow(link, true, true))
                  .toList();
          AppliedFault fault = applied(environment, new Cut(flows, Cut.Manner.REFUSAL));
          assertThat(SimulationTestSupport.writes(environment, 1)).isFalse();
          assertThat(fault.heal()).isNotEmpty();
          assertThat(SimulationTestSupport.writes(environment, 2)).isTrue();
        });
  }

  @Test
  void a_primary_loses_its_role_with_the_majority_of_the_store_and_regains_it() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          List<AppliedFault> faults =
              List.of(
                  applied(environment, killOfMember(environment, 0)),
                  applied(environment, killOfMember(environment, 1)));
          SimulationTestSupport.until(
              world, MINUTE, () -> !SimulationTestSupport.isPrimary(environment, leader));
          NodeName last = environment.plan().store().members().getLast();
          assertThat(environment.probes().storeWrite(last, SECOND)).isEqualTo(Reach.SILENT);
          faults.forEach(AppliedFault::heal);
          SimulationTestSupport.until(
              world, MINUTE, () -> SimulationTestSupport.writes(environment, 1));
        });
  }

  @Test
  void a_leader_demoted_without_the_store_does_not_report_that_it_leads() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          applied(environment, killOfMember(environment, 0));
          applied(environment, killOfMember(environment, 1));
          List<String> roles = new ArrayList<>();
          SimulationTestSupport.until(
              world,
              MINUTE,
              () -> {
                environment
                    .probes()
                    .agent(leader, SECOND)
                    .role()
                    .filter(role -> roles.isEmpty() || !roles.getLast().equals(role))
                    .ifPresent(roles::add);
                return roles.contains("replica");
              });
          assertThat(roles).endsWith("primary", "demoted", "replica").hasSize(3);
        });
  }

  @Test
  void a_restarted_proxy_serves_again_by_itself() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          var proxy = new Component.Proxy(environment.plan().proxyNames().getFirst());
          AppliedFault fault = applied(environment, new Restart(proxy, Duration.ofSeconds(2)));
          assertThat(SimulationTestSupport.writes(environment, 1)).isFalse();
          SimulationTestSupport.until(
              world, Duration.ofSeconds(5), () -> SimulationTestSupport.writes(environment, 2));
          assertThat(fault.inForce()).isFalse();
        });
  }

  @Test
  void a_leader_stays_leader_while_all_disks_are_full_and_accepts_rows_once_it_has_space() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          AppliedFault fault = fullDisks(world, environment, leader);
          world.sleep(MINUTE);
          assertThat(SimulationTestSupport.writes(environment, 2)).isFalse();
          assertThat(SimulationTestSupport.leader(environment)).isEqualTo(leader);
          fault.heal();
          assertThat(SimulationTestSupport.writes(environment, 3)).isTrue();
        });
  }

  @Test
  void a_full_disk_accepts_rows_again_after_a_restart_that_frees_the_reserve_of_the_agent() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          AppliedFault fault = fullDisks(world, environment, leader);
          environment.operations().perform(new Operation.RestartServer(leader), MINUTE);
          SimulationTestSupport.until(
              world, SECOND, () -> SimulationTestSupport.writes(environment, 2));
          assertThat(SimulationTestSupport.leader(environment)).isEqualTo(leader);
          assertThat(fault.inForce()).isTrue();
        });
  }

  @Test
  void impossible_faults_are_rejected_with_a_reason() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          NodeName leader = SimulationTestSupport.leader(environment);
          Component server = new Component.Server(leader);
          assertThatThrownBy(() -> environment.faults().apply(new Restart(server, SECOND)))
              .isInstanceOf(FaultUnavailable.class)
              .hasMessageContaining("restart-server");
          List<Cut.Flow> oneWay =
              List.of(new Cut.Flow(environment.links().getFirst(), true, false));
          assertThatThrownBy(() -> environment.faults().apply(new Cut(oneWay, Cut.Manner.REFUSAL)))
              .isInstanceOf(FaultUnavailable.class)
              .hasMessageContaining("both directions");
        });
  }

  /** Fills all disks, the leader's last; returns its fault once it accepts no more rows. */
  private static AppliedFault fullDisks(World world, Environment environment, NodeName leader)
      throws FaultUnavailable {
    for (NodeName other : SimulationTestSupport.others(environment, leader)) {
      applied(environment, new FillDisk(other));
    }
    world.sleep(SECOND.multipliedBy(5));
    AppliedFault fault = applied(environment, new FillDisk(leader));
    SimulationTestSupport.until(world, MINUTE, () -> !SimulationTestSupport.writes(environment, 1));
    return fault;
  }

  /** Applies a fault that deletes the leader key, and checks that the same leader takes it back. */
  private static AppliedFault losesAndRegainsKey(Environment environment, Fault fault)
      throws FaultUnavailable {
    NodeName leader = SimulationTestSupport.leader(environment);
    Mailbox<LeaderKey> keys = environment.probes().watchLeaderKey();
    assertThat(keys.take(MINUTE).flatMap(LeaderKey::leader)).contains(leader);
    AppliedFault applied = applied(environment, fault);
    assertThat(keys.take(MINUTE).orElseThrow().leader()).isEmpty();
    assertThat(keys.take(MINUTE).flatMap(LeaderKey::leader)).contains(leader);
    return applied;
  }

  private static Kill killOfMember(Environment environment, int index) {
    return new Kill(new Component.StoreMember(environment.plan().store().members().get(index)));
  }

  private static AppliedFault applied(Environment environment, Fault fault)
      throws FaultUnavailable {
    AppliedFault applied = environment.faults().apply(fault);
    assertThat(applied.observeEffect(SECOND)).as(fault.toString()).isPresent();
    return applied;
  }

  private static boolean commits(Environment environment, NodeName node) {
    return environment.probes().commit(node, SECOND).result() == CommitResult.COMMITTED;
  }

  private static void awaitStreaming(World world, Environment environment, NodeName node) {
    SimulationTestSupport.until(
        world, MINUTE, () -> environment.probes().cluster(SECOND).streaming().contains(node));
  }
}
