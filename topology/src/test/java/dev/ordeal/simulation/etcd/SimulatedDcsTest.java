package dev.ordeal.simulation.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.etcd.EtcdMemberApi;
import dev.ordeal.agent.etcd.EtcdStore;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.contracts.dcs.EtcdContract;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.ports.InterceptedPort;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Runs the store contract on a simulated etcd, with further tests of its members. */
final class SimulatedDcsTest implements EtcdContract {
  private static final List<NodeName> MEMBERS =
      List.of(new NodeName("etcd1"), new NodeName("etcd2"), new NodeName("etcd3"));

  /** A simulated store with the agents' clients. */
  private record SimulatedStore(
      SimulatedWorld world,
      Network network,
      SimulatedEtcd etcd,
      KeyValueDcs dcs,
      KeyValueDcs another,
      KeyValueDcs otherCluster)
      implements Place {
    @Override
    public List<NodeName> members() {
      return MEMBERS;
    }

    @Override
    public NodeName leader() {
      return etcd.running().stream()
          .filter(EtcdServer::isLeader)
          .map(EtcdServer::name)
          .findFirst()
          .orElseThrow();
    }

    @Override
    public void kill(NodeName member) {
      etcd.kill(member);
    }

    @Override
    public void start(NodeName member) {
      etcd.start(member);
    }

    @Override
    public void freeze(NodeName member) {
      etcd.freeze(member);
    }

    @Override
    public void thaw(NodeName member) {
      etcd.thaw(member);
    }
  }

  private interface Steps {
    void run(SimulatedStore place) throws Exception;
  }

  private static void on(Steps steps) {
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          Network network = new Network(world, Delays.shipped());
          StorePlan plan =
              new StorePlan(
                  MEMBERS,
                  new StoreTimers.Etcd(Duration.ofMillis(50), Duration.ofMillis(500), true));
          SimulatedEtcd etcd = new SimulatedEtcd(world, network, plan, Delays.shipped());
          MEMBERS.forEach(etcd::start);
          SimulatedStore place =
              new SimulatedStore(
                  world,
                  network,
                  etcd,
                  connect(world, network, "node1", "cluster"),
                  connect(world, network, "node2", "cluster"),
                  connect(world, network, "node3", "cluster2"));
          world.sleep(Duration.ofSeconds(3));
          steps.run(place);
        });
  }

  private static KeyValueDcs connect(
      SimulatedWorld world, Network network, String node, String scope) {
    OsProcess agent = new OsProcess(network.host(node), "agent");
    List<EtcdMemberClient> clients =
        MEMBERS.stream()
            .map(member -> new EtcdMemberClient(world, network, agent, member, () -> 0))
            .toList();
    KeyValueDcs dcs =
        new KeyValueDcs(
            world, new EtcdStore(world, clients, world.group("agent"), "/service", scope));
    dcs.useTiming(LIMIT, LIMIT);
    return dcs;
  }

  @Override
  public void at(TestBody body) {
    on(body::run);
  }

  /** Two overlapping faults on one member both start it when they are healed. */
  @Test
  void starting_a_running_member_does_not_create_a_second_server() {
    on(place -> {
      List<EtcdServer> before = place.etcd().running();
      MEMBERS.forEach(place::start);
      assertThat(place.etcd().running()).hasSize(3).isEqualTo(before);
    });
  }

  @Test
  void a_leader_that_is_cut_off_steps_down_and_the_others_go_on() {
    on(place -> {
      NodeName cut = place.leader();
      List<Cut.Flow> flows =
          MEMBERS.stream()
              .filter(member -> !member.equals(cut))
              .flatMap(member ->
                  List.of(
                      new Link(cut.value(), member.value(), SimulatedEtcd.PEER_PORT),
                      new Link(member.value(), cut.value(), SimulatedEtcd.PEER_PORT))
                      .stream())
              .map(link -> new Cut.Flow(link, true, true))
              .toList();
      Cut fault = new Cut(flows, Cut.Manner.SILENCE);
      place.network().cut(fault);
      place.world().sleep(Duration.ofSeconds(3));
      assertThat(place.leader()).isNotEqualTo(cut);
      place.dcs().writeInitialize("71");
      assertThat(place.dcs().read().initialize()).contains("71");
      place.network().heal(fault);
      place.world().sleep(Duration.ofSeconds(2));
      assertThat(place.etcd().running())
          .allSatisfy(server ->
              assertThat(server.keys().below("/service/cluster/").entries())
                  .containsKey("initialize"));
    });
  }

  @Test
  void a_leader_that_is_stopped_hands_over_first_and_one_that_is_killed_cannot() {
    on(place -> {
      place.dcs().writeInitialize("71");
      Mailbox<NodeName> ended = place.world().mailbox();
      NodeName stopped = place.leader();
      place.etcd().stop(stopped, () -> ended.put(place.leader()));
      assertThat(ended.take(Duration.ofMillis(200)))
          .hasValueSatisfying(next -> assertThat(next).isNotEqualTo(stopped));
      assertThat(place.etcd().running()).hasSize(2);
      place.dcs().writeConfiguration(Map.of("ttl", 72));
      assertThat(place.dcs().read().configuration().value()).contains(Map.of("ttl", 72));
      place.etcd().start(stopped);
      place.world().sleep(Duration.ofSeconds(3));
      place.etcd().kill(place.leader());
      place.world().sleep(Duration.ofMillis(400));
      assertThat(place.etcd().running()).noneMatch(EtcdServer::isLeader);
    });
  }

  /** It leads for as long as it waits for the handover, which is several seconds. */
  @Test
  void a_leader_that_could_not_hand_over_takes_writes_again_after_an_election_timeout() {
    on(place -> {
      NodeName stopped = place.leader();
      List<Cut.Flow> fromLeader =
          MEMBERS.stream()
              .filter(member -> !member.equals(stopped))
              .map(member -> new Link(stopped.value(), member.value(), SimulatedEtcd.PEER_PORT))
              .map(link -> new Cut.Flow(link, true, true))
              .toList();
      Cut cut = new Cut(fromLeader, Cut.Manner.SILENCE);
      place.network().cut(cut);
      place.etcd().stop(stopped, () -> {});
      place.world().sleep(Duration.ofMillis(50));
      place.network().heal(cut);
      place.world().sleep(Duration.ofSeconds(1));
      place.dcs().writeInitialize("71");
      assertThat(place.leader()).isEqualTo(stopped);
    });
  }

  @Test
  void a_watch_reports_changes_after_a_restore_has_set_the_revisions_back() {
    on(place -> {
      Mailbox<String> changes = place.world().mailbox();
      place.dcs().watch(changes::put);
      Runnable restore = place.etcd().snapshot();
      for (int i = 0; i < 20; i++) {
        place.another().writeConfiguration(Map.of("ttl", i));
      }
      restore.run();
      place.world().sleep(Duration.ofSeconds(5));
      while (changes.take(Duration.ZERO).isPresent()) {}
      place.another().writeFailover(Map.of("member", "node2"));
      assertThat(changes.take(LIMIT)).contains("failover");
    });
  }

  /** TCP can retransmit a release long after it was sent. */
  @Test
  void a_release_that_comes_late_does_not_free_a_key_that_was_written_since() {
    on(place -> {
      LeaseId lease = place.dcs().grantLease(Duration.ofSeconds(30)).id();
      place.dcs().takeLeaderKey("node1", lease, TimelineClaim.NONE);
      KeyValueDcs client =
          connect(
              place,
              transact -> {
                assertThat(place.dcs().moveLeaderKey("node1", lease)).isTrue();
                return transact.proceed();
              });
      assertThat(client.releaseLeaderKey("node1")).isFalse();
      assertThat(place.dcs().read().leader()).isPresent();
    });
  }

  @Test
  void the_creator_of_initialize_recognizes_it_after_a_lost_answer() {
    on(place -> {
      place.dcs().read();
      loseAnswersOfTheFirstMember(place);
      assertThat(place.dcs().createInitialize("node1", "")).isTrue();
      assertThat(place.another().read().initialize()).contains("");
    });
  }

  @Test
  void the_new_holder_of_the_leader_key_recognizes_it_after_a_lost_answer() {
    on(place -> {
      LeaseId lease = place.dcs().grantLease(Duration.ofSeconds(30)).id();
      loseAnswersOfTheFirstMember(place);
      assertThat(place.dcs().takeLeaderKey("node1", lease, TimelineClaim.NONE)).isTrue();
      assertThat(place.another().read().leader()).isPresent();
    });
  }

  /**
   * Otherwise two nodes would create a cluster. The previous creator of the key is still recorded.
   */
  @Test
  void no_agent_mistakes_the_key_of_another_for_its_own() {
    on(place -> {
      place.dcs().createInitialize("node1", "");
      place.dcs().deleteInitialize("node1");
      place.another().writeInitialize("");
      loseAnswersOfTheFirstMember(place);
      assertThat(place.dcs().createInitialize("node1", "")).isFalse();
    });
  }

  /** The next request of node1 is executed, then repeated at another member. */
  private static void loseAnswersOfTheFirstMember(SimulatedStore place) {
    Link link = new Link("node1", MEMBERS.getFirst().value(), SimulatedEtcd.CLIENT_PORT);
    place.network().cut(new Cut(List.of(new Cut.Flow(link, false, true)), Cut.Manner.SILENCE));
  }

  /** A client of one member with intercepted transactions. */
  private static KeyValueDcs connect(
      SimulatedStore place, Function<InterceptedPort.Invocation, Object> transact) {
    OsProcess agent = new OsProcess(place.network().host("node1"), "agent");
    EtcdMemberApi member =
        InterceptedPort.on(
            EtcdMemberApi.class,
            new EtcdMemberClient(
                place.world(), place.network(), agent, MEMBERS.getFirst(), () -> 0),
            Map.of("transact", (_, right) -> transact.apply(right)));
    return new KeyValueDcs(
        place.world(),
        new EtcdStore(
            place.world(), List.of(member), place.world().group("late"), "/service", "cluster"));
  }

  @Test
  void a_lease_is_never_shorter_than_one_and_a_half_elections_in_whole_seconds() {
    on(place -> {
      LeaseId lease = place.dcs().grantLease(Duration.ofMillis(1)).id();
      assertThat(place.etcd().running().getFirst().keys().seconds(lease.number())).isEqualTo(1);
    });
  }

  /** The judge must not mistake a released and retaken key for a handover. */
  @Test
  void a_watch_reports_all_changes_after_an_outage_of_all_members() {
    on(place -> {
      OsProcess judge = new OsProcess(place.network().host(Network.JUDGE), "judge");
      StoreInspection inspection = place.etcd().inspect(judge);
      LeaseId one = place.dcs().grantLease(Duration.ofSeconds(30)).id();
      LeaseId other = place.dcs().grantLease(Duration.ofSeconds(30)).id();
      place.dcs().takeLeaderKey("node1", one, TimelineClaim.NONE);
      Mailbox<LeaderKey> changes = inspection.watch("/service/cluster/leader");
      assertThat(changes.take(LIMIT)).map(LeaderKey::leader).contains(node("node1"));
      List<Cut.Flow> toTheJudge =
          MEMBERS.stream()
              .map(member ->
                  new Cut.Flow(
                      new Link(Network.JUDGE, member.value(), SimulatedEtcd.CLIENT_PORT),
                      true,
                      true))
              .toList();
      Cut cut = new Cut(toTheJudge, Cut.Manner.REFUSAL);
      place.network().cut(cut);
      place.dcs().releaseLeaderKey("node1");
      place.dcs().takeLeaderKey("node2", other, TimelineClaim.NONE);
      place.world().sleep(Duration.ofSeconds(1));
      place.network().heal(cut);
      assertThat(changes.take(LIMIT)).map(LeaderKey::leader).contains(Optional.empty());
      assertThat(changes.take(LIMIT)).map(LeaderKey::leader).contains(node("node2"));
    });
  }

  private static Optional<NodeName> node(String name) {
    return Optional.of(new NodeName(name));
  }
}
