package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.Plan;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Describes the tested environment and scenarios for the readers of a certificate. It is read from
 * the signed texts of the tested files, which certificates of every version have.
 */
public final class TestedSetup {
  private static final String NOT_RECORDED = "not recorded";

  /** The end of the name of the file with the effective environment of a scenario. */
  public static final String CONFIGURATION = "-configuration.json";

  /** The end of the name of the file with the hashes of a Compose project. */
  public static final String PROJECT_HASHES = ".sha256";

  private final Certification certification;
  private final Tested tested;

  public TestedSetup(Certification certification) {
    this.certification = certification;
    this.tested = certification.tested();
  }

  private Stream<TestedFile> scenarios() {
    return scenarios(tested.files());
  }

  private static Stream<TestedFile> scenarios(List<TestedFile> files) {
    return files.stream().filter(file -> file.kind() == FileKind.SCENARIO);
  }

  private static String name(TestedFile scenario) {
    return scenario.path().replaceFirst(".*/", "").replaceFirst("\\.ya?ml$", "");
  }

  private static Optional<LocatedNode> at(TestedFile file, String path) {
    return LocatedYaml.read(file.path(), file.text(), new Problems())
        .flatMap(root -> root.at(path));
  }

  /** {@code node} on one line, in YAML's flow style. */
  private static String flow(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar -> scalar.text().strip();
      case LocatedNode.Sequence list ->
          list.items().stream().map(TestedSetup::flow).collect(Collectors.joining(", ", "[", "]"));
      case LocatedNode.Mapping mapping ->
          mapping.entries().isEmpty() ? "{}" : "{ " + entries(mapping) + " }";
    };
  }

  private static String entries(LocatedNode.Mapping mapping) {
    return mapping.entries().stream()
        .map(entry -> entry.key().text() + ": " + flow(entry.value()))
        .collect(Collectors.joining(", "));
  }

  /** The titles of the scenarios, which describe the faults better than the names of the files. */
  String faults() {
    return scenarios()
        .map(file -> at(file, "scenario").map(TestedSetup::flow).orElse(file.path()))
        .collect(Collectors.joining("; "));
  }

  /** {@code writes: 100/s, reads: 50/s}, for each scenario if they differ. */
  public String load() {
    return byScenario(scenario ->
        at(scenario, "workload")
            .map(load -> load instanceof LocatedNode.Mapping rates ? entries(rates) : flow(load))
            .orElse(NOT_RECORDED));
  }

  /** The promises of the scenarios that were not judged, because the objective has others. */
  public String replacedPromises() {
    return byScenario(scenario -> {
      if (!(at(scenario, "promises").orElse(null) instanceof LocatedNode.Mapping own)) {
        return NOT_RECORDED;
      }
      List<String> certified =
          certification.promises().stream()
              .map(promise -> promise.name() + " " + promise.terms())
              .toList();
      List<String> replaced =
          own.entries().stream()
              .map(promise -> promise.key().text() + " " + flow(promise.value()))
              .filter(promise -> !certified.contains(promise))
              .toList();
      return replaced.isEmpty() ? "none" : String.join(", ", replaced);
    });
  }

  /** The value at {@code path} in the file of a scenario, on one line. */
  public Optional<String> ofScenario(String scenario, String path) {
    return ofScenario(tested.files(), scenario, path);
  }

  /** The same for a scenario among {@code files}. */
  public static Optional<String> ofScenario(List<TestedFile> files, String scenario, String path) {
    return scenarios(files)
        .filter(file -> name(file).equals(scenario))
        .findFirst()
        .flatMap(file -> at(file, path))
        .map(TestedSetup::flow);
  }

  /** Whether commits waited for a standby. */
  public boolean isSynchronous() {
    return environments().stream()
        .anyMatch(
            plan -> !plan.at("/replication/mode").asString("ASYNCHRONOUS").equals("ASYNCHRONOUS"));
  }

  private String byScenario(Function<TestedFile, String> text) {
    List<String> texts = scenarios().map(text).distinct().toList();
    return texts.size() <= 1
        ? texts.stream().findFirst().orElse(NOT_RECORDED)
        : scenarios()
            .map(file -> "in " + name(file) + ": " + text.apply(file))
            .collect(Collectors.joining("; "));
  }

  private List<JsonNode> environments() {
    return environments(tested.files());
  }

  /** The effective environment of each scenario among {@code files}. */
  public static List<JsonNode> environments(List<TestedFile> files) {
    List<JsonNode> environments = new ArrayList<>();
    for (TestedFile file : files) {
      if (file.kind() == FileKind.CONFIGURATION && file.path().endsWith(CONFIGURATION)) {
        try {
          environments.add(StoredJson.LINES.readTree(file.text()));
        } catch (JacksonException notJson) {
          // A file of the user's with a similar name.
        }
      }
    }
    return environments;
  }

  /** {@code three-nodes: 3 nodes, asynchronous replication, 3 store members}. */
  public String environment() {
    return environments().stream()
        .filter(plan -> plan.has("nodes"))
        .findFirst()
        .map(this::environment)
        .orElse(NOT_RECORDED);
  }

  private String environment(JsonNode plan) {
    String name = plan.path("name").asString("");
    if (plan.hasNonNull("existing")) {
      return name + ": an existing cluster, whose settings Ordeal did not check";
    }
    return "%s: %s nodes, %s, %s %s members%s"
        .formatted(
            name,
            plan.path("nodes").size(),
            replication(plan.path("replication")),
            plan.at("/store/members").size(),
            stores().stream().map(kind -> kind.orElse("store")).collect(Collectors.joining(" or ")),
            isCopy() ? " (a copy of a Compose project, as its environment file describes it)" : "");
  }

  /**
   * The kinds of store that were tested, in lower case; empty for the default kind, which is the
   * only one without timers of its own in the record.
   */
  public List<Optional<String>> stores() {
    return environments().stream()
        .filter(plan -> plan.has("nodes"))
        .map(plan ->
            Optional.of(plan.path("store"))
                .filter(store -> store.has("timers"))
                .map(store -> store.path("kind").asString("").toLowerCase(Locale.ROOT)))
        .distinct()
        .toList();
  }

  /** Whether synchronous replication was quorum-based. */
  public boolean hasQuorum() {
    return environments().stream()
        .anyMatch(plan -> plan.at("/replication/mode").asString("").equals("QUORUM"));
  }

  /** A copy runs with the project's own configuration, whatever the environment file says. */
  private boolean isCopy() {
    return tested.files().stream()
        .anyMatch(
            file -> file.kind() == FileKind.CONFIGURATION && file.path().endsWith(PROJECT_HASHES));
  }

  private static String replication(JsonNode replication) {
    String mode = replication.path("mode").asString("unknown").toLowerCase(Locale.ROOT);
    int standbys = replication.path("synchronousStandbys").asInt(0);
    return (mode.equals("strict") ? "strict synchronous" : mode)
        + " replication"
        + (standbys == 0
            ? ""
            : " to %s %s".formatted(standbys, standbys == 1 ? "standby" : "standbys"));
  }

  private boolean isReference() {
    return tested.agent().startsWith("reference");
  }

  /** Whether single nodes ran another agent, from the start or after a step. */
  private boolean hasOtherAgent() {
    String other = isReference() ? "\"PATRONI\"" : "\"REFERENCE\"";
    return environments().stream().anyMatch(plan -> plan.path("agent").toString().contains(other));
  }

  /** The name of the agent for readers who do not know its short one. */
  public String agent() {
    if (tested.agent().equals("other")) {
      return "the project's own agent, which Ordeal does not know (other)";
    }
    String reference = "Ordeal's reference agent";
    return "%s (%s)%s"
        .formatted(
            isReference() ? reference : "Patroni",
            tested.agent(),
            hasOtherAgent()
                ? ", and on some nodes " + (isReference() ? "Patroni" : reference)
                : "");
  }

  public String world() {
    return tested.isSimulated()
        ? "a simulation, without real servers"
        : tested.world().equals("existing")
            ? "a cluster that already ran"
            : "containers, with real servers";
  }

  /** The versions of what ran. The reference agent's image contains Patroni, which did not. */
  String versions() {
    boolean ranPatroni = !isReference() || hasOtherAgent();
    return tested.versions().entrySet().stream()
        .filter(version -> !version.getKey().startsWith(Statement.IMAGE))
        .filter(version -> ranPatroni || !version.getKey().equals("patroni"))
        .map(version -> version.getKey() + " " + version.getValue())
        .collect(Collectors.joining("; "));
  }

  /**
   * The earlier certifications of the same objective that were recorded, or that the signer
   * declared.
   */
  public String attempts() {
    List<EarlierAttempt> recorded =
        certification.plan().flatMap(Plan::recordedAttempts).orElse(List.of());
    Optional<List<String>> declared = certification.plan().flatMap(Plan::earlierAttempts);
    if (!recorded.isEmpty()) {
      return "this is attempt %s with this key; before it: %s%s"
          .formatted(
              recorded.size() + 1,
              recorded.stream().map(EarlierAttempt::text).collect(Collectors.joining("; ")),
              declared
                  .filter(texts -> !texts.isEmpty())
                  .map(texts -> ". The signer declared: " + String.join("; ", texts))
                  .orElse(""));
    }
    String none =
        certification.plan().flatMap(Plan::recordedAttempts).isPresent()
            ? "the first with this key; "
            : "";
    return declared
        .map(earlier ->
            earlier.isEmpty()
                ? none + "the signer declared no earlier attempt"
                : "this is attempt %s; before it: %s"
                    .formatted(earlier.size() + 1, String.join("; ", earlier)))
        .orElse(NOT_RECORDED);
  }
}
