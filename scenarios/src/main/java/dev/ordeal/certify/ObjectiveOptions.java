package dev.ordeal.certify;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The objective for one scenario, given by options of the command line instead of a file; each
 * value is written as in a file.
 *
 * @param promises such as {@code writes-out: { at-most: 30s, in: 99% }}
 */
public record ObjectiveOptions(
    String scenario,
    List<String> promises,
    Optional<String> confidence,
    Optional<String> missesAllowed,
    Optional<String> validFor) {
  public ObjectiveOptions {
    promises = List.copyOf(promises);
  }

  /** The option for a value of an objective file. */
  private static String option(Field<?> field) {
    return "--" + (field.equals(ObjectiveForm.PROMISES) ? "promise" : field.name());
  }

  /** The same as the content of an objective file; problems name the option. */
  LocatedNode root(Problems problems) {
    List<LocatedNode.Entry> entries = new ArrayList<>();
    entries.add(entry(ObjectiveForm.OBJECTIVE, title()));
    entries.add(entry(ObjectiveForm.SCENARIOS, scenario));
    List<LocatedNode.Entry> all = new ArrayList<>();
    String option = option(ObjectiveForm.PROMISES);
    for (String promise : promises) {
      LocatedYaml.read(option, promise, problems)
          .ifPresent(node -> {
            if (node instanceof LocatedNode.Mapping mapping) {
              all.addAll(mapping.entries());
            } else {
              problems.add(
                  node.position(),
                  "a promise needs a bound",
                  "write it as 'writes-out: { at-most: 30s, in: 99% }'");
            }
          });
    }
    all.stream()
        .filter(entry ->
            all.stream().filter(other -> other.key().text().equals(entry.key().text())).count() > 1)
        .findFirst()
        .ifPresent(twice ->
            problems.add(
                twice.key().position(),
                "`" + twice.key().text() + "` is promised twice",
                "remove one --promise"));
    entries.add(
        new LocatedNode.Entry(
            key(ObjectiveForm.PROMISES), new LocatedNode.Mapping(new Position(option, 1, 1), all)));
    confidence.ifPresent(text -> entries.add(entry(ObjectiveForm.CONFIDENCE, text)));
    missesAllowed.ifPresent(text -> entries.add(entry(ObjectiveForm.MISSES, text)));
    validFor.ifPresent(text -> entries.add(entry(ObjectiveForm.VALID_FOR, text)));
    return new LocatedNode.Mapping(new Position(option, 1, 1), entries);
  }

  /** The text of an equivalent objective file. */
  String text() {
    return "objective: "
        + title()
        + "\nscenarios: "
        + scenario
        + "\npromises:\n"
        + promises.stream()
            .flatMap(String::lines)
            .map(line -> "  " + line + "\n")
            .collect(Collectors.joining())
        + line(ObjectiveForm.CONFIDENCE, confidence)
        + line(ObjectiveForm.MISSES, missesAllowed)
        + line(ObjectiveForm.VALID_FOR, validFor);
  }

  private String title() {
    return scenario.replaceFirst(".*/", "").replaceFirst("\\.ya?ml$", "");
  }

  private static String line(Field<?> field, Optional<String> value) {
    return value.map(text -> field.name() + ": " + text + "\n").orElse("");
  }

  private LocatedNode.Entry entry(Field<?> field, String text) {
    // The scenario is a positional argument, not an option.
    String place = field.equals(ObjectiveForm.SCENARIOS) ? scenario : option(field);
    return new LocatedNode.Entry(
        key(field), new LocatedNode.Scalar(new Position(place, 1, 1), text, false));
  }

  private static LocatedNode.Scalar key(Field<?> field) {
    return new LocatedNode.Scalar(new Position(option(field), 1, 1), field.name(), false);
  }
}
