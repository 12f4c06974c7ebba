package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The health check of a section. It runs only for servers that {@link HaproxyServer#isChecked}.
 *
 * @param port that of a {@code connect} rule, which wins over the servers' {@code port}
 * @param path the path and query of an HTTP request
 * @param passing those of the agents' two statuses, 200 and 503, with which an HTTP check passes
 * @param isSimple false if more than these values decide, such as the body or a second request
 */
public record HaproxyCheck(
    Kind kind, Optional<Word> port, String path, List<Integer> passing, boolean isSimple) {
  private static final Set<String> OPTIONS =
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
  private static final Set<String> METHODS = Set.of("GET", "OPTIONS", "HEAD");
  private static final Pattern REQUEST =
      Pattern.compile("(?s)(?<method>[A-Z]+) (?<path>\\S+)(?<rest>.*)");
  private static final Pattern PRIMARY_PATH =
      Pattern.compile("/|(?!.*standby[-_]leader).*(leader|master|primary|read-write).*");
  private static final Pattern REPLICA_PATH =
      Pattern.compile(".*replica.*|/(a?sync(hronous)?|quorum)");
  private static final Pattern ANY_ROLE_PATH =
      Pattern.compile(".*(read-only|health).*|/(liveness|readiness|patroni)");

  /** What a check does. */
  public enum Kind {
    /** Opens a connection. */
    TCP,
    /** Sends an HTTP request, by {@code option httpchk} or by {@code tcp-check send}. */
    HTTP,
    /** {@code option pgsql-check}: begins a login, which primary and replicas answer alike. */
    POSTGRESQL,
    /** Runs a program. */
    EXTERNAL,
    /** Speaks another protocol. */
    OTHER
  }

  public HaproxyCheck {
    passing = List.copyOf(passing);
  }

  /** The check that the last {@code option} of its kind selects. */
  public static HaproxyCheck of(Section section) {
    String option =
        section.lines().reversed().stream()
            .filter(HaproxyCheck::isOption)
            .findFirst()
            .map(line -> line.text(1))
            .orElse("");
    return switch (option) {
      case "" -> without(Kind.TCP, Optional.empty());
      case "httpchk" -> http(section);
      case "tcp-check" -> tcp(rules(section, line -> isRule(line, "tcp-check")));
      case "pgsql-check" -> without(Kind.POSTGRESQL, Optional.empty());
      case "external-check" -> without(Kind.EXTERNAL, Optional.empty());
      default -> without(Kind.OTHER, Optional.empty());
    };
  }

  /** Whether {@code line} selects or describes a health check. */
  public static boolean isPart(Line line) {
    return isOption(line) || line.is("http-check") || line.is("tcp-check");
  }

  private static boolean isOption(Line line) {
    return line.is("option") && OPTIONS.contains(line.text(1));
  }

  private static boolean isRule(Line line, String keyword) {
    return line.is(keyword) && !line.text(1).matches("send-state|disable-on-404");
  }

  /** A section's own rules replace all that it would inherit, including the path. */
  private static List<Line> rules(Section section, Predicate<Line> isRule) {
    List<Line> own = section.own().stream().filter(isRule).toList();
    return own.isEmpty() ? section.defaults().map(each -> rules(each, isRule)).orElse(own) : own;
  }

  private static HaproxyCheck without(Kind kind, Optional<Word> port) {
    return new HaproxyCheck(kind, port, "", List.of(), kind != Kind.OTHER);
  }

  private static List<Line> named(List<Line> rules, String name) {
    return rules.stream().filter(line -> line.text(1).equals(name)).toList();
  }

  /** The rule that opens the connection on which the first request is sent. */
  static Optional<Line> connectRule(Section section) {
    return connectRule(
        rules(
            section,
            line ->
                line.is("option", "httpchk")
                    || isRule(line, "http-check")
                    || isRule(line, "tcp-check")));
  }

  private static Optional<Word> port(List<Line> rules) {
    return connectRule(rules).flatMap(line -> line.after("port", 2));
  }

  private static Optional<Line> connectRule(List<Line> rules) {
    return rules.stream()
        .takeWhile(line -> !line.text(1).startsWith("send"))
        .filter(line -> line.text(1).equals("connect"))
        .reduce((_, later) -> later);
  }

  private static HaproxyCheck http(Section section) {
    List<Line> rules =
        rules(section, line -> line.is("option", "httpchk") || isRule(line, "http-check"));
    List<Line> sends = named(rules, "send");
    List<Line> requests =
        rules.stream().filter(line -> line.is("option") || sends.indexOf(line) == 0).toList();
    if (requests.isEmpty()) {
      // Only the inherited option had a request, so HAProxy waits for an answer to nothing.
      String meant = section.last("option", "httpchk").flatMap(HaproxyCheck::path).orElse("/");
      return new HaproxyCheck(Kind.HTTP, port(rules), meant, List.of(), true);
    }
    String method = latest(requests, HaproxyCheck::method).orElse("OPTIONS");
    String path = latest(requests, HaproxyCheck::path).orElse("/");
    List<Line> expects = named(rules, "expect");
    Optional<List<Integer>> passing =
        expects.isEmpty() ? Optional.of(List.of(200)) : HaproxyExpectations.passing(expects);
    boolean isSimple =
        passing.isPresent()
            && METHODS.contains(method)
            && !path.contains("%[")
            && sends.size() <= 1
            && named(rules, "connect").size() <= 1;
    return new HaproxyCheck(Kind.HTTP, port(rules), path, passing.orElse(List.of(200)), isSimple);
  }

  private static Optional<String> latest(List<Line> lines, Function<Line, Optional<String>> part) {
    return lines.reversed().stream().flatMap(line -> part.apply(line).stream()).findFirst();
  }

  private static Optional<String> method(Line request) {
    return (request.is("option")
            ? request.word(2).filter(_ -> request.words().size() > 3)
            : request.after("meth", 2))
        .map(Word::text);
  }

  /** A single argument of {@code option httpchk} is the path, even if it reads {@code GET}. */
  private static Optional<String> path(Line request) {
    return (request.is("option")
            ? request.word(3).or(() -> request.word(2))
            : request.after("uri", 2).or(() -> request.after("uri-lf", 2)))
        .map(Word::text);
  }

  private static HaproxyCheck tcp(List<Line> rules) {
    List<Line> expects = named(rules, "expect");
    if (expects.isEmpty()) {
      return without(Kind.TCP, port(rules));
    }
    Matcher request =
        REQUEST.matcher(rules.stream().map(HaproxyCheck::sent).collect(Collectors.joining()));
    if (!request.matches()) {
      return without(Kind.OTHER, port(rules));
    }
    Optional<List<Integer>> passing = HaproxyExpectations.passing(expects);
    boolean isSimple =
        passing.isPresent()
            && METHODS.contains(request.group("method"))
            && request.group("rest").matches("(?s) HTTP/1\\.[01]\\r?\\n(.*\\n)?\\r?\\n")
            && named(rules, "connect").size() <= 1;
    return new HaproxyCheck(
        Kind.HTTP, port(rules), request.group("path"), passing.orElse(List.of(200)), isSimple);
  }

  private static String sent(Line rule) {
    if (rule.text(1).startsWith("send-binary")) {
      return Pattern.compile("\\p{XDigit}{2}")
          .matcher(rule.text(2))
          .results()
          .map(digits -> Character.toString(Integer.parseInt(digits.group(), 16)))
          .collect(Collectors.joining());
    }
    return rule.text(1).startsWith("send") ? rule.text(2) : "";
  }

  /** Whether Patroni lets only the primary pass. */
  public boolean asksForPrimary() {
    return passes(primaryAnswers()) && !passes(replicaAnswers());
  }

  /** Whether it lets replicas pass, and the primary only by a path such as {@code /read-only}. */
  public boolean asksForReplicas() {
    return passes(replicaAnswers()) && (!passes(primaryAnswers()) || path.contains("read-only"));
  }

  /** Whether the path is one of the primary, whatever status the check expects. */
  boolean hasPathOfPrimary() {
    return kind == Kind.HTTP && primaryAnswers() && !replicaAnswers();
  }

  /** Whether the path is one of replicas, whatever status the check expects. */
  boolean hasPathOfReplicas() {
    return kind == Kind.HTTP && replicaAnswers() && !primaryAnswers();
  }

  private boolean passes(boolean isHealthy) {
    return passing.contains(isHealthy ? 200 : 503);
  }

  private boolean primaryAnswers() {
    return matches(PRIMARY_PATH, ANY_ROLE_PATH);
  }

  private boolean replicaAnswers() {
    return !matches(PRIMARY_PATH) && matches(REPLICA_PATH, ANY_ROLE_PATH);
  }

  /** Patroni looks for words anywhere in the path. */
  private boolean matches(Pattern... paths) {
    String withoutQuery = path.replaceFirst("\\?.*", "");
    return Stream.of(paths).anyMatch(each -> each.matcher(withoutQuery).matches());
  }
}
