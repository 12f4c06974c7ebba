package dev.ordeal.cli;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A real call of the command line, and what it printed. */
public record Called(int exitCode, String output, String error) {
  public static Called with(String... arguments) {
    var output = new ByteArrayOutputStream();
    var error = new ByteArrayOutputStream();
    int exitCode = Ordeal.call(to(output), to(error), arguments);
    return new Called(
        exitCode, output.toString(StandardCharsets.UTF_8), error.toString(StandardCharsets.UTF_8));
  }

  private static PrintStream to(ByteArrayOutputStream printed) {
    return new PrintStream(printed, true, StandardCharsets.UTF_8);
  }
}
