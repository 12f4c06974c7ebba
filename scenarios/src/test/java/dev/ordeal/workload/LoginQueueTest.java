package dev.ordeal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LoginQueueTest {
  private static final Duration LOGIN = Duration.ofMillis(10);
  private static final Duration LIMIT = Duration.ofSeconds(2);

  /** A database whose logins take {@link #LOGIN}; records the start of each. */
  private static final class SlowDatabase implements Sessions {
    private final World world;
    private final Moment origin;
    private final List<Long> loginStarts = new ArrayList<>();
    private boolean refuses;
    private int silent;

    SlowDatabase(World world) {
      this.world = world;
      this.origin = world.monotonic();
    }

    @Override
    public Session open(Entry entry, Duration limit) throws SessionFailure {
      loginStarts.add(world.monotonic().since(origin).toMillis());
      boolean answers = loginStarts.size() > silent;
      world.sleep(answers ? LOGIN : limit);
      if (refuses || !answers) {
        throw new SessionFailure(ClientOutcome.DEFINITE, "refused", "refused", new Exception());
      }
      return new MemoryDatabase(world, LOGIN).open(entry, limit);
    }
  }

  /** The start times in milliseconds of the logins of {@code clients} that connect concurrently. */
  private static List<Long> loginStarts(int clients, Consumer<SlowDatabase> behaviour) {
    List<Long> loginStarts = new ArrayList<>();
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var database = new SlowDatabase(world);
          behaviour.accept(database);
          var logins = new LoginQueue(world, database, () -> {});
          var group = world.group("clients");
          for (int i = 0; i < clients; i++) {
            group.spawn("client " + i, () -> tryLogin(logins));
          }
          world.sleep(Duration.ofSeconds(1));
          group.kill();
          loginStarts.addAll(database.loginStarts);
        });
    return loginStarts;
  }

  private static void tryLogin(LoginQueue logins) {
    try {
      logins.ofClient(0).open(new Sessions.Entry.Primary(), LIMIT).close();
    } catch (SessionFailure refused) {
      // The client handles the failure.
    }
  }

  @Test
  void sessions_are_opened_one_after_another() {
    assertThat(loginStarts(4, _ -> {})).containsExactly(0L, 10L, 20L, 30L);
  }

  @Test
  void the_next_login_waits_a_little_after_a_failed_one() {
    assertThat(loginStarts(3, database -> database.refuses = true)).containsExactly(0L, 30L, 60L);
  }

  @Test
  void a_login_without_an_answer_delays_others_only_briefly() {
    long turnLimit = LoginQueue.TURN_LIMIT.toMillis();
    assertThat(loginStarts(3, database -> database.silent = 1))
        .containsExactly(0L, turnLimit, turnLimit);
  }

  @Test
  void a_login_that_hangs_loses_its_turn_once_others_are_answered() {
    List<Long> loginStarts = new ArrayList<>();
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var database = new SlowDatabase(world);
          database.silent = 1;
          database.refuses = true;
          var logins = new LoginQueue(world, database, () -> {});
          var group = world.group("clients");
          group.spawn("hangs", () -> tryLogin(logins));
          world.sleep(Duration.ofMillis(5));
          for (int i = 0; i < 3; i++) {
            tryLogin(logins);
          }
          group.kill();
          loginStarts.addAll(database.loginStarts);
        });
    assertThat(loginStarts).containsExactly(0L, 255L, 285L, 315L);
  }

  /** The start times of logins that 20 clients repeat for 12 s, of which none is answered. */
  private static List<Long> silentLoginStarts(Consumer<LoginQueue> afterSixSeconds) {
    List<Long> loginStarts = new ArrayList<>();
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var database = new SlowDatabase(world);
          database.silent = Integer.MAX_VALUE;
          var logins = new LoginQueue(world, database, () -> {});
          var group = world.group("clients");
          for (int i = 0; i < 20; i++) {
            group.spawn(
                "client " + i,
                () -> {
                  while (true) {
                    tryLogin(logins);
                    world.sleep(Duration.ofMillis(10));
                  }
                });
            world.sleep(Duration.ofMillis(100));
          }
          world.sleep(Duration.ofSeconds(4));
          afterSixSeconds.accept(logins);
          world.sleep(Duration.ofSeconds(6));
          group.kill();
          loginStarts.addAll(database.loginStarts);
        });
    return loginStarts;
  }

  @Test
  void a_long_silence_gets_four_logins_a_second() {
    assertThat(silentLoginStarts(_ -> {})).filteredOn(at -> at >= 4000 && at < 11_000).hasSize(28);
  }

  @Test
  void the_full_rate_returns_when_the_silence_may_end() {
    assertThat(silentLoginStarts(LoginQueue::endSilence))
        .filteredOn(at -> at >= 6000 && at < 9000)
        .hasSizeGreaterThanOrEqualTo(27);
  }

  @Test
  void clients_that_waited_through_refusals_do_not_all_go_ahead_at_once() {
    assertThat(loginStarts(12, database -> database.refuses = true)).endsWith(270L, 300L, 330L);
  }
}
