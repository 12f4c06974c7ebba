package dev.ordeal.pages.run;

import static dev.ordeal.pages.run.PagesOfRuns.named;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.ApplicationRuns;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Runs;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.pages.PowerLoss;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;

class TimelinePictureTest {
  private static final List<Check> PROMISES = List.of(new WritesOut(Duration.ofSeconds(5)));

  private static String svg(EvidenceBuilder run) {
    return svg(run, PROMISES);
  }

  private static String svg(EvidenceBuilder run, List<Check> promises) {
    Evidence evidence = run.build();
    return TimelinePicture.svg(evidence, promises, PagesOfRuns.writesOut(evidence));
  }

  @Test
  void the_picture_names_run_lanes_and_faults() {
    String svg = svg(PowerLoss.run());
    assertThat(svg)
        .startsWith("<?xml")
        .contains("made by hand — patroni, three-nodes, seed 7")
        .contains(">node1<", ">node3<", ">proxy1<", ">writes<", ">faults<")
        .contains(">power-off node1<", ">stop node3/agent (failed)<")
        .contains("3.402 s without writes, at most 5 s promised", ">detection<")
        .hasSizeLessThan(200_000);
  }

  @Test
  void two_writers_at_once_are_marked() {
    assertThat(svg(PowerLoss.run())).doesNotContain("two writers");
    var both = PowerLoss.run().commits("node3", 15_000, 15_400, CommitResult.COMMITTED, 3);
    assertThat(svg(both)).contains(">two writers at once<");
  }

  @Test
  void the_picture_is_valid_xml_for_any_title() throws Exception {
    String title = "a \u001b[31mred\u001b[0m \u0000 title & <b> \u202eback\ud800 \ufffe";
    String svg =
        svg(new EvidenceBuilder().run(run -> named(title, run.nodes()).apply(run)).ended(1));
    var factory = DocumentBuilderFactory.newInstance();
    factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
    var parsed =
        factory
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
    assertThat(parsed.getDocumentElement().getTextContent())
        .contains("a \\x1b[31mred\\x1b[0m \\x00 title & <b> \\u202eback\\ud800 \\ufffe");
  }

  @Test
  void a_run_without_any_event_still_has_a_picture() {
    assertThat(svg(new EvidenceBuilder())).contains(">node2<");
  }

  @Test
  void the_promised_limit_is_drawn_where_the_run_reaches_it() {
    assertThat(svg(PowerLoss.run())).contains(">promised outage limit<");
    assertThat(svg(PowerLoss.run(), List.of())).doesNotContain("promised outage limit");
  }

  @Test
  void lost_writes_have_their_own_style() {
    assertThat(svg(ApplicationRuns.losing(), List.of())).contains("then lost");
    assertThat(svg(Runs.failover(), List.of())).doesNotContain("then lost");
  }
}
