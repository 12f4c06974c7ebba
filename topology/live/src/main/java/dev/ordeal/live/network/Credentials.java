package dev.ordeal.live.network;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * A user and a password.
 *
 * @param password empty for a server that trusts its clients
 */
public record Credentials(String user, String password) {
  /** Reads {@code user:password}. */
  public static Optional<Credentials> parse(String text) {
    String[] parts = text.split(":", 2);
    return parts.length == 2 ? Optional.of(new Credentials(parts[0], parts[1])) : Optional.empty();
  }

  /** The value of the header {@code Authorization} for HTTP's Basic authentication. */
  public String basic() {
    byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(pair);
  }

  @Override
  public String toString() {
    return user;
  }
}
