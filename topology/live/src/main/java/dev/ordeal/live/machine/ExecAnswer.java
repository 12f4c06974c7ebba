package dev.ordeal.live.machine;

import java.io.IOException;

/** The result of a command inside a container. */
public record ExecAnswer(long exitCode, String output, String errors) {
  public boolean ok() {
    return exitCode == 0;
  }

  /**
   * The output of a command that succeeded.
   *
   * @throws IOException when it failed
   */
  public String checkedOutput() throws IOException {
    if (!ok()) {
      throw new IOException(describe());
    }
    return output;
  }

  /** Exit code and output, for a message. */
  public String describe() {
    return "exit code " + exitCode + ": " + (errors.isBlank() ? output : errors).strip();
  }
}
