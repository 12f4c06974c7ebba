package dev.ordeal.cli.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.pages.Markup;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class JUnitXmlTest {
  @Provide
  Arbitrary<String> texts() {
    return OddResults.texts();
  }

  @Property(tries = 300)
  void any_text_stays_text(@ForAll("texts") String text) throws Exception {
    var broken = new Verdict("writes-out", text, Outcome.FAIL, text, List.of(), List.of());
    String readable = Markup.readable(text);
    Element root = parsed(OddResults.of(text, broken), OddResults.notRun(text));

    Element test = only(elements(root, "testcase"), "writes-out");
    assertThat(test.getAttribute("classname")).isEqualTo(readable + " under patroni:20/1/3");
    Element failure = elements(test, "failure").getFirst();
    assertThat(failure.getAttribute("message")).isEqualTo("broken, expected held: " + readable);
    assertThat(failure.getTextContent()).contains("broken, expected held: " + readable);
    assertThat(elements(root, "property"))
        .extracting(property -> property.getAttribute("value"))
        .contains(readable);
    assertThat(elements(root, "error").getFirst().getAttribute("message"))
        .isEqualTo("could not run: " + readable);
    assertThat(root.getChildNodes().getLength()).as("no element of the text").isLessThan(10);
  }

  @Test
  void a_test_case_fails_only_if_the_verdict_is_not_the_expected_one() throws Exception {
    Expected expected =
        new Expected(List.of("leaders-at-once", "availability"), List.of(), List.of(), "known");
    Element root =
        parsed(
            OddResults.of(
                "it",
                expected,
                OddResults.HELD,
                verdict("leaders-at-once", Outcome.FAIL),
                verdict("availability", Outcome.PASS),
                verdict("leader-changes", Outcome.FAIL),
                verdict("reads-balanced", Outcome.INCONCLUSIVE)));
    List<Element> tests = elements(root, "testcase");
    assertThat(children(only(tests, "writes-out"))).containsExactly("system-out");
    assertThat(children(only(tests, "leaders-at-once"))).containsExactly("skipped", "system-out");
    assertThat(children(only(tests, "availability"))).containsExactly("failure", "system-out");
    assertThat(children(only(tests, "leader-changes"))).containsExactly("failure", "system-out");
    assertThat(children(only(tests, "reads-balanced"))).containsExactly("error", "system-out");
    Element suite = elements(root, "testsuite").getFirst();
    for (Element counted : List.of(root, suite)) {
      assertThat(counted.getAttribute("tests")).isEqualTo("5");
      assertThat(counted.getAttribute("failures")).isEqualTo("2");
      assertThat(counted.getAttribute("errors")).isEqualTo("1");
      assertThat(counted.getAttribute("time")).isEqualTo("61.500");
    }
    assertThat(suite.getAttribute("skipped")).isEqualTo("1");
    assertThat(tests.stream().mapToDouble(test -> Double.parseDouble(test.getAttribute("time"))))
        .as("servers add up the times of the test cases")
        .containsExactly(61.5, 0.0, 0.0, 0.0, 0.0);
  }

  /** GitLab ignores all but the first of the test cases with the same names. */
  @Test
  void trials_of_one_scenario_have_names_of_their_own_without_the_seed() throws Exception {
    Element root =
        parsed(OddResults.of("it", OddResults.HELD), OddResults.of("it", OddResults.HELD));
    assertThat(elements(root, "testcase"))
        .extracting(test -> test.getAttribute("name"))
        .containsExactly("writes-out, trial 1", "writes-out, trial 2");
  }

  private static Verdict verdict(String promise, Outcome outcome) {
    return new Verdict(promise, "none", outcome, "Because.", List.of(), List.of());
  }

  private static Element parsed(RunResult... results) throws Exception {
    Document document =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(
                new InputSource(
                    new StringReader(JUnitXml.of(List.of(results), List.of(), Optional.empty()))));
    return document.getDocumentElement();
  }

  private static Element only(List<Element> tests, String name) {
    List<Element> found =
        tests.stream().filter(test -> test.getAttribute("name").equals(name)).toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  private static List<Element> elements(Element parent, String name) {
    var found = parent.getElementsByTagName(name);
    List<Element> elements = new ArrayList<>();
    for (int i = 0; i < found.getLength(); i++) {
      elements.add((Element) found.item(i));
    }
    return elements;
  }

  private static List<String> children(Element parent) {
    return elements(parent, "*").stream().map(Element::getTagName).toList();
  }
}
