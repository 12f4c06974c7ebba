package dev.ordeal.junit;

import dev.ordeal.allure.AllureWriter;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.trials.Trial;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Writes an Allure result for each scenario that is run as a JUnit test. */
public final class AllureReports {
  private AllureReports() {}

  /** For {@link ScenarioTests}: every result is written into {@code results}. */
  public static Consumer<Trial.Result> into(Path results) {
    return result ->
        AllureWriter.write(
            result.folder(),
            result.evidence(),
            result.promises(),
            result.judgement().verdicts(),
            result.judgement().expected(),
            RepeatCommand.ofRun(
                result.evidence().run(), Path.of(result.evidence().run().scenarioFile())),
            results,
            result.safety());
  }
}
