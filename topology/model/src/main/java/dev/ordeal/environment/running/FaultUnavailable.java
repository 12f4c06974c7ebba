package dev.ordeal.environment.running;

/** A fault could not be applied: the run that needs it is inconclusive. */
public class FaultUnavailable extends Exception {
  private static final long serialVersionUID = 1L;

  public FaultUnavailable(String message) {
    super(message);
  }

  public FaultUnavailable(String message, Throwable cause) {
    super(message, cause);
  }
}
