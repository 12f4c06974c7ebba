package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Classifies a section by the path that its health check requests from the agents. */
public final class HaproxyChecks {
  private static final Set<String> PRIMARY =
      Set.of("/", "/primary", "/master", "/leader", "/read-write");
  private static final Set<String> REPLICA = Set.of("/replica", "/read-only");
  private static final Pattern PRIMARY_NAME =
      Pattern.compile("(?i).*(primary|master|leader|write|(^|[-_])rw([-_]|$)).*");
  private static final Set<String> KINDS =
      Set.of(
          "httpchk",
          "tcp-check",
          "pgsql-check",
          "external-check",
          "mysql-check",
          "redis-check",
          "ldap-check",
          "smtpchk",
          "ssl-hello-chk",
          "spop-check");

  private HaproxyChecks() {}

  /** The last {@code option} that sets a check; empty if there is none. */
  static String kind(Section section) {
    return section.lines().reversed().stream()
        .filter(line -> line.is("option") && KINDS.contains(line.text(1)))
        .findFirst()
        .map(line -> line.text(1))
        .filter(section::hasOption)
        .orElse("");
  }

  /** The path that the check requests: of {@code http-check send}, or of {@code option httpchk}. */
  static String path(Section section) {
    return checkedPath(section).map(Word::text).orElse("/");
  }

  static Optional<Word> checkedPath(Section section) {
    return section
        .last("http-check", "send")
        .flatMap(line -> line.after("uri", 2))
        .or(() ->
            section
                .last("option", "httpchk")
                .filter(line -> line.words().size() > 2)
                .map(line -> line.words().get(line.words().size() == 3 ? 2 : 3)));
  }

  /** Whether the check is an HTTP request. */
  public static boolean asksAgents(Section section) {
    return kind(section).equals("httpchk");
  }

  /** Whether only the primary passes the check. */
  public static boolean asksForPrimary(Section section) {
    return asksFor(section, PRIMARY);
  }

  static boolean asksForReplicas(Section section) {
    return asksFor(section, REPLICA);
  }

  private static boolean asksFor(Section section, Set<String> paths) {
    return asksAgents(section) && paths.contains(path(section).replaceFirst("\\?.*", ""));
  }

  /** Whether a section with this name routes to the primary, if its check does not show that. */
  public static boolean isNameOfPrimary(String name) {
    return PRIMARY_NAME.matcher(name).matches();
  }
}
