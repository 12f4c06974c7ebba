package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.configuration.ConfigurationReader;
import java.util.Map;
import java.util.stream.Stream;

/** Turns the agent's environment variables into those of a child program, in place. */
final class ChildEnvironment {
  private static final String ARENAS = "MALLOC_ARENA_MAX";

  private ChildEnvironment() {}

  /** What the user gave the launcher, without the agent's configuration. */
  static void ofUser(Map<String, String> variables) {
    variables.keySet().removeIf(ConfigurationReader::isAgentVariable);
    takeArenasFrom("ORDEAL_USER_" + ARENAS, variables);
    // As Python does for Patroni (PEP 538); otherwise initdb would choose SQL_ASCII.
    if (variables.getOrDefault("LC_ALL", "").isEmpty() && hasNoCharacterSet(variables)) {
      variables.put("LC_CTYPE", "C.UTF-8");
    }
  }

  /** Applies Patroni's {@code PG_MALLOC_ARENA_MAX}. */
  static void ofServer(Map<String, String> variables) {
    takeArenasFrom("PG_" + ARENAS, variables);
  }

  /** For a program whose messages are parsed. */
  static void untranslated(Map<String, String> variables) {
    variables.remove("LANGUAGE");
    variables.put("LC_ALL", "C");
  }

  private static boolean hasNoCharacterSet(Map<String, String> variables) {
    return Stream.of("LC_CTYPE", "LANG")
        .map(name -> variables.getOrDefault(name, ""))
        .filter(locale -> !locale.isEmpty())
        .findFirst()
        .orElse("C")
        .matches("C|POSIX");
  }

  private static void takeArenasFrom(String name, Map<String, String> variables) {
    String value = variables.remove(name);
    if (value == null) {
      return;
    }
    if (value.isEmpty()) {
      variables.remove(ARENAS);
    } else {
      variables.put(ARENAS, value);
    }
  }
}
