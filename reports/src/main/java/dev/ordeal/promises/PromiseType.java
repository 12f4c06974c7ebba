package dev.ordeal.promises;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.Figure;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Shape;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A promise with all its traits.
 *
 * @param meaning what it measures
 * @param syntax the syntax of its value, given its name
 * @param isCompared selects the figure that its check compares with the bound: the first of a
 *     verdict's figures that matches
 */
public record PromiseType(
    String name,
    String meaning,
    Breach breach,
    Prerequisites needs,
    Function<String, Shape<Check>> syntax,
    Predicate<Figure> isCompared) {
  /** A promise whose check compares its first figure with the bound. */
  PromiseType(
      String name,
      String meaning,
      Breach breach,
      Prerequisites needs,
      Function<String, Shape<Check>> syntax) {
    this(name, meaning, breach, needs, syntax, _ -> true);
  }

  /**
   * What happened if the promise was broken.
   *
   * @param damagesData if so, its verdict is shown before the others
   */
  public record Breach(Topic topic, String clause, boolean damagesData) {
    Breach(Topic topic, String clause) {
      this(topic, clause, topic == Topic.SPLIT_BRAIN || topic == Topic.LOST_WRITE);
    }

    Breach damagingData() {
      return new Breach(topic, clause, true);
    }
  }

  /** {@code workload} has the necessary keys of the workload, joined by "and" and "or". */
  public record Prerequisites(String workload, List<Capability> capabilities) {}

  /** The categories of broken promises, the most serious first. */
  public enum Topic {
    SPLIT_BRAIN,
    LOST_WRITE,
    INCONSISTENT_READ,
    MISROUTED,
    LATE,
    UNPROTECTED,
    FALSE_FAILOVER
  }

  /** The same promise, whose check compares one of these figures; without any, no single one. */
  PromiseType comparing(String... figures) {
    List<String> names = List.of(figures);
    return new PromiseType(
        name,
        meaning,
        breach,
        needs,
        syntax,
        each -> each.hasValue() && names.contains(each.name()));
  }

  /** Whether it stays in force under an objective that does not name it. */
  public boolean isAboutSafety() {
    return breach.damagesData
        || breach.topic == Topic.INCONSISTENT_READ
        || breach.topic == Topic.UNPROTECTED;
  }

  public Field<Check> field() {
    String about = Character.toUpperCase(meaning.charAt(0)) + meaning.substring(1) + ".";
    return Field.optional(name, syntax.apply(name), about);
  }
}
