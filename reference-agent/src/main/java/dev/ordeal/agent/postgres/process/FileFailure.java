package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.cycle.PortFailure;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Reports failed file operations as PostgreSQL does: what failed, the file, the reason. */
public final class FileFailure {
  private FileFailure() {}

  /**
   * The failure of an operation.
   *
   * @param action completes "could not"
   */
  public static PortFailure.Refused of(String action, IOException cause) {
    // The message of the first two is only the name of the file.
    String reason =
        switch (cause) {
          case AccessDeniedException _ -> cause.getMessage() + ": Permission denied";
          case NoSuchFileException _ -> cause.getMessage() + ": No such file or directory";
          default -> cause.getClass() == IOException.class ? cause.getMessage() : cause.toString();
        };
    return new PortFailure.Refused("could not " + action + ": " + reason, cause);
  }
}
