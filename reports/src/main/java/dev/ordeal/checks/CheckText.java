package dev.ordeal.checks;

import dev.ordeal.world.DurationText;
import java.util.List;

/** Formats periods, shares and numbers for verdicts. */
final class CheckText {
  private CheckText() {}

  /** A period of the run: {@code from 12.345 s to 13.000 s}. */
  static String from(long fromNs, long toNs) {
    return "from " + DurationText.seconds(fromNs) + " to " + DurationText.seconds(toNs);
  }

  /** {@code once}, {@code 3 times}. */
  static String times(long count) {
    return count == 1 ? "once" : count + " times";
  }

  /** {@code node1, node2 or node3}. */
  static String either(List<String> names) {
    int last = names.size() - 1;
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last)) + " or " + names.get(last);
  }

  /** {@code 99.5 %}, without trailing zeros. */
  static String percent(double share) {
    return new Figure("", share * 100, "%").text();
  }

  static String between(long atLeast, long atMost) {
    if (atLeast == atMost && atMost > 0) {
      return "exactly " + atLeast;
    }
    if (atMost == Long.MAX_VALUE) {
      return "at least " + atLeast;
    }
    return atLeast == 0 ? "at most " + atMost : atLeast + " to " + atMost;
  }

  /** The clause with a capital letter. */
  static String sentence(String clause) {
    return Character.toUpperCase(clause.charAt(0)) + clause.substring(1);
  }
}
