package dev.ordeal.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A megabyte and a short message after it, over a link limited to 100 kB/s. */
final class ThrottledLinkTest {
  private static final int MEGABYTE = 1_000_000;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Test
  void a_transfer_takes_as_long_as_the_limit_requires() {
    assertThat(arrivals(Duration.ofMinutes(1))).containsExactly("10 s: megabyte", "10 s: word");
  }

  /** Like Toxiproxy, which forwards all held data as soon as a toxic is removed. */
  @Test
  void the_rest_is_sent_at_once_when_the_limit_is_removed() {
    assertThat(arrivals(Duration.ofSeconds(3))).containsExactly("3 s: megabyte", "3 s: word");
  }

  private static List<String> arrivals(Duration limitedFor) {
    return TwoMachines.find(machines -> {
      var world = machines.world();
      Network network = machines.network();
      Mailbox<String> arrived = world.mailbox();
      long from = world.nanos();
      network.throttle(List.of(TwoMachines.LINK), MEGABYTE / 10);
      world.after(limitedFor.toNanos(), () -> network.throttle(List.of(TwoMachines.LINK), 0));
      machines
          .connection()
          .request(MEGABYTE, () -> arrived.put(after(world.nanos() - from, "megabyte")));
      machines.connection().request(1, () -> arrived.put(after(world.nanos() - from, "word")));
      return Stream.of(arrived.take(LIMIT), arrived.take(LIMIT))
          .map(each -> each.orElse("nothing"))
          .toList();
    });
  }

  private static String after(long nanos, String what) {
    return Duration.ofNanos(nanos).toSeconds() + " s: " + what;
  }
}
