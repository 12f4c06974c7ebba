package dev.ordeal.pages.trials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.pages.run.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialsPageTest {
  private static ShownTrial trial(long seed, Outcome outcome, double... seconds) {
    List<String> names = List.of("writes out", "detection", "election", "promotion");
    List<Figure> figures = new ArrayList<>();
    for (int i = 0; i < seconds.length; i++) {
      figures.add(new Figure(names.get(i), seconds[i], "s"));
    }
    return new ShownTrial(
        seed, Optional.of("run-" + seed + "/page.html"), outcome, figures, List.of());
  }

  private static TrialGroup group(String scenario, String player, List<ShownTrial> trials) {
    return new TrialGroup(
        scenario,
        player,
        Optional.of(new TrialGroup.Limit(4, "at most 4 s")),
        "median 3 s",
        trials,
        1,
        Optional.empty(),
        List.of());
  }

  @Test
  void the_shortest_outage_comes_first_with_its_phases_and_leads_to_its_run() {
    String page =
        TrialsPage.of(
            List.of(
                group(
                    "power",
                    "patroni:20/1/3",
                    List.of(
                        trial(1, Outcome.FAIL, 5, 4, 1),
                        trial(2, Outcome.PASS, 2, 1, 0.5, 0.25),
                        trial(3, Outcome.INCONCLUSIVE)))),
            List.of());
    assertThat(page)
        .contains("<h1>4 trials: 1 held, 1 inconclusive, 1 broken, 1 could not be run</h1>")
        .contains("median 3 s; at most 4 s promised")
        .contains("<i class=\"limit\" style=\"bottom:80.000%\"></i>")
        .containsSubsequence(
            "<a class=\"held\" href=\"run-2/page.html\"",
            "writes out 2 s, detection 1 s",
            "style=\"height:40.000%\"",
            "<i class=\"detection\" style=\"height:50.000%\">",
            "<i class=\"unknown\" style=\"height:12.500%\">",
            "<a class=\"broken\" href=\"run-1/page.html\"",
            "style=\"height:100.000%\"");
  }

  @Test
  void a_trial_without_a_page_has_its_figures_and_the_command_that_repeats_it() {
    var measured = List.of(new Figure("reads", 0.995, "%"));
    var trials = List.of(new ShownTrial(7, Optional.empty(), Outcome.PASS, measured, List.of()));
    var limit = new TrialGroup.Limit(0.9, "at least 0.9 %");
    var group =
        new TrialGroup(
            "availability",
            "one",
            Optional.of(limit),
            "",
            trials,
            0,
            Optional.of("again <7>"),
            List.of());
    var finding =
        new TrialsResult.Finding(Outcome.PASS, "shown", "a <promise>", "0 of 1 missed it");
    String page =
        TrialsPage.of(
            new TrialsResult(Outcome.PASS, "Shown: <it>", List.of(finding), "", List.of()),
            List.of(group));
    assertThat(page)
        .contains("<header class=\"held\">", "<h1>Shown: &lt;it&gt;</h1>")
        .contains("<strong class=\"held\">shown</strong> a &lt;promise&gt;<small>0 of 1 missed it")
        .contains(
            "<b class=\"held\" title=\"seed 7: held, reads 0.995 %\" style=\"height:100.000%\">")
        .contains("<li>seed 7: held, reads 0.995 %</li>", "<code>again &lt;7&gt;</code>")
        .doesNotContain("<a ");
  }

  @Test
  void text_of_users_stays_text() {
    assertThat(TrialsPage.of(List.of(group("<b>x", "\"<i>y", List.of())), List.of()))
        .contains("<h2>&lt;b&gt;x</h2>", "<h3>&quot;&lt;i&gt;y</h3>");
  }

  /** Ten of 300 have a page, as those of a certification. */
  private static TrialGroup certified(String scenario, List<ShownTrial> trials) {
    return new TrialGroup(
        "writes-out",
        scenario,
        Optional.of(new TrialGroup.Limit(5, "at most 5 s")),
        "median 2.5 s, greatest 4 s",
        trials.stream()
            .map(trial ->
                new ShownTrial(
                    trial.seed(),
                    trial.page().filter(_ -> trial.seed() % 30 == 0),
                    trial.outcome(),
                    trial.measured(),
                    List.of()))
            .toList(),
        0,
        Optional.of("./ordeal trials " + "a-long-path/".repeat(20) + "it.yaml --count 1 --seed 0"),
        List.of());
  }

  @Test
  @Tag("full")
  void many_trials_fit_into_any_window(@TempDir Path folder) throws Exception {
    assumeTrue(
        Browser.program().isPresent(),
        "no Chromium is installed, so no page is opened: apt-get install chromium");
    List<ShownTrial> trials = new ArrayList<>();
    for (int seed = 0; seed < 300; seed++) {
      trials.add(trial(seed, Outcome.PASS, 1 + seed / 100.0, 1, seed / 200.0));
    }
    var finding =
        new TrialsResult.Finding(
            Outcome.PASS,
            "shown",
            "power-loss: writes-out at most 5 s, in 99 % of trials, confidence 95 %",
            "0 of 300 trials missed it");
    Map<String, String> pages =
        Map.of(
            "trials",
            TrialsPage.of(
                List.of(group("one", "reference", trials), group("one", "patroni", trials)),
                List.of()),
            "certification",
            TrialsPage.of(
                new TrialsResult(
                    Outcome.PASS,
                    "Shown: orders are taken again within 5 s",
                    List.of(finding),
                    "",
                    List.of()),
                List.of(certified("power-loss", trials), certified("crash", trials))));
    try (var browser = new Browser()) {
      for (var each : pages.entrySet()) {
        Path page = Files.writeString(folder.resolve(each.getKey() + ".html"), each.getValue());
        for (int width : List.of(1280, 390)) {
          for (boolean dark : List.of(true, false)) {
            browser.open(page, width, 800, dark);
            String name = each.getKey() + "-" + width + (dark ? "-dark" : "-light");
            browser.screenshot(Path.of("target", "pages", name + ".png"), true);
            assertFits(browser, width);
          }
        }
      }
    }
  }

  private static void assertFits(Browser browser, int width) throws Exception {
    assertThat(browser.errors()).isEmpty();
    assertThat(browser.requests()).hasSize(1);
    assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt())
        .isLessThanOrEqualTo(width);
    assertThat(
            browser
                .evaluate("document.querySelector('.columns').getBoundingClientRect().top")
                .asInt())
        .as("a part of the distribution is on the first screen")
        .isLessThan(800);
    assertThat(
            browser
                .evaluate("document.querySelectorAll('.columns > [title]')[150].offsetWidth > 0")
                .asBoolean())
        .isTrue();
  }

  @Test
  void only_phases_are_parts_of_a_column() {
    var measured =
        List.of(
            new Figure("writes out", 4, "s"),
            new Figure("promotion", 3, "s"),
            new Figure("replay", 2, "s"),
            new Figure("WAL per second", 2e6, "1"));
    var trial = new ShownTrial(1, Optional.empty(), Outcome.PASS, measured, List.of());

    assertThat(TrialsPage.of(List.of(group("busy", "reference", List.of(trial))), List.of()))
        .contains(
            "<i class=\"promotion\" style=\"height:75.000%\"></i>"
                + "<i class=\"unknown\" style=\"height:25.000%\"></i></b>");
  }
}
