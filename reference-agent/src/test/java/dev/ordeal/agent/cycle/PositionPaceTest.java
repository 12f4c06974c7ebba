package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** How often a node whose WAL grows all the time writes to the store. */
class PositionPaceTest {
  private static final Duration LOOP_WAIT = DynamicSettings.DEFAULTS.timing().loopWait();
  private static final int ROUNDS = 30;

  /** A node and a store in which node1 leads. */
  private static final class Node {
    final List<Moment> statusWrites = new ArrayList<>();
    final List<Moment> memberWrites = new ArrayList<>();
    final SimulatedWorld world;
    final Role role;
    final Agent agent;
    ClusterStatus status = ClusterStatus.UNKNOWN;
    Map<String, Object> member = Map.of();
    int timeline = 1;
    boolean knowsEndOfWal = true;

    Node(SimulatedWorld world, Role role, TaskGroup group) {
      this.world = world;
      this.role = role;
      Dcs dcs = Ports.portOf(Dcs.class, this::store);
      Postgres postgres = Ports.port(Postgres.class, this::server);
      agent = new Agent(Ports.parts(world, dcs, postgres), group);
    }

    private Object store(String method, Object[] arguments) {
      return switch (method) {
        case "read" -> view();
        case "grantLease" -> LeaseId.of(7);
        case "leaseLeft" -> Optional.empty();
        case "writeStatus" -> {
          status = (ClusterStatus) arguments[0];
          yield statusWrites.add(world.monotonic());
        }
        case "writeMember" -> {
          member = Json.object(Json.text(arguments[1])).orElseThrow();
          yield memberWrites.add(world.monotonic());
        }
        default -> true;
      };
    }

    private StoreView view() {
      var unknown = Member.unknown("node1");
      var me =
          new Member(
              "node1",
              "",
              "",
              "running",
              MemberRole.REPLICA,
              Tags.NONE,
              unknown.replication(),
              member,
              LeaseId.of(7));
      return Views.ledBy(role == Role.PRIMARY ? "node1" : "node2", me, status);
    }

    private Object server(String method) {
      var end = Optional.of(new Lsn(world.nanos() + 1));
      var replica = end.filter(_ -> role != Role.PRIMARY);
      return switch (method) {
        case "inspect" ->
            new Server(
                ServerState.RUNNING,
                Optional.of(role),
                new Server.Data(
                    Server.DataDirectory.VALID,
                    Optional.of("71"),
                    false,
                    role != Role.PRIMARY,
                    false),
                new Server.Wal(
                    Optional.of(timeline), end, replica.filter(_ -> knowsEndOfWal), replica),
                Blank.server(ServerState.RUNNING).replication());
        case "status", "keptConfiguration", "process" -> Optional.empty();
        case "pendingRestart" -> Map.of();
        case "keepSlots" -> new TreeMap<>();
        default -> false;
      };
    }

    /** Runs cycles as often as events of a busy cluster might start them. */
    void runFor(Duration time) {
      Moment end = world.monotonic().plus(time);
      while (world.monotonic().isBefore(end)) {
        agent.requests().wake();
        world.sleep(Duration.ofMillis(700));
      }
    }
  }

  private static void run(Role role, Consumer<Node> test) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TaskGroup group = world.group("agent");
          var node = new Node(world, role, group);
          node.agent.start();
          node.runFor(LOOP_WAIT.multipliedBy(2));
          node.statusWrites.clear();
          node.memberWrites.clear();
          test.accept(node);
          group.kill();
        });
  }

  @Test
  void a_leader_writes_its_position_once_per_loop_wait_and_its_member_key_once_per_ttl() {
    run(
        Role.PRIMARY,
        node -> {
          node.runFor(LOOP_WAIT.multipliedBy(ROUNDS));
          assertThat(node.statusWrites).hasSizeBetween(ROUNDS * 9 / 10, ROUNDS);
          assertThat(node.memberWrites).hasSizeBetween(ROUNDS / 3 - 1, ROUNDS / 3);
        });
  }

  @Test
  void a_replica_writes_its_position_once_per_loop_wait() {
    run(
        Role.REPLICA,
        node -> {
          node.runFor(LOOP_WAIT.multipliedBy(ROUNDS));
          assertThat(node.memberWrites).hasSizeBetween(ROUNDS - 1, ROUNDS + 1);
        });
  }

  @Test
  void an_early_cycle_does_not_postpone_the_next_position() {
    run(
        Role.REPLICA,
        node -> {
          node.runFor(LOOP_WAIT.multipliedBy(3).dividedBy(2));
          Moment last = node.memberWrites.getLast();
          node.world.sleepUntil(last.plus(LOOP_WAIT).plus(Duration.ofMillis(100)));
          assertThat(node.memberWrites.getLast().since(last)).isEqualTo(LOOP_WAIT);
        });
  }

  /** A vote counts only while the member key has {@code receive_lsn}. */
  @Test
  void a_new_timeline_and_whether_the_end_of_the_wal_is_known_are_written_at_once() {
    run(
        Role.REPLICA,
        node -> {
          node.timeline = 2;
          node.runFor(Duration.ofMillis(1));
          assertThat(node.member).containsEntry("timeline", 2).containsKey("receive_lsn");
          node.knowsEndOfWal = false;
          node.runFor(Duration.ofMillis(1));
          assertThat(node.member).doesNotContainKey("receive_lsn");
        });
  }

  @Test
  void a_status_that_is_missing_or_ahead_of_the_leader_is_replaced_at_once() {
    run(
        Role.PRIMARY,
        node -> {
          ClusterStatus ahead = node.status.endingAt(new Lsn(Long.MAX_VALUE), "node1");
          for (ClusterStatus wrong : List.of(ClusterStatus.UNKNOWN, ahead)) {
            node.status = wrong;
            node.runFor(Duration.ofMillis(1));
            assertThat(node.status).isNotEqualTo(wrong);
          }
        });
  }
}
