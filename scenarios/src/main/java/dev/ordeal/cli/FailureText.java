package dev.ordeal.cli;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes for users why Ordeal itself failed. */
final class FailureText {
  private FailureText() {}

  static String of(Throwable failure) {
    Throwable outer = failure;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof FileSystemException) {
        return cause == failure ? message(cause) : message(outer) + ": " + message(cause);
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
