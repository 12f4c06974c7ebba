package dev.ordeal.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoggedTimesTest {
  @Test
  void a_crash_a_clean_stop_and_a_promotion_are_measured() {
    assertThat(
            LoggedTimes.of(
                log(
                    "00:00.000 UTC [58] LOG:  starting PostgreSQL 17.12 on x86_64-pc-linux-gnu",
                    "00:00.010 UTC [61] LOG:  database system was not properly shut down; automatic"
                        + " recovery in progress",
                    "00:00.120 UTC [58] LOG:  database system is ready to accept connections",
                    "00:10.000 UTC [58] LOG:  received fast shutdown request",
                    "00:10.003 UTC [70] FATAL:  terminating connection due to administrator"
                        + " command",
                    "00:10.005 UTC [71] FATAL:  terminating connection due to administrator"
                        + " command",
                    "00:10.060 UTC [61] LOG:  shutting down",
                    "00:10.090 UTC [58] LOG:  database system is shut down",
                    "00:11.000 UTC [90] LOG:  starting PostgreSQL 17.12 on x86_64-pc-linux-gnu",
                    "00:11.080 UTC [90] LOG:  database system is ready to accept read-only"
                        + " connections",
                    "00:20.000 UTC [92] LOG:  received promote request",
                    "00:20.001 UTC [92] LOG:  selected new timeline ID: 2",
                    "00:20.070 UTC [90] LOG:  database system is ready to accept connections",
                    "00:30.000 UTC [90] LOG:  received immediate shutdown request",
                    "00:30.007 UTC [90] LOG:  database system is shut down")))
        .isEqualTo(
            Map.of(
                "crash-recovery", List.of(120_000L),
                "session-end", List.of(20_000L, 20_000L, 20_000L),
                "server-start", List.of(80_000L),
                "promotion", List.of(70_000L),
                "stop-immediate", List.of(7_000L)));
  }

  @Test
  void the_steps_of_an_agent_are_measured_between_log_lines() {
    assertThat(
            LoggedTimes.of(
                log(
                    "00:00.000 UTC [58] LOG:  received promote request",
                    "00:01,000 INFO: manual failover: demoting myself [handing-over]",
                    "00:01.020 UTC [61] LOG:  checkpoint starting: immediate force wait",
                    "00:01.100 UTC [61] LOG:  shutting down",
                    "00:01.100 UTC [61] LOG:  checkpoint starting: shutdown immediate",
                    "00:01,190 INFO: Leader key handed over to node2",
                    "00:02,000 INFO: promoting self, having acquired the session lock [promotion]",
                    "00:02.045 UTC [58] LOG:  received promote request",
                    "00:02.900 UTC [81] FATAL:  terminating connection due to unexpected"
                        + " postmaster exit",
                    "00:03,000 INFO: starting primary after failure [server-down]",
                    "00:03.050 UTC [99] LOG:  starting PostgreSQL 17.12 on x86_64-pc-linux-gnu")))
        .containsEntry("agent-step", List.of(20_000L, 30_000L, 30_000L, 30_000L, 45_000L))
        .containsEntry("agent-step-after-crash", List.of(100_000L, 50_000L));
  }

  @Test
  void a_fast_stop_is_measured_without_its_checkpoint() {
    assertThat(
            LoggedTimes.of(
                log(
                    "00:01.000 UTC [58] LOG:  received fast shutdown request",
                    "00:01.350 UTC [61] LOG:  shutting down",
                    "00:16.300 UTC [58] LOG:  database system is shut down")))
        .isEqualTo(Map.of("session-end", List.of(350_000L)));
  }

  @Test
  void incomplete_steps_and_resumed_recoveries_do_not_count() {
    assertThat(
            LoggedTimes.of(
                log(
                    "00:00.000 UTC [58] LOG:  starting PostgreSQL 17.12 on x86_64-pc-linux-gnu",
                    "00:00.010 UTC [61] LOG:  database system was interrupted while in recovery at"
                        + " log time 2026-12-17 06:00:00 UTC",
                    "00:00.900 UTC [58] LOG:  database system is ready to accept read-only"
                        + " connections",
                    "00:20.000 UTC [61] LOG:  received promote request",
                    "00:21.000 UTC [99] LOG:  starting PostgreSQL 17.12 on x86_64-pc-linux-gnu")))
        .isEmpty();
  }

  /**
   * The log as the engine stores it: with a timestamp before each line, and the agent's lines in
   * between.
   */
  private static List<String> log(String... lines) {
    return java.util.Arrays.stream(lines)
        .flatMap(line ->
            java.util.stream.Stream.of(
                "2026-12-17T06:00:00.1Z 2026-12-17 06:" + line,
                "2026-12-17T06:00:00.1Z 2026-12-17 06:00:00,100 INFO: no action. [following]"))
        .toList();
  }
}
