package dev.ordeal.cli.commands;

import dev.ordeal.certify.ObjectiveReader;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.yaml.JsonWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the JSON Schema of a kind of file: of input for editors, of results for programs. */
@Command(
    name = "schema",
    mixinStandardHelpOptions = true,
    description = {
      "Prints the JSON Schema of scenario, environment or objective files, or of results: of one"
          + " run (--json) or of trials (results.json)."
    })
public final class SchemaCommand implements Callable<Integer> {
  /** The kinds of file. */
  public enum Kind {
    SCENARIO,
    ENVIRONMENT,
    OBJECTIVE,
    RUN,
    TRIALS
  }

  @Parameters(paramLabel = "KIND", description = "scenario, environment, objective, run or trials.")
  private Kind kind = Kind.SCENARIO;

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    spec.commandLine().getOut().println(text(kind));
    return ExitCode.HELD.number();
  }

  public static String text(Kind kind) {
    return switch (kind) {
      case SCENARIO -> text(kind, ScenarioReader.schema());
      case ENVIRONMENT -> text(kind, EnvironmentReader.schema());
      case OBJECTIVE -> text(kind, ObjectiveReader.schema());
      case RUN, TRIALS -> stored(name(kind) + ".schema.json");
    };
  }

  private static String text(Kind kind, SequencedMap<String, Object> form) {
    SequencedMap<String, Object> schema = new LinkedHashMap<>();
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("title", "Ordeal " + name(kind));
    schema.putAll(form);
    return JsonWriter.indented(schema).stripTrailing();
  }

  private static String name(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private static String stored(String name) {
    try (InputStream in = SchemaCommand.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("Ordeal was built without " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).stripTrailing();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + name, e);
    }
  }
}
