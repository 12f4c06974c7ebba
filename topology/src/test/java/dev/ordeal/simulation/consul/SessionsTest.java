package dev.ordeal.simulation.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.consul.ConsulApi;
import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Entry;
import dev.ordeal.agent.consul.ConsulApi.Failed;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import dev.ordeal.agent.consul.ConsulApi.Outcome;
import dev.ordeal.agent.consul.ConsulApi.SessionRequest;
import dev.ordeal.agent.consul.ConsulFailure;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Sessions and locks of the simulated Consul. */
final class SessionsTest {
  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final Duration LOCK_DELAY = Duration.ofSeconds(15);

  private static String session(ConsulApi api, long seconds) throws ConsulFailure {
    return api.createSession(
        new SessionRequest("test", Duration.ofSeconds(seconds), LOCK_DELAY, List.of()), LIMIT);
  }

  private static Outcome lock(ConsulApi api, String session) throws ConsulFailure {
    return api.transact(List.of(new Operation.Lock("key", "value", session)), LIMIT);
  }

  private static Optional<Entry> entry(ConsulApi api) throws ConsulFailure {
    return Optional.ofNullable(api.list("key", Consistency.CONSISTENT, LIMIT).entries().get(""));
  }

  private static Outcome refused(String text) {
    return new Outcome.RolledBack(List.of(new Failed(0, text)));
  }

  @Test
  void a_session_ends_twice_its_ttl_after_its_last_renewal_and_delays_the_next_lock() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.follower());
      String first = session(api, 2);
      String second = session(api, 60);
      lock(api, first);
      place.world().sleep(Duration.ofSeconds(3));
      assertThat(api.renewSession(first, LIMIT)).isTrue();

      place.world().sleep(Duration.ofMillis(3900));
      assertThat(lock(api, second))
          .isEqualTo(refused("failed to lock key \"key\", lock is already held"));
      place.world().sleep(Duration.ofMillis(200));
      assertThat(entry(api)).isEmpty();
      assertThat(api.renewSession(first, LIMIT)).isFalse();
      assertThat(lock(api, second))
          .isEqualTo(refused("failed to lock key \"key\" due to lock delay"));

      place.world().sleep(LOCK_DELAY);
      assertThat(lock(api, first)).isEqualTo(refused("invalid session \"" + first + "\""));
      assertThat(lock(api, second)).isInstanceOf(Outcome.Applied.class);
    });
  }

  @Test
  void the_behavior_release_keeps_the_key() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(SessionSettings.Behavior.RELEASE, place.members());
      lock(api, session(api, 1));

      place.world().sleep(Duration.ofSeconds(3));

      assertThat(entry(api).map(Entry::value)).contains("value");
      assertThat(entry(api).flatMap(Entry::session)).isEmpty();
    });
  }

  @Test
  void a_ttl_below_the_minimum_is_refused() {
    ConsulFixture.run(place ->
        assertThatThrownBy(() ->
                place
                    .api(place.leader())
                    .createSession(
                        new SessionRequest("test", Duration.ofMillis(999), LOCK_DELAY, List.of()),
                        LIMIT))
            .hasMessage("Invalid Session TTL '999000000', must be between [1s=24h0m0s]"));
  }

  @Test
  void locks_are_advisory_and_a_deletion_delays_no_lock() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.leader());
      String holder = session(api, 60);
      lock(api, holder);

      api.transact(List.of(new Operation.Put("key", "other")), LIMIT);
      assertThat(entry(api).map(Entry::value)).contains("other");
      assertThat(entry(api).flatMap(Entry::session)).contains(holder);

      api.transact(List.of(new Operation.Delete("key")), LIMIT);
      assertThat(lock(api, session(api, 60))).isInstanceOf(Outcome.Applied.class);
    });
  }

  @Test
  void an_election_restarts_the_timers() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.follower());
      lock(api, session(api, 5));
      place.world().sleep(Duration.ofSeconds(9));
      place.kill(place.leader());
      place.awaitLeader();

      place.world().sleep(Duration.ofSeconds(9));
      assertThat(entry(api)).isPresent();
      place.world().sleep(Duration.ofSeconds(1));
      assertThat(entry(api)).isEmpty();
    });
  }

  @Test
  void a_leader_without_a_majority_answers_renewals_until_it_steps_down() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.leader());
      String session = session(api, 5);
      place.cutFromServers(place.leader());

      place.world().sleep(Duration.ofMillis(300));
      assertThat(api.renewSession(session, LIMIT)).isTrue();
      place.world().sleep(Duration.ofSeconds(1));
      assertThatThrownBy(() -> api.renewSession(session, LIMIT)).hasMessage("No cluster leader");
    });
  }

  @Test
  void a_leader_with_a_slow_disk_stays_and_delays_every_write() {
    ConsulFixture.run(place -> {
      NodeName leader = place.leader();
      ConsulApi api = place.api(leader);
      Duration fsync = Duration.ofMillis(600);
      place.consul().slowDisk(leader, fsync.toNanos());
      var start = place.world().monotonic();

      session(api, 5);

      assertThat(place.world().monotonic().since(start)).isGreaterThan(fsync);
      assertThat(place.leader()).isEqualTo(leader);
    });
  }

  @Test
  void a_renewal_is_acknowledged_while_the_end_of_its_session_is_being_committed() {
    ConsulFixture.run(place -> {
      ConsulApi api = place.api(place.leader());
      String session = session(api, 1);
      for (NodeName member : place.members()) {
        place.consul().slowDisk(member, Duration.ofMillis(300).toNanos());
      }

      place.world().sleep(Duration.ofMillis(2100));
      assertThat(api.renewSession(session, LIMIT)).isTrue();
      // The leader writes first, then its followers.
      place.world().sleep(Duration.ofMillis(700));
      assertThat(api.renewSession(session, LIMIT)).isFalse();
    });
  }
}
