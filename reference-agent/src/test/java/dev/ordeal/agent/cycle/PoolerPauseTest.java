package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class PoolerPauseTest {
  private static final Duration LONGEST = Duration.ofSeconds(30);
  private static final Optional<String> LEADER = Optional.of("node1");

  private static final class Console implements Poolers {
    boolean isPaused;
    boolean hasPrimary = true;
    boolean answers = true;

    @Override
    public Optional<Duration> longestPause() {
      return Optional.of(LONGEST);
    }

    @Override
    public void pause() {
      isPaused = true;
    }

    @Override
    public boolean leadToPrimary() {
      return hasPrimary;
    }

    @Override
    public Resumption resumption() {
      return isDue -> {
        boolean isResumed = isDue.getAsBoolean() && answers;
        isPaused &= !isResumed;
        return isResumed;
      };
    }
  }

  private final Console console = new Console();

  private void simulate(BiConsumer<PoolerPause, IntPredicate> story) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TaskGroup group = world.group("agent");
          var log =
              (AgentMessages)
                  Proxy.newProxyInstance(
                      getClass().getClassLoader(),
                      new Class<?>[] {AgentMessages.class},
                      (_, _, _) -> "");
          story.accept(
              new PoolerPause(world, Optional.of(console), group, log),
              seconds -> {
                world.sleep(Duration.ofSeconds(seconds));
                return console.isPaused;
              });
          group.kill();
        });
  }

  private static Optional<ManualFailover> request(long revision) {
    return Optional.of(new ManualFailover(LEADER, Optional.empty(), Optional.empty(), revision));
  }

  @Test
  void the_leader_resumes_after_its_stop_and_when_the_route_has_a_primary() {
    simulate((pause, isPausedAfter) -> {
      Runnable stopped = pause.begin(request(1));
      assertThat(isPausedAfter.test(2)).as("the route still leads to this server").isTrue();
      console.hasPrimary = false;
      stopped.run();
      assertThat(isPausedAfter.test(2)).isTrue();
      console.hasPrimary = true;
      assertThat(isPausedAfter.test(1)).isFalse();
    });
  }

  @Test
  void the_pause_ends_at_its_timeout_and_a_silent_pooler_is_asked_again() {
    simulate((pause, isPausedAfter) -> {
      console.hasPrimary = false;
      console.answers = false;
      Runnable _ = pause.begin(request(1));
      assertThat(isPausedAfter.test(40)).isTrue();
      console.answers = true;
      assertThat(isPausedAfter.test(1)).isFalse();
    });
  }

  @Test
  void another_member_resumes_only_when_the_leader_has_lost_the_key() {
    simulate((pause, isPausedAfter) -> {
      console.isPaused = true;
      pause.keep(request(1), LEADER);
      assertThat(isPausedAfter.test(5)).isTrue();
      pause.keep(request(1), Optional.empty());
      assertThat(isPausedAfter.test(2)).isFalse();
    });
  }

  @Test
  void a_request_that_is_withdrawn_ends_the_pause() {
    simulate((pause, isPausedAfter) -> {
      console.isPaused = true;
      pause.keep(request(1), LEADER);
      pause.keep(Optional.empty(), LEADER);
      assertThat(isPausedAfter.test(2)).isFalse();
    });
  }

  @Test
  void the_end_of_one_request_does_not_end_the_pause_of_the_next() {
    simulate((pause, isPausedAfter) -> {
      pause.keep(request(1), LEADER);
      pause.keep(Optional.empty(), LEADER);
      pause.keep(request(2), LEADER);
      console.isPaused = true;
      assertThat(isPausedAfter.test(5)).isTrue();
    });
  }

  @Test
  void a_later_request_that_never_ends_does_not_prolong_the_pause_beyond_its_timeout() {
    simulate((pause, isPausedAfter) -> {
      pause.keep(request(1), LEADER);
      Runnable stopped = pause.begin(request(1));
      pause.keep(request(2), LEADER);
      stopped.run();
      assertThat(isPausedAfter.test(29)).isTrue();
      assertThat(isPausedAfter.test(2)).isFalse();
    });
  }

  @Test
  void a_pause_without_a_request_is_left_to_the_operator() {
    simulate((pause, isPausedAfter) -> {
      console.isPaused = true;
      pause.keep(Optional.empty(), LEADER);
      pause.keep(Optional.empty(), Optional.of("node2"));
      assertThat(isPausedAfter.test(60)).isTrue();
    });
  }

  @Test
  void nothing_is_paused_for_a_request_that_the_others_have_forgotten() {
    simulate((pause, isPausedAfter) -> {
      assertThatThrownBy(() -> pause.begin(Optional.empty())).hasMessageContaining("withdrawn");
      assertThat(isPausedAfter.test(0)).isFalse();
    });
  }
}
