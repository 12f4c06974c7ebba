package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.cli.Called;
import dev.ordeal.cli.Ordeal;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Commands observe a draft if, and only if, they are going to start it. */
class DraftCommandsTest {
  private static final String REASON = "no port leads to the primary; add one";

  @TempDir Path folder;

  private Path draft;

  @BeforeEach
  void writeDraft() throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), "services: {}");
    draft =
        Files.writeString(
            folder.resolve("own.yaml"), "compose: { file: compose.yaml, draft: true }");
  }

  /** The outcome of a survey is kept, so the command starts no container. */
  private void failSurvey(Drafts drafts) {
    assertThatThrownBy(() ->
            drafts.observing(
                (_, _, _) -> {
                  throw new UnsupportedProject(REASON);
                },
                () -> Drafts.read(draft, new Problems())))
        .hasMessage(REASON);
  }

  private Called call(String line) throws IOException {
    Files.writeString(
        folder.resolve("scenario.yaml"),
        """
        scenario: on a draft
        environment: own
        workload: { writes: 10/s }
        steps: [{ wait: 1s }]
        promises: { leaders-at-once: { at-most: 1 } }
        """);
    String[] arguments = line.replace("@", folder + "/").split(" ", -1);
    var output = new StringWriter();
    var error = new StringWriter();
    CommandLine ordeal =
        Ordeal.commandLine().setOut(new PrintWriter(output)).setErr(new PrintWriter(error));
    Subcommand command =
        Objects.requireNonNull(ordeal.getSubcommands().get(arguments[0])).getCommand();
    failSurvey(command.drafts);
    return new Called(ordeal.execute(arguments), output.toString(), error.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run primary-loses-power --environment @own.yaml",
        "run primary-loses-power server-crashes --environment @own.yaml",
        "run @scenario.yaml",
        "trials primary-loses-power --environment @own.yaml",
        "compare primary-loses-power --environment three-nodes,@own.yaml",
        "certify @scenario.yaml --promise leaders-at-once:\t{at-most:\t1,in:\t90%}",
        "up @own.yaml"
      })
  void a_project_that_cannot_be_judged_is_bad_input(String line) throws IOException {
    assertThat(call(line)).isEqualTo(new Called(2, "", REASON + "\n"));
  }

  @Test
  void validation_observes_nothing() throws IOException {
    Called validated = call("validate @own.yaml @scenario.yaml");

    assertThat(validated.exitCode()).isZero();
    assertThat(validated.output()).contains("own.yaml: valid: a draft", "valid: on a draft");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run primary-looses-power --environment @own.yaml",
        "run primary-loses-power --environment @own.yaml --world simulated",
        "soak --environment @own.yaml"
      })
  void other_errors_are_found_without_a_survey(String line) throws IOException {
    Called refused = call(line);

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.error()).isNotEmpty().doesNotContain(REASON);
  }
}
