package dev.ordeal.agent.store;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Caches the last decoded value of each key, since most keys rarely change. */
final class DecodedValueCache {
  private final Map<String, Decoded> known = new ConcurrentHashMap<>();

  private record Decoded(String value, Object result) {}

  /**
   * Returns the decoded {@code value} of {@code key}.
   *
   * @param decode a pure function, always the same for a key, with an immutable result
   */
  @SuppressWarnings("unchecked")
  <T> T of(String key, String value, Function<String, T> decode) {
    Decoded decoded = known.get(key);
    if (decoded == null || !decoded.value().equals(value)) {
      decoded = new Decoded(value, decode.apply(value));
      known.put(key, decoded);
    }
    return (T) decoded.result();
  }
}
