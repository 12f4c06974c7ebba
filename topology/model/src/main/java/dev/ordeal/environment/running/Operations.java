package dev.ordeal.environment.running;

import java.time.Duration;

/** Operations on the agents as an operator performs them, mostly by their REST API. */
public interface Operations {
  /** Sends the request and waits for its answer, at most for {@code limit}. */
  Answer perform(Operation operation, Duration limit);

  /** The HTTP status, 0 if there was none, and the text of the response or error. */
  record Answer(int status, String text) {
    public boolean accepted() {
      return status >= 200 && status < 300;
    }
  }
}
