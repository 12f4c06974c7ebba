package dev.ordeal.certify;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The checks of certified promises, made from their terms. */
public final class ObjectiveChecks {
  /** Has whatever any promise needs; only its promises are used. */
  private static final String SCENARIO =
      """
      scenario: the promises of a certificate
      environment: { based-on: three-nodes, security: on, proxy: { proxy-protocol: on } }
      workload: { writes: 100/s, reads: 100/s, registers: 50/s, long-sessions: 10,
        idle-clients: 1, application: { rate: 1/s } }
      steps:
        - kill: leader
      promises:
      """;

  private ObjectiveChecks() {}

  /** A scenario with these promises, in their order; empty if one of them is not valid. */
  static Optional<Scenario> read(List<PlannedPromise> promises) {
    String lines =
        promises.stream()
            .map(promise ->
                "  " + (promise.name() + ": " + promise.terms()).replaceAll("\\s+", " ") + "\n")
            .collect(Collectors.joining());
    return read(lines);
  }

  /** The same for the indented lines of the key {@code promises}. */
  static Optional<Scenario> read(String lines) {
    return ScenarioReader.read(
        "certificate", SCENARIO + lines, EnvironmentLibrary.shipped(), new Problems());
  }

  /**
   * A scenario with the promises of {@code plan}, to judge evidence by them.
   *
   * @param source the file with the plan, for the message
   * @throws UnreadableEvidence when one of them is not valid
   */
  public static Scenario of(CertificationPlan plan, Path source) {
    return read(plan.promises())
        .orElseThrow(
            () -> new UnreadableEvidence(source + ":1:1: the promises in this file are not valid"));
  }
}
