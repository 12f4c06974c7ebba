package dev.ordeal.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class SimulatedWorldTest extends WorldContract {
  private static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);

  @Override
  void in(long seed, Body body) {
    SimulatedWorld.run(seed, SimulationLimits.USUAL, body::run);
  }

  @Test
  void an_hour_passes_at_once_and_to_the_nanosecond() {
    Moment end =
        SimulatedWorld.compute(
            1,
            SimulationLimits.USUAL,
            world -> {
              world.sleep(Duration.ofHours(1));
              return world.monotonic();
            });
    assertThat(end).isEqualTo(new Moment(Duration.ofHours(1).toNanos()));
  }

  @Test
  void tasks_due_at_the_same_instant_run_in_the_order_of_scheduling() {
    List<Integer> order = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          for (int i = 0; i < 5; i++) {
            int number = i;
            world
                .group("g")
                .spawn(
                    "t" + i,
                    () -> {
                      world.sleep(Duration.ofMillis(10));
                      order.add(number);
                    });
          }
          world.sleep(Duration.ofMillis(10));
        });
    assertThat(order).isEmpty();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          for (int i = 0; i < 5; i++) {
            int number = i;
            world
                .group("g")
                .spawn(
                    "t" + i,
                    () -> {
                      world.sleep(Duration.ofMillis(10));
                      order.add(number);
                    });
          }
          world.sleep(Duration.ofMillis(11));
        });
    assertThat(order).containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void no_finally_of_a_killed_task_runs() {
    List<String> steps = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TaskGroup group = world.group("doomed");
          group.spawn(
              "t",
              () -> {
                try {
                  world.sleep(Duration.ofSeconds(1));
                } finally {
                  steps.add("finally");
                }
              });
          world.sleep(Duration.ofMillis(1));
          group.kill();
          world.sleep(Duration.ofSeconds(5));
        });
    assertThat(steps).isEmpty();
  }

  @Test
  void an_error_of_a_task_ends_the_run_with_task_time_and_seed() {
    assertThatThrownBy(() ->
            SimulatedWorld.run(
                42,
                SimulationLimits.USUAL,
                world -> {
                  world
                      .group("node1")
                      .spawn(
                          "agent",
                          () -> {
                            world.sleep(Duration.ofMillis(1500));
                            throw new IllegalArgumentException("no such thing");
                          });
                  world.sleep(Duration.ofSeconds(9));
                }))
        .isInstanceOf(SimulationFailed.class)
        .hasMessageContaining("'node1/agent'")
        .hasMessageContaining("1.500000 s")
        .hasMessageContaining("seed 42")
        .hasRootCauseMessage("no such thing");
  }

  @Test
  void when_no_task_can_go_on_the_waiting_tasks_are_named() {
    assertThatThrownBy(() ->
            SimulatedWorld.run(
                3,
                SimulationLimits.USUAL,
                world -> {
                  TaskGroup group = world.group("node1");
                  Task loop = group.spawn("agent", () -> world.sleep(Duration.ofSeconds(1)));
                  group.freeze();
                  loop.join(FOREVER);
                }))
        .isInstanceOf(SimulationFailed.class)
        .hasMessageContaining("no task can continue")
        .hasMessageContaining("'run/main' waits for the end of 'node1/agent'")
        .hasMessageContaining("'node1/agent' waits for its first turn and is frozen")
        .hasMessageContaining("seed 3");
  }

  @Test
  void too_many_wake_ups_abort_the_run() {
    assertThatThrownBy(() ->
            SimulatedWorld.run(
                3,
                SimulationLimits.USUAL.withWakeUps(1000),
                world -> {
                  while (true) {
                    world.sleep(Duration.ofNanos(1));
                  }
                }))
        .hasMessageContaining("more than 1000 wake-ups")
        .hasMessageContaining("'run/main'");
  }

  @Test
  void too_much_virtual_time_aborts_the_run() {
    var bounds = SimulationLimits.USUAL.withVirtualTime(Duration.ofSeconds(10));
    assertThatThrownBy(
            () -> SimulatedWorld.run(3, bounds, world -> world.sleep(Duration.ofSeconds(11))))
        .hasMessageContaining("10 s of virtual time");
  }

  @Test
  void an_overlong_mailbox_aborts_the_run() {
    assertThatThrownBy(() ->
            SimulatedWorld.run(
                3,
                SimulationLimits.USUAL.withQueueLength(50),
                world -> {
                  Mailbox<Integer> mailbox = world.mailbox();
                  while (true) {
                    mailbox.put(1);
                  }
                }))
        .hasMessageContaining("more than 50 messages wait in one mailbox");
  }

  @Test
  void a_task_that_blocks_outside_the_world_is_named_with_its_stack() {
    var bounds = SimulationLimits.USUAL.withWallTime(Duration.ofSeconds(2));
    assertThatThrownBy(() ->
            SimulatedWorld.run(
                3,
                bounds,
                world -> {
                  world
                      .group("node2")
                      .spawn(
                          "stray",
                          () -> {
                            try {
                              new CountDownLatch(1).await();
                            } catch (InterruptedException e) {
                              Thread.currentThread().interrupt();
                            }
                          });
                  world.sleep(Duration.ofSeconds(1));
                }))
        .hasMessageContaining("running task: 'node2/stray'")
        .hasMessageContaining("is blocked outside the simulated world")
        .cause()
        .extracting(
            Throwable::getStackTrace, InstanceOfAssertFactories.array(StackTraceElement[].class))
        .anyMatch(frame -> frame.getClassName().endsWith("CountDownLatch"));
  }

  @Test
  void a_foreign_thread_may_not_put_into_a_mailbox() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Mailbox<String> mailbox = world.mailbox();
          List<Throwable> errors = new ArrayList<>();
          Thread foreign = Thread.ofPlatform().unstarted(() -> mailbox.put("x"));
          foreign.setUncaughtExceptionHandler((_, error) -> errors.add(error));
          foreign.start();
          foreign.join();
          assertThat(errors).singleElement().isInstanceOf(IllegalStateException.class);
        });
  }

  @Test
  void skew_changes_only_the_wall_clock_of_its_group() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TaskGroup group = world.group("node1");
          world.skew(group, Duration.ofMinutes(5));
          Mailbox<Duration> seen = world.mailbox();
          var mine = world.wallClock();
          var monotonic = world.monotonic();
          group.spawn(
              "t",
              () -> {
                seen.put(Duration.between(mine, world.wallClock()));
                seen.put(world.monotonic().since(monotonic));
              });
          assertThat(seen.take(TIMEOUT)).contains(Duration.ofMinutes(5));
          assertThat(seen.take(TIMEOUT)).contains(Duration.ZERO);
        });
  }

  @Test
  void while_a_machine_is_suspended_its_monotonic_clock_stands_still_and_its_waits_with_it() {
    Duration second = Duration.ofSeconds(1);
    List<Duration> received = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TaskGroup machine = world.group("machine");
          world.onClockJump(machine, () -> received.add(Duration.ZERO));
          machine.spawn(
              "sleeper",
              () -> {
                Moment begun = world.monotonic();
                Instant wall = world.wallClock();
                world.sleep(second.multipliedBy(3));
                received.add(world.monotonic().since(begun));
                received.add(Duration.between(wall, world.wallClock()));
              });
          world.sleep(second);
          world.suspend(machine);
          world.sleep(second.multipliedBy(10));
          assertThat(received).isEmpty();
          world.resume(machine);
          world.sleep(second);
          assertThat(received).containsExactly(Duration.ZERO);
          world.sleep(second);
          assertThat(world.monotonic()).isEqualTo(new Moment(second.multipliedBy(13).toNanos()));
        });
    assertThat(received)
        .containsExactly(Duration.ZERO, second.multipliedBy(3), second.multipliedBy(13));
  }

  @Test
  void actions_run_at_their_instant_in_the_order_of_scheduling() {
    List<String> order = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Mailbox<String> mailbox = world.mailbox();
          world.after(2_000_000, () -> order.add("second at " + world.nanos()));
          world.after(1_000_000, () -> order.add("first at " + world.nanos()));
          world.after(2_000_000, () -> mailbox.put("third"));
          order.add(mailbox.take(TIMEOUT).orElse("nothing") + " at " + world.nanos());
        });
    assertThat(order).containsExactly("first at 1000000", "second at 2000000", "third at 2000000");
  }

  @Test
  void an_action_may_not_wait() {
    assertThatThrownBy(() ->
            SimulatedWorld.run(
                5,
                SimulationLimits.USUAL,
                world -> {
                  world.after(1, () -> world.sleep(Duration.ofSeconds(1)));
                  world.sleep(Duration.ofSeconds(2));
                }))
        .isInstanceOf(SimulationFailed.class)
        .hasMessageContaining("a scheduled action failed")
        .hasMessageContaining("only tasks may wait")
        .hasMessageContaining("seed 5");
  }

  @Test
  void a_run_that_is_slow_but_makes_progress_outlasts_the_wall_time() {
    var bounds = SimulationLimits.USUAL.withWallTime(Duration.ofSeconds(3));
    long end = System.nanoTime() + Duration.ofMillis(3_300).toNanos();

    long virtualNanos =
        SimulatedWorld.compute(
            3,
            bounds,
            world -> {
              while (System.nanoTime() < end) {
                Thread.sleep(5);
                world.sleep(Duration.ofMillis(1));
              }
              return world.nanos();
            });

    assertThat(virtualNanos).isPositive();
  }
}
