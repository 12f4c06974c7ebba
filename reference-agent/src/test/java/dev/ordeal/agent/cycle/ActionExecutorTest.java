package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderContact;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ActionExecutorTest {
  private static final Decision RACE =
      new Decision("leader-race", "", List.of(new Action.TakeLeaderKey(), new Action.Promote()));
  private static final Decision PROMOTION =
      new Decision("promotion", "", List.of(new Action.Promote()));

  @Test
  void a_node_that_takes_the_key_is_promoted_in_the_same_cycle() {
    assertThat(inRace(true, false).promotes()).isTrue();
  }

  @Test
  void a_node_that_does_not_get_the_key_is_not_promoted() {
    assertThat(inRace(false, true).promotes()).isFalse();
  }

  @Test
  void a_node_that_has_the_key_already_claims_a_timeline_first() {
    assertThat(decided(PROMOTION, () -> false, true).promotes()).isTrue();
    assertThat(decided(PROMOTION, () -> false, false).promotes()).isFalse();
  }

  @Test
  void the_result_shows_whether_the_key_was_taken() {
    assertThat(inRace(true, true).tookKey()).isTrue();
    assertThat(inRace(false, true).tookKey()).isFalse();
  }

  @Test
  void an_unanswered_request_for_the_key_is_remembered() {
    Race unanswered =
        decided(
            RACE,
            () -> {
              throw new PortFailure.Unavailable("no answer in time");
            },
            true);
    assertThat(unanswered.tookKey()).isFalse();
    assertThat(unanswered.mayStillCome()).isTrue();
    assertThat(inRace(true, true).mayStillCome()).isFalse();
    assertThat(inRace(false, true).mayStillCome()).isFalse();
  }

  /** Diverged members delay their rewind as long as the member key announces the checkpoint. */
  @Test
  void the_checkpoint_after_a_promotion_is_retried_until_it_succeeds() {
    AtomicInteger checkpoints = new AtomicInteger();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Server replica = Blank.server(ServerState.RUNNING);
          AtomicBoolean promoted = new AtomicBoolean();
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method -> {
                    if (method.equals("inspect")) {
                      return promoted.get() ? replica.promoted() : replica;
                    }
                    if (checkpoints.incrementAndGet() == 1) {
                      throw new PortFailure.Unavailable("the disk is full");
                    }
                    return false;
                  });
          Dcs dcs = Ports.port(Dcs.class, method -> answer(method, false));
          AgentParts parts = Ports.parts(world, dcs, postgres);
          TaskGroup group = world.group("agent");
          AgentState agentState =
              new AgentState(new CycleChannel(), world.wallClock(), world.monotonic());
          JobRunner jobs = new JobRunner(world, group, world.mailbox(), Ports.log());
          LeaseKeeper keeper =
              new LeaseKeeper(world, dcs, parts.guard(), Watchdog.NONE, parts.log(), () -> {});
          Observer observer =
              new Observer(
                  parts,
                  agentState,
                  keeper,
                  jobs,
                  new PendingRequests(),
                  group,
                  _ -> LeaderContact.NONE);
          var checkpoint = new PromotionCheckpoint(parts, group, agentState);
          agentState.promotionBegins();
          checkpoint.beginIfDue(observer.observe(DynamicSettings.DEFAULTS));
          world.sleep(Duration.ofMillis(1));
          assertThat(checkpoints).as("of a replica").hasValue(0);
          promoted.set(true);
          for (int cycle = 1; cycle <= 3; cycle++) {
            checkpoint.beginIfDue(observer.observe(DynamicSettings.DEFAULTS));
            world.sleep(Duration.ofMillis(1));
            assertThat(agentState.hasCheckpointAfterPromotion()).isEqualTo(cycle > 1);
          }
          assertThat(checkpoints).hasValue(2);
        });
  }

  private record Race(boolean tookKey, boolean promotes, boolean mayStillCome) {}

  private static Race inRace(boolean won, boolean claimed) {
    return decided(RACE, () -> won, claimed);
  }

  private static Race decided(Decision decision, BooleanSupplier won, boolean claimed) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      method.equals("takeLeaderKeyToBePromoted")
                          ? won.getAsBoolean()
                          : answer(method, claimed));
          Postgres postgres =
              Ports.port(Postgres.class, method -> Blank.server(ServerState.RUNNING));
          AgentParts parts = Ports.parts(world, dcs, postgres);
          TaskGroup group = world.group("agent");
          CycleParts cycle = CycleParts.of(world, parts, group);
          boolean tookKey = cycle.act(decision);
          boolean promotes =
              cycle.jobs().current().map(Job::kind).equals(Optional.of(Job.Kind.PROMOTE));
          group.kill();
          return new Race(tookKey, promotes, cycle.agentState().memory().takeUnanswered());
        });
  }

  private static Object answer(String method, boolean claimed) {
    return switch (method) {
      case "read" -> StoreView.EMPTY;
      case "grantLease" -> LeaseId.of(7);
      case "claimTimeline" -> claimed;
      default -> false;
    };
  }
}
