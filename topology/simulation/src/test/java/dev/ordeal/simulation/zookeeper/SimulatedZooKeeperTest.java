package dev.ordeal.simulation.zookeeper;

import static dev.ordeal.simulation.zookeeper.Ensemble.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Connection;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Node;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Outcome;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Reason;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The rules of the simulated ZooKeeper, with ticks of 2 s and a {@code syncLimit} of 5. */
final class SimulatedZooKeeperTest {
  private static void on(Ensemble.Steps steps) {
    Ensemble.run(StoreTimers.ofProduct(StoreKind.ZOOKEEPER), steps);
  }

  private static Outcome multi(Connection client, Operation... operations) throws MemberFailure {
    return client.multi(List.of(operations), LIMIT);
  }

  private static Operation persistent(String path) {
    return new Operation.Create(path, "", false);
  }

  private static Operation ephemeral(String path, String data) {
    return new Operation.Create(path, data, true);
  }

  private static Operation delete(String path) {
    return new Operation.Delete(path, Operation.ANY_VERSION);
  }

  private static Optional<Node> read(Connection client, String path) throws MemberFailure {
    return Optional.ofNullable(client.read(List.of(path), List.of(), LIMIT).nodes().get(path));
  }

  private static void assertFails(MemberFailure.Kind kind, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(MemberFailure.class, e -> assertThat(e.kind()).isEqualTo(kind));
  }

  @Test
  void a_member_limits_the_session_timeout() {
    on(zk -> {
      assertThat(zk.open(zk.follower(), 1).session().timeout()).hasSeconds(4);
      assertThat(zk.open(zk.follower(), 9).session().timeout()).hasSeconds(9);
      assertThat(zk.open(zk.follower(), 60).session().timeout()).hasSeconds(40);
    });
  }

  @Test
  void a_session_expires_at_the_first_tick_after_its_timeout() {
    on(zk -> {
      zk.sleepPastTick(100);
      Connection client = zk.open(zk.leader(), 4);
      multi(client, ephemeral("/a", ""), persistent("/b"));
      client.disconnect();
      zk.sleep(5_800);
      assertThat(zk.has("/a")).isTrue();
      zk.sleep(200);
      assertThat(zk.has("/a")).isFalse();
      assertThat(zk.has("/b")).isTrue();
      assertFails(
          MemberFailure.Kind.LEASE_GONE,
          () -> zk.client(zk.follower()).resume(client.session(), LIMIT));
    });
  }

  @Test
  void pings_keep_a_session_and_closing_it_deletes_its_nodes_at_once() {
    on(zk -> {
      Connection client = zk.open(zk.follower(), 4);
      multi(client, ephemeral("/a", ""));
      zk.sleep(30_000);
      assertThat(read(client, "/a")).map(Node::owner).contains(client.session().id());
      client.closeSession(LIMIT);
      zk.sleep(10);
      assertThat(zk.has("/a")).isFalse();
      assertThat(client.isOpen()).isFalse();
    });
  }

  /** The follower loses the touch with its memory, before the leader's next ping. */
  @Test
  void a_committed_write_does_not_prove_that_the_leader_has_touched_the_session() {
    on(zk -> {
      NodeName follower = zk.follower();
      zk.sleepPastTick(100);
      Connection client = zk.open(follower, 30);
      zk.sleep(9_000);
      assertThat(multi(client, ephemeral("/a", ""))).isInstanceOf(Outcome.Applied.class);
      zk.store().losePower(follower);
      zk.sleep(22_000);
      assertThat(zk.has("/a")).isTrue();
      zk.sleep(1_000);
      assertThat(zk.has("/a")).isFalse();
    });
  }

  @Test
  void a_new_leader_restarts_every_timeout() {
    on(zk -> {
      Connection client = zk.open(zk.leader(), 10);
      multi(client, ephemeral("/a", ""));
      client.disconnect();
      zk.sleep(9_000);
      zk.store().kill(zk.leader());
      zk.sleep(10_000);
      assertThat(zk.has("/a")).isTrue();
      zk.sleep(3_000);
      assertThat(zk.has("/a")).isFalse();
    });
  }

  @Test
  void followers_notice_a_killed_leader_at_once_and_a_silent_one_after_the_sync_limit() {
    on(zk -> {
      NodeName killed = zk.leader();
      Connection client = zk.open(zk.follower(), 40);
      zk.store().kill(killed);
      zk.sleep(1_000);
      assertThat(client.isOpen()).isFalse();
      assertThat(zk.open(zk.leader(), 40).isOpen()).isTrue();
      zk.store().start(killed);
      zk.sleep(5_000);
      zk.store().losePower(zk.leader());
      zk.sleep(8_500);
      assertThat(zk.store().leaders()).isEmpty();
      zk.sleep(2_500);
      assertThat(zk.open(zk.leader(), 40).isOpen()).isTrue();
    });
  }

  @Test
  void a_follower_that_is_cut_off_answers_with_old_data_after_the_session_has_expired() {
    on(zk -> {
      NodeName follower = zk.follower();
      Connection client = zk.open(follower, 4);
      multi(client, ephemeral("/a", ""));
      zk.isolate(follower);
      zk.sleep(8_000);
      assertThat(read(zk.open(zk.leader(), 4), "/a")).isEmpty();
      assertThat(read(client, "/a")).isPresent();
      zk.sleep(2_100);
      assertThat(client.isOpen()).isFalse();
      assertFails(MemberFailure.Kind.UNREACHABLE, () -> zk.open(follower, 4));
    });
  }

  @Test
  void a_leader_that_is_cut_off_resumes_sessions_and_answers_sync_but_commits_nothing() {
    on(zk -> {
      NodeName leader = zk.leader();
      ZooKeeperServer server = zk.store().leaders().getFirst();
      ZooKeeperApi.Session session = zk.open(zk.follower(), 40).session();
      zk.isolate(leader);
      zk.sleep(5_000);
      Connection client = zk.client(leader).resume(session, LIMIT);
      Mailbox<Boolean> synced = zk.world().mailbox();
      server.serving().orElseThrow().sync(() -> synced.put(true));
      assertThat(synced.take(LIMIT)).isPresent();
      assertFails(MemberFailure.Kind.UNREACHABLE, () -> multi(client, new Operation.Check("/", 0)));
      zk.sleep(7_000);
      assertThat(client.isOpen()).isFalse();
    });
  }

  @Test
  void a_leader_without_followers_closes_its_clients_within_a_tick() {
    on(zk -> {
      NodeName leader = zk.leader();
      Connection client = zk.open(leader, 40);
      zk.store().members().stream().filter(name -> !name.equals(leader)).forEach(zk.store()::kill);
      zk.sleep(2_100);
      assertThat(client.isOpen()).isFalse();
      assertThat(zk.inspection().write(leader, "/a", "", LIMIT)).isEqualTo(Reach.FAILED);
      assertThat(zk.inspection().leader(LIMIT)).isEmpty();
    });
  }

  @Test
  void the_leader_drops_a_follower_whose_disk_is_slower_than_the_sync_limit() {
    on(zk -> {
      NodeName follower = zk.follower();
      Connection client = zk.open(follower, 40);
      zk.sleep(2_000);
      zk.store().slowDisk(follower, Duration.ofSeconds(30).toNanos());
      assertThat(multi(client, persistent("/a"))).isInstanceOf(Outcome.Applied.class);
      zk.sleep(9_000);
      assertThat(client.isOpen()).isTrue();
      zk.sleep(5_000);
      assertThat(client.isOpen()).isFalse();
    });
  }

  @Test
  void a_read_waits_for_an_earlier_write_of_its_connection() {
    on(zk -> {
      Connection client = zk.open(zk.follower(), 40);
      zk.store().members().forEach(member -> zk.store().slowDisk(member, 1_500_000_000));
      assertFails(MemberFailure.Kind.UNREACHABLE, () -> multi(client, persistent("/a")));
      assertThat(zk.has("/a")).isFalse();
      assertThat(read(client, "/a")).isPresent();
    });
  }

  @Test
  void a_write_without_an_answer_may_have_been_applied() {
    on(zk -> {
      Connection client = zk.open(zk.follower(), 4);
      zk.loseAnswersOf(zk.follower());
      assertFails(MemberFailure.Kind.UNREACHABLE, () -> multi(client, persistent("/a")));
      assertThat(zk.has("/a")).isTrue();
      zk.sleep(2_000);
      assertThat(client.isOpen()).isFalse();
    });
  }

  @Test
  void the_old_connection_of_a_moved_session_cannot_write() {
    on(zk -> {
      Connection old = zk.open(zk.follower(), 40);
      Connection moved = zk.client(zk.leader()).resume(old.session(), LIMIT);
      assertFails(MemberFailure.Kind.UNREACHABLE, () -> multi(old, persistent("/a")));
      assertThat(multi(moved, persistent("/a"))).isInstanceOf(Outcome.Applied.class);
    });
  }

  @Test
  void the_version_of_a_node_restarts_when_it_is_created_again() {
    on(zk -> {
      Connection client = zk.open(zk.follower(), 40);
      multi(client, persistent("/a"), new Operation.SetData("/a", "x", 0));
      Node first = read(client, "/a").orElseThrow();
      multi(client, delete("/a"), persistent("/a"));
      Node second = read(client, "/a").orElseThrow();
      assertThat(List.of(first.version(), second.version())).containsExactly(1, 0);
      assertThat(second.modified()).isGreaterThan(first.modified());
    });
  }

  @Test
  void a_rejected_transaction_changes_nothing() {
    on(zk -> {
      Connection client = zk.open(zk.follower(), 40);
      Operation first = persistent("/a");
      assertThat(multi(client, first, first)).isEqualTo(rejected(1, Reason.NODE_EXISTS));
      assertThat(multi(client, first, persistent("/b/c"))).isEqualTo(rejected(1, Reason.NO_NODE));
      assertThat(multi(client, first, new Operation.Check("/a", 1)))
          .isEqualTo(rejected(1, Reason.BAD_VERSION));
      assertThat(multi(client, first, persistent("/a/b"), delete("/a")))
          .isEqualTo(rejected(2, Reason.NOT_EMPTY));
      assertFails(
          MemberFailure.Kind.REFUSED, () -> multi(client, ephemeral("/a", ""), persistent("/a/b")));
      assertThat(client.read(List.of(), List.of("/"), LIMIT).children().get("/")).isEmpty();
    });
  }

  private static Outcome rejected(int index, Reason reason) {
    return new Outcome.Rejected(index, reason);
  }

  @Test
  void a_watch_reports_its_subtree_until_the_connection_ends() {
    on(zk -> {
      Connection client = zk.open(zk.follower(), 40);
      List<String> events = new ArrayList<>();
      client.watch(
          "/a",
          new ZooKeeperApi.Watcher() {
            @Override
            public void changed(String path, long zxid) {
              events.add(path);
            }

            @Override
            public void ended() {
              events.add("ended");
            }
          },
          LIMIT);
      multi(client, persistent("/a"), persistent("/ab"), persistent("/a/b"), delete("/a/b"));
      assertThat(events).containsExactly("/a", "/a/b", "/a/b");
      zk.store().kill(zk.leader());
      zk.sleep(100);
      assertThat(events).containsExactly("/a", "/a/b", "/a/b", "ended");
    });
  }

  /** The judge must tell a key that was freed and taken from one that was overwritten. */
  @Test
  void the_probes_infer_a_deletion_that_their_watch_has_merged_with_a_creation() {
    on(zk -> {
      Connection client = zk.open(zk.follower(), 40);
      multi(client, ephemeral("/leader", "node1"));
      Mailbox<LeaderKey> changes = zk.inspection().watch("/leader");
      zk.sleep(100);
      multi(client, delete("/leader"), ephemeral("/leader", "node2"));
      zk.sleep(100);
      multi(client, new Operation.SetData("/leader", "node3", 0));
      List<String> holders = new ArrayList<>();
      for (var next = changes.take(LIMIT); next.isPresent(); next = changes.take(LIMIT)) {
        holders.add(next.get().leader().map(NodeName::value).orElse("free"));
      }
      assertThat(holders).containsExactly("node1", "free", "node2", "node3");
    });
  }

  @Test
  void sessions_can_be_closed_and_nodes_deleted_from_outside_and_a_restore_brings_both_back() {
    on(zk -> {
      Connection client = zk.open(zk.follower(), 40);
      multi(client, persistent("/a"), ephemeral("/a/b", "x"), persistent("/a/c"));
      Runnable restore = zk.store().snapshot();
      long session = zk.store().revokeLeaseOf("/a/b").orElseThrow();
      zk.sleep(100);
      assertThat(zk.store().hasForgotten(session)).isTrue();
      assertThat(client.isOpen()).isFalse();
      assertThat(zk.store().deleteBelow("/a/")).isEqualTo(1);
      zk.sleep(100);
      assertThat(zk.has("/a")).isFalse();
      restore.run();
      zk.sleep(5_000);
      assertThat(zk.store().hasForgotten(session)).isFalse();
      assertThat(zk.inspection().read("/a/b", LIMIT))
          .contains(new StoreInspection.Entry(Optional.of("x")));
    });
  }
}
