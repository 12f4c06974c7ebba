package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.Section;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A PostgreSQL user of the agent: one of {@code postgresql.authentication}. Its text form hides the
 * passwords.
 *
 * @param username absent means libpq's default: the name of the operating system's user
 * @param password absent where the server needs none, or a certificate
 * @param options of the connection, libpq's names: {@code sslmode}, {@code sslcert} and the like
 */
public record ServerUser(
    Optional<String> username, Optional<String> password, SortedMap<String, String> options) {
  static final List<String> OPTIONS =
      List.of(
          "sslmode",
          "sslkey",
          "sslpassword",
          "sslcert",
          "sslrootcert",
          "sslcrl",
          "sslcrldir",
          "gssencmode",
          "channel_binding",
          "sslnegotiation");

  /** From the weakest to the strongest. */
  private static final List<String> SSL_MODES =
      List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

  public ServerUser {
    options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
  }

  static ServerUser of(Section section) {
    SortedMap<String, String> options = new TreeMap<>();
    for (String option : OPTIONS) {
      section.text(option).ifPresent(value -> options.put(option, value));
    }
    check(section, options);
    return new ServerUser(section.text("username"), section.text("password"), options);
  }

  /** Rejects what libpq rejects, and what the agent's own connections cannot do. */
  private static void check(Section section, SortedMap<String, String> options) {
    boolean systemRoots = "system".equals(options.get("sslrootcert"));
    if (systemRoots) {
      options.putIfAbsent("sslmode", "verify-full");
    }
    String mode = options.getOrDefault("sslmode", "prefer");
    if (!SSL_MODES.contains(mode)) {
      section.wrong("sslmode", "expected one of " + String.join(", ", SSL_MODES));
    } else if (systemRoots && !mode.equals("verify-full")) {
      section.wrong("sslrootcert", "it requires sslmode verify-full");
    }
    String negotiation = options.getOrDefault("sslnegotiation", "postgres");
    if (!List.of("postgres", "direct").contains(negotiation)) {
      section.wrong("sslnegotiation", "expected postgres or direct");
    } else if (negotiation.equals("direct")
        && SSL_MODES.indexOf(mode) < SSL_MODES.indexOf("require")) {
      section.wrong("sslnegotiation", "it requires sslmode require, verify-ca or verify-full");
    }
    if (!List.of("disable", "prefer").contains(options.getOrDefault("gssencmode", "prefer"))) {
      section.wrong(
          "gssencmode",
          "expected disable or prefer; the agent's own connections are encrypted only by TLS");
    }
  }

  @Override
  public String toString() {
    return "ServerUser[" + username.orElse("") + ", " + options.keySet() + "]";
  }
}
