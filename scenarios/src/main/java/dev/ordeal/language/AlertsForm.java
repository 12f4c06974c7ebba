package dev.ordeal.language;

import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.plan.StoredInput;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The key {@code alerts} of a scenario. */
final class AlertsForm {
  private static final Shape<SortedMap<String, String>> LABEL_VALUES =
      Shapes.mapOf("labels", Scalars.TEXT)
          .that(
              labels -> labels.keySet().stream().allMatch(name -> name.matches("[a-zA-Z]\\w*")),
              "invalid name of a label",
              "use letters, digits and _");

  private static final Field<List<Located<String>>> RULES =
      Field.required(
          "rules",
          Shapes.oneOrMore(
              "files",
              Scalars.TEXT
                  .that(path -> path.indexOf(0) < 0, "invalid path", "remove the NUL character")
                  .located()),
          "Rule files for the Prometheus that Ordeal starts; the paths are relative to this file.");
  private static final Field<Duration> INTERVAL =
      Field.optional(
          "interval",
          Scalars.milliseconds("Prometheus", Duration.ofSeconds(1), Duration.ofMinutes(5)),
          "The time between two scrapes, and between two evaluations. Default: 15s.");
  private static final Field<SortedMap<String, String>> LABELS =
      Field.optional("labels", LABEL_VALUES, "Further labels of all targets.");

  private static final Field<URI> PROMETHEUS =
      Field.required(
          "prometheus",
          // The message must not repeat the value.
          Scalars.TEXT
              .that(
                  text -> url(text).isPresent(),
                  "expected a URL without a password or a query",
                  "use a value such as https://prometheus.example.com, and put a login into"
                      + " ORDEAL_PROMETHEUS_AUTHORIZATION")
              .map(text -> url(text).orElseThrow()),
          "The URL of the Prometheus that watches a running cluster.");
  private static final Field<SortedMap<String, String>> MATCHING =
      Field.optional("matching", LABEL_VALUES, "The labels that an alert must have to count.");

  static final Field<AlertSource> ALERTS =
      Field.optional(
          "alerts",
          Shapes.either(
              node -> node.at(PROMETHEUS.name()).isPresent(),
              Form.of("`alerts`", PROMETHEUS, MATCHING)
                  .map(values ->
                      new AlertSource.Existing(
                          values.need(PROMETHEUS), values.get(MATCHING, new TreeMap<>()))),
              Form.of("`alerts`", RULES, INTERVAL, LABELS)
                  .map(values ->
                      new AlertSource.Started(
                          values.need(RULES),
                          values.get(INTERVAL, Duration.ofSeconds(15)),
                          values.get(LABELS, new TreeMap<>())))),
          "The Prometheus whose alerts are recorded.");

  private AlertsForm() {}

  private static Optional<URI> url(String text) {
    try {
      return Optional.of(new URI(text.replaceFirst("/+$", "")))
          .filter(url -> text.matches("https?:[^?#@]+") && url.getRawAuthority() != null);
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  static void check(Values file, Problems problems) {
    if (file.get(ALERTS).orElse(null) instanceof AlertSource.Started own
        && !StoredInput.contains(file.position())) {
      checkRules(file, own, problems);
    }
    if (!file.has(ALERTS)) {
      file.get(ScenarioForm.PROMISES).stream()
          .flatMap(promises -> promises.mapping().entries().stream())
          .map(LocatedNode.Entry::key)
          .filter(key -> Need.ofPromise(key.text()).contains(Capability.ALERTS))
          .forEach(key ->
              problems.add(
                  key.position(),
                  "`" + key.text() + "` needs `alerts` in the scenario",
                  "add `alerts: { rules: FILE }`"));
    }
  }

  /** Without a fault these promises would be inconclusive after a whole run. */
  static void checkCause(Values file, List<Step> steps, Problems problems) {
    if (!StoredInput.contains(file.position())
        && steps.stream()
            .map(Step::action)
            .allMatch(
                each -> each instanceof StepAction.Wait || each instanceof StepAction.Expect)) {
      for (String promise : List.of("alert-fires", "alerts-resolve")) {
        file.mapping()
            .at("promises." + promise)
            .ifPresent(node ->
                problems.add(
                    node.position(),
                    "`" + promise + "` needs a fault",
                    "add a step such as `power-off: leader`, or promise `false-alerts`"));
      }
    }
  }

  private static void checkRules(Values file, AlertSource.Started source, Problems problems) {
    int before = problems.size();
    List<String> alerts = new ArrayList<>();
    for (Located<String> name : source.files()) {
      Path path = AlertSource.Started.path(name);
      if (Files.isRegularFile(path)) {
        RuleFile.alerts(path, problems).ifPresent(alerts::addAll);
      } else {
        problems.add(
            name.position(),
            "there is no file " + path,
            Files.isDirectory(path) || name.value().contains("*")
                ? "list each file; folders and patterns are not expanded"
                : "the path is relative to the scenario file");
      }
    }
    if (problems.size() > before) {
      return;
    }
    if (alerts.isEmpty()) {
      problems.add(
          source.files().getFirst().position(),
          "these files have no alerting rule",
          "add the file that has the rules with the key `alert`");
      return;
    }
    file.mapping().at("promises.alert-fires.alert").stream()
        .flatMap(node ->
            node instanceof LocatedNode.Sequence list ? list.items().stream() : Stream.of(node))
        .forEach(node -> {
          if (node instanceof LocatedNode.Scalar name && !alerts.contains(name.text())) {
            problems.add(
                name.position(),
                "the rule files have no alert `" + name.text() + "`",
                Suggestion.hint(name.text(), alerts));
          }
        });
  }
}
