package dev.ordeal.terminal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/** Opens files on the user's desktop, if the command was typed on one. */
public final class Desktop {
  private Desktop() {}

  /** Opens a file in the program that the user chose for it; does nothing without a desktop. */
  public static void open(Path file) {
    if (!isAvailable()) {
      return;
    }
    String opener = isMac() ? "open" : "xdg-open";
    try {
      new ProcessBuilder(opener, file.toAbsolutePath().toString())
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException noOpener) {
      // The path of the file was printed.
    }
  }

  private static boolean isAvailable() {
    return Terminal.isAttached()
        && (isMac() || Stream.of("DISPLAY", "WAYLAND_DISPLAY").anyMatch(Desktop::isSet));
  }

  private static boolean isMac() {
    return System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("mac");
  }

  private static boolean isSet(String variable) {
    String value = System.getenv(variable);
    return value != null && !value.isEmpty();
  }
}
