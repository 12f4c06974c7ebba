package dev.ordeal.cli.results;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.trials.OrdealVersion;
import dev.ordeal.trials.SafetyJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One run and its verdicts as JSON, as {@code run --json} and {@code judge --json} print them.
 * {@code schema run} prints its schema. Fields may be added, but are never renamed or removed.
 */
public final class VerdictJson {
  private static final int SCHEMA = 1;
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private VerdictJson() {}

  public static String of(RunResult result, Judgement judgement, RunDescription run) {
    return of(result, judgement, run, Optional.empty());
  }

  /**
   * @param judgedBy the scenario with the promises, if it is not the one that the run was run with
   */
  public static String of(
      RunResult result,
      Judgement judgement,
      RunDescription run,
      Optional<ReplacementScenario> judgedBy) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put(StoredJson.VERSION, SCHEMA);
    all.put("ordeal", OrdealVersion.text());
    all.put("outcome", judgement.outcome());
    all.put("verdict", judgement.outcome().text());
    all.put("as_expected", judgement.surprises().isEmpty());
    all.put("scenario", result.scenario());
    all.put("title", result.title());
    all.put("environment", result.environment());
    all.put("agent", run.agent());
    all.put("agent_timing", run.agentTiming());
    result.store().ifPresent(store -> all.put("store", store));
    all.put("world", result.world());
    all.put("seed", result.seed());
    all.put("started_at", run.startedAt());
    all.put("duration_seconds", result.duration().toNanos() / 1e9);
    all.put("folder", result.folder().toString());
    all.put("repeat", result.repeat());
    all.put("safety", SafetyJson.of(result.safety()));
    all.put("not_tested", result.safety().notTested());
    all.put("overloaded", result.safety().overload().isPresent());
    all.put(
        "verdicts",
        judgement.verdicts().stream().map(verdict -> json(verdict, judgement)).toList());
    judgedBy.ifPresent(scenario -> all.put("judged_by_other_scenario", json(scenario)));
    return JSON.writeValueAsString(all);
  }

  private static ObjectNode json(Verdict verdict, Judgement judgement) {
    ObjectNode values = JSON.valueToTree(verdict);
    values.put("verdict", verdict.outcome().text());
    List<Outcome> expected = judgement.expected().of(verdict.promise());
    values.set("expected", JSON.valueToTree(expected.stream().map(Outcome::text).toList()));
    return values;
  }

  private static Map<String, Object> json(ReplacementScenario scenario) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("file", scenario.file().toString());
    values.put("sha256", scenario.sha256());
    values.put("played_sha256", scenario.original());
    return values;
  }
}
