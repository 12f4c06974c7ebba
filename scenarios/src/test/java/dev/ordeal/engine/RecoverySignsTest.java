package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RecoverySignsTest {
  private static int signsIn(Event... events) {
    var signs = new RecoverySigns();
    var count = new AtomicInteger();
    signs.reportTo(count::incrementAndGet);
    Stream.of(events).forEach(signs);
    return count.get();
  }

  private static Event server(boolean up) {
    return new Event.ProxySample(0, "proxy", "primary", "node1", up, 0, 0);
  }

  private static Event fault(FaultMark mark) {
    return new Event.FaultMarked(0, 1, "cut", List.of("node1"), mark, "", "", Optional.empty());
  }

  @Test
  void a_server_counts_when_it_comes_up_and_not_while_it_stays_up() {
    assertThat(signsIn(server(true), server(true), server(false))).isZero();
    assertThat(signsIn(server(false), server(true), server(true))).isOne();
  }

  @Test
  void a_fault_counts_when_it_is_healed() {
    assertThat(signsIn(fault(FaultMark.APPLIED))).isZero();
    assertThat(signsIn(fault(FaultMark.HEALED))).isOne();
  }
}
