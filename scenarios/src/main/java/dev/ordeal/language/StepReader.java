package dev.ordeal.language;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Shape;
import java.util.List;
import java.util.Optional;

/**
 * Reads single steps for an interactive session, in the syntax of scenario files. Only faults,
 * healing and operations without delay are allowed; waiting, expecting and switching off sensors
 * need a scenario.
 */
public final class StepReader {
  private static final Shape<Step> STEP = new StepForm();

  private final EnvironmentPlan plan;
  private final EarlierFaults before = new EarlierFaults();

  /**
   * @param plan the environment that the steps are for
   */
  public StepReader(EnvironmentPlan plan) {
    this.plan = plan;
  }

  /**
   * The step in {@code text}; empty if it has any problem. Later steps may refer to its targets.
   *
   * @param file the name of the text in problems
   */
  public Optional<Step> read(String file, String text, Problems problems) {
    int found = problems.size();
    Optional<LocatedNode> root = LocatedYaml.read(file, text, problems);
    if (root.isPresent() && isForScenarios(root.get())) {
      problems.add(
          root.get().position(),
          "steps that wait, expect, blind a sensor or prepare a restore can be used only in a"
              + " scenario file",
          "use a fault, an operation, start, resume or heal");
      return Optional.empty();
    }
    Optional<Step> step = root.flatMap(node -> STEP.read(node, problems));
    if (step.isEmpty()) {
      return Optional.empty();
    }
    var written = new WrittenStep(root.get());
    if (!step.get().after().equals(Step.Pause.NONE)) {
      problems.add(written.key("after"), "`after` is only supported in scenarios", "remove it");
    }
    var needs = new StepRules(Optional.of(plan), before, problems).check(step.get(), written);
    Applicability.decide(step.get().position(), needs, plan, plan.kind().capabilities(), List.of())
        .permits(problems);
    if (problems.size() > found) {
      return Optional.empty();
    }
    before.add(written, step);
    return step;
  }

  /** Checked first: fixing other problems of such a step would not make it valid. */
  private static boolean isForScenarios(LocatedNode node) {
    return STEP.read(node, new Problems())
        .filter(step ->
            switch (step.action()) {
              case StepAction.Wait _,
                  StepAction.Expect _,
                  StepAction.TakeBackup _,
                  StepAction.RestorePoint _,
                  StepAction.DisableSensor _ ->
                  true;
              default -> false;
            })
        .isPresent();
  }
}
