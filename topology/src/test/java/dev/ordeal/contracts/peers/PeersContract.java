package dev.ordeal.contracts.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Peers;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.contracts.Lateness;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The contract of an agent's calls to the REST APIs of other agents. {@code SimulatedPeersTest} and
 * {@code HttpPeersTest} run the same tests over simulated links and over HTTP.
 */
public interface PeersContract {
  Duration LIMIT = Duration.ofSeconds(2);

  /** The maximum excess over a limit. */
  Duration SLACK = Duration.ofSeconds(1);

  String REPLICA =
      """
      {"state":"running","role":"replica","timeline":3,"tags":{"nofailover":true},
       "xlog":{"received_location":4711,"replayed_location":4700}}\
      """;
  String PRIMARY =
      """
      {"state":"running","role":"primary","timeline":4,"xlog":{"location":4712}}\
      """;

  /** Runs {@code body} with three other agents, which initially answer 503. */
  void at(TestBody body);

  /** The steps of one test. */
  interface TestBody {
    void run(Place place) throws Exception;
  }

  /** An agent and its peers. */
  interface Place {
    World world();

    Peers peers();

    List<Peer> others();

    /** The addresses of all peers by name. */
    default Map<String, String> addresses() {
      Map<String, String> addresses = new TreeMap<>();
      others().forEach(each -> addresses.put(each.name(), each.address()));
      return addresses;
    }

    /** The duration of {@code work}. */
    default Duration time(Runnable work) {
      Moment begin = world().monotonic();
      work.run();
      return world().monotonic().since(begin);
    }

    /** A call that must end before its limit gets a longer one on a real clock. */
    default Duration limitFor(Duration minimum) {
      return minimum.equals(LIMIT) ? LIMIT : LIMIT.plus(Lateness.in(world()));
    }

    /** Queries all peers; fails if the duration is out of range. */
    default SortedMap<String, PeerAnswer> ask(
        Optional<String> former, Duration minimum, Duration maximum) {
      SortedMap<String, PeerAnswer> answers = new TreeMap<>();
      Duration took =
          time(() -> answers.putAll(peers().ask(addresses(), limitFor(minimum), former)));
      assertThat(took).isBetween(minimum, maximum.plus(Lateness.in(world())));
      assertThat(answers.keySet()).isEqualTo(addresses().keySet());
      return answers;
    }

    /** Announces the agent's leadership to all peers; fails if the duration is out of range. */
    default boolean announceLeadership(Duration minimum, Duration maximum) {
      Moment begin = world().monotonic();
      boolean accepted =
          peers().sendFailsafe(addresses(), Map.of("name", "one"), limitFor(minimum), (_, _) -> {});
      assertThat(world().monotonic().since(begin))
          .isBetween(minimum, maximum.plus(Lateness.in(world())));
      return accepted;
    }
  }

  interface Peer {
    String name();

    /** The URL of its REST API, as in its member key. */
    String address();

    /** Sets the answer to all later requests. */
    void respondWith(int status, String body);

    /** The last request: method, path and body, in one line. */
    String lastRequest();

    /** Accepts connections without answering. */
    void freeze();

    /** Ends it; its port refuses connections. */
    void kill();
  }

  @Test
  default void peers_report_their_state() {
    at(place -> {
      List<Peer> others = place.others();
      others.get(0).respondWith(200, PRIMARY);
      others.get(1).respondWith(503, REPLICA);
      others.get(2).respondWith(200, "{\"watchdog_failed\":true,\"disk_full\":true}");
      var answers = place.ask(Optional.empty(), Duration.ZERO, LIMIT);
      PeerAnswer primary = answers.get(others.get(0).name());
      assertThat(primary.reachable()).isTrue();
      assertThat(primary.primary()).isTrue();
      assertThat(primary.position()).contains(new Lsn(4712));
      assertThat(primary.timeline()).contains(4);
      PeerAnswer replica = answers.get(others.get(1).name());
      assertThat(replica.reachable()).isTrue();
      assertThat(replica.primary()).isFalse();
      assertThat(replica.position()).contains(new Lsn(4711));
      assertThat(replica.tags().noFailover()).isTrue();
      assertThat(answers.get(others.get(2).name()).watchdogFailed()).isTrue();
      assertThat(answers.get(others.get(2).name()).diskFull()).isTrue();
      assertThat(replica.diskFull()).isFalse();
      assertThat(others.get(0).lastRequest()).isEqualTo("GET /patroni ");
    });
  }

  @Test
  default void an_invalid_answer_or_address_counts_as_no_answer() {
    at(place -> {
      List<Peer> others = place.others();
      others.get(0).respondWith(200, "not JSON");
      others.get(1).respondWith(200, "");
      others.get(2).respondWith(200, PRIMARY);
      Map<String, String> addresses = new TreeMap<>(place.addresses());
      addresses.put("nowhere", "");
      addresses.put("nonsense", "no address");
      var answers = place.peers().ask(addresses, place.limitFor(Duration.ZERO), Optional.empty());
      for (String name :
          List.of(others.get(0).name(), others.get(1).name(), "nowhere", "nonsense")) {
        assertThat(answers.get(name)).isEqualTo(PeerAnswer.unreachable(name));
      }
      assertThat(answers.get(others.get(2).name()).reachable()).isTrue();
      assertThat(place.peers().sendFailsafe(Map.of("nowhere", ""), Map.of(), LIMIT, (_, _) -> {}))
          .isFalse();
    });
  }

  @Test
  default void a_peer_that_refuses_connections_is_not_waited_for() {
    at(place -> {
      place.others().forEach(each -> each.respondWith(200, REPLICA));
      place.others().get(1).kill();
      var answers = place.ask(Optional.empty(), Duration.ZERO, LIMIT);
      assertThat(answers.values())
          .extracting(PeerAnswer::reachable)
          .containsExactly(true, false, true);
    });
  }

  @Test
  default void an_unresponsive_peer_is_waited_for_until_the_limit() {
    at(place -> {
      place.others().forEach(each -> each.respondWith(200, REPLICA));
      // The first call loads the HTTP client.
      place.ask(Optional.empty(), Duration.ZERO, LIMIT);
      place.others().get(1).freeze();
      var answers = place.ask(Optional.empty(), LIMIT, LIMIT.plus(SLACK));
      assertThat(answers.values())
          .extracting(PeerAnswer::reachable)
          .containsExactly(true, false, true);
    });
  }

  @Test
  default void the_former_leader_is_not_waited_for_once_all_others_have_answered() {
    at(place -> {
      place.others().forEach(each -> each.respondWith(200, REPLICA));
      place.others().get(1).freeze();
      var answers =
          place.ask(Optional.of(place.others().get(1).name()), Duration.ofMillis(100), LIMIT);
      assertThat(answers.values())
          .extracting(PeerAnswer::reachable)
          .containsExactly(true, false, true);
      place.others().get(2).freeze();
      place.ask(Optional.of(place.others().get(1).name()), LIMIT, LIMIT.plus(SLACK));
    });
  }

  @Test
  default void a_leader_without_a_store_needs_the_consent_of_all_peers() {
    at(place -> {
      List<Peer> others = place.others();
      others.forEach(each -> each.respondWith(200, "Accepted"));
      assertThat(place.announceLeadership(Duration.ZERO, LIMIT)).isTrue();
      assertThat(others.get(0).lastRequest())
          .isEqualTo(
              "POST /failsafe {\"name\":\"one\",\"to\":{\"name\":\"two\",\"scope\":\"test\"}}");
      others.get(2).respondWith(500, "Accepted");
      assertThat(place.announceLeadership(Duration.ZERO, LIMIT)).isFalse();
      others.get(2).respondWith(200, "I lead myself");
      assertThat(place.announceLeadership(Duration.ZERO, LIMIT)).isFalse();
      others.get(2).respondWith(200, "Accepted");
      others.get(1).freeze();
      assertThat(place.announceLeadership(LIMIT, LIMIT.plus(SLACK))).isFalse();
      others.get(1).kill();
      assertThat(place.announceLeadership(Duration.ZERO, LIMIT)).isFalse();
      assertThat(place.peers().sendFailsafe(Map.of(), Map.of(), LIMIT, (_, _) -> {})).isTrue();
    });
  }
}
