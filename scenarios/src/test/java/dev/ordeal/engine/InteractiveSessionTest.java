package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.language.Step;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Interactive steps in the simulated environment, in virtual time. */
final class InteractiveSessionTest {
  private record Fixture(World world, InteractiveSession session, MemoryRecorder recorder) {
    void run(String text) {
      var problems = new Problems();
      Step step =
          session
              .read("step", text, problems)
              .orElseThrow(() -> new AssertionError(problems.inOrder()));
      session.run(step);
    }

    List<FaultMark> marks(String fault) {
      return recorder.of(Event.FaultMarked.class).stream()
          .filter(mark -> mark.fault().equals(fault))
          .map(Event.FaultMarked::mark)
          .toList();
    }

    List<String> inForce() {
      return session.inForce().stream().map(InteractiveSession.InForce::fault).toList();
    }
  }

  private interface TestBody {
    void run(Fixture fixture);
  }

  private static void withSession(TestBody body) {
    EnvironmentPlan plan =
        EnvironmentLibrary.shipped()
            .find("three-nodes", new Position("test", 1, 1), new Problems())
            .orElseThrow();
    SimulatedWorld.compute(
        7,
        SimulationLimits.USUAL,
        world -> {
          try (var environment = new SimulatedEnvironment(plan, world, Set.of())) {
            environment.start();
            var recorder = new MemoryRecorder(world);
            try (var session = new InteractiveSession(world, environment, recorder)) {
              body.run(new Fixture(world, session, recorder));
            }
          }
          return true;
        });
  }

  @Test
  void a_fault_has_taken_effect_on_return_and_lasts_until_healed() {
    withSession(fixture -> {
      fixture.run("power-off: leader");
      assertThat(fixture.marks("power-off"))
          .containsExactly(FaultMark.ASKED, FaultMark.APPLIED, FaultMark.SEEN_TO_BITE);
      assertThat(fixture.inForce()).containsExactly("power-off");
      fixture.run("start: the-powered-off");
      assertThat(fixture.marks("power-off")).endsWith(FaultMark.HEALED);
      assertThat(fixture.inForce()).isEmpty();
    });
  }

  @Test
  void heal_all_heals_every_fault_and_ends_maintenance() {
    withSession(fixture -> {
      fixture.run("pause: { agent: any-replica }");
      fixture.run("cut: { between: leader, and: etcd1, by: silence }");
      fixture.run("maintenance: on");
      assertThat(fixture.inForce()).containsExactly("pause", "cut", "maintenance");
      assertThat(fixture.session().healAll()).isEqualTo(3);
      assertThat(fixture.inForce()).isEmpty();
      assertThat(fixture.session().healAll()).isZero();
    });
  }

  @Test
  void an_operation_on_several_nodes_is_requested_for_each() {
    withSession(fixture -> {
      fixture.run("restart-server: every-replica");
      assertThat(fixture.recorder().of(Event.FaultMarked.class))
          .filteredOn(mark -> mark.mark() == FaultMark.APPLIED)
          .extracting(Event.FaultMarked::targets)
          .hasSize(2)
          .doesNotHaveDuplicates();
      assertThat(fixture.marks("restart-server")).doesNotContain(FaultMark.FAILED);
      fixture.run("reinitialize: every-replica\nbackground: true");
      assertThat(fixture.marks("reinitialize")).contains(FaultMark.APPLIED);
    });
  }

  @Test
  void a_fault_with_a_duration_is_healed_automatically() {
    withSession(fixture -> {
      fixture.run("pause: leader\nfor: 10s");
      assertThat(fixture.inForce()).containsExactly("pause");
      fixture.world().sleep(Duration.ofSeconds(11));
      assertThat(fixture.inForce()).isEmpty();
    });
  }

  @Test
  void a_target_without_a_match_leaves_a_failed_mark() {
    withSession(fixture -> {
      fixture.run("kill: every-node");
      fixture.world().sleep(Duration.ofSeconds(40));
      fixture.run("switchover: {}");
      assertThat(fixture.marks("switchover")).containsExactly(FaultMark.ASKED, FaultMark.FAILED);
    });
  }

  @Test
  void an_interruption_aborts_a_step_that_waits_for_its_target() {
    withSession(fixture -> {
      fixture.run("kill: every-node");
      fixture.world().sleep(Duration.ofSeconds(40));
      fixture.session().interrupt("the end");
      assertThatThrownBy(() -> fixture.run("pause: leader")).hasMessage("the end");
    });
  }
}
