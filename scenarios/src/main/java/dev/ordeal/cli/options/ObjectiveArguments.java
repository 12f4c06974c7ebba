package dev.ordeal.cli.options;

import dev.ordeal.certify.Objective;
import dev.ordeal.certify.ObjectiveOptions;
import dev.ordeal.certify.ObjectiveReader;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that define what to certify: an objective file, or a scenario with options. */
public final class ObjectiveArguments {
  @Parameters(
      paramLabel = "FILE",
      description = "Objective file, or a scenario (file or name) together with --promise.")
  private Path file = Path.of("");

  @Option(
      names = "--promise",
      paramLabel = "PROMISE",
      description =
          "For a scenario: a promise to certify, such as 'writes-out: { at-most: 30s, in: 99%% }'."
              + " Without `in`, it must hold in every trial. Can be repeated.")
  private List<String> promises = List.of();

  @Option(
      names = "--confidence",
      paramLabel = "SHARE",
      description = "For a scenario: confidence level of the certificate (default: 95%%).")
  private @Nullable String confidence;

  @Option(
      names = "--misses-allowed",
      paramLabel = "N",
      description =
          "For a scenario: how many trials may miss the strictest promise (default: 0). Allowing"
              + " more misses requires more trials.")
  private @Nullable String missesAllowed;

  @Option(
      names = "--valid-for",
      paramLabel = "TIME",
      description = "For a scenario: how long the certificate is valid (default: 90d).")
  private @Nullable String validFor;

  /** The file name without extension. */
  public String name() {
    return LibraryNames.baseName(file);
  }

  /**
   * The objective; empty if there is any error, each of which adds a line to {@code errors}.
   *
   * @param environment replaces that of the file
   */
  public Optional<Objective> read(Optional<ChosenEnvironment> environment, List<String> errors) {
    var problems = new Problems();
    var reader =
        new ObjectiveReader(LibraryNames.library(), environment.map(ChosenEnvironment::reference));
    Optional<Objective> objective = Optional.empty();
    if (ObjectiveReader.declaresOne(file)) {
      if (!promises.isEmpty() || confidence != null || missesAllowed != null || validFor != null) {
        errors.add(
            "--promise, --confidence, --misses-allowed and --valid-for cannot be used with an"
                + " objective file; set these values in "
                + file);
      }
      objective = reader.read(file, problems);
    } else if (promises.isEmpty()) {
      Path scenario = LibraryNames.file(file);
      LibraryNames.read(scenario, problems)
          .ifPresent(_ ->
              errors.add(
                  "--promise is required because "
                      + scenario
                      + " is a scenario; for example, add --promise 'writes-out: { at-most: 30s,"
                      + " in: 99% }'"));
    } else {
      var options =
          new ObjectiveOptions(
              file.toString(),
              promises,
              Optional.ofNullable(confidence),
              Optional.ofNullable(missesAllowed),
              Optional.ofNullable(validFor));
      objective = reader.read(options, problems);
    }
    problems.inOrder().forEach(problem -> errors.add(problem.toString()));
    return objective;
  }
}
