package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.Reset;
import dev.ordeal.environment.fault.RevokeLease;
import dev.ordeal.environment.fault.Slice;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.fault.Stop;
import dev.ordeal.environment.fault.Throttle;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.LiveStores;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** The probes and the faults of each store, under Patroni. */
@Tag("container")
@Tag("full")
class StoreFaultsIT {
  private static final Duration LIMIT = Started.LIMIT;
  private static final Duration SHORT = Duration.ofMillis(500);

  @Nested
  class OnZooKeeper extends Checks {
    OnZooKeeper() {
      super(StoreKind.ZOOKEEPER);
    }
  }

  @Nested
  class OnConsul extends Checks {
    OnConsul() {
      super(StoreKind.CONSUL);
    }
  }

  @Nested
  class OnEtcd extends Checks {
    OnEtcd() {
      super(StoreKind.ETCD);
    }

    @Test
    void a_watch_goes_on_after_its_revision_was_compacted() throws Exception {
      BlockingQueue<Entry> seen = watch("/test/compacted");
      assertThat(next(seen)).isEmpty();
      Started.eventually(() -> store.put("/test/other", "1", LIMIT));
      Started.eventually(() -> store.put("/test/other", "2", LIMIT));
      String revision = Long.toString(store.get("/test/other", LIMIT).orElseThrow().revision());
      assertThat(
              started
                  .member(members.getFirst())
                  .exec("etcd", LIMIT, "etcdctl", "compact", revision)
                  .ok())
          .isTrue();
      restartAllMembers();
      Started.eventually(() -> store.put("/test/compacted", "after", LIMIT));
      assertThat(next(seen)).contains("after");
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  abstract static class Checks {
    private final EnvironmentPlan plan;
    private final List<Runnable> watchEnds = new ArrayList<>();
    final List<NodeName> members;
    Started started;
    StoreProbes store;
    private Probes probes;

    Checks(StoreKind kind) {
      plan =
          Plans.read(
              "test",
              """
              store: { kind: %s }
              agent: { kind: patroni, ttl: 20s, loop-wait: 1s, retry-timeout: 5s }
              """
                  .formatted(kind.product()));
      members = plan.store().members();
    }

    @BeforeAll
    void start() {
      started = new Started(plan);
      probes = started.environment.probes();
      store =
          LiveStores.of(plan.store().kind())
              .probes(plan, started.environment.containers().addresses());
    }

    @AfterEach
    void recover() {
      watchEnds.forEach(Runnable::run);
      started.environment.clients().faults().healAll();
      members.forEach(this::awaitWrites);
    }

    @AfterAll
    void end() {
      store.close();
      started.close();
    }

    @Test
    @Order(1)
    void keys_are_written_read_and_deleted_by_prefix() {
      for (String key : List.of("/keys/one", "/keys/ones/a", "/keys/ones/b", "/keys/two")) {
        assertThat(store.put(key, "ä " + key, LIMIT)).isTrue();
      }
      assertThat(store.deleteBelow("/keys/ones/", LIMIT)).contains(2L);
      assertThat(store.get("/keys/ones/a", LIMIT).orElseThrow().value()).isEmpty();
      assertThat(store.get("/keys/one", LIMIT).orElseThrow().value()).contains("ä /keys/one");
      assertThat(store.deleteBelow("/keys/one", LIMIT)).contains(1L);
      assertThat(store.deleteBelow("/keys/", LIMIT)).contains(1L);
      assertThat(store.deleteBelow("/keys/", LIMIT)).contains(0L);
    }

    @Test
    @Order(2)
    void a_revoked_lease_and_deleted_keys_free_the_leader_key() throws Exception {
      for (Function<NodeName, Fault> fault :
          List.<Function<NodeName, Fault>>of(
              _ -> new DeleteKeys(DeleteKeys.Keys.LEADER),
              RevokeLease::new,
              _ -> new DeleteKeys(DeleteKeys.Keys.ALL))) {
        started.awaitSteady();
        Mailbox<LeaderKey> keys = probes.watchLeaderKey();
        NodeName leader = keys.take(LIMIT).flatMap(LeaderKey::leader).orElseThrow();
        started.applyAndCheck(fault.apply(leader));
        assertThat(keys.take(LIMIT).orElseThrow().leader()).isEmpty();
        LeaderKey taken = keys.take(Started.PATIENCE).orElseThrow();
        assertThat(taken.leader()).isPresent();
        assertThat(taken.creatorUnknown()).isFalse();
      }
    }

    @Test
    void a_watch_shows_whether_a_key_was_overwritten_or_created_again() throws Exception {
      BlockingQueue<Entry> seen = watch("/test/version");
      assertThat(next(seen)).isEmpty();
      List<Long> created = new ArrayList<>();
      for (String value : List.of("created", "overwritten", "created again")) {
        if (created.size() == 2) {
          assertThat(store.deleteBelow("/test/version", LIMIT)).contains(1L);
          assertThat(next(seen)).isEmpty();
        }
        assertThat(store.put("/test/version", value, LIMIT)).isTrue();
        Entry entry = take(seen);
        assertThat(entry.value()).contains(value);
        created.add(entry.version().orElseThrow().created());
      }
      assertThat(created.get(1)).isEqualTo(created.get(0)).isLessThan(created.get(2));
    }

    @Test
    void a_leader_that_loses_power_is_replaced() throws Exception {
      replacesTheLeader(PowerOff::new);
    }

    @Test
    void a_killed_leader_is_replaced() throws Exception {
      replacesTheLeader(leader -> new Kill(new Component.StoreMember(leader)));
    }

    @Test
    void a_stopped_leader_is_replaced() throws Exception {
      replacesTheLeader(leader -> new Stop(new Component.StoreMember(leader)));
    }

    @Test
    void a_frozen_leader_is_replaced() throws Exception {
      replacesTheLeader(leader -> new Pause(new Component.StoreMember(leader)));
    }

    @Test
    void a_leader_that_is_cut_off_in_any_manner_is_replaced() throws Exception {
      for (Cut.Manner manner : Cut.Manner.values()) {
        replacesTheLeader(leader ->
            new Cut(
                peerLinks(leader).stream().map(link -> new Cut.Flow(link, true, true)).toList(),
                manner));
      }
    }

    /** The store's sensors must also go on without that member. */
    private void replacesTheLeader(Function<NodeName, Fault> fault) throws Exception {
      NodeName leader = storeLeader();
      String key = "/test/" + System.nanoTime();
      Started.eventually(() -> store.put(key, "before", LIMIT));
      BlockingQueue<Entry> seen = watch(key);
      assertThat(next(seen)).contains("before");
      AppliedFault applied = started.applyAndCheck(fault.apply(leader));
      Started.eventually(() -> !probes.storeLeader(SHORT).orElse(leader).equals(leader));
      assertThat(probes.storeWrite(leader, SHORT)).isNotEqualTo(Reach.ANSWERED);
      Started.eventually(() -> store.put(key, "after", SHORT.multipliedBy(members.size())));
      assertThat(next(seen)).contains("after");
      applied.heal();
      members.forEach(this::awaitWrites);
    }

    @Test
    void a_slow_disk_delays_the_log_of_a_leader_and_of_a_follower() throws Exception {
      NodeName leader = storeLeader();
      NodeName follower = members.get((members.indexOf(leader) + 1) % members.size());
      for (NodeName member : List.of(leader, follower)) {
        var slow = new SlowDisk(new Component.StoreMember(member), Duration.ofMillis(100));
        AppliedFault applied = started.environment.faults().apply(slow);
        Started.eventually(() ->
            store.put("/test/disk", Long.toString(System.nanoTime()), LIMIT)
                && applied.observeEffect(SHORT).isPresent());
        applied.heal();
      }
    }

    @Test
    void faults_of_the_links_between_members_have_an_effect() throws Exception {
      List<Link> links = peerLinks(storeLeader());
      for (Fault fault :
          List.of(
              new Slow(links, Duration.ofMillis(50), Duration.ZERO),
              new Slice(links, 8, Duration.ofMillis(2)),
              new Throttle(links, 100_000),
              new Reset(links))) {
        started.applyAndCheck(fault).heal();
      }
    }

    @Test
    void a_watch_goes_on_after_all_members_were_down() throws Exception {
      assertThat(store.put("/test/outage", "before", LIMIT)).isTrue();
      BlockingQueue<Entry> seen = watch("/test/outage");
      assertThat(next(seen)).contains("before");
      restartAllMembers();
      Started.eventually(() -> store.put("/test/outage", "after", LIMIT));
      assertThat(next(seen)).contains("after");
    }

    void restartAllMembers() throws Exception {
      for (NodeName member : members) {
        started.applyAndCheck(new Kill(new Component.StoreMember(member)));
      }
      assertThat(store.get("/test/outage", SHORT)).isEmpty();
      started.environment.clients().faults().healAll();
    }

    private List<Link> peerLinks(NodeName member) {
      List<String> names = members.stream().map(NodeName::value).toList();
      return started.environment.links().stream()
          .filter(link -> names.contains(link.source()) && names.contains(link.destination()))
          .filter(link -> List.of(link.source(), link.destination()).contains(member.value()))
          .toList();
    }

    private NodeName storeLeader() {
      List<NodeName> found = new ArrayList<>();
      Started.eventually(() -> found.add(probes.storeLeader(LIMIT).orElseThrow()));
      return found.getFirst();
    }

    private void awaitWrites(NodeName member) {
      Started.eventually(() -> probes.storeWrite(member, SHORT) == Reach.ANSWERED);
    }

    BlockingQueue<Entry> watch(String key) {
      BlockingQueue<Entry> seen = new LinkedBlockingQueue<>();
      watchEnds.add(store.watch(key, seen::add));
      return seen;
    }

    static Optional<String> next(BlockingQueue<Entry> seen) throws InterruptedException {
      return take(seen).value();
    }

    private static Entry take(BlockingQueue<Entry> seen) throws InterruptedException {
      return Optional.ofNullable(seen.poll(LIMIT.toSeconds(), TimeUnit.SECONDS))
          .orElseThrow(() -> new AssertionError("the watch reported no change"));
    }
  }
}
