package dev.ordeal.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class BenchmarkCommandTest {
  @ParameterizedTest
  @CsvSource({
    "--at-rest --store redis, unknown store `redis`",
    "--simulation --store zookeeper, --store needs one of --at-rest",
    "--simulation --turnover, choose one benchmark",
    "--calibrate --runs pom.xml/new, pom.xml is a file; expected a folder"
  })
  void invalid_input_is_refused_before_anything_starts(String arguments, String message) {
    var out = new StringWriter();
    var error = new StringWriter();

    int code =
        new CommandLine(new BenchmarkCommand())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(error))
            .execute(arguments.split(" ", -1));

    assertThat(code).isEqualTo(2);
    assertThat(error.toString()).contains(message);
    assertThat(out.toString()).isEmpty();
  }
}
