package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.min;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeaseKeeperTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** Remembers the last deadline. */
  private static final class Watched implements GuardianControl {
    private @Nullable Moment deadline;

    @Override
    public void allowUntil(Moment moment) {
      deadline = moment;
    }

    @Override
    public void release() {
      deadline = null;
    }

    @Override
    public void forbidPromotion() {
      throw new AssertionError("forbidPromotion was called");
    }

    @Override
    public boolean wasGuarding() {
      return false;
    }
  }

  /** A port whose methods must not be called. */
  private static <T> T none(Class<T> port) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (proxy, method, arguments) -> {
              throw new AssertionError(method + " was called");
            }));
  }

  @Test
  void an_older_lease_does_not_revert_the_deadline_of_failsafe_mode() {
    guarded((simulated, keeper, store, watched) -> {
      Moment sent = simulated.monotonic().plus(SECOND.multipliedBy(5));
      keeper.failsafeAgreed(sent);
      Moment agreed = sent.plus(keeper.timing().fenceAfter());
      assertThat(watched.deadline).isEqualTo(agreed);
      keeper.guardServer(LeaseId.of(1));
      assertThat(watched.deadline).isEqualTo(agreed);
    });
  }

  /** When the store returns, with or without the key, the leader does not have to stop. */
  @Test
  void a_leader_by_failsafe_mode_keeps_its_deadline_until_the_next_renewal() {
    guarded((simulated, keeper, store, watched) -> {
      store.unreachable = true;
      simulated.sleep(SECOND.multipliedBy(40));
      assertThat(keeper.view().holds(simulated.monotonic())).isFalse();
      keeper.failsafeAgreed(simulated.monotonic());
      assertThat(keeper.view().holds(simulated.monotonic().plus(SECOND.multipliedBy(20)))).isTrue();
    });
  }

  /** Either the machine was suspended, or its clock was set. */
  @Test
  void after_a_jump_of_the_wall_clock_the_lease_lasts_only_for_one_answer() {
    guarded((simulated, keeper, store, watched) -> {
      simulated.sleep(SECOND);
      simulated.skew(store.group, SECOND.multipliedBy(60));
      assertThat(keeper.view().holds(simulated.monotonic())).isTrue();
      simulated.sleep(Duration.ofMillis(10));
      assertThat(keeper.view().holds(simulated.monotonic().plus(SECOND.multipliedBy(20))))
          .as("renewed at once")
          .isTrue();
      store.unreachable = true;
      simulated.skew(store.group, SECOND.multipliedBy(120));
      simulated.sleep(Duration.ofMillis(100));
      assertThat(keeper.view().holds(simulated.monotonic())).isTrue();
      assertThat(keeper.view().holds(simulated.monotonic().plus(SECOND.dividedBy(2)))).isFalse();
      assertThat(watched.deadline).isEqualTo(keeper.view().fenceBy());
    });
  }

  @Test
  void each_outage_of_the_store_is_logged_once() {
    guarded((simulated, keeper, store, watched) -> {
      for (int outage = 0; outage < 2; outage++) {
        store.unreachable = true;
        simulated.sleep(SECOND.multipliedBy(3));
        store.unreachable = false;
        simulated.sleep(SECOND);
      }
      assertThat(store.warnings)
          .containsExactly("out of reach; retrying", "out of reach; retrying");
    });
  }

  @Test
  void a_released_server_gets_new_deadlines() {
    guarded((simulated, keeper, store, watched) -> {
      keeper.failsafeAgreed(simulated.monotonic().plus(SECOND.multipliedBy(5)));
      keeper.releaseServer();
      assertThat(watched.deadline).isNull();
      keeper.guardServer(LeaseId.of(1));
      assertThat(watched.deadline).isEqualTo(keeper.view().fenceBy());
    });
  }

  @Test
  void the_deadline_follows_a_shortened_lease_and_the_log_says_so_once() {
    guarded((simulated, keeper, store, watched) -> {
      store.longest = SECOND.multipliedBy(10);
      keeper.useTiming(SECOND.multipliedBy(40), SECOND);
      simulated.sleep(Duration.ofMillis(10));
      assertThat(keeper.guardServer(LeaseId.of(2))).isTrue();
      simulated.sleep(SECOND.multipliedBy(30));
      keeper.useTiming(SECOND.multipliedBy(40), SECOND);
      assertThat(keeper.timing()).isEqualTo(LeaseTiming.of(store.longest, SECOND));
      assertThat(requireNonNull(watched.deadline).since(simulated.monotonic()))
          .isBetween(SECOND.multipliedBy(8), SECOND.multipliedBy(9));
      assertThat(store.leases).as("it is not requested again").isEqualTo(2);
      store.forgotten = 2;
      simulated.sleep(SECOND.multipliedBy(2));
      assertThat(store.warnings)
          .containsExactly(
              "the DCS granted a session timeout of 10 s instead of ttl 40 s; the write deadline"
                  + " follows the granted timeout; raise maxSessionTimeout or lower ttl",
              "the DCS lease has expired or was revoked; requesting a new one");
    });
  }

  @Test
  void a_longer_lease_does_not_extend_the_deadline() {
    var lease = new Lease(LeaseId.of(1), SECOND.multipliedBy(20), Optional.of("session_ttl_min"));
    LeaseTerms terms = LeaseTerms.of(SECOND.multipliedBy(5), lease);
    assertThat(terms.reliedOn()).isEqualTo(SECOND.multipliedBy(5));
    assertThat(terms.warning())
        .contains(
            "the DCS granted a session timeout of 20 s instead of ttl 5 s; a failover takes at"
                + " least that long; lower session_ttl_min or raise ttl");
  }

  @Test
  void a_renewal_that_is_not_recorded_counts_only_once_the_server_is_released() {
    guarded((simulated, keeper, store, watched) -> {
      Moment before = watched.deadline;
      store.recorded = false;
      simulated.sleep(Duration.ofMillis(10_500));
      keeper.guardServer(LeaseId.of(1));
      simulated.sleep(Duration.ofMillis(10));
      assertThat(watched.deadline).isEqualTo(before);
      keeper.releaseServer();
      simulated.sleep(Duration.ofMillis(10));
      assertThat(keeper.view().holds(simulated.monotonic().plus(SECOND.multipliedBy(24)))).isTrue();
    });
  }

  /** A store that grants every lease and renews those that it has not lost. */
  private static final class Granting {
    private final TaskGroup group;
    private long leases;
    private long forgotten;
    private boolean unreachable;
    private boolean recorded = true;
    private Duration longest = Duration.ofDays(1);
    private final List<String> warnings = new ArrayList<>();

    Granting(TaskGroup group) {
      this.group = group;
    }

    Dcs dcs() {
      return (Dcs)
          Proxy.newProxyInstance(
              Dcs.class.getClassLoader(),
              new Class<?>[] {Dcs.class},
              (proxy, method, arguments) -> {
                if (unreachable) {
                  throw new PortFailure.Unavailable("out of reach");
                }
                return switch (method.getName()) {
                  case "grantLease" ->
                      new Lease(
                          LeaseId.of(++leases),
                          min((Duration) arguments[0], longest),
                          Optional.of("maxSessionTimeout"));
                  case "recordRenewal" -> recorded;
                  case "renewLease" -> ((LeaseId) arguments[0]).number() > forgotten;
                  default -> throw new AssertionError(method + " was called");
                };
              });
    }
  }

  private interface GuardedSteps {
    void run(SimulatedWorld world, LeaseKeeper keeper, Granting store, Watched watched);
  }

  /** Starts with a server guarded by the first granted lease, of 30 s. */
  private static void guarded(GuardedSteps steps) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        simulated -> {
          Watched watched = new Watched();
          Granting store = new Granting(simulated.group("agent"));
          AgentMessages log =
              Ports.portOf(
                  AgentMessages.class,
                  (_, arguments) -> store.warnings.add(String.valueOf(arguments[0])));
          LeaseKeeper keeper =
              new LeaseKeeper(simulated, store.dcs(), watched, Watchdog.NONE, log, () -> {});
          keeper.useTiming(SECOND.multipliedBy(30), SECOND);
          keeper.start(store.group);
          simulated.sleep(Duration.ofMillis(10));
          assertThat(keeper.guardServer(LeaseId.of(1))).isTrue();
          steps.run(simulated, keeper, store, watched);
        });
  }

  @Test
  void no_lease_is_requested_before_the_time_to_live_is_known() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        simulated -> {
          LeaseKeeper keeper =
              new LeaseKeeper(
                  simulated,
                  new Granting(simulated.group("agent")).dcs(),
                  new Watched(),
                  Watchdog.NONE,
                  none(AgentMessages.class),
                  () -> {});
          keeper.start(simulated.group("agent"));
          simulated.sleep(SECOND.multipliedBy(20));
          assertThat(keeper.view().id()).isEmpty();
          keeper.useTiming(SECOND.multipliedBy(5), SECOND);
          simulated.sleep(Duration.ofMillis(1));
          assertThat(keeper.view().id()).contains(LeaseId.of(1));
          assertThat(keeper.view().fenceBy().since(simulated.monotonic()))
              .isLessThan(SECOND.multipliedBy(5));
        });
  }

  @Test
  void a_shorter_lease_moves_the_guardians_deadline_back() {
    Duration shorter = SECOND.multipliedBy(20);
    guarded((simulated, keeper, store, watched) -> {
      keeper.useTiming(shorter, SECOND);
      simulated.sleep(Duration.ofMillis(10));
      assertThat(keeper.view().id()).contains(LeaseId.of(2));
      assertThat(watched.deadline).isNotNull().isLessThan(simulated.monotonic().plus(shorter));
    });
  }

  @Test
  void a_new_lease_extends_the_deadline_only_once_it_holds_the_key() {
    Duration before = SECOND.multipliedBy(30);
    guarded((simulated, keeper, store, watched) -> {
      keeper.useTiming(SECOND.multipliedBy(40), SECOND);
      simulated.sleep(Duration.ofMillis(10));
      assertThat(keeper.view().id()).contains(LeaseId.of(2));
      assertThat(keeper.view().fenceBy()).isLessThan(simulated.monotonic().plus(before));
      assertThat(watched.deadline).isEqualTo(keeper.view().fenceBy());
      assertThat(keeper.guardServer(LeaseId.of(2))).isTrue();
      assertThat(watched.deadline).isGreaterThan(simulated.monotonic().plus(before));
    });
  }

  /**
   * The store has ended the lease. A new lease that does not hold the key gives no right to lead.
   */
  @Test
  void a_lease_granted_after_the_loss_of_the_key_extends_no_deadline() {
    guarded((simulated, keeper, store, watched) -> {
      Moment deadline = requireNonNull(watched.deadline);
      store.forgotten = 1;
      for (int i = 0; i < 20; i++) {
        simulated.sleep(SECOND);
        keeper.cycleEnded();
      }
      assertThat(keeper.view().id()).contains(LeaseId.of(2));
      assertThat(watched.deadline).isLessThan(deadline.plus(SECOND.multipliedBy(6)));
      assertThat(keeper.view().holds(simulated.monotonic().plus(SECOND.multipliedBy(6)))).isFalse();
      assertThat(keeper.guardServer(LeaseId.of(1))).as("by a lease that is lost").isFalse();
    });
  }

  private static final class Fed implements Watchdog {
    private int times;
    private boolean disabled;

    @Override
    public void useTiming(Duration timeToLive, Duration loopWait) {}

    @Override
    public boolean activate() {
      disabled = false;
      return true;
    }

    @Override
    public void feed(Moment sent) {
      times++;
    }

    @Override
    public void disable() {
      disabled = true;
    }

    @Override
    public boolean forbidsLeading() {
      return false;
    }
  }

  @Test
  void renewals_feed_the_watchdog_until_another_leads_and_a_released_server_needs_none() {
    Duration second = Duration.ofSeconds(1);
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        simulated -> {
          Fed fed = new Fed();
          LeaseKeeper keeper =
              new LeaseKeeper(
                  simulated,
                  new Granting(simulated.group("agent")).dcs(),
                  new Watched(),
                  fed,
                  none(AgentMessages.class),
                  () -> {});
          keeper.useTiming(Duration.ofSeconds(30), second);
          keeper.start(simulated.group("agent"));
          simulated.sleep(second.multipliedBy(3));
          assertThat(fed.times).isZero();
          assertThat(keeper.guardServer(LeaseId.of(1))).isTrue();
          simulated.sleep(second.multipliedBy(3));
          int before = fed.times;
          assertThat(before).isBetween(2, 4);
          keeper.anotherLeads();
          simulated.sleep(second.multipliedBy(3));
          assertThat(fed.times).isEqualTo(before);
          assertThat(fed.disabled).isFalse();
          keeper.releaseServer();
          assertThat(fed.disabled).isTrue();
        });
  }

  /** For instance after a frozen node resumes: until the renewal it has no lease. */
  @Test
  void a_cycle_that_ends_after_a_long_silence_has_the_lease_renewed_at_once() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        simulated -> {
          LeaseKeeper keeper =
              new LeaseKeeper(
                  simulated,
                  new Granting(simulated.group("agent")).dcs(),
                  new Watched(),
                  Watchdog.NONE,
                  Ports.port(AgentMessages.class, _ -> false),
                  () -> {});
          keeper.useTiming(Duration.ofSeconds(5), Duration.ofSeconds(1));
          keeper.start(simulated.group("agent"));
          simulated.sleep(Duration.ofSeconds(12));
          assertThat(keeper.view().holds(simulated.monotonic())).isFalse();
          keeper.cycleEnded();
          simulated.sleep(Duration.ofMillis(1));
          assertThat(keeper.view().holds(simulated.monotonic())).isTrue();
        });
  }
}
