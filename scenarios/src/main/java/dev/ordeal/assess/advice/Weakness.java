package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.input.Patch;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A weakness that an assessment reports: a cause with the harms that it explains, the worst first,
 * and the advice against it.
 *
 * @param rule {@value #UNEXPLAINED} if no rule knows the cause
 * @param diff the change for people, without secrets
 * @param proof what the runs with the advice have shown, as a sentence
 */
public record Weakness(
    String rule,
    String sentence,
    List<Finding> findings,
    Optional<Advice> advice,
    String diff,
    String command,
    boolean confirmed,
    String proof) {
  public static final String UNEXPLAINED = "unexplained";

  /** The worst first. */
  public static List<Weakness> in(Situation situation) {
    List<Finding> all = Finding.in(situation.results());
    List<Finding> open = new ArrayList<>(all);
    List<Weakness> found = new ArrayList<>();
    for (AdviceRule rule : AdviceRule.all()) {
      List<Finding> explained =
          all.stream().filter(finding -> rule.explains(finding, situation)).toList();
      if (!explained.isEmpty()) {
        open.removeAll(explained);
        Advice advice = rule.advice(situation);
        var patch = new Patch(situation.subject(), advice.settings());
        found.add(
            new Weakness(
                rule.name(),
                describe(explained) + ", because " + advice.cause() + ".",
                explained,
                Optional.of(advice),
                "",
                patch.command(),
                false,
                "Not tried."));
      }
    }
    open.stream()
        .collect(Collectors.groupingBy(Finding::harm, TreeMap::new, Collectors.toList()))
        .values()
        .forEach(same ->
            found.add(
                new Weakness(
                    UNEXPLAINED,
                    describe(same) + "; Ordeal does not know the cause.",
                    same,
                    Optional.empty(),
                    "",
                    "",
                    false,
                    "")));
    found.sort(Comparator.comparing(weakness -> weakness.findings.getFirst().harm()));
    return withDiffs(found, situation.subject());
  }

  private static List<Weakness> withDiffs(List<Weakness> ordered, Subject subject) {
    List<Weakness> all = new ArrayList<>();
    for (Weakness each : ordered) {
      all.add(
          new Weakness(
              each.rule,
              each.sentence,
              each.findings,
              each.advice,
              new Patch(subject, each.settings()).shown(),
              each.command,
              each.confirmed,
              each.proof));
    }
    return all;
  }

  private static String describe(List<Finding> findings) {
    Finding worst = findings.getFirst();
    long more = findings.stream().filter(each -> each.harm() == worst.harm()).count() - 1;
    return "When %s%s, %s"
        .formatted(
            worst.failure().title(),
            more == 0
                ? ""
                : more == 1 ? " (and in one more failure)" : " (and in " + more + " more failures)",
            worst.harm().clause());
  }

  public List<Setting> settings() {
    return advice.map(Advice::settings).orElse(List.of());
  }

  public Weakness notTried(String reason) {
    return with(false, "Not tried: " + reason + ".");
  }

  /** Confirmed only if each of its findings was seen to be gone. */
  public Weakness after(List<FailureResult> results) {
    List<Finding> left =
        findings.stream()
            .filter(finding ->
                results.stream()
                    .noneMatch(result ->
                        result.failure() == finding.failure() && result.rulesOut(finding.harm())))
            .toList();
    if (left.isEmpty()) {
      return with(true, "Confirmed on a copy.");
    }
    List<Finding> seen = left.stream().filter(Finding.in(results)::contains).toList();
    return with(
        false,
        seen.isEmpty()
            ? "Not confirmed: the run of `%s` does not show it."
                .formatted(left.getFirst().failure().word())
            : "Not confirmed. " + describe(seen) + " even so.");
  }

  private Weakness with(boolean isConfirmed, String text) {
    return new Weakness(rule, sentence, findings, advice, diff, command, isConfirmed, text);
  }
}
