package dev.ordeal.terminal;

import dev.ordeal.checks.Outcome;
import java.util.Arrays;

/** The exit codes of the command line; for several files the worst outcome counts. */
public enum ExitCode {
  /** Every promise held, or a command without promises succeeded. */
  HELD(0),
  /** A promise was broken. */
  BROKEN(1),
  /** A file or an option is invalid; nothing was started. */
  BAD_INPUT(2),
  /** No promise was seen to break, but the evidence has gaps. */
  INCONCLUSIVE(3),
  /** Ordeal itself could not run. */
  COULD_NOT_RUN(4);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  /** The exit code for an outcome. */
  public static ExitCode of(Outcome outcome) {
    return switch (outcome) {
      case PASS -> HELD;
      case INCONCLUSIVE -> INCONCLUSIVE;
      case FAIL -> BROKEN;
    };
  }

  public int number() {
    return number;
  }

  /** The exit code with this number, as another process or command reported it. */
  public static ExitCode of(int number) {
    return Arrays.stream(values())
        .filter(code -> code.number == number)
        .findFirst()
        .orElse(COULD_NOT_RUN);
  }
}
