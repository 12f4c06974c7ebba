package dev.ordeal.cli.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class OpenMetricsTest {
  private static final Pattern LABEL =
      Pattern.compile("([a-z_]+)=\"((?:[^\"\\\\\\n]|\\\\[\\\\\"n])*)\"(,|$)");
  private static final Pattern SAMPLE =
      Pattern.compile("([a-z_]+)\\{(.*)} (-?\\d+(?:\\.\\d+)?(?:E-?\\d+)?)", Pattern.DOTALL);

  private record Sample(String name, Map<String, String> labels, double value) {}

  @Provide
  Arbitrary<String> texts() {
    return OddResults.texts();
  }

  @Property(tries = 300)
  void any_text_stays_the_value_of_a_label(@ForAll("texts") String text) {
    var verdict =
        new Verdict(
            "reads-balanced",
            text,
            Outcome.PASS,
            text,
            List.of(),
            List.of(new Figure("connections to " + text, 50, "%")));
    List<Sample> samples = samples(OddResults.of(text, verdict));
    assertThat(samples).hasSize(4 + 3 + 5 + 3 + 1);
    assertThat(samples)
        .filteredOn(sample -> sample.name().equals("ordeal_overloaded_runs"))
        .extracting(Sample::value)
        .containsExactly(0.0);
    assertThat(samples)
        .allSatisfy(sample -> assertThat(sample.labels()).containsEntry("scenario", text));
    assertThat(samples.stream().filter(sample -> sample.labels().containsKey("node")))
        .hasSize(5)
        .allSatisfy(sample -> assertThat(sample.labels()).containsEntry("node", text));
  }

  @Test
  void figures_are_in_base_units_and_runs_are_summed_up() {
    var other =
        new Verdict(
            "writes-out",
            "at most 30 s",
            Outcome.FAIL,
            "",
            List.of(),
            List.of(new Figure("writes out", 40, "s"), new Figure("loss reaches back", 12, "ms")));
    String text =
        OpenMetrics.of(
            List.of(
                OddResults.of("it", OddResults.HELD),
                OddResults.of("it", other),
                OddResults.notRun("no engine")),
            Optional.empty());
    String labels =
        "{scenario=\"it\",environment=\"it\",agent=\"patroni:20/1/3\",world=\"containers\"";
    assertThat(text)
        .contains(
            "# TYPE ordeal_writes_out_seconds summary\n# UNIT ordeal_writes_out_seconds seconds\n",
            "ordeal_writes_out_seconds"
                + labels
                + ",promise=\"writes-out\",quantile=\"0.5\"} 21.701\n",
            "ordeal_writes_out_seconds_count" + labels + ",promise=\"writes-out\"} 2\n",
            "ordeal_loss_reaches_back_seconds_sum" + labels + ",promise=\"writes-out\"} 0.012\n",
            "ordeal_connections_ratio_sum"
                + labels
                + ",promise=\"writes-out\",node=\"node \\\"1\\\"\"} 0.5\n",
            "ordeal_runs" + labels + ",verdict=\"held\"} 1\n",
            "ordeal_runs" + labels + ",verdict=\"broken\"} 1\n",
            "verdict=\"failed to run\"} 1\n")
        .endsWith("# EOF\n")
        .doesNotContain("detection", "NaN");
  }

  /** Also holds the rules on the order of lines. */
  private static List<Sample> samples(RunResult result) {
    String text = OpenMetrics.of(List.of(result), Optional.empty());
    assertThat(text).endsWith("\n# EOF\n");
    List<Sample> samples = new ArrayList<>();
    Set<String> families = new HashSet<>();
    Set<Object> series = new HashSet<>();
    String family = "";
    for (String line : text.substring(0, text.length() - "# EOF\n".length()).split("\n")) {
      if (line.startsWith("# TYPE ")) {
        family = line.split(" ", -1)[2];
        assertThat(families.add(family)).as("one place for each family").isTrue();
      } else if (!line.startsWith("# ")) {
        Sample sample = sample(line);
        assertThat(sample.name()).startsWith(family);
        assertThat(series.add(List.of(sample.name(), sample.labels()))).isTrue();
        samples.add(sample);
      }
    }
    return samples;
  }

  private static Sample sample(String line) {
    Matcher parts = SAMPLE.matcher(line);
    assertThat(parts.matches()).as(line).isTrue();
    Map<String, String> labels = new HashMap<>();
    int end = 0;
    for (MatchResult label : LABEL.matcher(parts.group(2)).results().toList()) {
      assertThat(label.start()).as(line).isEqualTo(end);
      end = label.end();
      labels.put(label.group(1), unescaped(label.group(2)));
    }
    assertThat(end).as(line).isEqualTo(parts.group(2).length());
    return new Sample(parts.group(1), labels, Double.parseDouble(parts.group(3)));
  }

  private static String unescaped(String value) {
    return Pattern.compile("\\\\(.)")
        .matcher(value)
        .replaceAll(escape ->
            Matcher.quoteReplacement(escape.group(1).equals("n") ? "\n" : escape.group(1)));
  }
}
