package dev.ordeal.agent.rest;

import dev.ordeal.agent.json.Json;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a required or optional JSON object from the body of a request. */
final class RequestBody {
  /**
   * Fits thousands of lines for {@code pg_hba.conf}; the memory does not allow many such bodies at
   * once.
   */
  private static final int MAXIMUM_CONFIGURATION = 512 * 1024;

  /** Fits the positions of a thousand slots. */
  private static final int MAXIMUM = 64 * 1024;

  private static final Set<String> TRUE = Set.of("true", "on", "yes", "1");

  private RequestBody() {}

  /** Rejects with 411 without a length, 413 if too long, 400 if empty or not a JSON object. */
  static Map<String, Object> required(RestRequest request) {
    return required(request, MAXIMUM);
  }

  /** As {@link #required}, with the greater limit of a configuration. */
  static Map<String, Object> configuration(RestRequest request) {
    return required(request, MAXIMUM_CONFIGURATION);
  }

  private static Map<String, Object> required(RestRequest request, int maximum) {
    if (request.body().length().isEmpty()) {
      throw new RequestRejected(411);
    }
    return object(request, maximum)
        .filter(body -> !body.isEmpty())
        .orElseThrow(() -> new RequestRejected(400));
  }

  /** Rejects with 413 if too long, 400 if there is a body that is not a JSON object. */
  static Map<String, Object> optional(RestRequest request) {
    return request.body().length().orElse(0) == 0
        ? Map.of()
        : object(request, MAXIMUM).orElseThrow(() -> new RequestRejected(400));
  }

  private static Optional<Map<String, Object>> object(RestRequest request, int maximum) {
    if (request.body().length().orElse(0) > maximum) {
      throw new RequestRejected(413);
    }
    return Json.object(request.body().text());
  }

  /** Whether a value is true, as a boolean or as text. */
  static boolean truth(@Nullable Object value) {
    return TRUE.contains(String.valueOf(value).toLowerCase(Locale.ROOT));
  }
}
