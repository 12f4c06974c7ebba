package dev.ordeal.host.control;

import tools.jackson.databind.json.JsonMapper;

/**
 * A request to the process that hosts an environment, one line of JSON.
 *
 * @param text the step to play; empty for other requests
 */
public record ControlRequest(Ask ask, String text) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** The kinds of request. */
  public enum Ask {
    /** Plays a step. */
    STEP,
    /** Heals all faults in force. */
    HEAL,
    /** Lists the faults in force. */
    LIST,
    /** Ends the environment and continues with the spare. */
    TAKE_SPARE,
    /** Ends the environment. */
    END
  }

  public static ControlRequest of(Ask ask) {
    return new ControlRequest(ask, "");
  }

  String line() {
    return JSON.writeValueAsString(this);
  }

  /**
   * @throws tools.jackson.core.JacksonException when {@code line} is not a request
   */
  static ControlRequest parse(String line) {
    return JSON.readValue(line, ControlRequest.class);
  }
}
