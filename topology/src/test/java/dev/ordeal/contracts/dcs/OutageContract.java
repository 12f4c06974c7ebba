package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An agent's calls while members of the store are unavailable. */
public interface OutageContract extends StoreFixture {
  Duration RETRY = Duration.ofMillis(900);
  Duration RENEWAL = Duration.ofMillis(600);

  @Test
  default void whichever_member_is_frozen_every_call_is_answered_in_time() {
    at(place -> {
      for (NodeName away : place.members()) {
        place.freeze(away);
        callsAreAnswered(place);
        place.thaw(away);
        place.awaitRejoin(away);
      }
    });
  }

  @Test
  default void whichever_member_is_killed_every_call_is_answered_in_time() {
    at(place -> {
      for (NodeName away : place.members()) {
        place.kill(away);
        callsAreAnswered(place);
        place.start(away);
        place.awaitRejoin(away);
        place.until(Duration.ofSeconds(10), () -> answers(place.another()));
      }
    });
  }

  private void callsAreAnswered(Place place) {
    Dcs dcs = place.dcs();
    Duration limit = LIMIT.plus(slowElection());
    dcs.useTiming(limit, limit);
    assertThat(
            place.time(() -> {
              LeaseId lease = dcs.grantLease(LONG_LEASE).id();
              assertThat(dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE)).isTrue();
              assertThat(dcs.read().isLeader("node1")).isTrue();
              assertThat(dcs.renewLease(lease)).isTrue();
              dcs.writeMember("node1", Map.of(), lease);
              assertThat(dcs.releaseLeaderKey("node1")).isTrue();
            }))
        .isLessThan(place.atMost(limit.plus(LIMIT)));
  }

  @Test
  default void with_a_frozen_majority_calls_fail_within_their_limit() {
    at(place -> withoutMajority(place, place::freeze, place::thaw));
  }

  @Test
  default void with_a_dead_majority_calls_fail_within_their_limit() {
    at(place -> withoutMajority(place, place::kill, place::start));
  }

  /** Makes calls without two of the members, then restores them. */
  private void withoutMajority(
      Place place,
      java.util.function.Consumer<NodeName> away,
      java.util.function.Consumer<NodeName> back) {
    Dcs dcs = place.dcs();
    dcs.writeInitialize("71");
    LeaseId lease = dcs.grantLease(LONG_LEASE).id();
    List<NodeName> gone = place.members().subList(0, 2);
    gone.forEach(away);
    dcs.useTiming(RETRY, RENEWAL);
    unavailable(place, RETRY, () -> dcs.writeInitialize("72"));
    unavailable(place, RETRY, dcs::read);
    unavailable(place, RETRY, () -> dcs.takeLeaderKey("node1", lease, TimelineClaim.NONE));
    if (capabilities().contains(StoreCapability.LEASE_LEFT)) {
      unavailable(place, RENEWAL, () -> dcs.renewLease(lease));
    } else {
      // A leader that has lost its majority may still answer the renewal itself.
      unavailable(place, RENEWAL, () -> dcs.recordRenewal(lease, false));
    }
    unavailable(place, RENEWAL, () -> dcs.grantLease(TIME_TO_LIVE).id());
    gone.forEach(back);
    dcs.useTiming(LIMIT.plus(slowElection()), LIMIT.plus(slowElection()));
    place.until(Duration.ofSeconds(10), () -> answers(dcs));
    // The answer was lost, so the write may have succeeded.
    assertThat(dcs.read().initialize().orElseThrow()).isIn("71", "72");
    assertThat(dcs.renewLease(lease)).isTrue();
  }

  private static void unavailable(Place place, Duration limit, Runnable call) {
    Duration took =
        place.time(() -> assertThatThrownBy(call::run).isInstanceOf(PortFailure.Unavailable.class));
    assertThat(took).isBetween(limit.minusMillis(5), place.atMost(limit.plus(SLACK)));
  }

  @Test
  default void a_restarted_store_is_used_again_soon() {
    at(place -> {
      place.dcs().writeInitialize("71");
      place.members().forEach(place::kill);
      place.dcs().useTiming(RETRY, RENEWAL);
      for (int i = 0; i < 3; i++) {
        unavailable(place, RETRY, () -> place.dcs().read());
      }
      place.members().forEach(place::start);
      place.until(Duration.ofSeconds(10), () -> answers(place.another()));
      assertThat(place.time(() -> place.until(LIMIT, () -> answers(place.dcs()))))
          .isLessThan(place.atMost(LIMIT));
      place.dcs().useTiming(LIMIT.plus(slowElection()), LIMIT);
      assertThat(place.dcs().read().initialize()).contains("71");
    });
  }

  /** Whether a read succeeds now. */
  static boolean answers(Dcs dcs) {
    try {
      dcs.read();
      return true;
    } catch (PortFailure.Unavailable e) {
      return false;
    }
  }
}
