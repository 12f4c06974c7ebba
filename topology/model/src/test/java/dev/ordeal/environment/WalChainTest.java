package dev.ordeal.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WalChainTest {
  /** Timeline 3 was abandoned, and timeline 4 began and ended in one segment. */
  private final WalChain chain =
      new WalChain("1\t0/FE000100\tx\n\n2\t1/100\tx\n\n4\t1/200\tx\n", "000000050000000100000001");

  @Test
  void each_segment_is_needed_from_the_last_timeline_that_wrote_to_it() {
    assertThat(chain.missingIn(List.of()))
        .containsExactly(
            "00000002.history",
            "00000003.history",
            "00000004.history",
            "00000005.history",
            "0000000200000000000000FE",
            "0000000200000000000000FF",
            "000000050000000100000000",
            "000000050000000100000001");
    assertThat(chain.missingIn(chain.missingIn(List.of()))).isEmpty();
  }

  @Test
  void a_segment_is_read_from_the_newest_timeline_that_has_begun() {
    var early = new WalChain("1\t0/5000100\tx\n\n2\t0/3000100\tx\n", "000000030000000000000004");
    assertThat(early.segments(List.of("000000010000000000000002")))
        .containsExactly(
            "000000010000000000000002", "000000030000000000000003", "000000030000000000000004");
  }

  @Test
  void recovery_follows_the_last_history_file_before_a_gap() {
    assertThat(chain.detour(List.of("00000007.history"), chain.history())).isEmpty();
    assertThat(chain.detour(List.of("00000006.history", "00000007.history"), chain.history()))
        .contains("A restore follows timeline 7, but the primary is on 5");
  }

  @Test
  void the_archived_history_must_have_the_entries_of_the_primary() {
    assertThat(chain.detour(List.of(), chain.history().replace("x", "y"))).isEmpty();
    assertThat(chain.detour(List.of(), "")).get().asString().contains("00000005.history differs");
    assertThat(chain.detour(List.of(), chain.history().replace("1/200", "1/300"))).isPresent();
  }

  @Test
  void neither_a_partial_segment_nor_another_timeline_fills_a_gap() {
    assertThat(
            chain.missingIn(
                List.of(
                    "0000000200000000000000FF.partial",
                    "0000000300000000000000FF",
                    "0000000100000000000000FC")))
        .contains("0000000200000000000000FF", "0000000100000000000000FD");
  }
}
