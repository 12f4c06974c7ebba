package dev.ordeal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.terminal.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrdealTest {
  @Test
  void no_verb_is_bad_input_and_shows_the_usage() {
    var called = Called.with();

    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error()).contains("Missing required subcommand").contains("Usage: ordeal");
  }

  @ParameterizedTest
  @CsvSource({"valdate", "valdate --help", "--help valdate", "help valdate"})
  void an_unknown_verb_is_bad_input_even_in_a_call_for_help(String call) {
    var called = Called.with(call.split(" ", -1));
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error())
        .isEqualTo("ordeal: there is no command `valdate`; did you mean `validate`?\n");
    assertThat(called.output()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run --sede 3 x.yaml | ordeal run: there is no option `--sede`; did you mean `--seed`?",
        "verify --bogus x | ordeal verify: there is no option `--bogus`; use one of --key, --run,"
            + " --page, --without-files, --help, --version",
        "up x.yaml y.yaml | ordeal up: unexpected argument `y.yaml`",
        "replay x | ordeal replay: Invalid value for SEED: 'x' is not a whole number",
        "run | ordeal run: Missing required parameter: 'FILE'",
        "run --seed x y.yaml | ordeal run: Invalid value for option '--seed': 'x' is not a"
            + " whole number",
      })
  void invalid_arguments_give_one_line(String call, String error) {
    var called = Called.with(call.split(" ", -1));
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error())
        .isEqualTo("%s; see ../ordeal %s --help\n".formatted(error, call.split(" ", -1)[0]));
    assertThat(called.output()).isEmpty();
  }

  @Test
  void an_out_of_memory_error_is_not_a_broken_promise() {
    var full =
        new PrintStream(OutputStream.nullOutputStream()) {
          @Override
          public void write(byte[] bytes, int offset, int length) {
            throw new OutOfMemoryError("as if");
          }
        };
    var error = new ByteArrayOutputStream();
    int code = Ordeal.call(full, new PrintStream(error, true, UTF_8), "schema", "scenario");
    assertThat(code).isEqualTo(ExitCode.COULD_NOT_RUN.number());
    assertThat(error.toString(UTF_8))
        .isEqualTo("ordeal: could not run: Java ran out of memory (as if)\n");
  }

  @Test
  void a_process_without_memory_ends_with_its_own_exit_code(@TempDir Path folder)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // Enough to open the jars of the class path, and too little for a run.
                "-Xmx14m",
                "-XX:+UseSerialGC",
                "-Dordeal.home=" + System.getProperty("ordeal.home"),
                "-cp",
                System.getProperty("java.class.path"),
                Ordeal.class.getName(),
                "run",
                "server-crashes",
                "--world",
                "simulated",
                "--runs",
                folder.toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(process.waitFor()).isEqualTo(ExitCode.COULD_NOT_RUN.number());
  }

  @Test
  void help_names_every_exit_code() {
    var called = Called.with("--help");

    assertThat(called.exitCode()).isZero();
    for (ExitCode code : ExitCode.values()) {
      assertThat(called.output()).containsPattern("(?m)^\\s+" + code.number() + "\\s");
    }
  }

  @Test
  void help_lists_the_main_commands_first() {
    assertThat(Called.with("--help").output().lines().filter(line -> line.matches("  [a-z]+ .*")))
        .extracting(line -> line.strip().split(" ")[0])
        .startsWith("run", "assess", "observe", "certify");
  }

  @Test
  void a_command_prints_the_version_too() {
    assertThat(Called.with("run", "--version").output())
        .startsWith("ordeal ")
        .isEqualTo(Called.with("--version").output());
  }

  @Test
  void completion_knows_the_options_of_every_command() {
    assertThat(Called.with("completion").output())
        .contains("complete -F", "--rto", "--same-cluster");
  }

  @Test
  void a_surplus_argument_is_quoted_without_its_password() {
    for (String surplus : List.of("postgresql://app:sekret@db.invalid/shop", "password=sekret")) {
      assertThat(Called.with("observe", "host=db.invalid", surplus).error())
          .contains("unexpected argument")
          .doesNotContain("sekret");
    }
  }
}
