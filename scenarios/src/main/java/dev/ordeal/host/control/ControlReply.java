package dev.ordeal.host.control;

import dev.ordeal.evidence.StoredJson;
import tools.jackson.databind.json.JsonMapper;

/**
 * A reply to a {@link ControlRequest}, one line of JSON. A request gets several; the last is an
 * {@link Kind#EXIT}.
 *
 * @param text the text to print; empty for an exit
 * @param code the exit code; 0 for other replies
 */
public record ControlReply(Kind kind, String text, int code) {
  private static final JsonMapper JSON = StoredJson.PARTIAL;

  /** The kinds of reply. */
  public enum Kind {
    /** A line for the standard output. */
    LINE,
    /** A line for the standard error. */
    PROBLEM,
    /** The request is complete. */
    EXIT
  }

  static ControlReply exit(int code) {
    return new ControlReply(Kind.EXIT, "", code);
  }

  String line() {
    return JSON.writeValueAsString(this);
  }

  /**
   * @throws tools.jackson.core.JacksonException when {@code line} is not a reply
   */
  static ControlReply parse(String line) {
    return JSON.readValue(line, ControlReply.class);
  }
}
