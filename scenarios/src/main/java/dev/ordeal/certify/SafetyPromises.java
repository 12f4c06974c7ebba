package dev.ordeal.certify;

import dev.ordeal.language.DefaultPromises;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.PromiseType;
import dev.ordeal.promises.Promises;
import dev.ordeal.safety.Safety;
import dev.ordeal.yaml.LocatedNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The promises of a scenario that stay in force under an objective that does not name them. */
final class SafetyPromises {
  private SafetyPromises() {}

  private static boolean isOne(String name) {
    return Promises.named(name).filter(PromiseType::isAboutSafety).isPresent();
  }

  /**
   * The entries of the objective, and then the safety promises among {@code own} that it does not
   * replace.
   */
  static List<LocatedNode.Entry> addedTo(List<PromisedShare> objective, LocatedNode own) {
    return Stream.concat(
            objective.stream().map(PromisedShare::entry),
            entries(own)
                .filter(entry ->
                    isOne(entry.key().text())
                        && objective.stream()
                            .noneMatch(each -> each.name().equals(entry.key().text()))))
        .toList();
  }

  private static Stream<LocatedNode.Entry> entries(LocatedNode promises) {
    return promises instanceof LocatedNode.Mapping mapping
        ? mapping.entries().stream()
        : Stream.empty();
  }

  /**
   * Those of a scenario that was read with the result of {@link #addedTo}, including the defaults.
   *
   * @param file the content of its file
   */
  static List<Objective.Promised> of(
      Scenario scenario, LocatedNode file, List<PromisedShare> objective) {
    return scenario.promises().stream()
        .filter(check -> objective.stream().noneMatch(each -> each.name().equals(check.promise())))
        .map(check ->
            new Objective.Promised(
                check.promise(), terms(check.promise(), file), check.bound(), Optional.empty()))
        .toList();
  }

  private static String terms(String name, LocatedNode file) {
    return file.at("promises").stream()
        .flatMap(SafetyPromises::entries)
        .filter(entry -> entry.key().text().equals(name))
        .findFirst()
        .map(entry -> new PromisedShare(entry, Optional.empty()).terms())
        .orElse(defaultTerms(name));
  }

  /** The terms of one of the {@link DefaultPromises}. */
  static String defaultTerms(String name) {
    return name.equals(Safety.LEADERS) ? "{ at-most: 1 }" : "{ exactly: 0 }";
  }
}
