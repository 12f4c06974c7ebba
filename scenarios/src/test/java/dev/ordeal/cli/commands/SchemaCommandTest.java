package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.ordeal.cli.Called;
import dev.ordeal.yaml.JsonWriter;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that the committed schemas are up to date and accept all valid files. {@code
 * -Dschema.apply=true} writes them.
 */
class SchemaCommandTest {
  private static final Path SCENARIOS = Path.of(System.getProperty("ordeal.home"), "scenarios");
  private static final Path ENVIRONMENTS =
      SCENARIOS.resolveSibling("topology").resolve("environments");
  private static final Path RESOURCES = SCENARIOS.resolve("src/test/resources");

  @ParameterizedTest
  @EnumSource(SchemaCommand.Kind.class)
  void the_committed_schema_is_up_to_date(SchemaCommand.Kind kind) throws IOException {
    String printed = Called.with("schema", word(kind)).output();
    if (Boolean.getBoolean("schema.apply")) {
      Files.writeString(file(kind), printed);
    }
    assertThat(file(kind))
        .as(
            "write it with: mvn -Dfast -Dschema.apply=true -Dtest=SchemaCommandTest"
                + " -Dsurefire.failIfNoSpecifiedTests=false test")
        .hasContent(printed);
  }

  @TestFactory
  Stream<DynamicTest> the_schema_accepts_every_scenario() throws IOException {
    List<Path> files = new ArrayList<>(files(SCENARIOS.resolve("library")));
    files.add(RESOURCES.resolve("every-word.yaml"));
    return accepted(files, SchemaCommand.Kind.SCENARIO);
  }

  @TestFactory
  Stream<DynamicTest> the_schema_accepts_every_environment() throws IOException {
    List<Path> files = new ArrayList<>(files(ENVIRONMENTS));
    files.add(RESOURCES.resolve("every-word-environment.yaml"));
    files.add(RESOURCES.resolve("every-word-copy.yaml"));
    return accepted(files, SchemaCommand.Kind.ENVIRONMENT);
  }

  @TestFactory
  Stream<DynamicTest> the_schema_accepts_every_objective() throws IOException {
    return accepted(files(SCENARIOS.resolve("objectives")), SchemaCommand.Kind.OBJECTIVE);
  }

  @Test
  void the_schema_refuses_files_of_invalid_form() throws IOException {
    for (String name :
        List.of("unknown-verb", "duration-without-unit", "unknown-promise", "unknown-service")) {
      Path file = RESOURCES.resolve("bad/scenarios").resolve(name + ".yaml");
      assertThat(errors(file, SchemaCommand.Kind.SCENARIO)).as(name).isNotEmpty();
    }
  }

  private static Stream<DynamicTest> accepted(List<Path> files, SchemaCommand.Kind kind) {
    assertThat(files).hasSizeGreaterThan(3);
    return files.stream()
        .map(file ->
            dynamicTest(
                file.getFileName().toString(), () -> assertThat(errors(file, kind)).isEmpty()));
  }

  private static List<Error> errors(Path file, SchemaCommand.Kind kind) throws IOException {
    var schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(Files.readString(file(kind)), InputFormat.JSON);
    String json =
        LocatedYaml.read(file.toString(), Files.readString(file), new Problems())
            .map(JsonWriter::of)
            .orElseThrow();
    return schema.validate(json, InputFormat.JSON);
  }

  private static List<Path> files(Path folder) throws IOException {
    try (var found = Files.walk(folder)) {
      return found.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
  }

  private static Path file(SchemaCommand.Kind kind) {
    return SCENARIOS.resolve("schema").resolve(word(kind) + ".schema.json");
  }

  private static String word(SchemaCommand.Kind kind) {
    return kind.name().toLowerCase(java.util.Locale.ROOT);
  }
}
