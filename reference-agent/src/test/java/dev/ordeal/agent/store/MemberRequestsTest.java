package dev.ordeal.agent.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MemberRequestsTest {
  private static final Duration LIMIT = Duration.ofMillis(900);

  /** A member with a planned result for each call; the last one repeats. */
  private static final class Planned {
    private final World world;
    private final String name;
    private final List<Plan> plans;
    private int calls;

    Planned(World world, String name, Plan... plans) {
      this.world = world;
      this.name = name;
      this.plans = List.of(plans);
    }

    String name(Duration limit) throws MemberFailure {
      Plan plan = plans.get(Math.min(calls++, plans.size() - 1));
      boolean inTime = plan.takes().compareTo(limit) <= 0;
      world.sleep(inTime ? plan.takes() : limit);
      MemberFailure.Kind kind = inTime ? plan.kind() : MemberFailure.Kind.UNREACHABLE;
      if (kind != null) {
        throw new MemberFailure(kind, name + " did not");
      }
      return name;
    }
  }

  private record Plan(Duration takes, MemberFailure.@Nullable Kind kind) {}

  private static Plan answers(long millis) {
    return new Plan(Duration.ofMillis(millis), null);
  }

  private static Plan fails(long millis) {
    return new Plan(Duration.ofMillis(millis), MemberFailure.Kind.UNREACHABLE);
  }

  private static Plan refuses(long millis) {
    return new Plan(Duration.ofMillis(millis), MemberFailure.Kind.REFUSED);
  }

  private static final Plan HANGS = answers(1_000_000);

  private static void with(
      List<List<Plan>> plans, BiConsumer<Place, MemberRequests<Planned>> steps) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          List<Planned> members = new ArrayList<>();
          for (List<Plan> each : plans) {
            members.add(
                new Planned(world, "etcd" + (members.size() + 1), each.toArray(Plan[]::new)));
          }
          steps.accept(
              new Place(world, members),
              new MemberRequests<>(
                  world,
                  "etcd",
                  "check the etcd3 section and DNS",
                  members,
                  world.group("asking")));
        });
  }

  private record Place(World world, List<Planned> members) {
    Duration after(Runnable work) {
      var begin = world.monotonic();
      work.run();
      return world.monotonic().since(begin);
    }
  }

  private static String parallel(MemberRequests<Planned> requests) {
    return requests.inParallel("ask", (member, limit) -> member.name(limit), LIMIT);
  }

  private static String sequential(MemberRequests<Planned> requests) {
    return requests.inTurn("ask", (member, limit) -> member.name(limit), LIMIT);
  }

  @Test
  void a_pending_request_continues_with_the_members_that_replace_its_own() {
    for (boolean parallel : List.of(false, true)) {
      with(
          List.of(List.of(fails(10)), List.of(fails(10))),
          (place, requests) -> {
            World world = place.world();
            List<Planned> fresh = List.of(new Planned(world, "new", answers(10)));
            var replacement = new MemberRequests<>(world, "etcd", "", fresh, world.group("new"));
            MemberRequests.Request<Planned, String> request =
                (member, limit) -> {
                  requests.redirectTo(replacement);
                  return member.name(limit);
                };
            String answer =
                parallel
                    ? requests.inParallel("read", request, LIMIT)
                    : requests.inTurn("read", request, LIMIT);
            assertThat(answer).isEqualTo("new");
          });
    }
  }

  @Test
  void a_slow_member_is_abandoned_by_sequential_but_not_by_parallel_requests() {
    with(
        List.of(List.of(answers(500)), List.of(HANGS), List.of(HANGS)),
        (place, requests) ->
            assertThatThrownBy(() -> sequential(requests))
                .isInstanceOf(PortFailure.Unavailable.class));
    with(
        List.of(List.of(answers(500)), List.of(HANGS), List.of(HANGS)),
        (place, requests) -> {
          Duration took = place.after(() -> assertThat(parallel(requests)).isEqualTo("etcd1"));
          assertThat(took).isEqualTo(Duration.ofMillis(500));
        });
  }

  @Test
  void the_next_member_is_tried_after_its_share_of_the_time_or_after_a_failure() {
    with(
        List.of(List.of(HANGS), List.of(answers(10)), List.of(HANGS)),
        (place, requests) -> {
          Duration took = place.after(() -> assertThat(parallel(requests)).isEqualTo("etcd2"));
          assertThat(took).isEqualTo(Duration.ofMillis(310));
          Duration again = place.after(() -> assertThat(parallel(requests)).isEqualTo("etcd2"));
          assertThat(again)
              .as("the one that answered last comes first")
              .isEqualTo(Duration.ofMillis(10));
        });
    with(
        List.of(List.of(fails(5)), List.of(answers(10)), List.of(HANGS)),
        (place, requests) -> {
          Duration took = place.after(() -> assertThat(parallel(requests)).isEqualTo("etcd2"));
          assertThat(took).isEqualTo(Duration.ofMillis(15));
        });
  }

  @Test
  void only_the_first_member_is_used_while_it_answers_in_time() {
    with(
        List.of(List.of(answers(50)), List.of(answers(1)), List.of(answers(1))),
        (place, requests) -> {
          assertThat(parallel(requests)).isEqualTo("etcd1");
          assertThat(place.members().get(1).calls + place.members().get(2).calls).isZero();
        });
  }

  @Test
  void a_recovered_member_is_found_while_the_others_hang() {
    with(
        List.of(List.of(fails(1), answers(20)), List.of(HANGS), List.of(HANGS)),
        (place, requests) -> assertThat(parallel(requests)).isEqualTo("etcd1"));
  }

  @Test
  void a_rejection_by_one_member_is_not_final() {
    for (Plan dead : List.of(fails(1), HANGS)) {
      with(
          List.of(List.of(dead), List.of(refuses(1)), List.of(answers(1))),
          (place, requests) -> {
            assertThat(parallel(requests)).isEqualTo("etcd3");
            assertThat(sequential(requests)).isEqualTo("etcd3");
          });
    }
    with(
        List.of(List.of(fails(1)), List.of(refuses(1)), List.of(answers(1))),
        (place, requests) -> assertThat(sequential(requests)).isEqualTo("etcd3"));
  }

  @Test
  void a_rejection_by_a_majority_is_final() {
    with(
        List.of(List.of(refuses(1)), List.of(refuses(1)), List.of(answers(1))),
        (place, requests) -> {
          assertThatThrownBy(() -> parallel(requests)).isInstanceOf(PortFailure.Refused.class);
          assertThatThrownBy(() -> sequential(requests)).isInstanceOf(PortFailure.Refused.class);
          assertThat(place.members().get(2).calls).isZero();
        });
    with(
        List.of(List.of(refuses(1))),
        (place, requests) ->
            assertThatThrownBy(() -> parallel(requests)).isInstanceOf(PortFailure.Refused.class));
  }

  @Test
  void an_expired_lease_is_reported_by_the_first_member() {
    Plan gone = new Plan(Duration.ofMillis(1), MemberFailure.Kind.LEASE_GONE);
    with(
        List.of(List.of(gone), List.of(answers(1)), List.of(answers(1))),
        (place, requests) ->
            assertThatThrownBy(() -> sequential(requests)).isInstanceOf(PortFailure.Refused.class));
  }

  @Test
  void requests_fail_while_no_member_is_known() {
    with(
        List.of(),
        (place, requests) -> {
          assertThatThrownBy(() -> parallel(requests)).isInstanceOf(PortFailure.Unavailable.class);
          assertThatThrownBy(() -> sequential(requests))
              .isInstanceOf(PortFailure.Unavailable.class);
        });
  }

  @Test
  void requests_end_at_their_time_limit() {
    for (List<Plan> each : List.of(List.of(HANGS), List.of(fails(3)))) {
      with(
          List.of(each, each, each),
          (place, requests) -> {
            Duration took =
                place.after(() ->
                    assertThatThrownBy(() -> parallel(requests))
                        .isInstanceOf(PortFailure.Unavailable.class));
            assertThat(took).isEqualTo(LIMIT);
          });
    }
  }
}
