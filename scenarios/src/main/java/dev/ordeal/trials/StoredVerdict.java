package dev.ordeal.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import java.util.List;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code verdict.json} in a run folder: how the run was judged at its end. Its checksum is stored
 * with those of the scenario and the events that it was made from.
 *
 * @param ordeal the version that judged
 * @param scenarioSha256 the scenario with the promises
 * @param asExpected whether the scenario expects every one of these verdicts
 */
public record StoredVerdict(
    int schema,
    String ordeal,
    String scenarioSha256,
    Outcome outcome,
    boolean asExpected,
    List<Verdict> verdicts) {
  private static final int SCHEMA = 1;
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .build();

  public StoredVerdict {
    verdicts = List.copyOf(verdicts);
  }

  /** Writes the verdict into the folder of a finished run, with its checksum. */
  public static void write(RunFolder folder, Judgement judgement, RunDescription run) {
    folder.add(RunFolder.VERDICT, of(judgement, run).json());
  }

  static StoredVerdict of(Judgement judgement, RunDescription run) {
    return new StoredVerdict(
        SCHEMA,
        OrdealVersion.text(),
        run.scenarioSha256(),
        judgement.outcome(),
        judgement.surprises().isEmpty(),
        judgement.verdicts());
  }

  String json() {
    return JSON.writeValueAsString(this) + "\n";
  }
}
