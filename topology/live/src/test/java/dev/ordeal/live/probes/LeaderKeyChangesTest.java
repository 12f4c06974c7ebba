package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.probes.StoreProbes.Version;
import dev.ordeal.names.NodeName;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderKeyChangesTest {
  private final LeaderKeyChanges changes =
      new LeaderKeyChanges(
          NodeName::new,
          node -> Optional.of(node.value()).filter("node2"::equals).map(_ -> "second"));

  @BeforeEach
  void node1_leads() {
    assertThat(changes.seen(key("node1", 3, 5, "first"))).containsExactly(held("node1", 5));
  }

  @Test
  void a_release_that_was_seen_is_reported_once() {
    assertThat(changes.seen(new Entry(Optional.empty(), 7))).containsExactly(free(7));
    assertThat(changes.seen(key("node2", 8, 8, "second"))).containsExactly(held("node2", 8));
  }

  @Test
  void a_key_that_was_created_again_was_free() {
    assertThat(changes.seen(key("node2", 8, 8, "second")))
        .containsExactly(free(8), held("node2", 8));
  }

  @Test
  void an_overwritten_key_was_not_free() {
    assertThat(changes.seen(key("node2", 3, 8, "first"))).containsExactly(held("node2", 8));
    assertThat(changes.seen(key("node3", 3, 9, "third"))).containsExactly(held("node3", 9));
  }

  @Test
  void a_lock_was_free_only_if_it_has_another_session() {
    assertThat(changes.seen(lock("node3", 8, "first"))).containsExactly(held("node3", 8));
    assertThat(changes.seen(lock("node2", 9, "second"))).containsExactly(free(9), held("node2", 9));
  }

  @Test
  void a_renewal_is_no_change_and_a_new_lease_is_no_release() {
    assertThat(changes.seen(key("node1", 3, 6, "first"))).isEmpty();
    assertThat(changes.seen(key("node1", 7, 7, "next"))).containsExactly(held("node1", 7));
  }

  @Test
  void a_key_that_was_written_before_it_was_seen_was_created_by_the_owner_of_its_session() {
    assertThat(changes.seen(key("node2", 8, 9, "second")))
        .containsExactly(free(9), held("node2", 9));
  }

  @Test
  void otherwise_its_first_holder_is_unknown() {
    assertThat(changes.seen(key("node2", 8, 9, "third")))
        .containsExactly(free(9), new LeaderKey(Optional.of(new NodeName("node2")), 9, true));
    changes.seen(new Entry(Optional.empty(), 10));
    assertThat(changes.seen(key("node3", 11, 12, "third")))
        .as("its member key cannot be read")
        .containsExactly(new LeaderKey(Optional.of(new NodeName("node3")), 12, true));
  }

  @Test
  void a_restored_key_keeps_its_old_revision_although_that_of_the_store_was_raised() {
    changes.seen(key("node2", 8, 8, "second"));
    Entry old = key("node1", 3, 3, "first");

    assertThat(changes.seen(new Entry(old.value(), 1_000_000, old.version())))
        .containsExactly(free(3), held("node1", 3));
    assertThat(changes.seen(key("node2", 3, 1_000_001, "second")))
        .containsExactly(held("node2", 1_000_001));
  }

  private static Entry key(String holder, long created, long modified, String lease) {
    var version = new Version(created, modified, Optional.of(lease), false);
    return new Entry(Optional.of(holder), modified, Optional.of(version));
  }

  private static Entry lock(String holder, long modified, String session) {
    var version = new Version(3, modified, Optional.of(session), true);
    return new Entry(Optional.of(holder), modified, Optional.of(version));
  }

  private static LeaderKey held(String node, long revision) {
    return new LeaderKey(Optional.of(new NodeName(node)), revision);
  }

  private static LeaderKey free(long revision) {
    return new LeaderKey(Optional.empty(), revision);
  }
}
