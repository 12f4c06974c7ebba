package dev.ordeal.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RealWorldTest extends WorldContract {
  @Override
  void in(long seed, Body body) {
    body.run(RealWorld.of(seed));
  }

  @Test
  void join_rethrows_the_error_of_a_task() {
    World world = RealWorld.of(1);
    Task task =
        world
            .group("g")
            .spawn(
                "broken",
                () -> {
                  throw new IllegalArgumentException("no such thing");
                });
    assertThatThrownBy(() -> task.join(TIMEOUT))
        .isInstanceOf(TaskFailed.class)
        .hasMessageContaining("broken")
        .hasRootCauseMessage("no such thing");
  }

  @Test
  void the_error_listener_receives_errors_of_tasks_that_are_not_joined() {
    RealWorld world = RealWorld.of(1);
    Mailbox<String> received = world.mailbox();
    TaskGroup group =
        world
            .withErrorListener((task, error) -> received.put(task + ": " + error.getMessage()))
            .group("g");
    group.spawn(
        "broken",
        () -> {
          throw new AssertionError("no such thing");
        });
    assertThat(received.take(TIMEOUT)).contains("broken: no such thing");
    Task waits = group.spawn("waits", () -> world.sleep(TIMEOUT));
    group.kill();
    assertThat(waits.join(TIMEOUT)).isTrue();
    assertThat(received.take(Duration.ZERO)).as("an end like any other").isEmpty();
  }

  @Test
  void a_dedicated_task_runs_while_others_occupy_every_carrier_thread() {
    World world = RealWorld.of(1);
    TaskGroup group = world.group("g");
    for (int i = 0; i < 1000; i++) {
      group.spawn(
          "busy",
          () -> {
            while (!group.isKilled()) {
              Thread.onSpinWait();
            }
          });
    }
    try {
      Task task = group.spawnDedicated("on time", () -> world.sleep(Duration.ofMillis(1)));
      assertThat(task.join(TIMEOUT)).isTrue();
    } finally {
      group.kill();
    }
  }

  @Test
  void a_foreign_thread_may_put_into_a_mailbox() {
    World world = RealWorld.of(1);
    Mailbox<String> mailbox = world.mailbox();
    Thread.ofPlatform().start(() -> mailbox.put("from outside"));
    assertThat(mailbox.take(TIMEOUT)).contains("from outside");
  }
}
