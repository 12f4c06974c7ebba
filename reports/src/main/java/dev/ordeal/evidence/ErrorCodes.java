package dev.ordeal.evidence;

/** Explains the errors of clients, most of which are recorded as SQLSTATE codes. */
public final class ErrorCodes {
  private ErrorCodes() {}

  /** Adds the meaning to the most frequent codes. */
  public static String explained(String error) {
    return switch (error) {
      case Event.ClientOperation.NOT_SENT -> error + " (all clients were busy)";
      case "08001" -> error + " (could not connect)";
      case "08006" -> error + " (connection failure)";
      case "25006" -> error + " (the server is read-only)";
      case "53300" -> error + " (too many connections)";
      case "57P01" -> error + " (the server ended the session)";
      case "57P03" -> error + " (the server is starting or stopping)";
      default -> error;
    };
  }
}
