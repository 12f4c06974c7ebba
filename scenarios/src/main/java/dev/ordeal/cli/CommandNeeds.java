package dev.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.assess.input.UserFile;
import dev.ordeal.certify.Objective;
import dev.ordeal.certify.ObjectiveReader;
import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.promises.Capability;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * What a command that can start containers needs, given its arguments and input files. The launcher
 * asks for this first, to choose where the command runs, whether an engine is set up, and the
 * options of the JVM. Finding it out starts nothing and connects to nothing.
 */
enum CommandNeeds {
  NOTHING,
  CONTAINERS,
  /** Containers, and a heap that suits hundreds of sessions. */
  CONTAINERS_WITH_IDLE_CLIENTS,
  /** The user's own access to a cluster that already runs. */
  RUNNING_CLUSTER;

  private static final int MANY_IDLE_CLIENTS = 100;

  /** The arguments may hold passwords, so they come on standard input, each ended by a NUL. */
  public static void main(String[] unused) throws IOException {
    Optional<CommandNeeds> needs = of(new String(System.in.readAllBytes(), UTF_8).split("\0", 0));
    needs.ifPresent(found -> System.out.println("needs " + found.word()));
    System.exit(needs.isPresent() ? 0 : ExitCode.BAD_INPUT.number());
  }

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Empty if an input file is missing or invalid. */
  static Optional<CommandNeeds> of(String... arguments) {
    if (Stream.of(arguments).anyMatch(each -> each.startsWith("@") && isPipe(each.substring(1)))) {
      return Optional.of(CONTAINERS);
    }
    ParseResult call;
    try {
      call = Ordeal.commandLine(arguments[0]::equals).parseArgs(arguments).subcommand();
    } catch (ParameterException e) {
      return Optional.of(NOTHING);
    }
    List<String> worlds = values(call, "--world");
    if (call.isUsageHelpRequested()
        || call.isVersionHelpRequested()
        || (call.commandSpec().name().equals("assess") && call.hasMatchedOption("--plan"))
        || !(worlds.isEmpty() || worlds.contains("containers"))) {
      return Optional.of(NOTHING);
    }
    if (call.hasMatchedOption("--confirm")) {
      return Optional.of(RUNNING_CLUSTER);
    }
    List<String> files =
        call.commandSpec().positionalParameters().stream()
            .flatMap(parameter -> parameter.stringValues().stream())
            .filter(file -> !isPipe(file))
            .toList();
    return switch (call.commandSpec().name()) {
      case "calibrate" -> Optional.of(call.hasMatchedOption("--from") ? NOTHING : CONTAINERS);
      case "adopt" ->
          Optional.of(
              files.stream().anyMatch(file -> file.matches("(https?:/|kubernetes:).*"))
                  ? RUNNING_CLUSTER
                  : call.hasMatchedOption("--start") ? CONTAINERS : NOTHING);
      case "up" -> ofInput(files, List.of());
      case "assess" ->
          files.stream().anyMatch(file -> is(UserFile.Kind.MANIFEST, file))
              ? Optional.of(NOTHING)
              : ofInput(
                  files.stream().filter(file -> is(UserFile.Kind.ENVIRONMENT, file)).toList(),
                  List.of());
      default ->
          ofInput(
              values(call, ChosenEnvironment.OPTION).stream()
                  .filter(each -> !isPipe(each))
                  .toList(),
              files);
    };
  }

  /** A pipe can be read only once, so it is left to the command. */
  private static boolean isPipe(String name) {
    Path path = Path.of(name);
    return Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
  }

  private static List<String> values(ParseResult call, String option) {
    return call.hasMatchedOption(option) ? call.matchedOption(option).stringValues() : List.of();
  }

  private static boolean is(UserFile.Kind kind, String file) {
    return UserFile.read(Path.of(file), new Problems())
        .filter(found -> found.kind() == kind)
        .isPresent();
  }

  /** The {@code environments} replace those of the scenarios and objectives in {@code files}. */
  private static Optional<CommandNeeds> ofInput(List<String> environments, List<String> files) {
    List<ChosenEnvironment> chosen =
        environments.stream()
            .flatMap(given -> ChosenEnvironment.read(given, new Problems()).stream())
            .toList();
    List<List<Scenario>> read =
        files.stream().map(file -> scenarios(Path.of(file), chosen)).toList();
    if (chosen.size() < environments.size() || read.stream().anyMatch(List::isEmpty)) {
      return Optional.empty();
    }
    List<Scenario> scenarios = read.stream().flatMap(List::stream).toList();
    Stream<EnvironmentPlan> plans =
        chosen.isEmpty()
            ? scenarios.stream().map(Scenario::plan)
            : chosen.stream().map(ChosenEnvironment::plan);
    if (plans.anyMatch(plan -> plan.offers(Capability.RUNNING_CLUSTER))) {
      return Optional.of(RUNNING_CLUSTER);
    }
    boolean hasMany =
        scenarios.stream()
            .flatMap(scenario -> scenario.workload().idle().stream())
            .anyMatch(idle -> idle.count() >= MANY_IDLE_CLIENTS);
    return Optional.of(hasMany ? CONTAINERS_WITH_IDLE_CLIENTS : CONTAINERS);
  }

  /** A scenario that suits only its own environment is valid too: the command skips it. */
  private static List<Scenario> scenarios(Path file, List<ChosenEnvironment> chosen) {
    return Stream.concat(
            chosen.stream().map(environment -> Optional.of(environment.reference())),
            Stream.of(Optional.<Located<String>>empty()))
        .map(environment -> scenariosOn(environment, file))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static List<Scenario> scenariosOn(Optional<Located<String>> environment, Path given) {
    var problems = new Problems();
    if (ObjectiveReader.declaresOne(given)) {
      return new ObjectiveReader(LibraryNames.library(), environment)
          .read(given, problems).stream()
              .flatMap(objective -> objective.scenarios().stream())
              .map(Objective.ScenarioFile::scenario)
              .toList();
    }
    Path file = LibraryNames.file(given);
    return (environment.isEmpty()
            ? ScenarioReader.read(file, problems)
            : ScenarioReader.read(file, environment.get(), problems))
        .stream().toList();
  }
}
