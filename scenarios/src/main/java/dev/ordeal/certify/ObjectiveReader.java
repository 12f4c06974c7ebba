package dev.ordeal.certify;

import static dev.ordeal.certify.ObjectiveForm.CONFIDENCE;
import static dev.ordeal.certify.ObjectiveForm.ENVIRONMENT;
import static dev.ordeal.certify.ObjectiveForm.FILE;
import static dev.ordeal.certify.ObjectiveForm.MISSES;
import static dev.ordeal.certify.ObjectiveForm.OBJECTIVE;
import static dev.ordeal.certify.ObjectiveForm.PROMISES;
import static dev.ordeal.certify.ObjectiveForm.SCENARIOS;
import static dev.ordeal.certify.ObjectiveForm.VALID_FOR;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.FileKind;
import dev.ordeal.checks.Check;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.language.Applicability;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioFiles;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.KeptEnvironment;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.TextFile;
import dev.ordeal.yaml.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Reads objective files. Their environment and promises are put in place of those of each scenario,
 * except its {@link SafetyPromises}, so that all rules of the scenario language hold for them too.
 */
public final class ObjectiveReader {
  private static final String SCENARIO = "scenario";

  private final Path library;
  private final Optional<Located<String>> chosenEnvironment;

  /**
   * @param chosenEnvironment the name of the environment, or the absolute path of its file, that
   *     replaces those of the objective and its scenarios
   */
  public ObjectiveReader(Path library, Optional<Located<String>> chosenEnvironment) {
    this.library = library;
    this.chosenEnvironment = chosenEnvironment;
  }

  /** The JSON Schema of an objective file. */
  public static SequencedMap<String, Object> schema() {
    return FILE.schema();
  }

  /** Whether {@code file} is meant as an objective file. */
  public static boolean declaresOne(Path file) {
    var ignored = new Problems();
    return TextFile.read(file, ignored)
        .flatMap(text -> LocatedYaml.read(file.toString(), text, ignored))
        .filter(root ->
            root instanceof LocatedNode.Mapping mapping
                && (mapping.entry(OBJECTIVE.name()).isPresent()
                    || (mapping.entry(SCENARIOS.name()).isPresent()
                        && mapping.entry(SCENARIO).isEmpty())))
        .isPresent();
  }

  /** The objective in {@code file}; empty if it, or one of its scenarios, has any problem. */
  public Optional<Objective> read(Path file, Problems problems) {
    return TextFile.read(file, problems)
        .flatMap(text ->
            LocatedYaml.read(file.toString(), text, problems)
                .flatMap(root -> read(Optional.of(file), root, text, problems)));
  }

  /** The objective that options declare; empty if it, or its scenario, has any problem. */
  public Optional<Objective> read(ObjectiveOptions options, Problems problems) {
    int before = problems.size();
    LocatedNode root = options.root(problems);
    return problems.size() > before
        ? Optional.empty()
        : read(Optional.empty(), root, options.text(), problems);
  }

  /**
   * The objective that {@code root} declares; empty if it, or one of its scenarios, has any
   * problem.
   *
   * @param file the objective file; empty if there is none, and paths begin at the working
   *     directory
   */
  private Optional<Objective> read(
      Optional<Path> file, LocatedNode written, String text, Problems problems) {
    int before = problems.size();
    LocatedNode root =
        chosenEnvironment.map(chosen -> ScenarioReader.on(chosen, written)).orElse(written);
    if (root instanceof LocatedNode.Mapping mapping
        && mapping.entry(SCENARIO).isPresent()
        && mapping.entry(OBJECTIVE.name()).isEmpty()) {
      return problems.none(
          root.position(),
          "this is a scenario, not an objective",
          "use an objective file that lists it under `scenarios`");
    }
    Path folder =
        file.map(Path::toAbsolutePath)
            .flatMap(path -> Optional.ofNullable(path.getParent()))
            .orElse(Path.of(""));
    Optional<Values> values = FILE.readPartly(root, problems);
    List<Objective.ScenarioFile> scenarios =
        values.map(found -> scenarios(folder, found, problems)).orElse(List.of());
    scenarios.forEach(each -> requireSafetyJudged(each, problems));
    if (!scenarios.isEmpty()) {
      values
          .flatMap(found -> found.get(PROMISES))
          .ifPresent(
              promises -> requireJudged(promises, scenarios.getFirst().scenario(), problems));
    }
    if (problems.size() > before || values.isEmpty()) {
      return Optional.empty();
    }
    var objective =
        new Objective(
            file,
            text,
            values.get().need(OBJECTIVE),
            scenarios,
            promises(values.get().need(PROMISES), scenarios.getFirst().scenario()),
            values.get().get(CONFIDENCE, ObjectiveForm.USUAL_CONFIDENCE),
            values.get().get(MISSES, 0),
            values.get().get(VALID_FOR, ObjectiveForm.USUAL_VALIDITY));
    long trials = (long) objective.trials() * scenarios.size();
    return trials <= Certification.MAX_TRIALS
        ? Optional.of(objective)
        : problems.none(
            values.get().positionOf(PROMISES),
            "this objective needs %d trials".formatted(trials),
            "the limit is %d, so lower `in` or `confidence`, or list fewer scenarios"
                .formatted(Certification.MAX_TRIALS));
  }

  /**
   * The scenario in a kept run as its certification ran it, with the environment and the promises
   * of the objective; empty if it has any problem.
   *
   * @param file the copy of the scenario file in the run folder
   */
  public Optional<Scenario> readKept(CertificationPlan plan, Path file, Problems problems) {
    Path run = file.toAbsolutePath().normalize().resolveSibling("");
    return plan.files().stream()
        .filter(each -> each.kind() == FileKind.OBJECTIVES)
        .findFirst()
        .flatMap(objective -> LocatedYaml.read(objective.path(), objective.text(), problems))
        .map(root ->
            chosenEnvironment
                .filter(chosen -> !isKeptBase(chosen, root, run))
                .map(chosen -> ScenarioReader.on(chosen, root))
                .orElse(root))
        .flatMap(root -> FILE.readPartly(root, problems))
        .flatMap(objective -> scenario(run, file, objective, problems))
        .map(Objective.ScenarioFile::scenario);
  }

  /** Whether {@code chosen} is the run's copy of the environment that the objective changes. */
  private static boolean isKeptBase(Located<String> chosen, LocatedNode objective, Path run) {
    Path file = Path.of(chosen.value());
    return file.startsWith(run) && KeptEnvironment.isBaseOf(objective, file);
  }

  private List<Objective.ScenarioFile> scenarios(Path folder, Values values, Problems problems) {
    List<Objective.ScenarioFile> read = new ArrayList<>();
    for (Located<String> name : values.get(SCENARIOS, List.of())) {
      Optional<Path> file = file(folder, name, problems);
      if (file.isEmpty()) {
        continue;
      }
      Optional<Objective.ScenarioFile> scenario = scenario(folder, file.get(), values, problems);
      if (scenario.isPresent()
          && read.stream().anyMatch(other -> other.name().equals(scenario.get().name()))) {
        problems.add(
            name.position(),
            "two scenarios are named `" + scenario.get().name() + "`",
            "remove or rename one");
      }
      scenario.ifPresent(read::add);
    }
    if (!values.has(ENVIRONMENT)
        && read.stream().map(each -> environment(each.scenario())).distinct().count() > 1) {
      problems.add(
          values.positionOf(SCENARIOS),
          "the scenarios have different environments, but a certificate covers only one",
          "set `environment` in the objective");
    }
    return read;
  }

  /** The environment without what single scenarios need in addition. */
  private static EnvironmentPlan environment(Scenario scenario) {
    return scenario
        .plan()
        .withSkewableClocks()
        .withAgentsReplaceableBy(EnumSet.allOf(AgentPlan.Kind.class));
  }

  /** Files beside the objective file take precedence over the library. */
  private Optional<Path> file(Path folder, Located<String> name, Problems problems) {
    String path = name.value();
    Optional<Path> file =
        Stream.of(folder, library)
            .flatMap(start -> Stream.of(start.resolve(path), start.resolve(path + ".yaml")))
            .filter(Files::isRegularFile)
            .findFirst();
    if (file.isEmpty()) {
      List<String> known =
          Files.isDirectory(library)
              ? ScenarioFiles.in(library).stream()
                  .map(each -> library.relativize(each).toString().replaceFirst("\\.yaml$", ""))
                  .toList()
              : List.of();
      problems.add(
          name.position(),
          "there is no scenario `" + path + "`",
          Suggestion.nearest(path.replaceFirst("\\.ya?ml$", ""), known)
              .map(near -> "did you mean `" + near + "`?")
              .orElse("use a path relative to this file, or a name from `./ordeal list`"));
    }
    return file;
  }

  private static Optional<Objective.ScenarioFile> scenario(
      Path folder, Path file, Values objective, Problems problems) {
    Optional<String> text = TextFile.read(file, problems);
    Optional<LocatedNode> root =
        text.flatMap(found -> LocatedYaml.read(file.toString(), found, problems));
    if (root.isEmpty()) {
      return Optional.empty();
    }
    Path ownFolder = file.toAbsolutePath().resolveSibling("");
    Path environments = objective.has(ENVIRONMENT) ? folder.toAbsolutePath() : ownFolder;
    Optional<Scenario> scenario =
        ScenarioReader.read(
            withObjective(root.get(), folder, objective),
            text.orElseThrow(),
            EnvironmentLibrary.beside(environments),
            problems);
    if (scenario.isPresent() && scenario.get().offset().isZero()) {
      return problems.none(
          scenario.get().position(),
          "cannot certify a scenario whose faults always occur at the same time",
          "remove `offset: none`");
    }
    return scenario.map(found ->
        new Objective.ScenarioFile(
            file, found, SafetyPromises.of(found, root.get(), objective.get(PROMISES, List.of()))));
  }

  /** The scenario with the environment and the promises of the objective. */
  private static LocatedNode withObjective(LocatedNode scenario, Path folder, Values objective) {
    if (!(scenario instanceof LocatedNode.Mapping mapping)) {
      return scenario;
    }
    List<LocatedNode.Entry> entries = new ArrayList<>();
    for (LocatedNode.Entry entry : mapping.entries()) {
      String key = entry.key().text();
      Optional<LocatedNode> replacement =
          switch (key) {
            case "environment" ->
                objective.get(ENVIRONMENT).map(own -> ObjectiveEnvironment.withPath(own, folder));
            case "promises" ->
                objective
                    .get(PROMISES)
                    .map(promises -> SafetyPromises.addedTo(promises, entry.value()))
                    .map(terms -> new LocatedNode.Mapping(objective.positionOf(PROMISES), terms));
            default -> Optional.empty();
          };
      // The expected outcomes refer to the promises that were replaced.
      if (!key.equals("expected")) {
        entries.add(new LocatedNode.Entry(entry.key(), replacement.orElse(entry.value())));
      }
    }
    return new LocatedNode.Mapping(mapping.position(), entries);
  }

  /** A scenario drops the promises that have no meaning on its route. */
  private static void requireJudged(
      List<PromisedShare> promises, Scenario scenario, Problems problems) {
    var leftOut = Applicability.of(scenario, false).leftOut();
    promises.stream()
        .flatMap(promise -> Optional.ofNullable(leftOut.get(promise.name())).stream())
        .forEach(lack ->
            problems.add(
                lack.position(), lack.message(), "remove this promise, or " + lack.hint()));
  }

  private static void requireSafetyJudged(Objective.ScenarioFile file, Problems problems) {
    var leftOut = Applicability.of(file.scenario(), false).leftOut();
    file.safety().stream()
        .flatMap(promise -> Stream.ofNullable(leftOut.get(promise.name())))
        .forEach(lack ->
            problems.add(
                lack.position(),
                lack.message(),
                "remove this safety promise from the scenario, or " + lack.hint()));
  }

  private static List<Objective.Promised> promises(
      List<PromisedShare> promises, Scenario scenario) {
    List<Objective.Promised> all = new ArrayList<>();
    for (int i = 0; i < promises.size(); i++) {
      PromisedShare promise = promises.get(i);
      Check check = scenario.promises().get(i);
      all.add(
          new Objective.Promised(promise.name(), promise.terms(), check.bound(), promise.share()));
    }
    return all;
  }
}
