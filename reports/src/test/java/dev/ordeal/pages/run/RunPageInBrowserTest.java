package dev.ordeal.pages.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.checks.ApplicationRuns;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.ServiceRestored;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Phase;
import dev.ordeal.pages.PowerLoss;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Pages in a real browser. Screenshots are in {@code target/pages}. */
class RunPageInBrowserTest {
  private static final Path SCREENSHOTS = Path.of("target", "pages");

  /** The elements that reach beyond the window, or whose text is wider than they are. */
  private static final String OVERFLOWING =
      """
      [...document.body.querySelectorAll("*")]
        .filter(each => !each.closest("clipPath, [clip-path], ol") && each.tagName !== "SCRIPT")
        .filter(each => {
          const box = each.getBoundingClientRect();
          return box.width > 0 && (box.right > innerWidth + 1 || box.left < -1);
        })
        .map(each => each.outerHTML.slice(0, 120))
      """;

  @TempDir static Path folder;

  private static Browser browser;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(
        Browser.program().isPresent(),
        "no Chromium is installed, so no page is opened: apt-get install chromium");
    browser = new Browser();
  }

  @AfterAll
  static void end() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  private static Path write(String name, EvidenceBuilder run) throws Exception {
    return Files.writeString(folder.resolve(name + ".html"), PagesOfRuns.page(run, folder));
  }

  private static EvidenceBuilder twoWriters() {
    return PowerLoss.run()
        .commits("node3", 0, 15_000, CommitResult.READ_ONLY, 1)
        .commits("node3", 15_000, 15_400, CommitResult.COMMITTED, 3)
        .commits("node3", 15_400, 25_000, CommitResult.READ_ONLY, 1);
  }

  @ParameterizedTest
  @CsvSource({"1280, 800, false", "1280, 800, true", "390, 844, false", "390, 844, true"})
  void the_verdict_is_on_the_first_screen_and_nothing_overflows(int width, int height, boolean dark)
      throws Exception {
    Path page = write("two-writers", twoWriters());
    browser.open(page, width, height, dark);
    String name = "two-writers-%d-%s.png".formatted(width, dark ? "dark" : "light");
    browser.screenshot(SCREENSHOTS.resolve(name), true);
    assertThat(browser.errors()).isEmpty();
    assertThat(browser.requests()).containsExactly(page.toUri().toString());
    assertThat(browser.evaluate(OVERFLOWING).toString()).isEqualTo("[]");
    assertThat(
            browser
                .evaluate("document.querySelector('.outage').getBoundingClientRect().bottom")
                .asInt())
        .isLessThan(height);
    assertThat(browser.evaluate("document.querySelectorAll('#chart .conflict').length").asInt())
        .isEqualTo(1);
  }

  @Test
  void long_and_strange_names_do_not_overflow() throws Exception {
    String title = "a-very-long-title-without-any-space-".repeat(8) + "<b>";
    List<String> nodes =
        List.of("node1", "node2", "node3-with-a-name-longer-than-its-lane-in-europe-west");
    browser.open(
        write("names", PowerLoss.run().run(PagesOfRuns.named(title, nodes))), 390, 844, false);
    assertThat(browser.errors()).isEmpty();
    assertThat(browser.evaluate(OVERFLOWING).toString()).isEqualTo("[]");
  }

  @Test
  void pointing_at_a_moment_shows_its_events_and_zooming_its_details() throws Exception {
    browser.open(write("pointed", PowerLoss.run()), 1280, 800, false);
    String axis = "document.querySelectorAll('#chart .tick text')[0].textContent";
    String before = browser.evaluate(axis).asString();
    browser.evaluate(
        """
        (() => {
          const svg = document.querySelector("#chart svg");
          const box = svg.getBoundingClientRect();
          const at = { clientX: box.left + box.width * 0.6, clientY: box.top + 40, bubbles: true };
          svg.dispatchEvent(new PointerEvent("pointermove", at));
          for (let i = 0; i < 5; i++) {
            svg.dispatchEvent(new WheelEvent("wheel", { ...at, deltaY: -100, ctrlKey: true }));
          }
          return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
        })()
        """);
    assertThat(browser.evaluate("document.querySelector('#moment h3').textContent").asString())
        .matches("Events and logs at 1[12]\\.\\d{3} s");
    assertThat(browser.evaluate("document.querySelector('#moment ol').textContent").asString())
        .contains("leader key released or expired", "node2 acquired the leader key");
    assertThat(browser.evaluate("document.querySelector('#moment .states').textContent").asString())
        .containsPattern("node1: [a-z ]+ · node2: [a-z ]+ · ");
    assertThat(
            browser.evaluate("document.querySelectorAll('#chart rect.undecided').length").asInt())
        .isEqualTo(1);
    assertThat(browser.evaluate(axis).asString()).isNotEqualTo(before);
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void ten_minutes_with_500_writes_a_second_are_small_and_quick() throws Exception {
    EvidenceBuilder run =
        PowerLoss.run().appends("node2", 25_000, 600_000, 2, 2).reads("node3", 0, 600_000, 4);
    Files.createDirectories(folder.resolve("logs"));
    var log = new StringBuilder();
    for (int line = 0; line < 60_000; line++) {
      log.append("%d.%02d LOG: line %d of many%n".formatted(line / 100, line % 100, line));
    }
    Files.writeString(folder.resolve("logs/node2.log"), log);
    Path page = write("ten-minutes", run);
    assertThat(Files.size(page)).isLessThan(3_000_000);
    browser.open(page, 1280, 800, false);
    assertThat(browser.errors()).isEmpty();
    // Time of the processor, since others may use this machine too.
    assertThat(browser.processorSeconds()).isLessThan(1);
  }

  @Test
  void logs_are_filtered_by_source_and_text_and_toxiproxy_is_hidden_at_first(@TempDir Path run)
      throws Exception {
    Path logs = Files.createDirectories(run.resolve("logs"));
    Files.writeString(logs.resolve("toxiproxy.log"), "10.0 {\"level\":\"warn\"}\n".repeat(300));
    Files.writeString(logs.resolve("node2.log"), "10.1 FATAL: no primary\n10.2 LOG: waiting\n");
    Path page = Files.writeString(run.resolve("page.html"), PagesOfRuns.page(PowerLoss.run(), run));
    browser.open(page, 1280, 800, false);
    String lines = "document.querySelector('#moment ol').textContent";

    assertThat(browser.evaluate(lines).asString()).contains("no primary").doesNotContain("warn");

    browser.evaluate("document.querySelector('#moment [type=checkbox]:not(:checked)').click()");
    assertThat(browser.evaluate(lines).asString()).contains("warn");

    browser.evaluate(
        """
        const search = document.querySelector("#moment [type=search]");
        search.value = "fatal";
        search.dispatchEvent(new Event("input"));
        """);
    assertThat(browser.evaluate(lines).asString()).isEqualTo("10.100node2FATAL: no primary");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void the_page_of_an_application_shows_its_judged_recovery_and_its_loss() throws Exception {
    String page =
        PagesOfRuns.page(
            ApplicationRuns.losing(),
            folder,
            Expected.HOLDS,
            List.of(new ServiceRestored(Duration.ofSeconds(30), 0.95)));
    browser.open(Files.writeString(folder.resolve("application.html"), page), 1280, 800, false);
    browser.screenshot(SCREENSHOTS.resolve("application.png"), true);
    assertThat(browser.errors()).isEmpty();
    assertThat(page)
        .containsPattern(
            "<h1>Held, but \\d+ acknowledged writes of the application were lost</h1>");
    for (String first : List.of(".why", ".figure")) {
      assertThat(browser.evaluate("document.querySelector('" + first + "').textContent").asString())
          .containsIgnoringCase("service");
    }
    assertThat(
            browser
                .evaluate("JSON.parse(document.getElementById('data').textContent).view.to")
                .asDouble())
        .isGreaterThan(18);
    assertThat(
            browser
                .evaluate(
                    "[...document.querySelectorAll('#chart .name')].map(each =>"
                        + " each.firstChild.data)")
                .toString())
        .contains("\"application\"");
    assertThat(browser.evaluate("document.querySelectorAll('#chart rect.lost').length").asInt())
        .isPositive();
  }

  private static String text(String selector) throws Exception {
    return browser
        .evaluate("document.querySelector('" + selector + "')?.textContent ?? ''")
        .asString();
  }

  /** The times of the first and the last label of the axis. */
  private static List<Double> axis() throws Exception {
    var labels =
        browser.evaluate(
            "[...document.querySelectorAll('#chart .tick text')].map(each =>"
                + " parseFloat(each.textContent))");
    return List.of(labels.get(0).asDouble(), labels.get(labels.size() - 1).asDouble());
  }

  private static double outageWidth() throws Exception {
    return browser
        .evaluate("document.querySelector('#chart rect.election').getBoundingClientRect().width")
        .asDouble();
  }

  private static void wheel(double right, double down, boolean control) throws Exception {
    var box =
        browser.evaluate(
            "document.querySelector('#chart rect.election').getBoundingClientRect().toJSON()");
    browser.wheel(box.get("x").asDouble(), box.get("y").asDouble(), right, down, control);
  }

  @Test
  void the_wheel_zooms_in_small_steps_and_two_fingers_move_the_timeline() throws Exception {
    browser.open(write("wheel", PowerLoss.run()), 1280, 1400, false);
    double before = outageWidth();
    wheel(0, 100, false);
    assertThat(outageWidth()).isEqualTo(before);
    wheel(0, -120, true);
    assertThat(outageWidth() / before).isBetween(1.3, 1.5);
    before = outageWidth();
    wheel(0, -3, true);
    assertThat(outageWidth() / before).isBetween(1.01, 1.1);
    double first = axis().getFirst();
    wheel(400, 5, false);
    assertThat(axis().getFirst()).isGreaterThan(first);
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void the_keyboard_zooms_to_the_marked_moment_and_finds_the_way_back() throws Exception {
    browser.open(write("keys", PowerLoss.run()), 1280, 800, false);
    String initial = text("#range");
    assertThat(initial).matches("Showing 9\\.\\d{3} s to 14\\.\\d{3} s of 25.000 s");
    browser.evaluate("document.getElementById('chart').focus()");
    for (int level = 0; level < 12; level++) {
      browser.press("+");
      assertThat(
              browser
                  .evaluate("document.querySelector('#chart .pointer').getAttribute('visibility')")
                  .asString())
          .isEqualTo("visible");
      assertThat(
              browser
                  .evaluate(
                      "[...document.querySelectorAll('#chart .tick text')].map(each =>"
                          + " each.textContent)")
                  .valueStream()
                  .map(JsonNode::asString))
          .hasSizeGreaterThan(3)
          .doesNotHaveDuplicates();
      assertThat(browser.evaluate(OVERFLOWING).toString()).isEqualTo("[]");
    }
    assertThat(text("[aria-disabled=true]")).isEqualTo("zoom in");
    double first = axis().getFirst();
    for (int step = 0; step < 30; step++) {
      browser.press("ArrowLeft");
    }
    assertThat(axis().getFirst()).isLessThan(first);
    browser.press("0");
    assertThat(text("#range")).isEqualTo("Showing 0.0 s to 25.0 s of 25.0 s");
    browser.press("Escape");
    assertThat(text("#range")).isEqualTo(initial);
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void the_log_pane_says_what_it_leaves_out_and_links_to_the_whole_log(@TempDir Path run)
      throws Exception {
    Path logs = Files.createDirectories(run.resolve("logs"));
    Files.writeString(
        logs.resolve("node 2.log"), "11.0 LOG: waiting\n".repeat(400) + "24.0 LOG: the end\n");
    browser.open(
        Files.writeString(run.resolve("page.html"), PagesOfRuns.page(PowerLoss.run(), run)),
        1280,
        800,
        false);
    assertThat(text("#moment li:last-child")).matches("\\d{3} later lines are not shown.*");
    browser.evaluate("document.querySelector('#moment li:last-child button').click()");
    assertThat(text("#moment ol")).contains("LOG: the end").doesNotContain("not shown");
    assertThat(
            browser.evaluate("document.querySelector('#moment a').getAttribute('href')").asString())
        .isEqualTo("./logs/node%202.log");
  }

  @Test
  void on_paper_the_page_is_dark_on_white_with_its_bars_and_the_whole_timeline() throws Exception {
    browser.open(write("printed", twoWriters()), 1280, 800, true);
    browser.previewPrint();
    assertThat(browser.evaluate("getComputedStyle(document.body).color").asString())
        .isEqualTo("rgb(26, 26, 26)");
    assertThat(
            browser
                .evaluate("getComputedStyle(document.querySelector('.bar i')).printColorAdjust")
                .asString())
        .isEqualTo("exact");
    assertThat(browser.evaluate(OVERFLOWING).toString()).isEqualTo("[]");
  }

  @Test
  void a_run_without_faults_shows_its_longest_outage_and_no_lane_covers_another() throws Exception {
    var run =
        new EvidenceBuilder()
            .phase(1_000, Phase.FAULTS)
            .appends("node1", 0, 5_000, 20, 1)
            .failing(5_000, 8_000, 20, ClientOutcome.INDEFINITE)
            .appends("node1", 8_000, 12_000, 20, 1)
            .ended(12_000);
    browser.open(
        Files.writeString(
            folder.resolve("calm.html"), PagesOfRuns.page(run, folder, Expected.HOLDS, List.of())),
        1280,
        800,
        false);
    assertThat(text(".outage .figure")).startsWith("3.02 s without writes");
    assertThat(
            browser
                .evaluate(
                    "[...document.querySelectorAll('#chart .band')].map(each =>"
                        + " each.getBoundingClientRect()).every((band, i, all) => i === 0 ||"
                        + " band.top >= all[i - 1].bottom)")
                .asBoolean())
        .isTrue();
  }
}
