package dev.ordeal.pages.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.OverloadTest;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.pages.PowerLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class RunPageTest {
  private static final Pattern DATA =
      Pattern.compile("<script type=\"application/json\" id=\"data\">(.*?)</script>");

  @TempDir Path folder;

  private static JsonNode data(String page) {
    var found = DATA.matcher(page);
    assertThat(found.find()).isTrue();
    return JsonMapper.shared().readTree(found.group(1));
  }

  @Test
  void the_first_lines_have_verdict_outage_and_promise() {
    String page = PagesOfRuns.page(PowerLoss.run(), folder);
    assertThat(page)
        .contains("<h1>Inconclusive</h1>")
        .contains("<b>at least 3.402 s</b> without writes, at most <b>5 s</b> promised")
        .contains("detection <b>2 s</b>", "election <b>500 ms</b>");
    assertThat(page.indexOf("<h1>")).isLessThan(page.indexOf("id=\"chart\""));
  }

  @Test
  void an_overload_is_named_in_the_header() {
    assertThat(PagesOfRuns.page(OverloadTest.overloaded(), folder))
        .containsPattern("(?s)<header.*the machine was overloaded.*</header>");
    assertThat(PagesOfRuns.page(PowerLoss.run(), folder)).doesNotContain("overloaded");
  }

  @Test
  void the_figure_of_the_worst_broken_promise_comes_before_the_outage() {
    String page =
        PagesOfRuns.page(
            PowerLoss.run().commits("node3", 15_000, 15_400, CommitResult.COMMITTED, 3), folder);
    assertThat(page)
        .containsPattern(
            "(?s)<b>\\d+ ms</b> with two nodes accepting writes at once, which the promise"
                + " forbids.*<b>at least 3.402 s</b> without");
    assertThat(data(page).get("gaps")).isEmpty();
  }

  @Test
  void a_gap_that_leaves_a_promise_open_is_in_the_timeline() {
    JsonNode gaps = data(PagesOfRuns.page(PowerLoss.run(), folder)).get("gaps");
    assertThat(gaps).hasSize(1);
    assertThat(gaps.at("/0/promise").asString()).isEqualTo("leaders-at-once");
    assertThat(gaps.at("/0/text").asString()).isEqualTo("No test write on node3 was recorded");
  }

  @Test
  void the_timeline_begins_shortly_before_the_first_fault_and_has_the_limit() {
    JsonNode data = data(PagesOfRuns.page(PowerLoss.run(), folder));
    assertThat(data.at("/view/from").asDouble()).isBetween(9.0, 9.9);
    assertThat(data.at("/view/to").asDouble()).isBetween(13.5, 15.0);
    assertThat(data.at("/outage/limit").asDouble()).isEqualTo(15.0);
    assertThat(data.get("lanes").valueStream().map(lane -> lane.get("name").asString()))
        .containsExactly("faults", "proxy1", "node1", "node2", "node3", "store");
  }

  @Test
  void every_operation_is_counted_once() {
    JsonNode data = data(PagesOfRuns.page(PowerLoss.run(), folder));
    long succeeded = data.at("/writes/succeeded").valueStream().mapToLong(JsonNode::asLong).sum();
    long failed = data.at("/writes/failed").valueStream().mapToLong(JsonNode::asLong).sum();
    assertThat(succeeded).isEqualTo(500 + 580);
    assertThat(failed).isEqualTo(170);
  }

  @Test
  void text_of_users_stays_text() throws IOException {
    String markup = "</script><script>alert(1)</script><img src=x onerror=alert(2)> \u202e %s & \"";
    Files.createDirectories(folder.resolve("logs"));
    Files.writeString(
        folder.resolve("logs/node1.log"), "2026-01-01T00:00:11Z " + markup + "\nand more\n");
    EvidenceBuilder run =
        PowerLoss.run()
            .run(PagesOfRuns.named(markup, List.of("node1", "<b>node2</b>")))
            .add(new Event.Note(12_000_000_000L, markup));
    String page = PagesOfRuns.page(run, folder);
    assertThat(page).doesNotContain("<script>alert", "<img", "<b>node2", "\u202e");
    assertThat(page.split("</script>", -1)).hasSize(3);
    List<String> texts =
        data(page).get("moments").valueStream().map(line -> line.get(3).asString()).toList();
    assertThat(texts)
        .filteredOn(line -> line.startsWith("</script><script>alert(1)"))
        .hasSize(2)
        .allMatch(line -> line.contains("\\u202e %s & \""));
    assertThat(texts).contains("and more");
  }

  @Test
  void a_run_without_any_event_has_a_page() {
    assertThat(PagesOfRuns.page(new EvidenceBuilder(), folder)).contains("<h1>Inconclusive</h1>");
  }

  @Test
  void lines_of_long_logs_are_kept_where_something_changes() throws IOException {
    Files.createDirectories(folder.resolve("logs"));
    var log = new StringBuilder();
    for (int second = 0; second < 6000; second++) {
      log.append("%d.5 %s%n".formatted(second, "x".repeat(200)));
    }
    Files.writeString(folder.resolve("logs/node1.log"), log);
    String page = PagesOfRuns.page(PowerLoss.run(), folder);
    JsonNode data = data(page);
    assertThat(page).hasSizeLessThan(1_300_000);
    assertThat(data.get("omitted").asInt()).isBetween(1000, 5000);
    assertThat(data.get("moments").valueStream())
        .anyMatch(line -> line.get(2).asBoolean() && line.get(0).asDouble() == 10.5)
        .noneMatch(line -> line.get(0).asDouble() == 5999.5);
  }

  @Test
  void the_header_names_world_agent_and_environment() {
    assertThat(PagesOfRuns.page(PowerLoss.run(), folder))
        .containsSubsequence(
            "<header",
            "Simulated, without real servers · agent: patroni · environment: three-nodes",
            "</header>");
  }
}
