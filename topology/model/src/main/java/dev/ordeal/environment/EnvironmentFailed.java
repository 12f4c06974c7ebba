package dev.ordeal.environment;

/** Ordeal could not start or keep up the environment; no failure of the system under test. */
public class EnvironmentFailed extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public EnvironmentFailed(String message) {
    super(message);
  }

  public EnvironmentFailed(String message, Throwable cause) {
    super(message, cause);
  }
}
