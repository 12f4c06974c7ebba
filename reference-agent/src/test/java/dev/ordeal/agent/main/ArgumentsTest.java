package dev.ordeal.agent.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.main.Arguments.Action;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ArgumentsTest {
  private static final Optional<Path> FILE = Optional.of(Path.of("agent.yml"));

  @Test
  void a_file_alone_is_run_and_none_as_well() throws Arguments.UsageError {
    assertThat(Arguments.of("agent.yml"))
        .isEqualTo(new Arguments(Action.RUN, false, Optional.empty(), FILE));
    assertThat(Arguments.of())
        .isEqualTo(new Arguments(Action.RUN, false, Optional.empty(), Optional.empty()));
    assertThat(Arguments.of("--", "-i").configuration()).contains(Path.of("-i"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--validate-config agent.yml",
        "--validate-config --ignore-listen-port agent.yml",
        "--validate-config -i agent.yml",
        "agent.yml -i --validate-config"
      })
  void validation_takes_a_file_among_the_options(String words) throws Arguments.UsageError {
    assertThat(Arguments.of(words.split(" ")))
        .isEqualTo(new Arguments(Action.VALIDATE, false, Optional.empty(), FILE));
  }

  @Test
  void what_was_validated_may_be_printed() throws Arguments.UsageError {
    assertThat(Arguments.of("--validate-config", "--print", "agent.yml"))
        .isEqualTo(new Arguments(Action.VALIDATE, true, Optional.empty(), FILE));
  }

  @Test
  void a_configuration_is_generated_with_or_without_a_server() throws Arguments.UsageError {
    var dsn = Optional.of("host=/tmp user=postgres");
    assertThat(Arguments.of("--generate-config", "--dsn", "host=/tmp user=postgres", "agent.yml"))
        .isEqualTo(new Arguments(Action.GENERATE, false, dsn, FILE))
        .isEqualTo(Arguments.of("--dsn=host=/tmp user=postgres", "agent.yml", "--generate-config"));
    assertThat(Arguments.of("--generate-sample-config").action()).isEqualTo(Action.GENERATE_SAMPLE);
  }

  @Test
  void help_and_version_need_no_file() throws Arguments.UsageError {
    assertThat(Arguments.of("--help").action()).isEqualTo(Action.HELP);
    assertThat(Arguments.of("-h").action()).isEqualTo(Action.HELP);
    assertThat(Arguments.of("--version").action()).isEqualTo(Action.VERSION);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--validate agent.yml",
        "--print agent.yml",
        "one.yml two.yml",
        "-x",
        "--dsn x agent.yml",
        "--generate-config --dsn",
        "--generate-config --validate-config"
      })
  void invalid_arguments_are_refused(String words) {
    assertThatThrownBy(() -> Arguments.of(words.split(" ")))
        .isInstanceOf(Arguments.UsageError.class);
  }
}
