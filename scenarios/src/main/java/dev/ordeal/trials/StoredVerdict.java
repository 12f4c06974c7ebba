package dev.ordeal.trials;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.safety.RunSafety;
import java.nio.file.Path;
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
 * @param safety what happened, whether or not a promise forbids it
 */
public record StoredVerdict(
    int schema,
    String ordeal,
    String scenarioSha256,
    Outcome outcome,
    boolean asExpected,
    List<SafetyJson> safety,
    @JsonProperty("not_tested") List<String> notTested,
    boolean overloaded,
    List<Verdict> verdicts) {
  private static final int SCHEMA = 1;
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .build();

  public StoredVerdict {
    safety = List.copyOf(safety);
    notTested = List.copyOf(notTested);
    verdicts = List.copyOf(verdicts);
  }

  /** Writes the verdict into the folder of a finished run, with its checksum. */
  public static void write(RunFolder folder, Judgement judgement, Evidence evidence) {
    folder.add(RunFolder.VERDICT, of(judgement, evidence).json());
  }

  static StoredVerdict of(Judgement judgement, Evidence evidence) {
    RunSafety safety = RunSafety.of(evidence, judgement.verdicts());
    return new StoredVerdict(
        SCHEMA,
        OrdealVersion.text(),
        evidence.run().scenarioSha256(),
        judgement.outcome(),
        judgement.surprises().isEmpty(),
        SafetyJson.of(safety),
        safety.notTested(),
        safety.overload().isPresent(),
        judgement.verdicts());
  }

  /** The verdicts in such a file, which may lack the safety facts. */
  public static List<Verdict> verdictsIn(Path file) {
    return StoredJson.read(file, StoredJson.PARTIAL, Verdicts.class, SCHEMA).verdicts();
  }

  private record Verdicts(List<Verdict> verdicts) {
    Verdicts {
      verdicts = List.copyOf(verdicts);
    }
  }

  String json() {
    return JSON.writeValueAsString(this) + "\n";
  }
}
