package dev.ordeal.agent.postgres.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.replication.PermanentSlots;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PhysicalSlotsTest {
  private static PhysicalSlots.Slot physical(String name) {
    return physical(name, 500, false, false);
  }

  private static PhysicalSlots.Slot physical(
      String name, long restart, boolean holdsRows, boolean lost) {
    return new PhysicalSlots.Slot(
        name,
        "physical",
        false,
        Optional.of(new Lsn(restart)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        holdsRows,
        lost,
        false,
        false);
  }

  private static PhysicalSlots.Slot logical(String name, String database, String plugin) {
    return logical(name, database, plugin, false);
  }

  private static PhysicalSlots.Slot logical(
      String name, String database, String plugin, boolean synchronizedByServer) {
    return new PhysicalSlots.Slot(
        name,
        "logical",
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.of(database),
        Optional.of(plugin),
        false,
        false,
        synchronizedByServer,
        false);
  }

  private static DynamicSettings settings(Map<String, Object> dynamic) {
    return DynamicReader.read(dynamic, ReadingLocal.minimal(), false).settings();
  }

  private static List<String> dropped(DynamicSettings settings, PhysicalSlots.Slot... present) {
    return PhysicalSlots.steps(
            List.of(present),
            new TreeMap<>(),
            PhysicalSlots.ignored(settings, Set.of("carried_on"), false),
            Optional.empty())
        .stream()
        .flatMap(step -> step.values().stream())
        .toList();
  }

  @Test
  void an_unneeded_slot_is_dropped_unless_postgresql_synchronizes_it() {
    assertThat(
            dropped(
                settings(Map.of()),
                physical("old"),
                logical("feed", "shop", "pgoutput"),
                logical("carried_on", "shop", "pgoutput"),
                logical("carried", "shop", "pgoutput", true)))
        .containsExactly("old", "feed");
  }

  @Test
  void a_former_primary_drops_its_own_failover_slot_once_it_follows_the_next() {
    PhysicalSlots.Slot own = logical("native", "shop", "pgoutput", true);
    var copy =
        new PhysicalSlots.Slot(
            "native",
            "logical",
            false,
            own.restart(),
            own.confirmed(),
            own.database(),
            own.plugin(),
            false,
            false,
            true,
            true);
    DynamicSettings settings = settings(Map.of());
    assertThat(PhysicalSlots.ignored(settings, Set.of(), false).test(own)).isTrue();
    assertThat(PhysicalSlots.ignored(settings, Set.of(), true).test(own)).isFalse();
    assertThat(PhysicalSlots.ignored(settings, Set.of(), true).test(copy)).isTrue();
  }

  @Test
  void ignored_slots_are_kept() {
    DynamicSettings settings =
        settings(Map.of("ignore_slots", List.of(Map.of("name", "backup", "type", "physical"))));
    assertThat(dropped(settings, physical("backup"), physical("old"))).containsExactly("old");
  }

  @Test
  void all_properties_of_a_matcher_must_match() {
    DynamicSettings settings =
        settings(Map.of("ignore_slots", List.of(Map.of("name", "old", "type", "logical"))));
    assertThat(dropped(settings, physical("old"))).containsExactly("old");
    var feed =
        PhysicalSlots.ignored(
            settings(
                Map.of("ignore_slots", List.of(Map.of("database", "shop", "plugin", "wal2json")))),
            Set.of(),
            false);
    assertThat(feed.test(logical("a", "shop", "wal2json"))).isTrue();
    assertThat(feed.test(logical("a", "shop", "pgoutput"))).isFalse();
    assertThat(feed.test(physical("a"))).isFalse();
  }

  @Test
  void no_slot_is_dropped_in_maintenance_mode() {
    assertThat(dropped(settings(Map.of("pause", true)), physical("old"))).isEmpty();
  }

  private static StoreView store(Member... members) {
    SortedMap<String, Member> byName = new TreeMap<>();
    List.of(members).forEach(member -> byName.put(member.name(), member));
    StoreView empty = StoreView.EMPTY;
    return new StoreView(
        empty.leader(),
        byName,
        new StoreView.Configuration(empty.configuration().value(), 0),
        empty.initialize(),
        empty.failover(),
        empty.timelines(),
        empty.released(),
        new ClusterStatus(
            Optional.of(new Lsn(1000)),
            Map.of("archive", new Lsn(700), "gone", new Lsn(600)),
            Set.of("gone")),
        empty.sync(),
        Map.of());
  }

  private static final Map<String, Object> NO_TAGS = Map.of();
  private static final Map<String, Object> PERMANENT =
      Map.of(
          "slots",
          Map.of(
              "archive", Map.of("type", "physical"),
              "feed", Map.of("type", "logical", "database", "shop", "plugin", "pgoutput"),
              "node_1", Map.of(),
              "other", Map.of("cluster_type", "standby"),
              "NO", Map.of()));

  private static SortedMap<String, PhysicalSlots.Wanted> wanted(
      Map<String, Object> dynamic, boolean leads, Member... members) {
    StoreView store = store(members);
    return PhysicalSlots.wanted(
        store, settings(dynamic), "node-1", leads, store.status().retainSlots());
  }

  @Test
  void every_member_except_the_slots_own_keeps_permanent_physical_slots() {
    assertThat(wanted(PERMANENT, true, Servers.member("node-2", NO_TAGS)).keySet())
        .containsExactly("archive", "gone", "node_2");
    var onReplica = wanted(PERMANENT, false, Servers.member("node-2", NO_TAGS));
    assertThat(onReplica.keySet()).containsExactly("archive", "gone", "node_2");
    assertThat(onReplica)
        .containsEntry("archive", new PhysicalSlots.Wanted(Optional.of(new Lsn(700)), false));
    assertThat(onReplica)
        .containsEntry("gone", new PhysicalSlots.Wanted(Optional.of(new Lsn(600)), false));
    assertThat(onReplica)
        .containsEntry("node_2", new PhysicalSlots.Wanted(Optional.of(new Lsn(900)), true));
  }

  @Test
  void a_replica_that_cannot_lead_keeps_slots_only_for_its_own_replicas() {
    Member self = Servers.member("node-1", Map.of("nofailover", true));
    Member cascading = Servers.member("node-3", Map.of("replicatefrom", "node-1"));
    assertThat(
            wanted(PERMANENT, false, self, Servers.member("node-2", NO_TAGS), cascading).keySet())
        .containsExactly("node_3");
    assertThat(wanted(PERMANENT, true, self, Servers.member("node-2", NO_TAGS)).keySet())
        .as("while it leads all the same")
        .containsExactly("archive", "gone", "node_2");
    assertThat(
            wanted(
                    Map.of("member_slots_ttl", 0),
                    false,
                    Servers.member("node-2", NO_TAGS),
                    cascading)
                .keySet())
        .containsExactly("node_3");
  }

  private static List<String> statements(
      SortedMap<String, PhysicalSlots.Wanted> wanted,
      Optional<Lsn> replayed,
      PhysicalSlots.Slot... present) {
    return PhysicalSlots.steps(List.of(present), wanted, slot -> false, replayed).stream()
        .map(step ->
            step.sql().replaceAll("SELECT .*?pg_|physical_|replication_slot|\\(.*", "").strip()
                + String.join(",", step.values()))
        .toList();
  }

  @Test
  void a_replica_advances_slots_but_not_past_its_replay() {
    var wanted = wanted(PERMANENT, false, Servers.member("node-2", NO_TAGS));
    assertThat(
            statements(
                wanted,
                Optional.of(new Lsn(800)),
                physical("archive"),
                physical("gone", 650, false, false),
                physical("node_2")))
        .containsExactly("_advancearchive,0/2BC", "_advancenode_2,0/320");
  }

  @Test
  void a_slot_whose_wal_was_removed_is_recreated() {
    var wanted = wanted(Map.of(), true, Servers.member("node-2", NO_TAGS));
    assertThat(
            statements(
                wanted, Optional.empty(), physical("gone"), physical("node_2", 1, false, true)))
        .containsExactly("drop_node_2", "create_node_2");
  }

  @Test
  void a_slot_does_not_retain_dead_rows_for_a_standby_of_another_member() {
    PhysicalSlots.Slot holding = physical("node_2", 500, true, false);
    Member cascading = Servers.member("node-2", Map.of("replicatefrom", "node-3"));
    var elsewhere = wanted(Map.of(), true, cascading, Servers.member("node-3", NO_TAGS));
    assertThat(
            statements(elsewhere, Optional.empty(), holding, physical("gone"), physical("node_3")))
        .containsExactly("drop_node_2", "create_node_2");
    var here = wanted(Map.of(), true, Servers.member("node-2", NO_TAGS));
    assertThat(statements(here, Optional.empty(), holding, physical("gone"))).isEmpty();
    var onReplica = wanted(Map.of(), false, Servers.member("node-2", NO_TAGS));
    assertThat(statements(onReplica, Optional.of(new Lsn(1)), holding, physical("gone")))
        .containsExactly("drop_node_2", "create_node_2");
  }

  /** Only the leader advances this slot; otherwise it would retain WAL forever. */
  @ParameterizedTest
  @ValueSource(strings = {"1800", "0"})
  void the_leader_advances_the_slot_of_a_member_that_streams_from_another_member(String keptFor) {
    var dynamic =
        Map.of("slots", Map.of("node_2", Map.of("type", "physical")), "member_slots_ttl", keptFor);
    Member cascading = Servers.member("node-2", Map.of("replicatefrom", "node-3"));
    var wanted = wanted(dynamic, true, cascading, Servers.member("node-3", NO_TAGS));
    assertThat(
            statements(
                wanted, Optional.empty(), physical("node_2"), physical("node_3"), physical("gone")))
        .contains("_advancenode_2,0/384")
        .noneMatch(step -> step.contains("node_3"));
  }

  @Test
  void a_replica_that_cannot_lead_or_has_no_feedback_keeps_no_logical_slots() {
    Member source = Servers.member("node-3", Map.of("nostream", true));
    StoreView store = store(source, Servers.member("node-4", Map.of("replicatefrom", "node-5")));
    assertThat(keepsLogical(store, Map.of())).isTrue();
    assertThat(keepsLogical(store, Map.of("replicatefrom", "node-4"))).isTrue();
    assertThat(keepsLogical(store, Map.of("nofailover", true))).isFalse();
    assertThat(keepsLogical(store, Map.of("nostream", true))).isFalse();
    assertThat(keepsLogical(store, Map.of("replicatefrom", "node-3"))).isFalse();
  }

  private static boolean keepsLogical(StoreView store, Map<String, Object> tags) {
    return PermanentSlots.keepsLogical(store, "node-1", new Tags(tags));
  }
}
