package dev.ordeal.engine;

/** No running member matches the target, or the target is not valid for the action. */
final class UnresolvedTarget extends Exception {
  private static final long serialVersionUID = 1L;

  UnresolvedTarget(String detail) {
    super(detail);
  }
}
