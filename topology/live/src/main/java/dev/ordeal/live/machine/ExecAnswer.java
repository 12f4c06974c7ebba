package dev.ordeal.live.machine;

/** The result of a command inside a container. */
public record ExecAnswer(long exitCode, String output, String errors) {
  public boolean ok() {
    return exitCode == 0;
  }

  /** Exit code and output, for a message. */
  public String describe() {
    return "exit code " + exitCode + ": " + (errors.isBlank() ? output : errors).strip();
  }
}
