package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class SyncRepProcessQueryTest {
  private static Optional<String> sleep(String state, String pending) {
    return SyncRepProcessQuery.sleepIn(
        """
        State:\t%s
        SigPnd:\t0000000000000000
        ShdPnd:\t%s
        nonvoluntary_ctxt_switches:\t3
        voluntary_ctxt_switches:\t42
        """
            .formatted(state, pending));
  }

  @Test
  void only_an_interruptible_sleep_without_a_pending_sighup_counts() {
    assertThat(sleep("S (sleeping)", "0000000000400000")).contains("42");
    assertThat(sleep("S (sleeping)", "0000000000000201")).isEmpty();
    assertThat(sleep("R (running)", "0000000000000000")).isEmpty();
    assertThat(sleep("D (disk sleep)", "0000000000000000")).isEmpty();
    assertThat(sleep("T (stopped)", "0000000000000000")).isEmpty();
    assertThat(SyncRepProcessQuery.sleepIn("State:\tS (sleeping)\n")).isEmpty();
  }
}
