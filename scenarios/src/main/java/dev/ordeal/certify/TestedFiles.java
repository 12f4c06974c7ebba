package dev.ordeal.certify;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.environment.plan.EnvironmentKind;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.KeptPasswords;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioFiles;
import dev.ordeal.language.ScenarioSecrets;
import dev.ordeal.promises.Capability;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The files that decide what is tested, with their texts. */
final class TestedFiles {
  /** The objective of a certification without a file of its own, in its folder. */
  static final String OBJECTIVE = "objective.yaml";

  /** In the configuration of a scenario; absent if only replicas are meant to serve reads. */
  private static final String READS_INCLUDE_PRIMARY = "readsIncludePrimary";

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .enable(SerializationFeature.INDENT_OUTPUT)
          // Certificates are published.
          .addMixIn(EnvironmentPlan.class, PublishedPlan.class)
          .addMixIn(ProxyPlan.class, PublishedProxy.class)
          .addMixIn(StorePlan.class, PublishedStore.class)
          .addMixIn(Located.class, PublishedValue.class)
          .build();

  /**
   * The Compose settings are omitted because they contain passwords and local paths; the
   * environment file, which is among the files too, names it. Images are recorded by their digests.
   */
  private interface PublishedPlan {
    @JsonIgnore
    EnvironmentKind kind();

    @JsonIgnore
    Images images();
  }

  /** A user's file is recorded by its hash and its settings, beside the environment file. */
  private interface PublishedProxy {
    @JsonIgnore
    Optional<ImportedProxy> imported();
  }

  /** The released fields; {@link #json} adds the timers of other kinds than the default one. */
  @JsonPropertyOrder({"members", "heartbeatInterval", "electionTimeout", "preVote", "kind"})
  private interface PublishedStore {
    @JsonIgnore
    StoreTimers timers();

    @JsonProperty
    Duration heartbeatInterval();

    @JsonProperty
    Duration electionTimeout();

    @JsonProperty
    boolean preVote();

    @JsonProperty
    StoreKind kind();
  }

  /** A position has a local path, which may differ between the shards of a certification. */
  private interface PublishedValue {
    @JsonIgnore
    Position position();
  }

  private TestedFiles() {}

  /** All files, with their paths from the working directory. */
  static List<TestedFile> of(Objective objective, List<TrialSet> sets) {
    List<TestedFile> files = new ArrayList<>();
    files.add(
        TestedFile.of(
            FileKind.OBJECTIVES,
            objective.file().map(TestedFiles::path).orElse(OBJECTIVE),
            objective.text()));
    for (TrialSet set : sets) {
      files.add(
          TestedFile.of(
              FileKind.SCENARIO,
              path(set.file()),
              ScenarioSecrets.removedFrom(set.scenario().text())));
      Stream.of(environment(set), settings(set))
          .flatMap(Optional::stream)
          .map(file ->
              set.scenario().plan().kind().allowedFaults().isPresent()
                  ? withoutCommands(file)
                  : file)
          .filter(file -> !files.contains(file))
          .forEach(files::add);
      var configuration =
          TestedFile.of(
              FileKind.CONFIGURATION,
              set.name() + TestedSetup.CONFIGURATION,
              json(set.scenario().plan()));
      files.add(configuration);
      set.scenario()
          .plan()
          .kind()
          .projectFiles()
          .map(project -> ProjectHashes.of(project.all(), project.main(), path(project.main())))
          .filter(hashes -> !files.contains(hashes))
          .ifPresent(files::add);
      if (set.scenario().alerts().orElse(null) instanceof AlertSource.Started prometheus) {
        prometheus.files().stream()
            .map(AlertSource.Started::path)
            .flatMap(file ->
                TextFile.read(file, new Problems())
                    .map(text -> TestedFile.of(FileKind.CONFIGURATION, path(file), text))
                    .stream())
            .filter(rules -> !files.contains(rules))
            .forEach(files::add);
      }
    }
    sets.getFirst()
        .delays()
        .flatMap(delays -> delays.file())
        .ifPresent(file ->
            TextFile.read(file, new Problems())
                .ifPresent(
                    text -> files.add(TestedFile.of(FileKind.CONFIGURATION, path(file), text))));
    return files;
  }

  /** The commands of a drill may contain passwords. */
  private static TestedFile withoutCommands(TestedFile environment) {
    return TestedFile.of(
        environment.kind(), environment.path(), KeptPasswords.removedFrom(environment.text()));
  }

  /**
   * The plan as a certificate has it. {@code existing} and {@code proxy}, the first proxy, are
   * released fields.
   */
  static String json(EnvironmentPlan plan) {
    ObjectNode json = JSON.valueToTree(plan);
    json.putPOJO("existing", plan.offers(Capability.RUNNING_CLUSTER) ? plan.kind() : null);
    plan.route().proxies().stream().findFirst().ifPresent(proxy -> json.putPOJO("proxy", proxy));
    if (plan.store().kind() != StoreKind.DEFAULT) {
      json.withObjectProperty("store").putPOJO("timers", plan.store().timers());
    }
    if (plan.readsIncludePrimary()) {
      json.put(READS_INCLUDE_PRIMARY, true);
    }
    return JSON.writeValueAsString(json) + "\n";
  }

  /**
   * Whether the route in these files is meant to send reads to the primary too. Earlier releases
   * recorded it only as a setting of the route.
   */
  static boolean readsIncludePrimary(List<TestedFile> files) {
    return TestedSetup.environments(files).stream()
        .anyMatch(plan ->
            plan.has(READS_INCLUDE_PRIMARY)
                || plan.path("route").path(READS_INCLUDE_PRIMARY).asBoolean(false));
  }

  /** The environment file of a set. */
  static Optional<TestedFile> environment(TrialSet set) {
    Scenario scenario = set.scenario();
    String name = scenario.basedOn();
    var library = EnvironmentLibrary.besideFile(set.file());
    String path =
        library.file(name).map(TestedFiles::path).orElse(scenario.plan().name() + ".yaml");
    return library.source(name).map(text -> TestedFile.of(FileKind.ENVIRONMENT, path, text));
  }

  /** What the environment takes over from configuration files, which may hold passwords. */
  private static Optional<TestedFile> settings(TrialSet set) {
    var library = EnvironmentLibrary.besideFile(set.file());
    String name = set.scenario().basedOn();
    return library
        .sourceWithSettings(name, set.scenario().plan())
        .filter(text -> !library.source(name).equals(Optional.of(text)))
        .map(text ->
            TestedFile.of(
                FileKind.CONFIGURATION,
                set.scenario().plan().name() + TakenOverFiles.SUFFIX,
                text));
  }

  private static String path(Path file) {
    Path here = Path.of("").toAbsolutePath();
    return slashes(here.relativize(file.toAbsolutePath().normalize()));
  }

  /**
   * The same files with their paths from {@code folder}. A file that is part of Ordeal, or no
   * longer there, has its name alone.
   */
  static List<TestedFile> from(Path folder, List<TestedFile> files) {
    return files.stream()
        .map(file -> {
          Path now = Path.of(file.path()).toAbsolutePath().normalize();
          boolean isThere =
              Files.isRegularFile(
                  ProjectHashes.areIn(file)
                      ? Path.of(ProjectHashes.composeFile(now.toString()))
                      : now);
          String path =
              isThere && !isPartOfOrdeal(now)
                  ? slashes(folder.toAbsolutePath().normalize().relativize(now))
                  : String.valueOf(now.getFileName());
          return new TestedFile(file.kind(), path, file.sha256(), file.text());
        })
        .toList();
  }

  /**
   * Whether {@code now} is a scenario or environment shipped with Ordeal that differs from {@code
   * before} only in comments, descriptions and expected outcomes. No trial depends on those, and a
   * release may reword them.
   */
  static boolean isReworded(TestedFile now, TestedFile before) {
    Path file = Path.of(now.path()).toAbsolutePath().normalize();
    boolean isShipped =
        now.kind() == FileKind.ENVIRONMENT
            ? EnvironmentLibrary.shipped()
                .source(EnvironmentReader.nameOf(file))
                .equals(Optional.of(now.text()))
            : isPartOfOrdeal(file);
    try {
      return isShipped && withoutDescriptions(now).equals(withoutDescriptions(before));
    } catch (YamlEngineException damaged) {
      return false;
    }
  }

  private static Map<?, ?> withoutDescriptions(TestedFile file) {
    Object root = new Load(LoadSettings.builder().build()).loadFromString(file.text());
    Map<?, ?> keys = root instanceof Map<?, ?> mapping ? mapping : new HashMap<>();
    keys.keySet().removeAll(List.of("scenario", "about", "expected"));
    return keys;
  }

  private static boolean isPartOfOrdeal(Path file) {
    return foldersOfOrdeal().anyMatch(file::startsWith);
  }

  private static Stream<Path> foldersOfOrdeal() {
    Path home = Path.of(System.getProperty("ordeal.home", "/nowhere")).toAbsolutePath();
    return Stream.of(
            "scenarios/library", "scenarios/found", "scenarios/endurance", "topology/environments")
        .map(home::resolve);
  }

  /**
   * Whether a file of a certificate is not the user's: it ships with Ordeal, or was made from
   * options.
   */
  static boolean isFromOrdeal(TestedFile file) {
    return switch (file.kind()) {
      case OBJECTIVES -> file.path().equals(OBJECTIVE);
      case ENVIRONMENT ->
          EnvironmentLibrary.shippedNames().stream()
              .anyMatch(name -> file.path().equals(name + ".yaml"));
      case SCENARIO ->
          foldersOfOrdeal()
              .filter(Files::isDirectory)
              .flatMap(folder -> ScenarioFiles.in(folder).stream())
              .anyMatch(shipped -> String.valueOf(shipped.getFileName()).equals(file.path()));
      case CONFIGURATION -> false;
    };
  }

  private static String slashes(Path path) {
    return path.toString().replace('\\', '/');
  }
}
