package dev.ordeal.live.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.probes.StoreProbes.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeyWatchTest {
  private final List<Entry> reported = new ArrayList<>();
  private final KeyWatch watch = new KeyWatch(reported::add);

  @BeforeEach
  void the_first_read_is_reported() throws IOException {
    watch.resume(() -> entry("node1", 10));
    assertThat(reported).containsExactly(entry("node1", 10));
    reported.clear();
  }

  @Test
  void a_member_that_lags_does_not_bring_back_an_old_state() {
    watch.offer(entry("node2", 14));
    watch.offer(new Entry(Optional.empty(), 12));
    watch.offer(entry("node2", 14));
    assertThat(reported).containsExactly(entry("node2", 14));
  }

  @Test
  void a_later_read_of_the_same_state_only_advances_the_revision() {
    watch.offer(entry("node1", 20));
    assertThat(reported).isEmpty();
    assertThat(watch.revision()).isEqualTo(20);
  }

  @Test
  void resuming_does_not_skip_changes_that_can_be_replayed() throws IOException {
    watch.resume(() -> entry("node2", 14));
    assertThat(watch.revision()).isEqualTo(10);
  }

  @Test
  void the_order_starts_again_when_the_store_has_lost_its_data() throws IOException {
    watch.resume(() -> new Entry(Optional.empty(), 1));
    watch.offer(entry("node2", 4));
    assertThat(reported).containsExactly(new Entry(Optional.empty(), 1), entry("node2", 4));
  }

  @Test
  void a_read_that_another_member_overtook_is_no_loss_of_data() throws IOException {
    watch.resume(() -> {
      watch.offer(entry("node2", 14));
      return entry("node1", 10);
    });
    assertThat(reported).containsExactly(entry("node2", 14));
  }

  @Test
  void nothing_is_reported_after_the_end() {
    watch.close();
    watch.offer(entry("node2", 14));
    assertThat(reported).isEmpty();
  }

  private static Entry entry(String value, long revision) {
    return new Entry(Optional.of(value), revision);
  }
}
