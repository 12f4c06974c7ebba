package dev.ordeal.certify;

import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.checks.Check;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.language.DefaultPromises;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds the checks that judge the promises of a certification, from their stored terms. */
public final class ObjectiveChecks {
  private static final String FILE = "certificate";

  /** Carries the checks, which replace its promise. It is never run. */
  private static final String SCENARIO =
      """
      scenario: the promises of a certificate
      environment: three-nodes
      workload: { writes: 100/s }
      steps:
        - kill: leader
      promises:
        leaders-at-once: { at-most: 1 }
      """;

  private ObjectiveChecks() {}

  /** The checks of {@code promises}, in their order; empty if one of them is not valid. */
  static Optional<List<Check>> read(CertificationPlan plan, List<PlannedPromise> promises) {
    String lines =
        promises.stream()
            .map(promise -> (promise.name() + ": " + promise.terms()).replaceAll("[\\r\\n]", " "))
            .collect(Collectors.joining("\n"));
    var problems = new Problems();
    return LocatedYaml.read(FILE, lines, problems)
        .flatMap(node ->
            ScenarioReader.readPromises(
                node, TestedFiles.readsIncludePrimary(plan.files()), problems))
        .filter(_ -> problems.size() == 0);
  }

  /**
   * A scenario with the promises that {@code plan} has for {@code scenario}, to judge evidence by
   * them.
   *
   * @param source the file with the plan, for the message
   * @throws UnreadableEvidence when one of them is not valid
   */
  public static Scenario of(CertificationPlan plan, String scenario, Path source) {
    List<Check> checks =
        read(plan, plan.promisesOf(scenario))
            .orElseThrow(() ->
                new UnreadableEvidence(source + ":1:1: the promises in this file are not valid"));
    return ScenarioReader.read(FILE, SCENARIO, EnvironmentLibrary.shipped(), new Problems())
        .orElseThrow()
        .withPromises(
            checks,
            plan.promisesOf(scenario).stream()
                .filter(promise -> promise.scenario().isPresent())
                .map(PlannedPromise::name)
                .filter(name ->
                    TestedSetup.ofScenario(plan.files(), scenario, "promises." + name).isEmpty())
                .filter(DefaultPromises.NAMES::contains)
                .toList());
  }
}
