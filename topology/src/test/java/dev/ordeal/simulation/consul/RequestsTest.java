package dev.ordeal.simulation.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.consul.ConsulApi;
import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Failed;
import dev.ordeal.agent.consul.ConsulApi.Listing;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import dev.ordeal.agent.consul.ConsulApi.Outcome;
import dev.ordeal.agent.consul.ConsulFailure;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Transactions, reads and blocking queries of the simulated Consul, and their way to a server. */
final class RequestsTest {
  private static final Duration LIMIT = Duration.ofSeconds(2);

  private static Outcome put(ConsulApi api, String value) throws ConsulFailure {
    return api.transact(List.of(new Operation.Put("key", value)), LIMIT);
  }

  private static Listing list(ConsulApi api, Consistency consistency) throws ConsulFailure {
    return api.list("key", consistency, LIMIT);
  }

  private static String value(Listing listing) {
    return Optional.ofNullable(listing.entries().get("")).orElseThrow().value();
  }

  @Test
  void a_transaction_reports_every_failed_check_and_changes_nothing() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.follower());
      put(api, "old");

      Outcome outcome =
          api.transact(
              List.of(
                  new Operation.Put("key", "new"),
                  new Operation.CheckNotExists("key"),
                  new Operation.CheckIndex("absent", 0)),
              LIMIT);

      assertThat(outcome)
          .isEqualTo(
              new Outcome.RolledBack(
                  List.of(
                      new Failed(1, "key \"key\" exists"),
                      new Failed(2, "failed to check index, key \"absent\" doesn't exist"))));
      assertThat(value(list(api, Consistency.CONSISTENT))).isEqualTo("old");
    });
  }

  @Test
  void a_write_of_the_same_value_keeps_the_index() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.leader());
      Outcome first = put(api, "same");

      assertThat(put(api, "same")).isEqualTo(first);
      assertThat(put(api, "other")).isNotEqualTo(first);
    });
  }

  @Test
  void a_server_that_is_cut_off_answers_stale_reads_with_old_data() {
    ConsulFixture.run(place -> {
      ConsulApi atLeader = place.api(place.leader());
      ConsulApi atFollower = place.api(place.follower());
      put(atLeader, "old");
      place.world().sleep(Duration.ofSeconds(1));
      place.cutFromServers(place.follower());
      put(atLeader, "new");
      place.world().sleep(Duration.ofSeconds(10));

      assertThat(value(list(atFollower, Consistency.STALE))).isEqualTo("old");
    });
  }

  @Test
  void a_leader_without_a_majority_answers_default_reads_but_no_consistent_ones() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.leader());
      put(api, "old");
      place.cutFromServers(place.leader());

      assertThat(value(list(api, Consistency.DEFAULT))).isEqualTo("old");
      assertThatThrownBy(() -> list(api, Consistency.CONSISTENT))
          .hasMessage("leadership lost while committing log");
      assertThatThrownBy(() -> list(api, Consistency.DEFAULT)).hasMessage("No cluster leader");
    });
  }

  @Test
  void a_request_is_held_while_there_is_no_leader() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.follower());
      place.cutFromServers(place.follower());
      place.world().sleep(Duration.ofSeconds(3));
      Moment sent = place.world().monotonic();

      assertThatThrownBy(() -> put(api, "value")).hasMessage("No cluster leader");

      Duration hold = place.consul().timers().rpcHoldTimeout();
      assertThat(place.world().monotonic().since(sent)).isBetween(hold, hold.plusMillis(100));
    });
  }

  /** Real servers of version 1.8.7 with the same timers needed 2.4 to 4.4 s. */
  @Test
  void the_election_after_the_end_of_a_leader_takes_about_three_election_timeouts() {
    ConsulFixture.run(place -> {
      List<Long> millis = new ArrayList<>();
      for (int i = 0; i < 21; i++) {
        NodeName killed = place.leader();
        place.kill(killed);
        millis.add(
            place
                .until(Duration.ofSeconds(20), () -> !place.consul().leaders().isEmpty())
                .toMillis());
        place.start(killed);
        place.world().sleep(Duration.ofSeconds(10));
        place.awaitLeader();
      }
      Collections.sort(millis);
      assertThat(millis.get(10)).as("the median").isBetween(2400L, 3600L);
    });
  }

  @Test
  void a_request_may_be_applied_after_its_caller_has_given_up() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.leader());
      put(api, "old");
      Cut cut = place.cut(List.of(new Link("node4", place.leader().value(), 8300)));
      assertThatThrownBy(() -> put(api, "late")).hasMessage("no answer in time");

      place.consul().network().heal(cut);
      place.world().sleep(Duration.ofSeconds(3));

      assertThat(value(list(api, Consistency.CONSISTENT))).isEqualTo("late");
    });
  }

  @Test
  void a_client_agent_leaves_a_silent_server_only_if_gossip_does_not_reach_it_either() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(SessionSettings.Behavior.DELETE, place.members());
      put(api, "value");
      place.cut(
          place.members().stream()
              .flatMap(member ->
                  Stream.of(8300, 8301).map(port -> new Link("node4", member.value(), port)))
              .toList());
      place.world().sleep(Duration.ofSeconds(5));
      assertThatThrownBy(() -> put(api, "value")).hasMessage("no answer in time");

      place.members().forEach(place::freeze);
      place.world().sleep(Duration.ofSeconds(3));
      assertThatThrownBy(() -> put(api, "value")).hasMessage("No known Consul servers");
    });
  }

  @Test
  void a_blocking_query_merges_changes_and_misses_those_below_its_index_after_a_restore() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(SessionSettings.Behavior.DELETE, place.members());
      put(api, "first");
      long first = list(api, Consistency.DEFAULT).index();
      Runnable restore = place.consul().snapshot();
      for (int i = 1; i <= 10; i++) {
        put(api, "change " + i);
      }
      Listing merged = api.listAfter("key", Consistency.DEFAULT, first, LIMIT, LIMIT);
      assertThat(value(merged)).isEqualTo("change 10");

      restore.run();
      place.awaitLeader();
      put(api, "restored");
      Moment sent = place.world().monotonic();
      Listing after =
          api.listAfter("key", Consistency.DEFAULT, merged.index(), LIMIT, LIMIT.multipliedBy(2));

      assertThat(after.index()).isLessThan(merged.index());
      assertThat(place.world().monotonic().since(sent)).isGreaterThan(LIMIT);
    });
  }

  /** The judge takes a key that changes its holder without being free for a violation. */
  @Test
  void the_probes_see_a_free_key_between_two_sessions_but_not_after_an_overwrite() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.leader());
      var request = new ConsulApi.SessionRequest("test", LIMIT, Duration.ZERO, List.of());
      var judge = new OsProcess(place.consul().network().host(Network.JUDGE), "judge");
      Mailbox<LeaderKey> changes = place.consul().inspect(judge).watch("/key");
      assertThat(changes.take(LIMIT).map(LeaderKey::leader)).contains(Optional.empty());

      for (String node : List.of("node1", "node2")) {
        var lock = new Operation.Lock("key", node, api.createSession(request, LIMIT));
        api.transact(List.of(new Operation.Delete("key"), lock), LIMIT);
      }
      put(api, "node3");

      assertThat(
              Stream.generate(() -> changes.take(Duration.ofMillis(500)))
                  .takeWhile(Optional::isPresent)
                  .map(change -> change.orElseThrow().leader().map(NodeName::value).orElse("free")))
          .containsExactly("node1", "free", "node2", "node3");
    });
  }
}
