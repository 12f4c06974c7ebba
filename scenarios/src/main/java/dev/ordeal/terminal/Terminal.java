package dev.ordeal.terminal;

import java.io.Console;
import java.util.Optional;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Tells whether the output goes to a terminal, and what that can do. */
public final class Terminal {
  private static final int DEFAULT_WIDTH = 120;
  private static final int LEAST_WIDTH = 40;

  private Terminal() {}

  /** Whether the output is a terminal, not a file or pipe. */
  static boolean isAttached() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** Whether a line can be cleared and rewritten. */
  public static boolean canClearLines() {
    return isAttached() && !"dumb".equals(System.getenv("TERM"));
  }

  /** Colours for terminals, unless {@code NO_COLOR} is set. */
  public static Ansi ansi() {
    return Ansi.AUTO.enabled() ? Ansi.ON : Ansi.OFF;
  }

  /** The width in characters; for files and pipes that of {@code COLUMNS}. */
  public static int width() {
    int width =
        isAttached()
            ? new UsageMessageSpec().autoWidth(true).width()
            : width(Optional.ofNullable(System.getenv("COLUMNS")));
    return Math.max(LEAST_WIDTH, width);
  }

  static int width(Optional<String> columns) {
    return columns
        .filter(value -> value.matches("[1-9]\\d{0,4}"))
        .map(Integer::parseInt)
        .orElse(DEFAULT_WIDTH);
  }
}
