package dev.ordeal.environment.running;

import dev.ordeal.evidence.ClientOutcome;
import org.jspecify.annotations.Nullable;

/**
 * A client operation failed. An outage causes thousands of these, so the exception has no stack
 * trace of its own; its cause may have one.
 */
public final class SessionFailure extends Exception {
  private static final long serialVersionUID = 1L;
  private final ClientOutcome outcome;
  private final String error;

  /**
   * @param outcome DEFINITE if the operation certainly had no effect, otherwise INDEFINITE
   * @param error the class of the error: an SQLSTATE, or a word that Ordeal defines
   */
  public SessionFailure(
      ClientOutcome outcome, String error, String message, @Nullable Throwable cause) {
    super(message, cause, true, false);
    this.outcome = outcome;
    this.error = error;
  }

  public ClientOutcome outcome() {
    return outcome;
  }

  public String error() {
    return error;
  }
}
