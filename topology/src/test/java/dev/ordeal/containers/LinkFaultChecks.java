package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.contracts.links.LinkContract;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Slice;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.fault.Throttle;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Faults of links through Toxiproxy: the contract, and the means of the faults. */
abstract class LinkFaultChecks implements LinkContract {
  private final Started started;
  private final NodeName leader;
  private final Link link;

  LinkFaultChecks(Started started) {
    this.started = started;
    leader = started.leader();
    link = started.besideLink(leader);
  }

  @Override
  public void at(TestBody body) {
    Place place = new Place(RealWorld.of(1), started.environment, leader, link);
    try {
      body.run(place);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError(e);
    } finally {
      place.healAll();
    }
  }

  @Test
  void silence_is_packets_dropped() throws Exception {
    Cut silence = new Cut(List.of(new Cut.Flow(link, true, true)), Cut.Manner.SILENCE);
    AppliedFault fault = started.applyAndCheck(silence);
    assertThat(fault.means()).isEqualTo("packet drop");
    fault.heal();
    assertThat(fault.inForce()).isFalse();
  }

  @Test
  void a_link_with_jitter_answers_with_varying_delays() throws Exception {
    Duration latency = Duration.ofMillis(200);
    Duration jitter = Duration.ofMillis(100);
    try (RoundTrips trips = RoundTrips.over(started.environment, link)) {
      AppliedFault fault = started.applyAndCheck(new Slow(List.of(link), latency, jitter));
      assertThat(trips.least(1)).isGreaterThanOrEqualTo(latency.minus(jitter).multipliedBy(2));
      // Only jitter makes a round trip shorter than twice the latency.
      trips.awaitFasterThan(latency.multipliedBy(2), 1);
      fault.heal();
      trips.awaitFasterThan(latency.minus(jitter), 1);
    }
  }

  @Test
  void a_throttled_link_carries_no_more_than_its_rate() throws Exception {
    int bytesPerSecond = 200_000;
    Duration half = Duration.ofMillis(500);
    try (RoundTrips trips = RoundTrips.over(started.environment, link)) {
      AppliedFault fault = started.applyAndCheck(new Throttle(List.of(link), bytesPerSecond));
      assertThat(trips.take(bytesPerSecond)).isGreaterThan(half);
      fault.heal();
      trips.awaitFasterThan(half, bytesPerSecond);
    }
  }

  @Test
  void a_sliced_link_delivers_in_pieces_with_pauses() throws Exception {
    int pieces = 200;
    Duration half = Duration.ofMillis(500);
    try (RoundTrips trips = RoundTrips.over(started.environment, link)) {
      AppliedFault fault = started.applyAndCheck(new Slice(List.of(link), 8, Duration.ofMillis(5)));
      assertThat(trips.take(pieces * 8)).isGreaterThan(half);
      fault.heal();
      trips.awaitFasterThan(half, pieces * 8);
    }
  }
}
