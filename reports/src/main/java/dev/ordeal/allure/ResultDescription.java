package dev.ordeal.allure;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.Markup;
import dev.ordeal.promises.Promises;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The text above the steps of a result: the safety facts, why the run held or did not, what the
 * scenario is about, and how to repeat it.
 *
 * @param scenario the text of the scenario file; empty if the run folder has none
 */
record ResultDescription(
    Evidence evidence,
    List<Verdict> verdicts,
    Expected expected,
    String scenario,
    String repeat,
    List<SafetyFinding> safety) {

  /** As HTML that shows users' text literally; without it Allure would render Markdown. */
  String html() {
    return paragraphs().stream()
        .map(text -> Html.element("p", text))
        .collect(Collectors.joining("\n"));
  }

  String text() {
    return Markup.readable(String.join("\n\n", paragraphs()));
  }

  private List<String> paragraphs() {
    List<String> all = new ArrayList<>();
    safety.forEach(finding -> all.add(finding.line()));
    AllureText.abortReason(evidence).ifPresent(all::add);
    List<Verdict> notHeld =
        verdicts.stream()
            .filter(verdict -> verdict.outcome() != Outcome.PASS)
            .sorted(Promises.worstFirst())
            .toList();
    notHeld.forEach(verdict -> all.add(sentence(verdict)));
    verdicts.stream()
        .filter(verdict -> verdict.promise().equals("writes-out") && !notHeld.contains(verdict))
        .forEach(verdict -> all.add(sentence(verdict)));
    if (!expected.because().isEmpty()) {
      all.add("Expected because: " + expected.because().strip());
    }
    if (!about().isEmpty()) {
      all.add("About the scenario: " + about());
    }
    all.add("Repeat: " + repeat);
    return all;
  }

  private String sentence(Verdict verdict) {
    return "%s. Promised: %s. %s"
        .formatted(AllureText.headline(verdict, expected), verdict.bound(), verdict.words());
  }

  private String about() {
    return LocatedYaml.read("", scenario, new Problems())
        .flatMap(file -> file.at("about"))
        .filter(LocatedNode.Scalar.class::isInstance)
        .map(about -> ((LocatedNode.Scalar) about).text().strip())
        .orElse("");
  }
}
