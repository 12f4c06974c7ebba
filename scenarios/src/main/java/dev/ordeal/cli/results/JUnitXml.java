package dev.ordeal.cli.results;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.pages.Markup;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.trials.SkippedScenario;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/**
 * Results as JUnit XML, in the form that Jenkins and GitLab read: a suite for each run, and a test
 * case for each promise.
 *
 * <p>As in JUnit, a test case fails if the outcome is not the expected one. A promise that was
 * broken or inconclusive as expected is skipped, so that it is seen and fails no build.
 *
 * <p>Both servers identify a test case by its class name and name, so neither has the seed, which
 * differs between builds. They ignore all but the first of two equal ones, so several runs of one
 * scenario under one agent are numbered.
 */
final class JUnitXml {
  private final Document document;
  private final Element root;
  private final Map<String, Long> runsOfClass;
  private final Map<String, Integer> seen = new HashMap<>();

  private JUnitXml(List<RunResult> results) {
    try {
      document = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException("could not create an XML document", e);
    }
    document.setXmlStandalone(true);
    root = document.createElement("testsuites");
    document.appendChild(root);
    runsOfClass =
        results.stream().collect(Collectors.groupingBy(JUnitXml::className, Collectors.counting()));
  }

  static String of(
      List<RunResult> results, List<SkippedScenario> skipped, Optional<ReviewResult> review) {
    var xml = new JUnitXml(results);
    set(xml.root, "name", "ordeal");
    review.ifPresent(xml::review);
    results.forEach(xml::suite);
    for (SkippedScenario each : skipped) {
      Element suite = xml.child(xml.root, "testsuite");
      set(suite, "name", each.scenario());
      set(
          xml.child(xml.testCase(suite, each.scenario(), "run", 0), "skipped"),
          "message",
          each.reason());
      count(suite);
    }
    count(xml.root);
    set(xml.root, "time", seconds(results.stream().mapToLong(r -> r.duration().toNanos()).sum()));
    return xml.text();
  }

  private void review(ReviewResult review) {
    Element suite = child(root, "testsuite");
    String name = "assessment of " + review.cluster();
    set(suite, "name", name);
    for (ReviewResult.Case each : review.cases()) {
      Element test = testCase(suite, name, each.name(), 0);
      if (each.isWarning()) {
        set(child(test, "skipped"), "message", each.message());
      } else if (each.outcome() != Outcome.PASS) {
        Element problem = child(test, each.outcome() == Outcome.FAIL ? "failure" : "error");
        set(problem, "message", each.message());
        problem.setTextContent(Markup.readable(each.message()));
      }
    }
    count(suite);
  }

  private void suite(RunResult result) {
    Element suite = child(root, "testsuite");
    String className = className(result);
    set(suite, "name", className + ", seed " + result.seed());
    set(suite, "time", seconds(result.duration().toNanos()));
    Element properties = child(suite, "properties");
    property(properties, "title", result.title());
    property(properties, "environment", result.environment());
    property(properties, "agent", result.agent());
    result.store().ifPresent(store -> property(properties, "store", store));
    property(properties, "world", result.world());
    property(properties, "seed", Long.toString(result.seed()));
    property(properties, "folder", result.folder().toString());
    property(properties, "repeat", result.repeat());

    int number = seen.merge(className, 1, Integer::sum);
    String suffix = runsOfClass.getOrDefault(className, 1L) > 1 ? ", trial " + number : "";
    if (result.judgement().isEmpty()) {
      Element test = testCase(suite, className, "run" + suffix, result.duration().toNanos());
      problem(test, "error", "could not run", result.failure(), result);
    }
    // Reports add up the times of the test cases, so only the first one has that of the run.
    long time = result.duration().toNanos();
    for (Judgement judgement : result.judgement().stream().toList()) {
      for (Verdict verdict : judgement.verdicts()) {
        Element test = testCase(suite, className, verdict.promise() + suffix, time);
        verdict(test, verdict, judgement.expected(), result);
        time = 0;
      }
      // Beside a verdict that did not hold, a fact is named only if it shows a harm that is
      // allowed.
      for (SafetyFinding found : SafetyFinding.caveats(result.safety().findings())) {
        if (judgement.outcome() == Outcome.PASS || result.safety().isAllowedHarm(found)) {
          set(
              child(testCase(suite, className, found.name() + suffix, 0), "skipped"),
              "message",
              found.text());
        }
      }
    }
    count(suite);
  }

  private void verdict(Element test, Verdict verdict, Expected expected, RunResult result) {
    if (expected.isSurprise(verdict)) {
      String kind = verdict.outcome() == Outcome.INCONCLUSIVE ? "error" : "failure";
      String instead =
          expected.of(verdict.promise()).stream()
              .map(Outcome::text)
              .collect(Collectors.joining(" or ", ", expected ", ""));
      problem(test, kind, verdict.outcome().text() + instead, verdict.words(), result);
    } else if (verdict.outcome() != Outcome.PASS) {
      Element skipped = child(test, "skipped");
      set(skipped, "message", verdict.outcome().text() + " as expected: " + verdict.words());
    }
    Element output = child(test, "system-out");
    output.setTextContent(
        Markup.readable(
            "promised: "
                + verdict.bound()
                + "\n"
                + verdict.words()
                + "\n"
                + verdict.figures().stream().map(JUnitXml::line).collect(Collectors.joining())));
  }

  private static String line(Figure figure) {
    return figure.name() + ": " + figure.text() + "\n";
  }

  /** GitLab shows the text of the element, Jenkins also the message. */
  private void problem(
      Element test, String kind, String outcome, String message, RunResult result) {
    Element problem = child(test, kind);
    set(problem, "type", outcome);
    set(problem, "message", outcome + ": " + message);
    problem.setTextContent(
        Markup.readable(
            outcome
                + ": "
                + message
                + "\nEvidence: "
                + result.folder()
                + "\nRepeat: "
                + result.repeat()));
  }

  private Element testCase(Element suite, String className, String name, long timeNs) {
    Element test = child(suite, "testcase");
    set(test, "classname", className);
    set(test, "name", name);
    set(test, "time", seconds(timeNs));
    return test;
  }

  private static String className(RunResult result) {
    return result.scenario() + " under " + result.agentLabel();
  }

  private static void count(Element element) {
    set(element, "tests", count(element, "testcase"));
    set(element, "failures", count(element, "failure"));
    set(element, "errors", count(element, "error"));
    if (element.getTagName().equals("testsuite")) {
      set(element, "skipped", count(element, "skipped"));
    }
  }

  private static String count(Element element, String name) {
    return Integer.toString(element.getElementsByTagName(name).getLength());
  }

  private void property(Element properties, String name, String value) {
    Element property = child(properties, "property");
    set(property, "name", name);
    set(property, "value", value);
  }

  private Element child(Element parent, String name) {
    Element child = document.createElement(name);
    parent.appendChild(child);
    return child;
  }

  private static void set(Element element, String attribute, String value) {
    element.setAttribute(attribute, Markup.readable(value));
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
  }

  private String text() {
    try {
      Transformer transformer = TransformerFactory.newDefaultInstance().newTransformer();
      transformer.setOutputProperty(OutputKeys.INDENT, "yes");
      var text = new StringWriter();
      transformer.transform(new DOMSource(document), new StreamResult(text));
      return text.toString();
    } catch (TransformerException e) {
      throw new IllegalStateException("could not write the JUnit XML", e);
    }
  }
}
