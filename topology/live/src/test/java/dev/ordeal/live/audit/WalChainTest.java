package dev.ordeal.live.audit;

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
            "0000000200000000000000FE",
            "0000000200000000000000FF",
            "00000005.history",
            "000000050000000100000000",
            "000000050000000100000001");
    assertThat(chain.missingIn(chain.missingIn(List.of()))).isEmpty();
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
