package dev.ordeal.environment.compose;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Something in a compose project that its copy does not get.
 *
 * @param keys its place in the model, from the top; the index of an element of a list, from 0
 * @param value the value that is omitted; empty if it is the whole key. Never a value that could
 *     hold a password.
 * @param reason why, or what the copy has instead
 */
record Omission(List<String> keys, String value, String reason) {
  /** The section and the name in it, such as {@code services} and {@code db}. */
  private static final int OWNER_KEYS = 2;

  Omission {
    keys = List.copyOf(keys);
  }

  /** The name of the service, network or volume; empty for a key at the top. */
  String owner() {
    return keys.size() > OWNER_KEYS ? keys.get(1) : "";
  }

  /** The kind of {@link #owner}, such as {@code service}. */
  String kindOfOwner() {
    return owner().isEmpty() ? "" : keys.getFirst().replaceFirst("s$", "");
  }

  /** Such as {@code build.tags} or {@code cap_add: SYS_TIME}. */
  String setting() {
    return keys.stream()
            .skip(owner().isEmpty() ? 0 : OWNER_KEYS)
            .filter(key -> !key.matches("\\d+"))
            .collect(Collectors.joining("."))
        + (value.isEmpty() ? "" : ": " + value);
  }
}
