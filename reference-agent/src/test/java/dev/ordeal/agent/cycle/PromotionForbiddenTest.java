package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps between taking the key and the promotion. */
class PromotionForbiddenTest {
  @Test
  void a_forbidden_promotion_does_not_take_place() {
    assertThat(promoting(true, true)).containsExactly("beforePromotion", "forbidden");
  }

  @Test
  void a_node_that_has_lost_its_lease_is_not_promoted() {
    assertThat(promoting(false, false))
        .containsExactly(
            "beforePromotion", "promotion canceled: this node is no longer the leader");
  }

  @Test
  void a_node_without_its_required_watchdog_is_not_promoted() {
    assertThat(promoting(false, true, false))
        .containsExactly("the watchdog could not be activated");
  }

  @Test
  void otherwise_the_promotion_follows() {
    assertThat(promoting(false, true)).startsWith("beforePromotion", "removeFragments", "promote");
  }

  /** After a refusal the policy lets another node lead, so this one must not become a primary. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_refusal_after_an_unanswered_attempt_stops_the_server_unless_it_was_restarted(
      boolean restarted) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          List<String> done = new ArrayList<>();
          var process = new AtomicLong(100);
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "promote" -> throw new PortFailure.Unavailable("connection lost");
                        case "process" -> Optional.of(process.get());
                        case "endedInRecovery" -> true;
                        default -> answer(done, false, method);
                      });
          var promotions =
              new Promotions(Ports.parts(world, Ports.port(Dcs.class, done::add), postgres));
          assertThat(promotions.attempt(true, true)).map(Job.Failure::refused).contains(false);
          assertThat(done).doesNotContain("stop");
          process.addAndGet(restarted ? 1 : 0);

          assertThat(promotions.attempt(false, true)).map(Job.Failure::refused).contains(restarted);
          assertThat(done.contains("stop")).isEqualTo(!restarted);
        });
  }

  private static List<String> promoting(boolean forbidden, boolean leads) {
    return promoting(forbidden, leads, true);
  }

  private static List<String> promoting(boolean forbidden, boolean leads, boolean watchdog) {
    List<String> done = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs = Ports.port(Dcs.class, done::add);
          Postgres postgres = Ports.port(Postgres.class, method -> answer(done, forbidden, method));
          new Promotions(Ports.parts(world, dcs, postgres))
              .attempt(watchdog, leads)
              .ifPresent(failure -> done.add(failure.why()));
        });
    return done;
  }

  /** Runs the promotion jobs of one agent. */
  private static final class Promotions {
    private final Mailbox<WakeReason> wakes;
    private final JobRunner jobs;
    private final ServerJobs work;

    Promotions(AgentParts parts) {
      TaskGroup group = parts.world().group("agent");
      wakes = parts.world().mailbox();
      jobs = new JobRunner(parts.world(), group, wakes, parts.log());
      work = new ServerJobs(parts, group, new CycleChannel(), CycleParts.NO_LISTENER);
    }

    Optional<Job.Failure> attempt(boolean watchdog, boolean leads) {
      jobs.begin(
          Job.Kind.PROMOTE, "promote", job -> work.promote(job, "node1", 2, watchdog, () -> leads));
      return ((WakeReason.JobEnded) wakes.take(Duration.ofMinutes(1)).orElseThrow()).failure();
    }
  }

  private static Object answer(List<String> done, boolean forbidden, String method) {
    done.add(method);
    if (forbidden && method.equals("beforePromotion")) {
      throw new PortFailure.Refused("forbidden");
    }
    return switch (method) {
      case "removeFragments" -> List.of();
      case "keepSlots" -> throw new PortFailure.Unavailable("no slots in this test");
      default -> false;
    };
  }
}
