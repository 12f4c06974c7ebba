package dev.ordeal.analysis;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Abbreviates the targets of a fault, since a cut may affect many links. */
public final class TargetText {
  private static final String LINK = "link ";
  private static final int SHOWN = 2;

  private TargetText() {}

  /**
   * Up to two targets in full. More links as {@code 14 links of node3}, or as {@code 14 links
   * between 5 members} if they have no member in common. Of other targets the first two and the
   * number of the rest.
   *
   * @param targets the targets as in {@link dev.ordeal.evidence.Event.FaultMarked}
   */
  public static String brief(List<String> targets) {
    if (targets.size() <= SHOWN) {
      return String.join(", ", targets);
    }
    if (!targets.stream().allMatch(target -> target.startsWith(LINK))) {
      return String.join(", ", targets.subList(0, SHOWN))
          + " and %d more".formatted(targets.size() - SHOWN);
    }
    List<Set<String>> ends = targets.stream().map(TargetText::ends).toList();
    Set<String> common = new LinkedHashSet<>(ends.getFirst());
    ends.forEach(common::retainAll);
    Set<String> all = new LinkedHashSet<>();
    ends.forEach(all::addAll);
    return common.isEmpty()
        ? "%d links between %d members".formatted(targets.size(), all.size())
        : "%d links of %s".formatted(targets.size(), String.join(" and ", common));
  }

  private static Set<String> ends(String link) {
    String path = link.substring(LINK.length()).replaceFirst(":\\d+$", "");
    return new LinkedHashSet<>(Arrays.asList(path.split("->")));
  }
}
