package dev.ordeal.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitReporterTest {
  private final List<String> lines = new ArrayList<>();
  private final WaitReporter reporter = new WaitReporter(WaitReporter.lines(lines::add));

  private void poll(int fromSecond, int toSecond, Waiting... open) {
    for (int second = fromSecond; second <= toSecond; second++) {
      reporter.poll(List.of(open), new Moment(0).plus(Duration.ofSeconds(second)));
    }
  }

  @Test
  void short_waits_are_not_reported() {
    try (var first = Waiting.begin("one");
        var second = Waiting.begin("another")) {
      poll(0, 4, first);
      poll(5, 9, second);
    }

    assertThat(lines).isEmpty();
  }

  @Test
  void a_long_wait_is_reported_when_it_changes_and_now_and_then() {
    try (var start = Waiting.begin("the start");
        var cluster = Waiting.begin("the cluster")) {
      poll(0, 5, start);
      cluster.detail("node2 is\nlate");
      poll(6, 30, start, cluster);
      poll(31, 60);
    }

    assertThat(lines)
        .containsExactly(
            "ordeal: waiting for the start (5 s)",
            "ordeal: waiting for the cluster (7 s): node2 is late",
            "ordeal: waiting for the cluster (27 s): node2 is late");
  }

  @Test
  void a_poll_declares_what_is_missing_until_it_times_out() {
    World world = RealWorld.of(1);
    Runnable note =
        () -> Waiting.open().forEach(each -> lines.add(each.subject() + ": " + each.detail()));
    var wait = new Wait(world, world.monotonic().minus(Duration.ofSeconds(1)), note);

    assertThatThrownBy(() -> wait.until("the test", () -> List.of("one", "two")))
        .hasMessage("timed out waiting for the test: one; two");
    assertThat(lines).contains("the test: one; two");
    assertThat(Waiting.open()).noneMatch(each -> each.subject().equals("the test"));
  }

  @Test
  void waits_in_virtual_time_are_not_declared() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          try (var waiting = Waiting.begin(world, "nothing")) {
            assertThat(Waiting.open()).doesNotContain(waiting);
          }
        });
  }
}
