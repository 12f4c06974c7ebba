package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Synchronous replication: commits that wait for standbys. */
public interface SynchronousContract extends ServerFixture {
  /** Much longer than a commit without a wait takes. */
  Duration NO_WAIT_LIMIT = Duration.ofMillis(500);

  @Test
  default void a_commit_waits_for_the_standby_that_is_named() {
    at(place -> {
      Node one = synchronous(place, "two");
      Mailbox<Commit> commit = waitingCommit(place, one, 1);
      assertThat(one.rows()).isEmpty();
      Cluster.replica(place, place.three(), one);
      assertThat(commit.take(NO_WAIT_LIMIT)).isEmpty();
      place.two().postgres().configure(place.settings());
      place.two().postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      assertThat(commit.take(LIMIT)).contains(Commit.ACKNOWLEDGED);
      assertThat(one.rows()).containsExactly(1L);
      Cluster.writes(one, 2);
      assertThat(standbys(one)).isEqualTo(Map.of("two", "sync", "three", "async"));
    });
  }

  @Test
  default void commits_begin_and_cease_to_wait_only_when_the_checkpointer_has_reloaded() {
    at(place -> {
      Node one = synchronous(place, "");
      Runnable resume = one.freeze(ServerProcess.CHECKPOINTER);
      shownNames(place, one, "two");
      place.world().sleep(SECOND);
      Cluster.writes(one, 1);
      Server unprotected = one.postgres().inspect();
      assertThat(unprotected.replication().namesEffectiveAt()).isEmpty();

      resume.run();
      place.until(() -> effectiveAt(one).isPresent());
      assertThat(effectiveAt(one).orElseThrow())
          .isGreaterThanOrEqualTo(unprotected.wal().position().orElseThrow());
      Mailbox<Commit> commit = waitingCommit(place, one, 2);

      resume = one.freeze(ServerProcess.CHECKPOINTER);
      shownNames(place, one, "");
      assertThat(commit.take(SECOND)).isEmpty();
      assertThat(effectiveAt(one)).isEmpty();
      resume.run();
      assertThat(commit.take(LIMIT)).contains(Commit.ACKNOWLEDGED);
    });
  }

  @Test
  default void another_standby_can_be_named_while_the_checkpointer_is_busy() {
    at(place -> {
      Node one = synchronous(place, "two");
      Cluster.replica(place, place.two(), one);
      Runnable resume = one.freeze(ServerProcess.CHECKPOINTER);
      names(place, one, "three");
      assertThat(writing(place, one, 1).take(NO_WAIT_LIMIT)).isEmpty();
      resume.run();
    });
  }

  @Test
  default void a_standby_with_names_acknowledges_nothing_alone_after_its_promotion() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      two.postgres().inspect();
      two.postgres()
          .configure(Settings.with(place.settings(), new TreeMap<>(), SynchronousMode.ON));
      shownNames(place, two, "three");
      two.postgres().checkpoint();
      one.kill();
      two.postgres().promote(2);

      Mailbox<Commit> commit = writing(place, two, 1);
      assertThat(commit.take(SECOND)).isEmpty();
      Cluster.replica(place, place.three(), two);
      assertThat(commit.take(LIMIT)).contains(Commit.ACKNOWLEDGED);
    });
  }

  @Test
  default void a_standby_that_changes_its_names_acknowledges_nothing_alone_in_between() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      two.postgres().inspect();
      two.postgres()
          .configure(Settings.with(place.settings(), new TreeMap<>(), SynchronousMode.ON));
      names(place, two, "one");

      two.postgres().setSynchronousNames("three");
      assertThat(effectiveAt(two)).isPresent();
      one.kill();
      two.postgres().promote(2);

      Mailbox<Commit> commit = writing(place, two, 1);
      assertThat(commit.take(SECOND)).isEmpty();
      Cluster.replica(place, place.three(), two);
      assertThat(commit.take(LIMIT)).contains(Commit.ACKNOWLEDGED);
    });
  }

  @Test
  default void a_standby_that_was_started_with_names_has_them_in_effect_at_once() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      two.postgres().inspect();
      two.postgres()
          .configure(Settings.with(place.settings(), new TreeMap<>(), SynchronousMode.ON));
      shownNames(place, two, "three");
      two.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().startAsReplica(Optional.empty(), LIMIT);
      assertThat(effectiveAt(two)).isPresent();
    });
  }

  @Test
  default void a_local_commit_waits_for_no_standby() {
    at(place -> {
      Node one = place.one();
      var local = new TreeMap<>(Map.of("synchronous_commit", "local"));
      one.postgres().configure(Settings.with(place.settings(), local, SynchronousMode.ON));
      one.postgres().startAsPrimary(LIMIT, () -> true);
      one.createTable();
      names(place, one, "two");
      assertThat(writing(place, one, 1).take(LIMIT)).contains(Commit.ACKNOWLEDGED);
      assertThat(one.rows()).containsExactly(1L);
    });
  }

  @Test
  default void a_waiting_commit_goes_on_waiting_when_commits_become_local() {
    at(place -> {
      Node one = synchronous(place, "two");
      Mailbox<Commit> waiting = waitingCommit(place, one, 1);
      var local = new TreeMap<>(Map.of("synchronous_commit", "local"));
      one.postgres().configure(Settings.with(place.settings(), local, SynchronousMode.ON));
      var number = new AtomicLong(1);
      place.until(() ->
          writing(place, one, number.incrementAndGet())
              .take(NO_WAIT_LIMIT)
              .equals(Optional.of(Commit.ACKNOWLEDGED)));
      assertThat(waiting.take(NO_WAIT_LIMIT)).isEmpty();
      Cluster.replica(place, place.two(), one);
      assertThat(waiting.take(LIMIT)).contains(Commit.ACKNOWLEDGED);
    });
  }

  @Test
  default void names_take_effect_while_the_server_runs() {
    at(place -> {
      Node one = synchronous(place, "");
      Cluster.writes(one, 1);
      Cluster.replica(place, place.two(), one);
      Cluster.replica(place, place.three(), one);
      names(place, one, "two");
      assertThat(standbys(one)).isEqualTo(Map.of("two", "sync", "three", "async"));
      names(place, one, "1 (two,three)");
      place.until(() -> standbys(one).equals(Map.of("two", "sync", "three", "potential")));
      names(place, one, "ANY 1 (two,three)");
      place.until(() -> standbys(one).equals(Map.of("two", "quorum", "three", "quorum")));
      place.two().postgres().stop(StopMode.FAST, LIMIT);
      Cluster.writes(one, 2);
      names(place, one, "2 (two,three)");
      Mailbox<Commit> commit = waitingCommit(place, one, 3);
      one.postgres().setSynchronousNames("");
      assertThat(commit.take(LIMIT)).contains(Commit.ACKNOWLEDGED);
      assertThat(one.rows()).containsExactly(1L, 2L, 3L);
    });
  }

  @Test
  default void a_commit_without_a_confirmation_is_visible_after_a_restart() {
    at(place -> {
      Node one = synchronous(place, "two");
      Mailbox<Commit> stopped = waitingCommit(place, one, 1);
      one.postgres().stop(StopMode.FAST, LIMIT);
      assertThat(stopped.take(LIMIT)).contains(Commit.UNKNOWN);
      one.postgres().startAsPrimary(LIMIT, () -> true);
      assertThat(one.rows()).containsExactly(1L);
      assertThat(one.postgres().inspect().replication().synchronousNames()).isEqualTo("two");
      Mailbox<Commit> killed = waitingCommit(place, one, 2);
      assertThat(one.rows()).containsExactly(1L);
      one.kill();
      assertThat(killed.take(LIMIT)).contains(Commit.UNKNOWN);
      one.postgres().startAsPrimary(LIMIT, () -> true);
      assertThat(one.rows()).containsExactly(1L, 2L);
    });
  }

  @Test
  default void a_server_recovers_by_itself_when_one_of_its_processes_is_killed() {
    at(place -> {
      Node one = synchronous(place, "");
      Cluster.writes(one, 1);
      names(place, one, "two");
      Mailbox<Commit> commit = waitingCommit(place, one, 2);
      Optional<Long> process = one.postgres().process();
      Mailbox<Boolean> ends = place.world().mailbox();
      one.postgres().whenServerEnds(() -> ends.put(true));
      one.killBackend();
      assertThat(commit.take(LIMIT)).contains(Commit.UNKNOWN);
      one.postgres().setSynchronousNames("");
      place.until(() -> one.write(3, SECOND) == Commit.ACKNOWLEDGED);
      assertThat(one.postgres().inspect().isPrimary()).isTrue();
      assertThat(one.postgres().inspect().replication().synchronousNames()).isEmpty();
      assertThat(one.postgres().process()).isEqualTo(process);
      assertThat(ends.take(Duration.ZERO)).isEmpty();
      assertThat(one.rows()).startsWith(1L, 2L).contains(3L);
    });
  }

  @Test
  default void a_new_agent_keeps_the_standbys_and_the_upstream_of_a_running_server() {
    at(place -> {
      Node one = synchronous(place, "two");
      Node two = place.two();
      Cluster.replica(place, two, one);
      DynamicSettings synchronous =
          Settings.with(place.settings(), new TreeMap<>(), SynchronousMode.ON);
      for (Node node : List.of(one, two)) {
        Postgres newAgent = node.anotherAgent();
        assertThat(newAgent.inspect().isRunning()).isTrue();
        newAgent.configure(synchronous);
      }
      place.world().sleep(NO_WAIT_LIMIT);
      assertThat(one.postgres().inspect().replication().synchronousNames()).isEqualTo("two");
      assertThat(two.postgres().inspect().replication().streaming()).isTrue();
    });
  }

  private static Node synchronous(Place place, String names) {
    Node one = place.one();
    var settings = Settings.with(place.settings(), new TreeMap<>(), SynchronousMode.ON);
    one.postgres().configure(settings);
    one.postgres().startAsPrimary(LIMIT, () -> true);
    one.createTable();
    names(place, one, names);
    return one;
  }

  private static Optional<Lsn> effectiveAt(Node node) {
    return node.postgres().inspect().replication().namesEffectiveAt();
  }

  private static void names(Place place, Node one, String names) {
    one.postgres().setSynchronousNames(names);
    place.until(() -> effectiveAt(one).isPresent());
  }

  private static void shownNames(Place place, Node one, String names) {
    one.postgres().setSynchronousNames(names);
    place.until(() -> one.postgres().inspect().replication().synchronousNames().equals(names));
  }

  /** Starts a write, and returns when its commit waits for a standby. */
  private static Mailbox<Commit> waitingCommit(Place place, Node node, long number) {
    Mailbox<Commit> commit = writing(place, node, number);
    assertThat(commit.take(NO_WAIT_LIMIT)).isEmpty();
    node.awaitWaitingCommit();
    return commit;
  }

  private static Mailbox<Commit> writing(Place place, Node node, long number) {
    Mailbox<Commit> commit = place.world().mailbox();
    place.world().group("client").spawn("write", () -> commit.put(node.write(number, LIMIT)));
    return commit;
  }

  private static Map<String, String> standbys(Node node) {
    var states = new TreeMap<String, String>();
    for (Server.Standby standby : node.postgres().inspect().replication().standbys()) {
      states.put(standby.name(), standby.syncState());
    }
    return states;
  }
}
