package dev.ordeal.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** What every implementation of {@link World} guarantees. */
abstract class WorldContract {
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** Runs {@code body} in a world of {@code seed}. */
  abstract void in(long seed, Body body);

  interface Body {
    void run(World world);
  }

  @Test
  void a_sleep_lasts_at_least_its_duration() {
    in(
        1,
        world -> {
          Moment before = world.monotonic();
          world.sleep(Duration.ofMillis(15));
          assertThat(world.monotonic().since(before)).isGreaterThanOrEqualTo(Duration.ofMillis(15));
        });
  }

  @Test
  void a_moment_that_has_passed_is_not_waited_for() {
    in(
        1,
        world -> {
          Moment before = world.monotonic();
          world.sleepUntil(before.minus(Duration.ofHours(1)));
          assertThat(world.monotonic().since(before)).isLessThan(Duration.ofSeconds(10));
        });
  }

  @Test
  void messages_come_in_the_order_in_which_they_were_put() {
    in(
        1,
        world -> {
          Mailbox<Integer> mailbox = world.mailbox();
          world
              .group("sender")
              .spawn(
                  "send",
                  () -> {
                    for (int i = 0; i < 3; i++) {
                      mailbox.put(i);
                      world.sleep(Duration.ofMillis(2));
                    }
                  });
          for (int i = 0; i < 3; i++) {
            assertThat(mailbox.take(TIMEOUT)).contains(i);
          }
        });
  }

  @Test
  void taking_from_an_empty_mailbox_times_out() {
    in(
        1,
        world -> {
          Mailbox<Integer> mailbox = world.mailbox();
          assertThat(mailbox.take(Duration.ZERO)).isEmpty();
          Moment before = world.monotonic();
          assertThat(mailbox.take(Duration.ofMillis(10))).isEmpty();
          assertThat(world.monotonic().since(before)).isGreaterThanOrEqualTo(Duration.ofMillis(10));
        });
  }

  @Test
  void a_callback_at_the_timeout_can_prolong_a_wait() {
    in(
        1,
        world -> {
          Mailbox<Integer> mailbox = world.mailbox();
          List<Moment> limits = new ArrayList<>();
          Moment before = world.monotonic();
          Optional<Integer> message =
              mailbox.take(
                  Duration.ofMillis(5),
                  () -> {
                    limits.add(world.monotonic());
                    return limits.size() < 3 ? Optional.of(Duration.ofMillis(5)) : Optional.empty();
                  });
          assertThat(message).isEmpty();
          assertThat(limits).hasSize(3);
          for (int i = 0; i < 3; i++) {
            assertThat(limits.get(i).since(before))
                .isGreaterThanOrEqualTo(Duration.ofMillis(5 * (i + 1)));
          }
        });
  }

  @Test
  void a_message_ends_a_wait_that_would_go_on_for_ever() {
    in(
        1,
        world -> {
          Mailbox<String> mailbox = world.mailbox();
          world
              .group("sender")
              .spawn(
                  "send",
                  () -> {
                    world.sleep(Duration.ofMillis(25));
                    mailbox.put("enough");
                  });
          Duration again = Duration.ofMillis(10);
          assertThat(mailbox.take(again, () -> Optional.of(again))).contains("enough");
        });
  }

  @Test
  void an_error_of_a_timeout_callback_reaches_the_waiting_task() {
    in(
        1,
        world -> {
          Mailbox<String> mailbox = world.mailbox();
          assertThatThrownBy(() ->
                  mailbox.take(
                      Duration.ofMillis(5),
                      () -> {
                        throw new IllegalStateException("planted");
                      }))
              .hasMessage("planted");
        });
  }

  @Test
  void every_message_reaches_exactly_one_of_several_takers() {
    in(
        1,
        world -> {
          Mailbox<Integer> mailbox = world.mailbox();
          Mailbox<Integer> taken = world.mailbox();
          TaskGroup takers = world.group("takers");
          for (int i = 0; i < 4; i++) {
            takers.spawn("taker " + i, () -> mailbox.take(TIMEOUT).ifPresent(taken::put));
          }
          List.of(1, 2, 3, 4).forEach(mailbox::put);
          List<Integer> all = new ArrayList<>();
          for (int i = 0; i < 4; i++) {
            all.add(taken.take(TIMEOUT).orElseThrow());
          }
          assertThat(all).containsExactlyInAnyOrder(1, 2, 3, 4);
        });
  }

  @Test
  void joining_waits_for_the_end_of_a_task_and_no_longer_than_its_limit() {
    in(
        1,
        world -> {
          Mailbox<String> mayEnd = world.mailbox();
          Task task = world.group("g").spawn("t", () -> mayEnd.take(TIMEOUT));
          assertThat(task.join(Duration.ofMillis(1))).isFalse();
          mayEnd.put("now");
          assertThat(task.join(TIMEOUT)).isTrue();
          assertThat(task.isDone()).isTrue();
        });
  }

  @Test
  void a_killed_task_takes_no_further_step() {
    in(
        1,
        world -> {
          List<String> steps = Collections.synchronizedList(new ArrayList<>());
          Mailbox<String> begun = world.mailbox();
          TaskGroup group = world.group("doomed");
          Task task =
              group.spawn(
                  "t",
                  () -> {
                    steps.add("first");
                    begun.put("t");
                    world.sleep(TIMEOUT);
                    steps.add("second");
                  });
          assertThat(begun.take(TIMEOUT)).isPresent();
          group.kill();
          assertThat(task.join(TIMEOUT)).isTrue();
          world.sleep(Duration.ofMillis(20));
          assertThat(steps).containsExactly("first");
          assertThat(group.isKilled()).isTrue();
          assertThatThrownBy(() -> group.spawn("late", () -> {}))
              .isInstanceOf(IllegalStateException.class)
              .hasMessageContaining("doomed");
        });
  }

  @Test
  void a_task_that_kills_its_own_group_ends_at_its_next_wait() {
    in(
        1,
        world -> {
          List<String> steps = Collections.synchronizedList(new ArrayList<>());
          TaskGroup group = world.group("suicide");
          Task task =
              group.spawn(
                  "t",
                  () -> {
                    group.kill();
                    steps.add("still here");
                    world.sleep(Duration.ofMillis(1));
                    steps.add("never");
                  });
          assertThat(task.join(TIMEOUT)).isTrue();
          assertThat(steps).containsExactly("still here");
        });
  }

  @Test
  void a_frozen_group_stands_still_and_goes_on_when_it_is_thawed() {
    in(
        1,
        world -> {
          Mailbox<String> requests = world.mailbox();
          Mailbox<String> replies = world.mailbox();
          TaskGroup group = world.group("frozen");
          group.spawn(
              "echo",
              () -> {
                while (true) {
                  requests.take(TIMEOUT).ifPresent(replies::put);
                }
              });
          world.sleep(Duration.ofMillis(5));
          group.freeze();
          requests.put("hello");
          assertThat(replies.take(Duration.ofMillis(30))).isEmpty();
          group.thaw();
          assertThat(replies.take(TIMEOUT)).isEqualTo(Optional.of("hello"));
          group.kill();
        });
  }

  @Test
  void a_frozen_task_runs_its_timeout_callback_when_it_is_thawed() {
    in(
        1,
        world -> {
          var frozen = new AtomicBoolean();
          Mailbox<String> never = world.mailbox();
          Mailbox<Moment> limits = world.mailbox();
          TaskGroup group = world.group("frozen");
          group.spawn(
              "t",
              () ->
                  never.take(
                      Duration.ofMillis(20),
                      () -> {
                        if (!frozen.getAndSet(true)) {
                          group.freeze();
                          limits.put(world.monotonic());
                          return Optional.of(Duration.ofMillis(20));
                        }
                        limits.put(world.monotonic());
                        return Optional.empty();
                      }));
          assertThat(limits.take(TIMEOUT)).as("the first timeout freezes the group").isPresent();
          world.sleep(Duration.ofMillis(60));
          Moment thawed = world.monotonic();
          group.thaw();
          assertThat(limits.take(TIMEOUT).orElseThrow().isBefore(thawed)).isFalse();
          group.kill();
        });
  }

  @Test
  void a_frozen_group_can_be_killed() {
    in(
        1,
        world -> {
          TaskGroup group = world.group("frozen");
          Task task = group.spawn("t", () -> world.sleep(Duration.ofMillis(1)));
          group.freeze();
          group.kill();
          assertThat(task.join(TIMEOUT)).isTrue();
        });
  }

  @Test
  void random_streams_depend_on_the_seed_and_the_name() {
    List<Long> draws = new ArrayList<>();
    for (long seed : List.of(7L, 7L, 8L)) {
      in(
          seed,
          world -> {
            draws.add(world.random("writers").nextLong());
            draws.add(world.random("readers").nextLong());
          });
    }
    assertThat(draws.subList(0, 2)).isEqualTo(draws.subList(2, 4));
    assertThat(draws.stream().distinct()).hasSize(4);
  }
}
