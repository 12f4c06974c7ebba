package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.input.Setting;
import java.util.List;
import java.util.Optional;

/**
 * A weakness that an assessment reports: a cause with its harms, and the advice against it.
 *
 * @param rule {@value #UNEXPLAINED} if no rule knows the cause
 * @param findings the harms that the settings predict or runs have shown, the worst first
 * @param diff the change, without secrets
 * @param proof what the runs have shown about the advice, as a sentence
 * @param risk a harm that no failure shows
 * @param source the documentation on which the rule rests
 */
public record Weakness(
    String rule,
    String sentence,
    List<Finding> findings,
    Optional<Advice> advice,
    String diff,
    String command,
    boolean confirmed,
    String proof,
    Optional<Risk> risk,
    Optional<String> source) {
  public static final String UNEXPLAINED = "unexplained";

  /** Of harms that runs have shown, and whose cause no rule knows. */
  public static Weakness unexplained(List<Finding> findings) {
    return new Weakness(
        UNEXPLAINED,
        Finding.describe(findings) + "; Ordeal does not know the cause.",
        findings,
        Optional.empty(),
        "",
        "",
        false,
        "",
        Optional.empty(),
        Optional.empty());
  }

  public List<Setting> settings() {
    return advice.map(Advice::settings).orElse(List.of());
  }

  /** Whether a cluster with this weakness misses {@code objective}. */
  public boolean misses(RecoveryObjective objective) {
    return risk.filter(Risk::isMiss).isPresent()
        || findings.stream().anyMatch(finding -> finding.harm().misses(objective));
  }

  public Weakness notTested(String reason) {
    return withProof(false, "Not tested: " + reason + ".");
  }

  public Weakness withProof(boolean isConfirmed, String text) {
    return new Weakness(
        rule, sentence, findings, advice, diff, command, isConfirmed, text, risk, source);
  }
}
