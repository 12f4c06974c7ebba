package dev.ordeal.containers.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowFsyncsTest {
  private static SlowFsyncs check(Fsyncs... answers) throws IOException {
    Deque<Fsyncs> next = new ArrayDeque<>(List.of(answers));
    return new SlowFsyncs(next::remove, 20);
  }

  @Test
  void one_slow_call_is_seen() throws IOException {
    SlowFsyncs check = check(new Fsyncs(1, 10), new Fsyncs(1, 10), new Fsyncs(1.021, 11));
    assertThat(check.run()).isEmpty();
    assertThat(check.run()).contains("the store waited 21 ms for an fsync of its log");
  }

  @Test
  void many_quick_calls_are_not_a_slow_one() throws IOException {
    SlowFsyncs check = check(new Fsyncs(1, 10), new Fsyncs(1.1, 110));
    assertThat(check.run()).isEmpty();
  }

  @Test
  void a_call_from_before_the_fault_does_not_hide_it() throws IOException {
    SlowFsyncs check = check(new Fsyncs(1, 10), new Fsyncs(1.001, 11), new Fsyncs(1.022, 12));
    assertThat(check.run()).isEmpty();
    assertThat(check.run()).isPresent();
  }

  @Test
  void a_member_that_started_again_counts_from_nothing() throws IOException {
    SlowFsyncs check = check(new Fsyncs(1, 10), new Fsyncs(0.002, 3), new Fsyncs(0.03, 4));
    assertThat(check.run()).isEmpty();
    assertThat(check.run()).isPresent();
  }
}
