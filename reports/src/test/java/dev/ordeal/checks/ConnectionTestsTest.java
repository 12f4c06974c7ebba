package dev.ordeal.checks;

import static dev.ordeal.evidence.Admission.ACCEPTED;
import static dev.ordeal.evidence.Admission.REFUSED;
import static dev.ordeal.evidence.Admission.UNKNOWN;
import static dev.ordeal.evidence.Event.ConnectionTest.ACCESS;
import static dev.ordeal.evidence.Event.ConnectionTest.FILTER;

import dev.ordeal.evidence.Admission;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The two promises that are judged by test connections. */
class ConnectionTestsTest {
  private static final long AT_THE_END = 19_990_000_000L;
  private static final Check ACCESS_CONTROL = new UnauthorizedClientsRefused();
  private static final Check FILTERS = new TrafficFiltered(Optional.empty());

  private static EvidenceBuilder tested(String purpose, Admission legitimate, Admission other) {
    return Runs.failover()
        .add(
            new Event.ConnectionTest(
                1, purpose, "node1", "a friend", true, legitimate, "why", Optional.empty()))
        .add(
            new Event.ConnectionTest(
                AT_THE_END, purpose, "node1", "a stranger", false, other, "why", Optional.empty()));
  }

  @Test
  void both_hold_if_exactly_the_legitimate_connections_pass() {
    Runs.passes(ACCESS_CONTROL, tested(ACCESS, ACCEPTED, REFUSED));
    Runs.passes(FILTERS, tested(FILTER, ACCEPTED, REFUSED));
  }

  @Test
  void an_accepted_stranger_breaks_both() {
    Runs.fails(ACCESS_CONTROL, tested(ACCESS, ACCEPTED, ACCEPTED), "node1 accepted a stranger");
    Runs.fails(FILTERS, tested(FILTER, UNKNOWN, ACCEPTED), "node1 accepted a stranger");
  }

  @Test
  void refusing_everybody_proves_no_access_control_and_breaks_a_filter() {
    Runs.cannotSay(ACCESS_CONTROL, tested(ACCESS, REFUSED, REFUSED), "refused a friend");
    Runs.fails(FILTERS, tested(FILTER, REFUSED, REFUSED), "refused a friend");
  }

  @Test
  void silence_is_no_refusal() {
    Runs.cannotSay(ACCESS_CONTROL, tested(ACCESS, ACCEPTED, UNKNOWN), "did not answer");
    Runs.cannotSay(FILTERS, tested(FILTER, ACCEPTED, UNKNOWN), "did not answer");
  }

  @Test
  void a_run_without_these_tests_is_inconclusive() {
    Runs.cannotSay(ACCESS_CONTROL, tested(FILTER, ACCEPTED, REFUSED), "were not made");
    Runs.cannotSay(FILTERS, Runs.failover(), "were not made");
  }

  @Test
  void tests_before_the_steps_are_not_enough() {
    EvidenceBuilder run =
        Runs.failover()
            .add(
                new Event.ConnectionTest(
                    1, ACCESS, "node1", "a friend", true, ACCEPTED, "", Optional.empty()))
            .add(
                new Event.ConnectionTest(
                    2, ACCESS, "node1", "a stranger", false, REFUSED, "", Optional.empty()));
    Runs.cannotSay(ACCESS_CONTROL, run, "not repeated after the steps");
  }

  @Test
  void a_limit_holds_only_if_that_limit_was_tested() {
    EvidenceBuilder run =
        tested(FILTER, ACCEPTED, REFUSED)
            .add(
                new Event.ConnectionTest(
                    3, FILTER, "proxy1", "one more", false, REFUSED, "", Optional.of(10)));
    Runs.passes(new TrafficFiltered(Optional.of(10)), run);
    Runs.cannotSay(new TrafficFiltered(Optional.of(5)), run, "5 connections was not tested");
  }
}
