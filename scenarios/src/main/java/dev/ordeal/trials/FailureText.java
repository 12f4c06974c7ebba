package dev.ordeal.trials;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/** Describes for users why Ordeal itself failed. */
public final class FailureText {
  private FailureText() {}

  /** One line, with the reason that the operating system gave for an error of a file. */
  public static String of(Throwable failure) {
    Optional<FullDisk> full = FullDisk.in(failure);
    if (full.isPresent()) {
      return message(full.get());
    }
    Throwable outer = failure;
    for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof FileSystemException || outer instanceof UncheckedIOException) {
        return message(outer) + ": " + message(cause);
      }
      outer = cause;
    }
    return message(failure);
  }

  private static String message(Throwable failure) {
    return switch (failure) {
      case OutOfMemoryError full -> "Java ran out of memory (" + full.getMessage() + ")";
      case StackOverflowError _ ->
          "Java stack overflow (" + location(failure) + "); please report this as a bug";
      case AccessDeniedException denied -> "permission denied: " + denied.getFile();
      case NoSuchFileException missing -> "no such file: " + missing.getFile();
      case FileAlreadyExistsException there -> there.getFile() + " already exists";
      default -> {
        String message = failure.getMessage();
        yield message == null || failure instanceof Error
            ? failure + " (" + location(failure) + ")"
            : message;
      }
    };
  }

  /** The code location, for bug reports. */
  private static String location(Throwable failure) {
    StackTraceElement[] trace = failure.getStackTrace();
    return trace.length == 0 ? "unknown location" : "at " + trace[0];
  }
}
