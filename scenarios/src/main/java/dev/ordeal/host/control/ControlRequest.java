package dev.ordeal.host.control;

import com.fasterxml.jackson.annotation.JsonProperty;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request to the process that hosts an environment, one line of JSON.
 *
 * @param text the step to run; empty for other requests
 */
public record ControlRequest(@JsonProperty("ask") Kind kind, String text) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** The kinds of request. */
  public enum Kind {
    /** Runs a step. */
    STEP,
    /** Heals all active faults. */
    HEAL,
    /** Lists the active faults. */
    LIST,
    /** Ends the environment and continues with the spare. */
    TAKE_SPARE,
    /** Ends the environment. */
    END
  }

  public static ControlRequest of(Kind kind) {
    return new ControlRequest(kind, "");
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
