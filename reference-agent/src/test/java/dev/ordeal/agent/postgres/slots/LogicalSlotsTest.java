package dev.ordeal.agent.postgres.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The slot {@code feed} in the database {@code shop} is permanent. */
final class LogicalSlotsTest {
  private static final Map<String, Object> FEED =
      Map.of("type", "logical", "database", "shop", "plugin", "pgoutput");
  private static final LogicalSlots.Wanted WANTED =
      new LogicalSlots.Wanted("feed", "shop", "pgoutput");
  private static final Set<String> RECORDED = Set.of(WANTED.origin());
  private static final Set<String> NONE = Set.of();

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

  private static LogicalSlots.LeaderPlan onLeader(
      Set<String> origins, Set<String> published, PhysicalSlots.Slot... present) {
    var wanted = LogicalSlots.wanted(settings(Map.of("slots", Map.of("feed", FEED))));
    return LogicalSlots.onLeader(List.of(present), wanted, origins, published);
  }

  private static LogicalSlots.ReplicaPlan onReplica(PhysicalSlots.Slot... present) {
    return LogicalSlots.onReplica(List.of(present), List.of(WANTED));
  }

  @Test
  void the_leader_creates_a_new_slot_and_a_replica_copies_it() {
    assertThat(onLeader(NONE, NONE).toCreate()).containsExactly(WANTED);
    assertThat(onLeader(NONE, NONE).lost()).isEmpty();
    assertThat(onReplica().toCopy()).containsExactly(WANTED);
  }

  @Test
  void a_slot_that_has_existed_is_not_created_again() {
    for (var plan :
        List.of(
            onLeader(RECORDED, NONE),
            onLeader(NONE, Set.of("feed")),
            onLeader(NONE, NONE, feed("pgoutput", 500, false, true)),
            onLeader(RECORDED, NONE, feed("wal2json", 500, false, false)))) {
      assertThat(plan.toCreate()).isEmpty();
      assertThat(plan.lost()).containsExactly("feed");
    }
  }

  @Test
  void a_slot_that_somebody_else_has_created_is_recorded() {
    var plan = onLeader(NONE, NONE, feed("pgoutput", 500, true, false));

    assertThat(plan.toRecord()).isEqualTo(RECORDED);
    assertThat(plan.lost()).isEmpty();
    assertThat(onLeader(NONE, Set.of("feed")).toRecord()).isEqualTo(RECORDED);
    assertThat(onLeader(RECORDED, NONE, feed("pgoutput", 500, true, false)).toRecord()).isEmpty();
  }

  @Test
  void another_plugin_in_the_configuration_replaces_an_inactive_slot() {
    Set<String> former = Set.of(new LogicalSlots.Wanted("feed", "shop", "wal2json").origin());
    var plan = onLeader(former, Set.of("feed"), feed("wal2json", 500, false, false));

    assertThat(plan.toCreate()).containsExactly(WANTED);
    assertThat(plan.toForget()).isEqualTo(former);
    assertThat(onLeader(former, NONE, feed("wal2json", 500, true, false)).toCreate()).isEmpty();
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

      assertThat(onReplica(slot).toAdvance()).hasSize(synced ? 0 : 1);
    }
  }

  @Test
  void a_replica_replaces_an_invalid_copy() {
    var plan = onReplica(feed("pgoutput", 500, false, true));

    assertThat(plan.toDrop()).containsExactly("feed");
    assertThat(plan.toCopy()).containsExactly(WANTED);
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
