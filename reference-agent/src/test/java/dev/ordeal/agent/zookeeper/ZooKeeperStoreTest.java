package dev.ordeal.agent.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.KeyValueStore.Condition;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.agent.store.KeyValueStore.Outcome;
import dev.ordeal.agent.store.KeyValueStore.Write;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is particular to ZooKeeper, on a real server; the contract of the DCS covers the rest. */
class ZooKeeperStoreTest {
  private static final World WORLD = RealWorld.of(1);
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final String ROOT = "/service/orders";

  private final TaskGroup tasks = WORLD.group("agents");
  private LoopbackServer server;
  private Intercepted member;
  private KeyValueStore store;
  private KeyValueStore another;
  private ZooKeeper patroni;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    server = new LoopbackServer(folder, false);
    var section = ZooKeeperSection.only(server.hosts());
    member =
        new Intercepted(
            new ZooKeeperMember(
                WORLD, tasks, server.hosts().getFirst(), () -> ClientSecurity.of(section)));
    store = new ZooKeeperStore(WORLD, List.of(member), tasks, "/service/", "orders");
    another = new ZooKeeperAccess(WORLD, section, tasks, "/service/", "orders").store();
    patroni = server.client();
  }

  @AfterEach
  void end() throws InterruptedException {
    store.close();
    another.close();
    patroni.close();
    server.close();
  }

  private static void put(KeyValueStore store, String key, String value, LeaseId lease) {
    store.put("write", new Write.Put(key, value, lease), LIMIT);
  }

  private Outcome transact(Condition when, Write then) {
    return store.transact("write", List.of(when), List.of(then), LIMIT);
  }

  private Entry entry(String key) {
    return Optional.ofNullable(store.read(LIMIT).get(key)).orElseThrow();
  }

  private String create(String path, String data, CreateMode mode) throws Exception {
    return patroni.create(path, data.getBytes(UTF_8), OPEN_ACL_UNSAFE, mode);
  }

  @Test
  void keys_are_nodes_below_empty_parents_and_a_lease_owns_ephemeral_ones() throws Exception {
    LeaseId lease = store.grant(LONG, LIMIT).id();
    put(store, "members/nœud", "{\"é\":1}", lease);
    put(store, "initialize", "", LeaseId.NONE);

    var stat = new Stat();
    assertThat(patroni.getData(ROOT + "/members/nœud", false, stat))
        .asString(UTF_8)
        .isEqualTo("{\"é\":1}");
    assertThat(stat.getEphemeralOwner()).isEqualTo(lease.number());
    assertThat(entry("members/nœud")).isEqualTo(new Entry("{\"é\":1}", stat.getMzxid(), lease));
    for (String path : List.of("/service", ROOT, ROOT + "/members", ROOT + "/initialize")) {
      assertThat(patroni.getData(path, false, stat)).as(path).isEmpty();
      assertThat(stat.getEphemeralOwner()).as(path).isZero();
    }
  }

  @Test
  void the_nodes_of_other_clients_are_read_whether_or_not_they_have_data() throws Exception {
    assertThat(store.read(LIMIT)).isEmpty();
    for (String path : List.of("/service", ROOT, ROOT + "/members", ROOT + "/optime")) {
      create(path, "", CreateMode.PERSISTENT);
    }
    patroni.create(ROOT + "/failover", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    create(ROOT + "/optime/leader", "7", CreateMode.PERSISTENT);
    create(ROOT + "/members/node3", "{}", CreateMode.EPHEMERAL);

    assertThat(store.read(LIMIT)).containsOnlyKeys("failover", "optime/leader", "members/node3");
    assertThat(entry("failover").value()).isEmpty();
    assertThat(entry("members/node3").lease()).isEqualTo(LeaseId.of(patroni.getSessionId()));
  }

  @Test
  void a_key_that_another_agent_has_created_again_is_not_taken_for_its_predecessor() {
    put(store, "leader", "node1", store.grant(LONG, LIMIT).id());
    LeaseId other = another.grant(LONG, LIMIT).id();
    member.beforeNextWrite(() -> {
      put(another, "leader", "node2", other);
      return true;
    });
    var unchanged = new Condition.Unchanged("leader", entry("leader").revision());

    assertThat(transact(unchanged, new Write.Delete("leader")).succeeded()).isFalse();
    assertThat(entry("leader").value()).isEqualTo("node2");
  }

  @Test
  void a_key_that_patroni_has_created_again_is_not_taken_for_its_predecessor() {
    LeaseId lease = store.grant(LONG, LIMIT).id();
    put(store, "leader", "node1", lease);
    var held = new Condition.Under("leader", lease);
    var renewal = new Write.Put("renewed", "", LeaseId.NONE);
    for (int i = 0; i < 3; i++) {
      assertThat(transact(held, renewal).revision()).isEqualTo(entry("renewed").revision());
    }
    member.beforeNextWrite(() -> {
      patroni.delete(ROOT + "/leader", -1);
      return create(ROOT + "/leader", "node3", CreateMode.EPHEMERAL);
    });

    assertThat(transact(held, renewal).succeeded()).isFalse();
  }

  @Test
  void a_key_that_must_be_absent_is_still_absent_when_the_transaction_commits() {
    put(store, "config", "{}", LeaseId.NONE);
    var absent = new Condition.Absent("leader");
    assertThat(transact(absent, new Write.Put("status", "1", LeaseId.NONE)).succeeded()).isTrue();
    assertThat(store.read(LIMIT)).doesNotContainKey("leader");
    member.beforeNextWrite(() -> create(ROOT + "/leader", "node3", CreateMode.EPHEMERAL));

    assertThat(transact(absent, new Write.Put("status", "2", LeaseId.NONE)).succeeded()).isFalse();
    assertThat(entry("status").value()).isEqualTo("1");
  }

  @Test
  void a_change_that_leaves_the_conditions_true_only_delays_a_transaction() {
    put(store, "leader", "node1", LeaseId.NONE);
    member.beforeNextWrite(() -> patroni.setData(ROOT + "/leader", "node1".getBytes(UTF_8), -1));

    Outcome outcome =
        transact(new Condition.Holds("leader", "node1"), new Write.Put("sync", "", LeaseId.NONE));
    assertThat(outcome).isEqualTo(new Outcome(true, entry("sync").revision(), false));
  }

  @Test
  void a_lost_answer_is_reported_with_the_repetition() {
    put(store, "config", "{}", LeaseId.NONE);
    LeaseId lease = store.grant(LONG, LIMIT).id();
    member.loseNextAnswer();

    assertThat(transact(new Condition.Absent("leader"), new Write.Put("leader", "node1", lease)))
        .isEqualTo(new Outcome(false, 0, true));
    assertThat(entry("leader").lease()).isEqualTo(lease);
  }

  @Test
  void a_lease_has_the_timeout_that_the_server_grants() {
    assertThat(store.grant(Duration.ofSeconds(30), LIMIT))
        .extracting(Lease::timeToLive, Lease::limitedBy)
        .containsExactly(LONG, Optional.of("ZooKeeper's maxSessionTimeout"));
    assertThat(store.grant(LONG, LIMIT).limitedBy()).isEmpty();
    server.server().setMinSessionTimeout(10_000);
    assertThat(store.grant(Duration.ofSeconds(2), LIMIT))
        .extracting(Lease::timeToLive, Lease::limitedBy)
        .containsExactly(Duration.ofSeconds(10), Optional.of("ZooKeeper's minSessionTimeout"));
  }

  @Test
  void a_lease_survives_its_connection_unless_the_next_one_shortens_it() {
    LeaseId lease = store.grant(LONG, LIMIT).id();
    put(store, "leader", "node1", lease);
    server.closeConnections();
    assertThat(store.renew(lease, LIMIT)).isTrue();
    assertThat(entry("leader").lease()).isEqualTo(lease);

    server.server().setMaxSessionTimeout(15_000);
    server.closeConnections();
    assertThat(store.renew(lease, LIMIT)).isFalse();
  }

  @Test
  void a_session_that_the_server_has_ended_is_neither_renewed_nor_written_under() {
    LeaseId lease = store.grant(LONG, LIMIT).id();
    server.server().expire(lease.number());

    assertThat(store.renew(lease, LIMIT)).isFalse();
    assertThatThrownBy(() -> put(store, "leader", "node1", lease))
        .isInstanceOf(PortFailure.Refused.class)
        .hasMessageStartingWith("could not write: ZooKeeper rejected the request: ");
  }

  @Test
  void the_pings_of_the_client_do_not_keep_a_lease_that_is_not_renewed() {
    Mailbox<Map.Entry<String, Long>> changes = watch();
    Duration timeToLive = Duration.ofSeconds(3);
    Moment asked = WORLD.monotonic();
    put(store, "leader", "node1", store.grant(timeToLive, LIMIT).id());

    while (store.read(LIMIT).containsKey("leader")) {
      assertThat(changes.take(LIMIT)).as("a change until the key is gone").isPresent();
    }
    assertThat(WORLD.monotonic().since(asked)).isGreaterThanOrEqualTo(timeToLive);
  }

  @Test
  void a_watch_reports_revisions_even_if_the_server_does_not() {
    member.omitZxids();
    Mailbox<Map.Entry<String, Long>> changes = watch();
    put(another, "members/node2", "{}", LeaseId.NONE);

    assertThat(changes.take(LIMIT))
        .contains(Map.entry("members/node2", entry("members/node2").revision()));
  }

  @Test
  void a_watch_identifies_a_deletion_by_its_transaction() throws Exception {
    put(store, "sync", "{}", LeaseId.NONE);
    store.read(LIMIT);
    Mailbox<Map.Entry<String, Long>> changes = watch();
    patroni.delete(ROOT + "/sync", -1);
    var deleted = Map.entry("sync", patroni.exists(ROOT, false).getPzxid());

    assertThat(changes.take(LIMIT)).contains(deleted);
  }

  private Mailbox<Map.Entry<String, Long>> watch() {
    Mailbox<Map.Entry<String, Long>> changes = WORLD.mailbox();
    Mailbox<Boolean> started = WORLD.mailbox();
    store.watch(
        new KeyValueStore.Watcher() {
          @Override
          public void changed(String key, long revision) {
            changes.put(Map.entry(key, revision));
          }

          @Override
          public void interrupted() {
            started.put(true);
          }
        });
    assertThat(started.take(LIMIT)).isPresent();
    return changes;
  }
}
