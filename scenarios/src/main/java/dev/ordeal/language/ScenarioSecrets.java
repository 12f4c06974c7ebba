package dev.ordeal.language;

import dev.ordeal.environment.plan.YamlRewriter;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The secrets that a scenario gives its application: every variable and header that is not plainly
 * a setting, and passwords in the request. Also the passwords in commands and statements.
 */
public final class ScenarioSecrets {
  private static final String HEADING = "# The application's secrets were removed from this copy.";
  private static final String HEADING_WITHOUT_APPLICATION =
      "# The passwords were removed from this copy.";

  private static final Set<String> COMMANDS = Set.of("command", "run", "undo");

  private static final List<String> NAMED =
      List.of("workload.application.variables", "workload.application.request.headers");
  private static final List<String> REQUEST =
      List.of("workload.application.request.path", "workload.application.request.body");

  /** Masking any other value could make the copy invalid. */
  private static final Set<String> FREE_TEXT =
      Set.of(
          "about",
          "because",
          "command",
          "path",
          "ready",
          "body",
          "read-back",
          "run",
          "undo",
          "result");

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{\\w+}");
  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i)pass|pwd|secret|token|(?<!idempotency-)key|auth|credential|cookie");

  /** A short value, a number, a word, a media type, or a path. */
  private static final Pattern SETTING =
      Pattern.compile(
          ".{0,7}|[\\d.]{1,15}|[a-z]{1,12}|[A-Z]{1,12}|(application|text)/.*|/[a-z/._-]*");

  private static final Pattern SCHEME = Pattern.compile("(?i)^(bearer|basic|token) ");

  private ScenarioSecrets() {}

  public static List<String> of(Scenario scenario) {
    // Most scenarios have none, and a search runs thousands of them.
    if (scenario.workload().application().isEmpty()
        && COMMANDS.stream().noneMatch(scenario.text()::contains)) {
      return List.of();
    }
    return read(scenario.text()).map(ScenarioSecrets::in).orElse(List.of());
  }

  /** The text that run folders and certificates keep; the same text if it has no secret. */
  public static String removedFrom(String text) {
    Optional<LocatedNode> root = read(text);
    List<String> secrets = root.map(ScenarioSecrets::in).orElse(List.of());
    if (secrets.isEmpty()) {
      return text;
    }
    var mask = new SecretMask(secrets);
    return YamlRewriter.write(
        root.flatMap(each -> each.at("workload.application")).isPresent()
            ? HEADING
            : HEADING_WITHOUT_APPLICATION,
        root.orElseThrow(),
        (keys, value) -> {
          if (NAMED.contains(String.join(".", keys.subList(0, keys.size() - 1)))) {
            return mask.applyToKnown(without(in(keys.getLast(), value.text()), value.text()));
          }
          if (COMMANDS.contains(keys.getLast()) && inCommand(value.text()).findAny().isPresent()) {
            return mask.apply(value.text());
          }
          String own =
              REQUEST.contains(String.join(".", keys))
                  ? without(passwords(value.text()), value.text())
                  : value.text();
          return FREE_TEXT.contains(keys.getLast()) ? mask.applyToKnown(own) : own;
        });
  }

  /** Whether it is such a copy, which can be judged but not run. */
  public static boolean areMissing(Scenario scenario) {
    return Stream.of(HEADING, HEADING_WITHOUT_APPLICATION).anyMatch(scenario.text()::startsWith)
        && scenario.text().contains(SecretMask.HIDDEN);
  }

  /** Where they are defined, even secrets that are too short for a mask are removed. */
  private static String without(Stream<String> secrets, String text) {
    String rest = text;
    for (String secret : secrets.toList()) {
      rest = rest.replace(secret, SecretMask.HIDDEN);
    }
    return rest;
  }

  private static Optional<LocatedNode> read(String text) {
    return LocatedYaml.read("scenario", text, new Problems());
  }

  private static List<String> in(LocatedNode root) {
    List<String> secrets = new ArrayList<>();
    for (String path : NAMED) {
      if (root.at(path).orElse(null) instanceof LocatedNode.Mapping values) {
        values
            .entries()
            .forEach(entry -> in(entry.key().text(), text(entry.value())).forEach(secrets::add));
      }
    }
    REQUEST.stream()
        .flatMap(path -> root.at(path).stream())
        .flatMap(value -> passwords(text(value)))
        .forEach(secrets::add);
    inCommands(root, false).forEach(secrets::add);
    return secrets;
  }

  /** A value in parentheses is an expression of SQL. */
  private static Stream<String> inCommand(String text) {
    return passwords(text).filter(value -> !value.startsWith("("));
  }

  private static Stream<String> inCommands(LocatedNode node, boolean isCommand) {
    return switch (node) {
      case LocatedNode.Mapping mapping ->
          mapping.entries().stream()
              .flatMap(entry -> inCommands(entry.value(), COMMANDS.contains(entry.key().text())));
      case LocatedNode.Sequence list ->
          list.items().stream().flatMap(item -> inCommands(item, isCommand));
      default -> isCommand ? inCommand(text(node)) : Stream.empty();
    };
  }

  private static Stream<String> in(String name, String value) {
    boolean isSecret =
        SECRET_NAME.matcher(name).find()
            || !(SETTING.matcher(value).matches() || REFERENCE.matcher(value).find());
    Stream<String> literals =
        isSecret ? REFERENCE.splitAsStream(SCHEME.matcher(value).replaceFirst("")) : Stream.empty();
    return Stream.concat(literals.filter(ScenarioSecrets::hasContent), passwords(value));
  }

  /** Each parameter of a query is searched on its own. */
  private static Stream<String> passwords(String text) {
    return Stream.of(text.split("&(?=\\w+=)"))
        .flatMap(part -> SecretMask.passwordsIn(part).stream())
        .flatMap(REFERENCE::splitAsStream)
        .filter(ScenarioSecrets::hasContent);
  }

  private static boolean hasContent(String text) {
    return text.chars().anyMatch(Character::isLetterOrDigit);
  }

  private static String text(LocatedNode node) {
    return node instanceof LocatedNode.Scalar scalar ? scalar.text() : "";
  }
}
