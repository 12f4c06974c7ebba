package dev.ordeal.assess.input;

import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentKind;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The cluster that is assessed: its environment file and the user's configuration files.
 *
 * @param environment the user's environment file, or one that was written for their files
 * @param files those that advice can change
 * @param assumptions what the files did not tell
 * @param notes what was imported, replaced and left out
 * @param onCopy those assumptions and notes that matter only if a copy runs
 * @param facts what the options state, or else the files show
 */
public record Subject(
    Path environment,
    EnvironmentPlan plan,
    List<UserFile> files,
    List<String> assumptions,
    List<String> notes,
    Set<String> onCopy,
    ClusterFacts facts,
    List<UnappliedSetting> unapplied) {
  public static final String FILE = "environment.yaml";

  /** Of the files of Patroni and HAProxy. Writes their environment into {@code folder}. */
  public static Optional<Subject> ofConfiguration(
      List<UserFile> files, ClusterFacts stated, Path folder, Problems problems)
      throws IOException {
    ClusterFacts facts = SettledFacts.ofFiles(files, stated, problems);
    NodeFiles.dynamicSource(files)
        .flatMap(UserFile::patroni)
        .ifPresent(each -> each.checkFailsOver(problems));
    if (!problems.isEmpty()) {
      return Optional.empty();
    }
    var derived = new DerivedEnvironment(files, facts, folder);
    Path file = AtomicFile.save(folder.resolve(FILE), yaml(derived.keys));
    return Drafts.read(file, problems)
        .map(plan ->
            new Subject(
                file,
                plan,
                files,
                derived.assumptions,
                problems.notes(),
                Stream.concat(derived.onCopy.stream(), problems.notesOnCopy().stream())
                    .collect(Collectors.toSet()),
                facts,
                UnappliedSettings.of(files, plan, facts)));
  }

  /** Of an environment file, with the files that it names. */
  public static Optional<Subject> ofEnvironment(
      UserFile file, ClusterFacts stated, Problems problems) {
    return Drafts.read(file.path(), problems)
        .map(plan -> {
          Stream<Path> named =
              plan.kind()
                  .projectFiles()
                  .map(project -> project.all().stream())
                  .orElseGet(() ->
                      Stream.of("agent.", "proxy.")
                          .map(group -> file.json(group + ImportedFiles.KEY))
                          .filter(JsonNode::isString)
                          .map(name -> file.path().resolveSibling(name.asString())));
          List<UserFile> files =
              new ArrayList<>(plan.offers(Capability.MANAGED_SETTINGS) ? List.of(file) : List.of());
          named
              .flatMap(path -> UserFile.read(path, new Problems()).stream())
              .filter(each -> each.kind() != Kind.ENVIRONMENT)
              .forEach(files::add);
          JsonNode others = file.json("proxy." + ImportedFiles.NODE_FILES);
          (others.isArray() ? others.valueStream() : Stream.of(others))
              .filter(JsonNode::isString)
              .flatMap(name ->
                  UserFile.read(file.path().resolveSibling(name.asString()), new Problems())
                      .stream())
              .filter(each -> !files.contains(each))
              .toList()
              .forEach(files::add);
          if (file.at("agent.configuration").orElse(null) instanceof LocatedNode.Mapping own) {
            new PatroniFile(own, false).checkFailsOver(problems);
          }
          ClusterFacts facts = SettledFacts.ofEnvironment(file, plan, files, stated, problems);
          return new Subject(
              file.path(),
              plan,
              files,
              List.of(),
              problems.notes(),
              problems.notesOnCopy(),
              facts,
              UnappliedSettings.of(files, plan, facts));
        })
        .filter(_ -> problems.isEmpty());
  }

  static String yaml(JsonNode keys) {
    return new Dump(
            DumpSettings.builder()
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setSplitLines(false)
                .build())
        .dumpToString(JsonMapper.shared().convertValue(keys, Map.class));
  }

  /** Its {@link #ownName}, or else the name of the folder with its files. */
  public String name() {
    return ownName()
        .orElseGet(() -> {
          Path file = plan.kind().mainProjectFile().orElseGet(() -> files.getFirst().path());
          return String.valueOf(file.toAbsolutePath().normalize().resolveSibling("").getFileName());
        });
  }

  /** Patroni's {@code scope}, or else the name of an environment that the user has written. */
  public Optional<String> ownName() {
    boolean isAdopted = plan.kind().mainProjectFile().isPresent() && environment.endsWith(FILE);
    return files.stream()
        .filter(file -> file.kind() == Kind.PATRONI || file.kind() == Kind.MANIFEST)
        .map(
            file -> file.json(file.kind() == Kind.PATRONI ? "scope" : "metadata.name").asString(""))
        .filter(scope -> !scope.isBlank())
        .findFirst()
        .or(plan.kind()::clusterName)
        .or(() -> Optional.of(plan.name()).filter(_ -> !isDerived() && !isAdopted));
  }

  /** The settings on which a failure depends, and which the copy lacks. */
  public List<String> unappliedIn(StandardFailure failure) {
    return unapplied.stream()
        .filter(each -> each.failures().contains(failure))
        .map(UnappliedSetting::setting)
        .toList();
  }

  /** Whether it is known only from the manifest of a CloudNativePG cluster. */
  public boolean isManifest() {
    return !UserFile.ofKind(files, Kind.MANIFEST).isEmpty();
  }

  /** Whether its environment was derived from the files of Patroni and HAProxy. */
  public boolean isDerived() {
    return !assumptions.isEmpty();
  }

  /** Changes with any file that the results depend on. */
  public String fingerprint() throws IOException {
    var all = new StringBuilder();
    files.forEach(file -> all.append(file.text()));
    for (Path file :
        plan.kind().projectFiles().map(EnvironmentKind.ProjectFiles::all).orElseGet(TreeSet::new)) {
      all.append(Sha256.of(file));
    }
    return Sha256.of(
        all.append(Sha256.of(environment)).toString().getBytes(StandardCharsets.UTF_8));
  }

  /** The lowest limit of HAProxy's sessions that the files set. */
  public Optional<Integer> connectionLimit() {
    return UserFile.ofKind(files, Kind.HAPROXY).stream()
        .flatMap(UserFile::connectionLimits)
        .flatMap(word -> word.number().stream())
        .min(Integer::compare);
  }
}
