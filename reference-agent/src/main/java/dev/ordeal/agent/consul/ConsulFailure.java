package dev.ordeal.agent.consul;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A call to a Consul agent got no answer, or an HTTP error with Consul's text as the message. */
public final class ConsulFailure extends Exception {
  private static final long serialVersionUID = 1;
  private static final int NO_ANSWER = 0;

  private final int status;

  private ConsulFailure(int status, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.status = status;
  }

  /** The agent was unreachable or too slow; the request may have taken effect. */
  public static ConsulFailure unanswered(String message) {
    return new ConsulFailure(NO_ANSWER, message, null);
  }

  /** As {@link #unanswered(String)}. */
  public static ConsulFailure unanswered(String message, Throwable cause) {
    return new ConsulFailure(NO_ANSWER, message, cause);
  }

  /**
   * The agent answered with an error. Status 500 covers both requests that had no effect ({@code No
   * cluster leader}) and requests that may have had one ({@code leadership lost while committing
   * log}).
   */
  public static ConsulFailure answered(int status, String body) {
    return new ConsulFailure(status, body, null);
  }

  /** The HTTP status; empty without an answer. */
  public OptionalInt status() {
    return status == NO_ANSWER ? OptionalInt.empty() : OptionalInt.of(status);
  }

  boolean hasStatus(int expected) {
    return status == expected;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
