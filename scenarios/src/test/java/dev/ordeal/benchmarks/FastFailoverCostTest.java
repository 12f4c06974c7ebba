package dev.ordeal.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class FastFailoverCostTest {
  private static FastFailoverCost cost(double agentCores, double medianOn) {
    return new FastFailoverCost(
        agentCores,
        List.of(
            new FastFailoverCost.Round(500, 1000),
            new FastFailoverCost.Round(1200, 1000),
            new FastFailoverCost.Round(medianOn, 1000)));
  }

  @Test
  void the_median_round_and_the_busiest_agent_decide() {
    assertThat(cost(0.02, 980).isGood()).isTrue();
    assertThat(cost(0.02, 960).isGood()).isFalse();
    assertThat(cost(0.04, 980).isGood()).isFalse();
  }

  @Test
  void the_output_names_the_limit_that_was_exceeded() {
    var text = new StringWriter();
    BenchmarkPrinter.print(cost(0.02, 960), new PrintWriter(text));
    assertThat(text.toString())
        .contains("throughputs 96.0 %: OUTSIDE the limit of at least 97.0 %")
        .contains("idle agent 2.0 %: within the limit of 3.0 %");
  }
}
