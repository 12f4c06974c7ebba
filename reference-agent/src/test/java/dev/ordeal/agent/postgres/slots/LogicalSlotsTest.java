package dev.ordeal.agent.postgres.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.postgres.slots.LogicalSlots.Plan;
import dev.ordeal.agent.postgres.slots.LogicalSlots.Replica;
import dev.ordeal.agent.postgres.slots.LogicalSlots.Step;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The slot {@code feed} in the database {@code shop} is permanent; its position on the leader is
 * 800.
 */
final class LogicalSlotsTest {
  private static final Map<String, Object> FEED =
      Map.of("type", "logical", "database", "shop", "plugin", "pgoutput");
  private static final Step CREATED =
      new Step(
          "shop", "SELECT pg_create_logical_replication_slot(?, ?)", List.of("feed", "pgoutput"));
  private static final Step DROPPED =
      new Step("shop", "SELECT pg_drop_replication_slot(?)", List.of("feed"));

  private static PhysicalSlots.Slot feed(
      String plugin, long confirmed, boolean active, boolean lost) {
    return new PhysicalSlots.Slot(
        "feed",
        "logical",
        active,
        Optional.of(new Lsn(400)),
        Optional.of(new Lsn(confirmed)),
        Optional.of("shop"),
        Optional.of(plugin),
        false,
        lost,
        false,
        false);
  }

  private static DynamicSettings settings(Map<String, Object> dynamic) {
    return DynamicReader.read(dynamic, ReadingLocal.minimal(), false).settings();
  }

  private static Plan onLeader(PhysicalSlots.Slot... present) {
    return plan(Optional.empty(), present);
  }

  private static Plan onReplica(long replayed, PhysicalSlots.Slot... present) {
    return plan(
        Optional.of(new Replica(Map.of("feed", new Lsn(800)), Optional.of(new Lsn(replayed)))),
        present);
  }

  private static Plan plan(Optional<Replica> replica, PhysicalSlots.Slot... present) {
    var wanted = LogicalSlots.wanted(settings(Map.of("slots", Map.of("feed", FEED))));
    return LogicalSlots.plan(List.of(present), wanted, replica);
  }

  @Test
  void the_leader_creates_slots_and_a_replica_copies_them() {
    assertThat(onLeader().steps()).containsExactly(CREATED);
    assertThat(onLeader().toCopy()).isEmpty();
    assertThat(onReplica(900).steps()).isEmpty();
    assertThat(onReplica(900).toCopy()).containsExactly("feed");
  }

  @Test
  void a_replica_advances_its_slot_to_the_leaders_position_but_not_past_its_replay() {
    assertThat(onReplica(900, feed("pgoutput", 500, false, false)).steps())
        .extracting(Step::values)
        .containsExactly(List.of("feed", new Lsn(800).toString()));
    assertThat(onReplica(700, feed("pgoutput", 500, false, false)).steps())
        .extracting(Step::values)
        .containsExactly(List.of("feed", new Lsn(700).toString()));
    assertThat(onReplica(900, feed("pgoutput", 800, false, false)).steps()).isEmpty();
    assertThat(onLeader(feed("pgoutput", 500, false, false)).steps()).isEmpty();
  }

  @Test
  void a_replica_advances_a_failover_slot_only_if_postgresql_does_not() {
    PhysicalSlots.Slot feed = feed("pgoutput", 500, false, false);
    for (boolean synced : List.of(true, false)) {
      var slot =
          new PhysicalSlots.Slot(
              "feed",
              "logical",
              false,
              feed.restart(),
              feed.confirmed(),
              feed.database(),
              feed.plugin(),
              false,
              false,
              true,
              synced);
      assertThat(onReplica(900, slot).steps()).hasSize(synced ? 0 : 1);
    }
  }

  @Test
  void an_unusable_slot_is_replaced_unless_it_is_active() {
    assertThat(onLeader(feed("wal2json", 500, false, false)).steps())
        .containsExactly(DROPPED, CREATED);
    Plan plan = onReplica(900, feed("pgoutput", 500, false, true));
    assertThat(plan.steps()).containsExactly(DROPPED);
    assertThat(plan.toCopy()).containsExactly("feed");
    assertThat(onLeader(feed("wal2json", 500, true, false)).steps()).isEmpty();
  }

  @Test
  void a_standby_cluster_and_one_without_slots_have_no_logical_slots() {
    Map<String, Object> slots = Map.of("feed", FEED);
    assertThat(settings(Map.of("slots", slots)).logicalSlots()).containsOnlyKeys("feed");
    assertThat(
            settings(Map.of("slots", slots, "standby_cluster", Map.of("host", "far")))
                .logicalSlots())
        .isEmpty();
    assertThat(
            settings(Map.of("slots", slots, "postgresql", Map.of("use_slots", false)))
                .logicalSlots())
        .isEmpty();
  }
}
