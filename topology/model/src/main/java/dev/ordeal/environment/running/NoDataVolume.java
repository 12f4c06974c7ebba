package dev.ordeal.environment.running;

/** A fault needs the volume of a node's data directory, and there is none. */
public final class NoDataVolume extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public NoDataVolume(String message) {
    super(message);
  }
}
