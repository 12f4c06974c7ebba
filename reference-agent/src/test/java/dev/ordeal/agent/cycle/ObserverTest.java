package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderContact;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.SilentSince;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ObserverTest {
  private static final Duration READ = Duration.ofMillis(10);

  /**
   * A handover releases the key and ends while the store is being read. An agent that saw itself as
   * leader without a running job would start its server as a primary again.
   */
  @Test
  void a_job_that_ends_during_an_observation_still_counts_as_running() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Node node = new Node(world, () -> StoreView.EMPTY, STOPPED);
          node.jobs.begin(Job.Kind.DEMOTE, "switchover", _ -> world.sleep(READ.dividedBy(2)));
          Observation during = node.observes();
          assertThat(node.jobs.current()).isEmpty();
          assertThat(during.job()).map(Job::kind).contains(Job.Kind.DEMOTE);
          node.remembersEndOfJob();
          assertThat(node.observes().job()).isEmpty();
        });
  }

  /** Otherwise a cycle would not know that a failed promotion may still finish. */
  @Test
  void a_job_counts_as_running_until_its_result_is_in_the_memory() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Node node = new Node(world, () -> StoreView.EMPTY, STOPPED);
          node.jobs.begin(Job.Kind.PROMOTE, "promote", _ -> {});
          world.sleep(READ);
          assertThat(node.jobs.current()).isEmpty();
          assertThat(node.observes().job()).map(Job::kind).contains(Job.Kind.PROMOTE);
          node.remembersEndOfJob();
          assertThat(node.observes().job()).isEmpty();
        });
  }

  /**
   * Otherwise a promotion that ended before its server answered again would be repeated, since the
   * last known role is replica.
   */
  @Test
  void a_job_counts_as_running_until_the_server_has_answered_after_its_end() {
    AtomicBoolean slow = new AtomicBoolean();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method -> {
                    world.sleep(slow.get() ? Duration.ofMillis(700) : Duration.ZERO);
                    return STRANDED;
                  });
          Node node = new Node(world, () -> StoreView.EMPTY, postgres);
          assertThat(node.observes().job()).isEmpty();

          node.jobs.begin(Job.Kind.PROMOTE, "promote", _ -> world.sleep(READ));
          world.sleep(READ.multipliedBy(2));
          assertThat(node.jobs.current()).isEmpty();
          node.remembersEndOfJob();
          slow.set(true);
          Observation silent = node.observes();
          assertThat(silent.server()).as("as it was seen last").isEqualTo(STRANDED);
          assertThat(silent.job()).map(Job::kind).contains(Job.Kind.PROMOTE);
          assertThat(node.observes().job())
              .as("the look that began after the end has come")
              .isEmpty();
        });
  }

  @Test
  void the_reason_is_logged_once_for_a_store_that_has_never_answered() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Supplier<StoreView> wrongAddress =
              () -> {
                throw new PortFailure.Unavailable("no such host");
              };
          Node node = new Node(world, wrongAddress, STOPPED);
          node.observes();
          node.observes();
          assertThat(node.logged).containsExactly("Error communicating with DCS: no such host");
        });
  }

  /** On busy processors each answer may take longer than a cycle waits for it. */
  @Test
  void a_server_that_answers_late_is_not_silent() {
    AtomicLong takesMillis = new AtomicLong(700);
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method -> {
                    world.sleep(Duration.ofMillis(takesMillis.get()));
                    return STRANDED;
                  });
          Node node = new Node(world, () -> StoreView.EMPTY, postgres);
          for (int cycle = 0; cycle < 10; cycle++) {
            assertThat(node.observes().fromServer().silentSince().queries()).isEmpty();
            assertThat(node.observer.hasNewAnswer()).isTrue();
            world.sleep(Duration.ofSeconds(1));
          }
          takesMillis.set(0);
          node.observes();
          world.sleep(Duration.ofSeconds(1));
          takesMillis.set(Duration.ofHours(1).toMillis());
          node.observes();
          assertThat(node.observer.hasNewAnswer())
              .as("in the first cycle after a freeze")
              .isFalse();
          world.sleep(Duration.ofSeconds(1));
          assertThat(node.observes().fromServer().silentSince().queries()).isPresent();
        });
  }

  /** A dead leader does not answer, and its key may become free at any time. */
  @Test
  void a_leader_that_does_not_answer_does_not_delay_the_cycle() {
    AtomicInteger questions = new AtomicInteger();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method -> {
                    if (method.equals("inspect")) {
                      return STRANDED;
                    }
                    questions.incrementAndGet();
                    world.sleep(Duration.ofSeconds(3));
                    return Optional.of(WalComparison.DIVERGED);
                  });
          Node node = new Node(world, () -> LED_BY_ANOTHER, postgres);
          world.sleep(Duration.ofSeconds(2));
          Moment begin = world.monotonic();
          assertThat(node.observes().fromServer().walComparison()).isEqualTo(WalComparison.UNKNOWN);
          assertThat(world.monotonic().since(begin)).isLessThan(Duration.ofMillis(150));
          world.sleep(Duration.ofSeconds(2));
          assertThat(node.observes().fromServer().walComparison()).isEqualTo(WalComparison.UNKNOWN);
          assertThat(questions).hasValue(1);
          world.sleep(Duration.ofMillis(1010));
          assertThat(node.observes().fromServer().walComparison())
              .isEqualTo(WalComparison.DIVERGED);
          world.sleep(Duration.ofMillis(1010));
          assertThat(node.observes().fromServer().walComparison())
              .as("what was told once is no news")
              .isEqualTo(WalComparison.UNKNOWN);
        });
  }

  /** It may have been promoted manually to a timeline with the same number as its leader's. */
  @Test
  void the_leader_is_asked_again_after_a_promotion_of_this_server() {
    AtomicInteger questions = new AtomicInteger();
    AtomicReference<Server> server = new AtomicReference<>(STREAMING);
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" -> server.get();
                        case "compareWal" -> {
                          questions.incrementAndGet();
                          yield Optional.of(WalComparison.CONTINUES);
                        }
                        default -> Optional.of(false);
                      });
          Node node = new Node(world, () -> LED_BY_ANOTHER, postgres);
          for (int second = 0; second < 5; second++) {
            node.observes();
            world.sleep(Duration.ofMillis(1010));
          }
          assertThat(questions).as("once of each leader").hasValue(1);
          server.set(STREAMING.promoted());
          node.observes();
          server.set(STREAMING);
          node.observes();
          world.sleep(Duration.ofMillis(1010));
          node.observes();
          assertThat(questions).hasValue(2);
        });
  }

  @Test
  void without_the_store_a_leader_waits_for_members_only_within_its_deadline() {
    assertThat(FailsafeRound.limit(Duration.ofSeconds(20))).isEqualTo(Duration.ofSeconds(2));
    assertThat(FailsafeRound.limit(Duration.ofMillis(714))).isEqualTo(Duration.ofMillis(414));
    assertThat(FailsafeRound.limit(Duration.ofMillis(-1))).isEqualTo(Duration.ofMillis(200));
  }

  @Test
  void an_unreachable_peer_delays_a_cycle_for_half_the_lease_at_most() {
    Duration second = Duration.ofSeconds(1);
    assertThat(Observer.peerLimit(LeaseTiming.of(second.multipliedBy(2), second)))
        .isEqualTo(Duration.ofMillis(700));
    assertThat(Observer.peerLimit(LeaseTiming.of(second.multipliedBy(20), second)))
        .isEqualTo(Duration.ofSeconds(2));
  }

  private static final Upstream UPSTREAM =
      new Upstream("node2", "node2", 5432, Optional.of("node1"));

  private static final Server STRANDED = replica(false);
  private static final Server STREAMING = replica(true);

  private static Server replica(boolean streaming) {
    return new Server(
        ServerState.RUNNING,
        Optional.of(Role.REPLICA),
        new Server.Data(Server.DataDirectory.VALID, Optional.of("71"), false, true, false),
        new Server.Wal(
            Optional.of(1),
            Optional.of(new Lsn(1000)),
            Optional.of(new Lsn(1000)),
            Optional.of(new Lsn(1000))),
        new Server.Replication(Optional.of(UPSTREAM), streaming, List.of(), ""));
  }

  private static final StoreView LED_BY_ANOTHER =
      new StoreView(
          Optional.of(new LeaderKey("node2", LeaseId.of(8), 5)),
          new TreeMap<>(
              Map.of(
                  "node2",
                  new Member(
                      "node2",
                      "postgres://node2:5432/postgres",
                      "http://node2:8008/patroni",
                      "running",
                      MemberRole.PRIMARY,
                      Tags.NONE,
                      new Member.Replication(
                          Optional.of(new Lsn(1000)), Optional.of(1), Optional.empty()),
                      Map.of(),
                      LeaseId.NONE))),
          new StoreView.Configuration(Optional.empty(), 0),
          Optional.of("71"),
          Optional.empty(),
          new StoreView.Timelines(Optional.empty(), TimelineClaim.NONE),
          0,
          ClusterStatus.UNKNOWN,
          SyncState.ABSENT,
          Map.of());

  /** Until its time is over, that leader may commit with the confirmation of a voter. */
  @Test
  void a_leader_in_failsafe_mode_counts_if_it_did_when_the_peers_were_asked() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Peers slow =
              Ports.port(
                  Peers.class,
                  method -> {
                    world.sleep(Duration.ofSeconds(1));
                    return new TreeMap<>();
                  });
          Member other = LED_BY_ANOTHER.member("node2").orElseThrow();
          Postgres replica = Ports.port(Postgres.class, method -> STRANDED);
          Node node = new Node(world, () -> Views.with(other), replica, slow);
          Moment until = world.monotonic().plus(Duration.ofMillis(500));
          node.agentState
              .channel()
              .report(new Report.FailsafeLeader("node2", new TreeMap<>(), until));

          Observation during = node.observes();

          assertThat(during.fromPeers().asked().isBefore(until)).isTrue();
          assertThat(during.now().isAfter(until)).isTrue();
          assertThat(during.fromPeers().failsafeLeader()).contains("node2");
          assertThat(node.observes().fromPeers().failsafeLeader()).isEmpty();
        });
  }

  /** Otherwise it would start an election for a key that is already assigned. */
  @Test
  void a_key_released_for_a_handover_is_read_again() {
    assertThat(afterSwitchover(Views.freed(9), Views.freed(9), Views.ledBy("node3")))
        .contains("node3");
  }

  @Test
  void a_key_that_stays_free_counts_as_free() {
    assertThat(afterSwitchover(Views.freed(9))).isEmpty();
  }

  /** The leader observed when the store gives these answers in order, the last one repeatedly. */
  private static Optional<String> afterSwitchover(StoreView... answers) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          AtomicInteger reads = new AtomicInteger();
          Supplier<StoreView> store =
              () -> {
                int read = reads.getAndIncrement();
                return read == 0
                    ? Views.ledBy("node2")
                    : answers[Math.min(read, answers.length) - 1];
              };
          Node node = new Node(world, store, RUNNING);
          node.agentState.remember(node.observes());
          return node.observes().store().leader().map(LeaderKey::name);
        });
  }

  /** The policy compares both kinds of silence with the same clock. */
  @Test
  void unanswered_connections_are_observed_as_silence_since_the_first() {
    Postgres unanswering =
        (Postgres)
            Proxy.newProxyInstance(
                Postgres.class.getClassLoader(),
                new Class<?>[] {Postgres.class},
                (_, method, _) ->
                    switch (method.getName()) {
                      case "impairment" ->
                          Optional.of(new Impairment(Impairment.Kind.FAULT, "hangs"));
                      case "copiesWithoutLeader" -> false;
                      case "repeatedInspection" -> Optional.empty();
                      default -> Blank.server(ServerState.RUNNING);
                    });
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Observation seen = new Node(world, () -> StoreView.EMPTY, unanswering).observes();
          assertThat(seen.fromServer().silentSince().queries()).isEmpty();
          assertThat(seen.fromServer().silentSince().impairment())
              .map(Impairment::reason)
              .contains("hangs");
          assertThat(
                  new Node(world, () -> StoreView.EMPTY, RUNNING)
                      .observes()
                      .fromServer()
                      .silentSince())
              .isEqualTo(SilentSince.NOT);
        });
  }

  private static final Postgres STOPPED = inState(ServerState.STOPPED);
  private static final Postgres RUNNING = inState(ServerState.RUNNING);

  private static Postgres inState(ServerState state) {
    return Ports.port(Postgres.class, method -> Blank.server(state));
  }

  /** An observer with its store and server. */
  private static final class Node {
    private final AgentState agentState;
    private final JobRunner jobs;
    private final Observer observer;
    private final List<String> logged = new ArrayList<>();

    /**
     * @param store its answers, each after {@link #READ}
     */
    Node(SimulatedWorld world, Supplier<StoreView> store, Postgres postgres) {
      this(world, store, postgres, Ports.port(Peers.class, method -> new TreeMap<>()));
    }

    Node(SimulatedWorld world, Supplier<StoreView> store, Postgres postgres, Peers peers) {
      TaskGroup group = world.group("agent");
      Dcs dcs =
          Ports.port(
              Dcs.class,
              method -> {
                if (method.equals("read")) {
                  world.sleep(READ);
                  return store.get();
                }
                return Optional.empty();
              });
      AgentMessages log =
          Ports.portOf(
              AgentMessages.class, (_, arguments) -> logged.add(String.valueOf(arguments[0])));
      AgentParts parts = Ports.beside(Ports.logging(Ports.parts(world, dcs, postgres), log), peers);
      agentState = new AgentState(new CycleChannel(), world.wallClock(), world.monotonic());
      jobs = new JobRunner(world, group, world.mailbox(), Ports.log());
      LeaseKeeper keeper =
          new LeaseKeeper(world, dcs, parts.guard(), Watchdog.NONE, parts.log(), () -> {});
      observer =
          new Observer(
              parts,
              agentState,
              keeper,
              jobs,
              new PendingRequests(),
              group,
              _ -> LeaderContact.NONE);
    }

    void remembersEndOfJob() {
      agentState.rememberEndOfJob(memory -> memory);
    }

    Observation observes() {
      return observer.observe(DynamicSettings.DEFAULTS);
    }
  }
}
