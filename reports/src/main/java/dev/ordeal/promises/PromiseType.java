package dev.ordeal.promises;

import dev.ordeal.checks.Check;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Shape;
import java.util.List;
import java.util.function.Function;

/** A promise: what it measures, what it needs, and the syntax of its value, given its name. */
public record PromiseType(
    String name,
    String meaning,
    Breach breach,
    Prerequisites needs,
    Function<String, Shape<Check>> syntax) {
  /** What happened if the promise was broken. */
  public record Breach(Topic topic, String clause) {}

  /** {@code workload} has the necessary keys of the workload, joined by "and" and "or". */
  public record Prerequisites(String workload, List<Capability> capabilities) {}

  /** The categories of broken promises, the most serious first. */
  public enum Topic {
    SPLIT_BRAIN,
    LOST_WRITE,
    MISROUTED,
    INCONSISTENT_READ,
    LATE,
    UNPROTECTED,
    FALSE_FAILOVER
  }

  public Field<Check> field() {
    String about = Character.toUpperCase(meaning.charAt(0)) + meaning.substring(1) + ".";
    return Field.optional(name, syntax.apply(name), about);
  }
}
