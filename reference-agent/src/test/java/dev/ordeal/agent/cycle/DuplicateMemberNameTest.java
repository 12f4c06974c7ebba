package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent named node1 starts while the store has keys with that name under another lease. */
class DuplicateMemberNameTest {
  private static final String HERE = "http://here:8008/patroni";
  private static final String FAR = "http://far:8008/patroni";
  private static final LeaseId THEIRS = LeaseId.of(6);
  private static final LeaseId MINE = LeaseId.of(7);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final String[] WRITES = {"releaseLeaderKey", "moveLeaderKey", "writeMember"};

  private final List<String> calls = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private Server server = Data.EMPTY.server();
  private String address = FAR;
  private LeaderKey key = new LeaderKey("node1", THEIRS, 5);
  private boolean memberKeyExists = true;
  private boolean storeAnswers = true;
  private boolean peerAnswers = true;
  private boolean wasGuarding;

  enum Data {
    EMPTY,
    STANDBY,
    PRIMARY;

    Server server() {
      Server blank = Blank.server(ServerState.STOPPED);
      return this == EMPTY
          ? blank
          : new Server(
              ServerState.RUNNING,
              Optional.of(this == PRIMARY ? Role.PRIMARY : Role.REPLICA),
              new Server.Data(
                  Server.DataDirectory.VALID, Optional.of("71"), false, this == STANDBY, false),
              blank.wal(),
              blank.replication());
    }
  }

  @Test
  void a_node_that_answers_has_the_name() {
    with((_, agent) -> assertThat(agent.isNameTaken()).isTrue());
  }

  @Test
  void a_member_key_left_by_a_previous_agent_is_no_running_node() {
    peerAnswers = false;
    with((_, agent) -> assertThat(agent.isNameTaken()).isFalse());
    peerAnswers = true;
    address = "";
    with((_, agent) -> assertThat(agent.isNameTaken()).as("without an address").isFalse());
    memberKeyExists = false;
    with((_, agent) -> assertThat(agent.isNameTaken()).as("without a key").isFalse());
  }

  @Test
  void without_the_store_an_agent_at_the_own_address_has_the_name() {
    storeAnswers = false;
    with((_, agent) -> assertThat(agent.isNameTaken()).isTrue());
    assertThat(asked).containsExactly(HERE);
    peerAnswers = false;
    with((_, agent) -> assertThat(agent.isNameTaken()).isFalse());
  }

  @ParameterizedTest
  @EnumSource(names = {"EMPTY", "STANDBY"})
  void a_twin_of_the_leader_exits_and_writes_nothing_even_when_it_stops(Data data) {
    server = data.server();
    with((world, agent) -> {
      agent.start();
      world.sleep(SECOND);
      agent.stop();
    });
    assertThat(calls).contains("exit 1").doesNotContain(WRITES).doesNotContain("promote");
  }

  @Test
  void a_twin_with_a_primary_stops_it_and_exits_once_the_lease_proves_to_be_renewed() {
    server = Data.PRIMARY.server();
    with((world, agent) -> {
      agent.start();
      world.sleep(SECOND);
      assertThat(calls).contains("stop").doesNotContain("exit 1");
      peerAnswers = false;
      world.sleep(SECOND.multipliedBy(75));
    });
    assertThat(calls).contains("exit 1").doesNotContain(WRITES);
  }

  @Test
  void a_twin_of_a_replica_leaves_its_member_key_alone_and_does_not_stream() {
    key = new LeaderKey("node2", LeaseId.of(9), 5);
    server = Data.PRIMARY.server();
    runFor(SECOND.multipliedBy(20));
    assertThat(calls).doesNotContain(WRITES).doesNotContain("startAsReplica");
  }

  @ParameterizedTest
  @EnumSource(names = {"EMPTY", "STANDBY"})
  void a_node_that_cannot_have_led_leaves_the_key_of_an_unreachable_leader_alone(Data data) {
    server = data.server();
    peerAnswers = false;
    runFor(SECOND.multipliedBy(90));
    assertThat(calls).doesNotContain(WRITES).doesNotContain("promote", "exit 1");
  }

  @Test
  void a_restarted_leader_moves_its_key_at_once_without_asking() {
    server = Data.PRIMARY.server();
    address = HERE;
    runFor(Duration.ofMillis(10));
    assertThat(calls).contains("moveLeaderKey").doesNotContain("stop");
    assertThat(asked).isEmpty();
  }

  @Test
  void a_leader_restarted_at_a_new_address_asks_the_old_one_only_once() {
    wasGuarding = true;
    server = Data.PRIMARY.server();
    peerAnswers = false;
    with((world, agent) -> {
      assertThat(agent.isNameTaken()).isFalse();
      agent.start();
      world.sleep(Duration.ofMillis(10));
    });
    assertThat(calls).contains("moveLeaderKey").doesNotContain("stop");
    assertThat(asked).containsExactly(FAR);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_clone_that_cannot_reach_the_leader_leaves_its_key_alone(boolean runs) {
    server = runs ? Data.PRIMARY.server() : Blank.down(Data.PRIMARY.server());
    peerAnswers = false;
    runFor(SECOND.multipliedBy(90));
    assertThat(calls).doesNotContain(WRITES).doesNotContain("startAsPrimary", "promote");
  }

  @Test
  void so_does_one_that_has_copied_the_address_too_but_is_not_reached_there() {
    server = Blank.down(Data.PRIMARY.server());
    address = HERE;
    peerAnswers = false;
    runFor(SECOND.multipliedBy(90));
    assertThat(calls).doesNotContain(WRITES).doesNotContain("startAsPrimary", "promote");
  }

  @Test
  void a_leader_that_has_lost_its_data_releases_its_key_at_once() {
    address = HERE;
    runFor(Duration.ofMillis(10));
    assertThat(calls).contains("releaseLeaderKey");
  }

  @Test
  void a_leader_whose_key_an_unreachable_twin_has_taken_stops() {
    server = Data.PRIMARY.server();
    key = new LeaderKey("node1", MINE, 5);
    peerAnswers = false;
    with((world, agent) -> {
      agent.start();
      world.sleep(SECOND);
      assertThat(calls).doesNotContain("stop");
      key = new LeaderKey("node1", THEIRS, 8);
      world.sleep(SECOND.multipliedBy(2));
    });
    assertThat(calls).contains("stop").doesNotContain("moveLeaderKey", "releaseLeaderKey");
  }

  private void runFor(Duration time) {
    with((world, agent) -> {
      agent.start();
      world.sleep(time);
    });
  }

  private void with(BiConsumer<World, Agent> steps) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TaskGroup group = world.group("agent");
          var parts =
              new AgentParts(
                  world,
                  HaPolicy.STANDARD,
                  new MemberIdentity("cluster", "node1", MemberIdentity.CONTRACT_VERSION),
                  Map.of("api_url", HERE),
                  () -> Tags.NONE,
                  false,
                  Map.of(),
                  Configured.READER,
                  Ports.port(Dcs.class, method -> store(world, method)),
                  Ports.port(Postgres.class, this::postgres),
                  Ports.portOf(Peers.class, (_, arguments) -> answer((Map<?, ?>) arguments[0])),
                  Ports.port(GuardianControl.class, _ -> wasGuarding),
                  Watchdog.NONE,
                  Ports.log(),
                  () -> {},
                  code -> calls.add("exit " + code));
          steps.accept(world, new Agent(parts, group));
          group.kill();
        });
  }

  private Object answer(Map<?, ?> addresses) {
    addresses.values().forEach(each -> asked.add(each.toString()));
    boolean primary = peerAnswers && key.name().equals("node1");
    return new TreeMap<>(
        Map.of(
            "node1",
            new PeerAnswer(
                "node1",
                peerAnswers,
                primary,
                Optional.empty(),
                Optional.empty(),
                Tags.NONE,
                false,
                false,
                false,
                false,
                ClusterRecord.NONE)));
  }

  private Object store(World world, String method) {
    calls.add(method);
    return switch (method) {
      case "read" -> {
        world.sleep(Duration.ofMillis(1));
        if (!storeAnswers) {
          throw new PortFailure.Unavailable("no answer in time");
        }
        yield view();
      }
      case "grantLease" -> MINE;
      case "leaseLeft" -> Optional.empty();
      case "moveLeaderKey" -> {
        key = new LeaderKey("node1", MINE, key.modRevision() + 1);
        yield true;
      }
      default -> true;
    };
  }

  private StoreView view() {
    var members = new TreeMap<String, Member>();
    if (memberKeyExists) {
      Member.Replication unknown = Member.unknown("node1").replication();
      members.put(
          "node1",
          new Member(
                  "node1",
                  "",
                  address,
                  "running",
                  MemberRole.PRIMARY,
                  Tags.NONE,
                  unknown,
                  Map.of(),
                  LeaseId.NONE)
              .under(THEIRS));
    }
    StoreView rest = StoreView.onlyConfigured(Map.of());
    return new StoreView(
        Optional.of(key),
        members,
        rest.configuration(),
        Optional.of("71"),
        rest.failover(),
        rest.timelines(),
        rest.released(),
        rest.status(),
        rest.sync(),
        rest.failsafe());
  }

  private Object postgres(String method) {
    calls.add(method);
    return switch (method) {
      case "inspect" -> server;
      case "stop" -> {
        server = Blank.down(server);
        yield true;
      }
      case "status",
          "keptConfiguration",
          "process",
          "shutdownCheckpoint",
          "compareWal",
          "isLeftBehind" ->
          Optional.empty();
      case "impairment" -> Optional.empty();
      case "repeatedInspection" -> Optional.empty();
      case "pendingRestart" -> Map.of();
      case "keepSlots" -> new TreeMap<String, Lsn>();
      case "timelineHistory", "removeFragments" -> List.of();
      default -> false;
    };
  }
}
