package dev.ordeal.environment.running;

/** No member or process matches the fault's target at this moment; nothing was changed. */
public final class NoFaultTarget extends FaultUnavailable {
  private static final long serialVersionUID = 1L;

  public NoFaultTarget(String message) {
    super(message);
  }
}
