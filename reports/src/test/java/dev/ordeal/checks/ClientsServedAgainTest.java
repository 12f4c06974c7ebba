package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The fault of these runs is at 10 s. */
class ClientsServedAgainTest {
  private static final long MS = 1_000_000;
  private static final Check FIVE_SECONDS = new ClientsServedAgain(Duration.ofSeconds(5));

  private static EvidenceBuilder counted(int before, int after) {
    return Runs.failover()
        .add(new Event.IdleClients(MS, 3, before))
        .add(new Event.IdleClients(19_000 * MS, 3, after));
  }

  private static Event interrupted(int client, long lastServedMs, long endMs, boolean served) {
    return new Event.ClientInterrupted(
        endMs * MS, client, lastServedMs * MS, (endMs - 100) * MS, served, 3, "08001");
  }

  @Test
  void the_times_count_from_the_fault() {
    EvidenceBuilder run =
        counted(3, 3)
            .add(interrupted(1, 2_000, 13_500, true))
            .add(interrupted(2, 9_000, 14_000, true))
            .add(interrupted(3, 9_000, 15_000, true));
    Runs.passes(FIVE_SECONDS, run);
    assertThat(Runs.figure(FIVE_SECONDS, run, "first served again")).isEqualTo(3.5);
    assertThat(Runs.figure(FIVE_SECONDS, run, "p50 served again")).isEqualTo(4);
    assertThat(Runs.figure(FIVE_SECONDS, run, "last served again")).isEqualTo(5);
    assertThat(Runs.figure(FIVE_SECONDS, run, "failed logins")).isEqualTo(6);
  }

  @Test
  void a_shorter_wait_that_only_the_final_healing_ended_is_not_hidden_by_a_longer_one() {
    EvidenceBuilder run =
        counted(3, 3)
            .fault(14_500, 15_000, 2, "kill", "proxy")
            .add(interrupted(1, 9_000, 14_000, true))
            .add(interrupted(1, 14_200, 16_000, true));

    Runs.cannotSay(FIVE_SECONDS, run, "only after the last step");
  }

  @Test
  void one_late_client_breaks_it() {
    Runs.fails(
        FIVE_SECONDS, counted(3, 3).add(interrupted(1, 9_000, 15_100, true)), "1 of 1", "5.1 s");
  }

  @Test
  void a_client_that_is_interrupted_again_counts_from_the_same_fault() {
    Runs.fails(
        FIVE_SECONDS,
        counted(3, 3)
            .add(interrupted(1, 9_000, 14_000, true))
            .add(interrupted(1, 14_000, 17_000, true)),
        "7 s");
  }

  @Test
  void a_second_fault_does_not_restart_the_time_of_a_waiting_client() {
    Runs.fails(
        FIVE_SECONDS,
        counted(3, 3)
            .fault(14_000, 15_000, 2, "kill", "node3")
            .add(interrupted(1, 9_000, 16_000, true)),
        "6 s");
  }

  @Test
  void a_fault_after_the_failure_is_not_its_cause() {
    var failedAtEleven =
        new Event.ClientInterrupted(16_000 * MS, 1, 10_500 * MS, 11_000 * MS, true, 3, "08001");
    Runs.fails(
        FIVE_SECONDS,
        counted(3, 3).fault(14_000, 15_000, 2, "kill", "node3").add(failedAtEleven),
        "6 s");
  }

  @Test
  void a_client_that_is_never_served_breaks_it_once_its_time_is_up() {
    Runs.fails(
        FIVE_SECONDS,
        counted(3, 2).add(interrupted(1, 9_000, 19_900, false)),
        "still failing with 08001");
    Runs.cannotSay(
        FIVE_SECONDS, counted(3, 2).add(interrupted(1, 9_000, 14_000, false)), "still waiting");
  }

  @Test
  void clients_that_were_not_all_counted_make_it_inconclusive() {
    Runs.cannotSay(FIVE_SECONDS, counted(2, 3), "Only 2 of 3", "before the first step");
    Runs.cannotSay(FIVE_SECONDS, counted(3, 2), "Only 2 of 3", "after the faults");
    Runs.cannotSay(FIVE_SECONDS, Runs.failover(), "not counted");
  }

  @Test
  void a_client_that_is_never_served_has_waited_until_the_end() {
    EvidenceBuilder run = counted(3, 2).add(interrupted(1, 9_000, 19_500, false));
    assertThat(Runs.figure(FIVE_SECONDS, run, "longest wait so far")).isEqualTo(9.5);
  }
}
