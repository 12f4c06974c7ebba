package dev.ordeal.agent.consul;

import static dev.ordeal.agent.consul.PlannedConsul.SILENCE;
import static dev.ordeal.agent.consul.PlannedConsul.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.consul.ConsulApi.Listing;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import dev.ordeal.agent.consul.ConsulApi.Outcome.Applied;
import dev.ordeal.agent.consul.ConsulApi.Outcome.RolledBack;
import dev.ordeal.agent.consul.ConsulApi.SessionRequest;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.KeyValueStore.Condition;
import dev.ordeal.agent.store.KeyValueStore.Outcome;
import dev.ordeal.agent.store.KeyValueStore.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the contract of the store cannot bring about on purpose. */
final class ConsulStoreTest {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final String READ = "CONSISTENT service/orders/";
  private static final String LEADER = "service/orders/leader";
  private static final LeaseId SESSION = new LeaseId("s1");

  @Test
  void a_session_is_patronis() {
    run((consul, store) -> {
      consul.answers("s1");
      assertThat(store.grant(Duration.ofSeconds(25), LIMIT))
          .isEqualTo(new Lease(SESSION, Duration.ofSeconds(25)));
      assertThat(consul.requests).containsExactly(session(Duration.ofMillis(12_500)));
    });
  }

  @Test
  void a_refused_ttl_is_replaced_by_the_nearest_that_the_servers_accept() {
    var refusal =
        ConsulFailure.answered(
            500,
            "rpc error making call: Invalid Session TTL '1000000000', must be between"
                + " [1m2.5s=24h0m0s]");
    run((consul, store) -> {
      consul.answers(refusal, "s1", refusal, "s1");
      assertThat(store.grant(Duration.ofSeconds(2), LIMIT))
          .isEqualTo(
              new Lease(SESSION, Duration.ofSeconds(125), Optional.of("Consul's session_ttl_min")));
      assertThat(consul.requests).last().isEqualTo(session(Duration.ofMillis(62_500)));
      assertThat(store.grant(Duration.ofDays(3), LIMIT))
          .isEqualTo(
              new Lease(SESSION, Duration.ofDays(2), Optional.of("Consul's maximum session TTL")));
    });
  }

  @Test
  void a_renewal_that_waits_for_a_silent_leader_is_sent_again() {
    run((consul, store) -> {
      consul.answers(SILENCE, true);
      assertThat(store.renew(SESSION, LIMIT)).isTrue();
    });
  }

  @Test
  void a_value_is_compared_with_the_last_read_and_pinned_by_its_index() {
    run((consul, store) -> {
      consul.answers(leader("node1", 7), new Applied(9));
      store.read(LIMIT);
      assertThat(writeAsLeader(store)).isEqualTo(new Outcome(true, 9, false));
      assertThat(consul.requests).containsExactly(READ, asLeaderAt(7));
    });
  }

  @Test
  void a_key_that_was_rewritten_with_the_same_value_still_holds_it() {
    run((consul, store) -> {
      consul.answers(leader("node1", 7), indexMoved(), leader("node1", 8), new Applied(9));
      store.read(LIMIT);
      assertThat(writeAsLeader(store).succeeded()).isTrue();
      assertThat(consul.requests).containsExactly(READ, asLeaderAt(7), READ, asLeaderAt(8));
    });
  }

  @Test
  void only_a_new_read_says_that_a_key_has_another_value() {
    run((consul, store) -> {
      consul.answers(leader("node2", 7), leader("node1", 8), indexMoved(), leader("node2", 9));
      store.read(LIMIT);
      assertThat(writeAsLeader(store)).isEqualTo(new Outcome(false, 0, false));
      assertThat(consul.requests).containsExactly(READ, READ, asLeaderAt(8), READ);
    });
  }

  @Test
  void a_failed_condition_after_a_lost_answer_is_marked() {
    RolledBack exists = rolledBack(0, "key \"" + LEADER + "\" exists");
    run((consul, store) -> {
      consul.answers(
          exists, ConsulFailure.answered(500, "leadership lost while committing log"), exists);
      assertThat(acquire(store)).isEqualTo(new Outcome(false, 0, false));
      assertThat(acquire(store)).isEqualTo(new Outcome(false, 0, true));
    });
  }

  @Test
  void a_lock_delay_is_waited_for() {
    run((consul, store) -> {
      consul.answers(rolledBack(2, "failed to lock key \"k\" due to lock delay"), new Applied(9));
      assertThat(acquire(store)).isEqualTo(new Outcome(true, 9, false));
    });
  }

  @Test
  void a_check_that_is_not_permitted_is_no_failed_condition() {
    RolledBack denied = rolledBack(0, "Permission denied");
    run((consul, store) -> {
      consul.answers(denied, denied);
      assertThatThrownBy(() -> acquire(store))
          .isInstanceOf(PortFailure.Refused.class)
          .hasMessageContaining(
              "http://consul:8500: Permission denied; check consul.token and its ACL policy");
    });
  }

  @Test
  void a_silent_address_is_named() {
    run((_, store) ->
        assertThatThrownBy(() -> store.read(LIMIT))
            .isInstanceOf(PortFailure.Unavailable.class)
            .hasMessageStartingWith("could not read the cluster state: ")
            .hasMessageContaining("http://consul:8500"));
  }

  @Test
  void a_watch_reports_differences_and_gaps() {
    run((consul, store) -> {
      consul.answers(
          leader("node1", 7),
          leader("node1", 7),
          new Listing(Map.of("sync", new ConsulApi.Entry("{}", 8, Optional.empty())), 9),
          SILENCE,
          leader("node2", 12),
          leader("node3", 3));
      List<String> reported = new ArrayList<>();
      store.watch(
          new KeyValueStore.Watcher() {
            @Override
            public void changed(String key, long revision) {
              reported.add(key + "@" + revision);
            }

            @Override
            public void interrupted() {
              reported.add("gap");
            }
          });
      consul.world.sleep(Duration.ofSeconds(4));
      assertThat(reported)
          .containsExactly("gap", "sync@8", "leader@9", "gap", "leader@12", "sync@12", "gap");
      assertThat(consul.requests).endsWith("after 12", "after 3");
    });
  }

  private static SessionRequest session(Duration ttl) {
    return new SessionRequest("orders-node1", ttl, Duration.ofMillis(1), List.of());
  }

  private static Listing leader(String name, long index) {
    return new Listing(
        Map.of("leader", new ConsulApi.Entry(name, index, Optional.of("s1"))), index);
  }

  private static RolledBack rolledBack(int operation, String what) {
    return new RolledBack(List.of(new ConsulApi.Failed(operation, what)));
  }

  private static RolledBack indexMoved() {
    return rolledBack(0, "failed index check for key \"k\", current modify index 8 != 7");
  }

  private static Outcome acquire(ConsulStore store) {
    return store.transact(
        "acquire the leader key",
        List.of(new Condition.Absent("leader")),
        List.of(new Write.Put("leader", "node1", SESSION)),
        LIMIT);
  }

  private static Outcome writeAsLeader(ConsulStore store) {
    return store.transact(
        "write /status",
        List.of(new Condition.Holds("leader", "node1")),
        List.of(new Write.Put("status", "{}", LeaseId.NONE)),
        LIMIT);
  }

  private static List<Operation> asLeaderAt(long index) {
    return List.of(
        new Operation.CheckIndex(LEADER, index),
        new Operation.Delete("service/orders/status"),
        new Operation.Put("service/orders/status", "{}"));
  }
}
