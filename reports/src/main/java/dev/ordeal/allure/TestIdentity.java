package dev.ordeal.allure;

import dev.ordeal.checks.Figure;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import io.qameta.allure.model.Label;
import io.qameta.allure.model.TestResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * The identity of a run in an Allure report. It shows only the latest of all results with one
 * identity, and the others as its retries, so no two runs may share one.
 *
 * @param name the same for the same run in a later build, which continues its history
 * @param run tells this run from others of the same name
 */
record TestIdentity(String name, String run) {
  private static final String RUN_LABEL = "ordeal-run";

  /**
   * Runs that repeat another one in {@code results} are numbered; the same run keeps its number.
   */
  static TestIdentity of(RunDescription description, RunFolder folder, Path results) {
    String first =
        String.join(
                "/",
                description.world(),
                setting(description),
                description.environment(),
                description.scenarioFile())
            + " seed "
            + description.seed();
    String run = id(folder.path().toAbsolutePath().normalize() + " " + description.startedAt());
    var identity = new TestIdentity(first, run);
    for (int number = 2; identity.isTakenIn(results); number++) {
      identity = new TestIdentity(first + ", run " + number, run);
    }
    return identity;
  }

  /** What options may change: {@code patroni (loop_wait 1 s, ttl 20 s), consul}. */
  static String setting(RunDescription run) {
    String times =
        run.agentTiming().entrySet().stream()
            .map(time -> time.getKey() + " " + new Figure("", time.getValue(), "s").text())
            .collect(Collectors.joining(", "));
    return run.agent()
        + (times.isEmpty() ? "" : " (" + times + ")")
        + run.store().map(store -> ", " + store).orElse("");
  }

  String uuid() {
    return id(name);
  }

  void applyTo(TestResult result) {
    result
        .setUuid(uuid())
        .setFullName(name)
        .setTestCaseId(id("case " + name))
        .setHistoryId(id("history of " + name));
    result.getLabels().add(new Label().setName(RUN_LABEL).setValue(run));
  }

  private boolean isTakenIn(Path results) {
    Path file = results.resolve(uuid() + "-result.json");
    return Files.exists(file)
        && JsonMapper.shared()
            .readTree(file)
            .path("labels")
            .valueStream()
            .noneMatch(label -> label.path("value").asString("").equals(run));
  }

  private static String id(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
