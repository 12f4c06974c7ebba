package dev.ordeal.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A client that waits for data from a machine that has lost power. */
final class KeepAliveTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void a_server_that_stays_off_is_given_up() {
    assertThat(seconds(true, Duration.ofMinutes(5)))
        .hasValueSatisfying(lostAfter -> assertThat(lostAfter).isBetween(10L, 15L));
  }

  @Test
  void a_rebooted_server_resets_the_connection() {
    assertThat(seconds(true, Duration.ofSeconds(2))).hasValue(5L);
  }

  @Test
  void without_probes_the_client_waits_for_ever() {
    assertThat(seconds(false, Duration.ofSeconds(2))).isEmpty();
  }

  @Test
  void a_running_server_is_not_given_up() {
    assertThat(seconds(true, Duration.ZERO)).isEmpty();
  }

  /** The time from the power loss to the client's notification; empty after an hour without one. */
  private static Optional<Long> seconds(boolean probes, Duration away) {
    return TwoMachines.find(machines -> {
      var world = machines.world();
      Mailbox<Long> lost = world.mailbox();
      machines.connection().whenLostByClient(() -> lost.put(world.nanos()));
      if (probes) {
        machines.connection().keepAliveByClient();
      }
      world.sleep(Duration.ofMillis(100));
      long from = world.nanos();
      if (!away.isZero()) {
        Host host = machines.server().host();
        machines.server().vanish();
        host.switchOff();
        world.after(away.toNanos(), host::switchOn);
      }
      return lost.take(HOUR).map(at -> Duration.ofNanos(at - from).plusMillis(500).toSeconds());
    });
  }
}
