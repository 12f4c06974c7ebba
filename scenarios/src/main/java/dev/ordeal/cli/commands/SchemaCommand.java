package dev.ordeal.cli.commands;

import dev.ordeal.certify.ObjectiveReader;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.world.TextFiles;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.json.JsonMapper;

/** Prints the JSON Schema of a kind of file: of input for editors, of results for programs. */
@Command(
    name = "schema",
    description = {"Prints the JSON Schema of an input file or of the JSON results."})
public final class SchemaCommand extends Subcommand {
  /** The kinds of file. */
  enum Kind {
    SCENARIO,
    ENVIRONMENT,
    OBJECTIVE,
    RUN,
    TRIALS
  }

  @Parameters(
      paramLabel = "KIND",
      description =
          "scenario, environment, objective, run (output of `run --json`) or trials"
              + " (results.json).")
  private Kind kind = Kind.SCENARIO;

  @Override
  ExitCode run() {
    out().println(text(kind));
    return ExitCode.HELD;
  }

  static String text(Kind kind) {
    return switch (kind) {
      case SCENARIO -> text(kind, ScenarioReader.schema());
      case ENVIRONMENT -> text(kind, EnvironmentReader.schema());
      case OBJECTIVE -> text(kind, ObjectiveReader.schema());
      case RUN, TRIALS ->
          TextFiles.resource(SchemaCommand.class, name(kind) + ".schema.json").stripTrailing();
    };
  }

  private static String text(Kind kind, SequencedMap<String, Object> form) {
    SequencedMap<String, Object> schema = new LinkedHashMap<>();
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("title", "Ordeal " + name(kind));
    schema.putAll(form);
    var separators =
        Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER);
    return JsonMapper.shared()
        .writer()
        .with(new DefaultPrettyPrinter(separators))
        .writeValueAsString(schema);
  }

  private static String name(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
