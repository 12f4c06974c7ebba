package dev.ordeal.engine;

/** Formats an exception as text for the evidence of a run. */
final class EvidenceText {
  private EvidenceText() {}

  static String of(Throwable failure) {
    String message = failure.getMessage();
    return message == null ? failure.getClass().getSimpleName() : message;
  }
}
