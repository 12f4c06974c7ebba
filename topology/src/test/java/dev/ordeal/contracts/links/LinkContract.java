package dev.ordeal.contracts.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Cut.Flow;
import dev.ordeal.environment.fault.Cut.Manner;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Reset;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * What a client observes on a link with a fault, on new and on open connections. {@code
 * SimulatedLinksTest} runs these tests on the simulated network, {@code LinkFaultChecks} on links
 * through Toxiproxy. The link leads from a client directly to the leader's server; the cluster does
 * not use it, so that no failover follows.
 */
public interface LinkContract {
  /** For one call that has to succeed, on a busy machine too. */
  Duration LIMIT = Duration.ofSeconds(15);

  Duration SECOND = Duration.ofSeconds(1);

  /** TCP retransmits within ten seconds after a silence of one or two, on an idle machine. */
  Duration RETRANSMISSION_LIMIT = Duration.ofSeconds(30);

  /** How long a fault may take to have an effect. */
  Duration EFFECT_LIMIT = Duration.ofSeconds(30);

  /** The error when no answer came in time. */
  String TIMEOUT = "timeout";

  /** The SQLSTATE of a refused connection. */
  String NOT_CONNECTED = "08001";

  /** The SQLSTATE of a broken connection. */
  String CONNECTION_LOST = "08006";

  /** Runs the steps; no fault is in force afterwards. */
  void at(TestBody body);

  /** The steps of one test. */
  interface TestBody {
    void run(Place place) throws Exception;
  }

  /**
   * A running environment.
   *
   * @param link by which clients reach the leader's server
   * @param applied all faults that were applied, whether or not they are still in force
   */
  record Place(
      World world,
      Environment environment,
      NodeName leader,
      Link link,
      List<AppliedFault> applied) {
    public Place(World world, Environment environment, NodeName leader, Link link) {
      this(world, environment, leader, link, new ArrayList<>());
    }

    /** Heals the faults that a failed test has left. */
    public void healAll() {
      applied.forEach(AppliedFault::heal);
    }

    Session open(Duration limit) throws SessionFailure {
      return environment.sessions().open(new Entry.Beside(leader), limit);
    }

    /** A session on another link. */
    Session openElsewhere() throws SessionFailure {
      return environment.sessions().open(new Entry.Primary(), LIMIT);
    }

    AppliedFault applyAndCheck(Fault fault) throws FaultUnavailable {
      AppliedFault result = environment.faults().apply(fault);
      applied.add(result);
      assertThat(result.observeEffect(EFFECT_LIMIT)).as("seen to bite").isPresent();
      return result;
    }

    Cut cut(Manner manner, boolean requests, boolean answers) {
      return new Cut(List.of(new Flow(link, requests, answers)), manner);
    }

    /** How long one answer takes. */
    Duration trip(Session session) throws SessionFailure {
      Moment begin = world.monotonic();
      session.readRegister("k", LIMIT);
      return world.monotonic().since(begin);
    }

    /** Reads by {@code session} in a task of its own: the node that answered, or the error. */
    Mailbox<String> reading(Session session) {
      Mailbox<String> result = world.mailbox();
      world
          .group("client")
          .spawn(
              "read",
              () -> {
                try {
                  result.put(
                      session.readRegister("k", Duration.ofSeconds(30)).node().orElseThrow());
                } catch (SessionFailure failure) {
                  result.put(failure.error());
                }
              });
      return result;
    }

    void assertWorks() throws SessionFailure {
      try (Session session = open(LIMIT)) {
        assertThat(session.readRegister("k", LIMIT).node().orElseThrow()).isEqualTo(leader.value());
      }
    }

    /** Opening a session fails, with a definite error. */
    void assertCannotBeOpened(String error) {
      Moment begin = world.monotonic();
      Duration limit = error.equals(TIMEOUT) ? SECOND : LIMIT;
      assertThatThrownBy(() -> open(limit).close())
          .isInstanceOfSatisfying(
              SessionFailure.class,
              failure -> {
                assertThat(failure.outcome()).isEqualTo(ClientOutcome.DEFINITE);
                assertThat(failure.error()).isEqualTo(error);
              });
      assertThat(world.monotonic().since(begin)).isLessThan(LIMIT);
    }

    void assertFails(Session session, String error) {
      assertThatThrownBy(() -> session.readRegister("k", LIMIT))
          .isInstanceOfSatisfying(
              SessionFailure.class,
              failure -> {
                assertThat(failure.outcome()).isEqualTo(ClientOutcome.INDEFINITE);
                assertThat(failure.error()).isEqualTo(error);
              });
    }

    /** A write gets no answer, which leaves its outcome open. */
    void assertNoAnswer(Session session, String writer) {
      assertThatThrownBy(() -> session.append(writer, 1, SECOND))
          .isInstanceOfSatisfying(
              SessionFailure.class,
              failure -> {
                assertThat(failure.outcome()).isEqualTo(ClientOutcome.INDEFINITE);
                assertThat(failure.error()).isEqualTo(TIMEOUT);
              });
    }

    void awaitThat(String what, java.util.concurrent.Callable<Boolean> condition) throws Exception {
      Moment end = world.monotonic().plus(RETRANSMISSION_LIMIT);
      while (!condition.call()) {
        assertThat(world.monotonic().isBefore(end))
            .as(what + ", within " + RETRANSMISSION_LIMIT)
            .isTrue();
        world.sleep(Duration.ofMillis(100));
      }
    }
  }

  @Test
  default void silence_gives_no_answer_and_pending_calls_continue_afterwards() {
    at(place -> {
      try (Session session = place.open(LIMIT)) {
        session.readRegister("k", LIMIT);
        AppliedFault silence = place.applyAndCheck(place.cut(Manner.SILENCE, true, true));
        Mailbox<String> read = place.reading(session);
        place.assertCannotBeOpened(TIMEOUT);
        assertThat(read.take(Duration.ZERO)).isEqualTo(Optional.empty());
        silence.heal();
        assertThat(read.take(RETRANSMISSION_LIMIT)).contains(place.leader().value());
        place.assertWorks();
      }
    });
  }

  @Test
  default void when_only_answers_are_silenced_a_write_is_committed_without_an_answer() {
    at(place -> {
      try (Session session = place.open(LIMIT);
          Session other = place.openElsewhere()) {
        session.readRegister("k", LIMIT);
        AppliedFault silence = place.applyAndCheck(place.cut(Manner.SILENCE, false, true));
        place.assertNoAnswer(session, "answers");
        place.awaitThat("written", () -> other.readLatest("answers", LIMIT).value() == 1);
        place.assertCannotBeOpened(TIMEOUT);
        silence.heal();
        place.assertWorks();
      }
    });
  }

  @Test
  default void when_only_requests_are_silenced_a_write_is_committed_once_they_arrive() {
    at(place -> {
      try (Session session = place.open(LIMIT);
          Session other = place.openElsewhere()) {
        session.readRegister("k", LIMIT);
        AppliedFault silence = place.applyAndCheck(place.cut(Manner.SILENCE, true, false));
        place.assertNoAnswer(session, "requests");
        assertThat(other.readLatest("requests", LIMIT).value()).isZero();
        silence.heal();
        place.awaitThat("written", () -> other.readLatest("requests", LIMIT).value() == 1);
      }
    });
  }

  @Test
  default void a_refusal_closes_open_connections_and_refuses_new_ones() {
    at(place -> {
      try (Session idle = place.open(LIMIT);
          Session busy = place.open(LIMIT)) {
        idle.readRegister("k", LIMIT);
        busy.readRegister("k", LIMIT);
        AppliedFault refusal = place.applyAndCheck(place.cut(Manner.REFUSAL, true, true));
        place.assertFails(busy, CONNECTION_LOST);
        place.assertCannotBeOpened(NOT_CONNECTED);
        refusal.heal();
        place.assertFails(idle, CONNECTION_LOST);
        place.assertWorks();
      }
    });
  }

  @Test
  default void one_direction_alone_cannot_be_refused() {
    at(place ->
        assertThatThrownBy(
                () -> place.environment().faults().apply(place.cut(Manner.REFUSAL, true, false)))
            .isInstanceOf(FaultUnavailable.class)
            .hasMessageContaining("both directions"));
  }

  @Test
  default void a_stall_accepts_connections_and_pending_calls_continue_afterwards() {
    at(place -> {
      try (Session session = place.open(LIMIT)) {
        session.readRegister("k", LIMIT);
        AppliedFault stall = place.applyAndCheck(place.cut(Manner.STALL, true, true));
        Mailbox<String> read = place.reading(session);
        place.assertCannotBeOpened(TIMEOUT);
        assertThat(read.take(Duration.ZERO)).isEqualTo(Optional.empty());
        stall.heal();
        assertThat(read.take(RETRANSMISSION_LIMIT)).contains(place.leader().value());
        place.assertWorks();
      }
    });
  }

  @Test
  default void overlapping_cuts_end_with_the_last_of_them() {
    at(place -> {
      AppliedFault first = place.applyAndCheck(place.cut(Manner.SILENCE, true, true));
      AppliedFault second = place.applyAndCheck(place.cut(Manner.SILENCE, true, true));
      first.heal();
      assertThat(first.inForce()).isFalse();
      assertThat(first.heal()).isEqualTo("healed before");
      place.assertCannotBeOpened(TIMEOUT);
      second.heal();
      place.assertWorks();
    });
  }

  @Test
  default void a_reset_breaks_open_connections_only() {
    at(place -> {
      try (Session session = place.open(LIMIT)) {
        session.readRegister("k", LIMIT);
        AppliedFault reset = place.applyAndCheck(new Reset(List.of(place.link())));
        assertThat(reset.inForce()).isFalse();
        place.assertFails(session, CONNECTION_LOST);
        place.assertWorks();
      }
    });
  }

  @Test
  default void a_slow_link_takes_its_latency_each_way() {
    at(place -> {
      try (Session session = place.open(LIMIT)) {
        session.readRegister("k", LIMIT);
        Duration latency = Duration.ofMillis(200);
        AppliedFault slow =
            place.applyAndCheck(new Slow(List.of(place.link()), latency, Duration.ZERO));
        assertThat(place.trip(session)).isGreaterThanOrEqualTo(latency.multipliedBy(2));
        place.awaitThat(
            "no more than its latency",
            () -> place.trip(session).compareTo(Duration.ofMillis(1_400)) < 0);
        slow.heal();
        place.awaitThat("answers at once", () -> place.trip(session).compareTo(latency) < 0);
      }
    });
  }
}
