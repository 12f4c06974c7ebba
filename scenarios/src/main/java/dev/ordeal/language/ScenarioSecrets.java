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
 * a setting, and passwords in the request.
 */
public final class ScenarioSecrets {
  private static final String HEADING = "# The application's secrets were removed from this copy.";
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
    return scenario
        .workload()
        .application()
        .flatMap(_ -> read(scenario.text()))
        .map(ScenarioSecrets::in)
        .orElse(List.of());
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
        HEADING,
        root.orElseThrow(),
        (keys, value) -> {
          if (NAMED.contains(String.join(".", keys.subList(0, keys.size() - 1)))) {
            return mask.applyToKnown(without(in(keys.getLast(), value.text()), value.text()));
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
    return scenario.text().startsWith(HEADING) && scenario.text().contains(SecretMask.HIDDEN);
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
    return secrets;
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
