package dev.ordeal.simulation.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed {@code synchronous_standby_names} (PostgreSQL's documentation, section 19.6.2).
 *
 * @param any whether any {@code count} of them suffice (ANY), not the first ones (FIRST)
 * @param count the number of standbys that must confirm a commit; 0 for none
 * @param names in order of priority; {@code *} matches every standby
 */
record SynchronousWait(boolean any, int count, List<String> names) {
  static final SynchronousWait NONE = new SynchronousWait(false, 0, List.of());
  private static final Pattern LIST =
      Pattern.compile("\\s*(?:(?i:(any|first))\\s+)?(\\d+)\\s*\\((.*)\\)\\s*");
  private static final Pattern NAME = Pattern.compile("\"([^\"]+)\"|([^,\"\\s]+)");

  static SynchronousWait parse(String text) {
    if (text.isBlank()) {
      return NONE;
    }
    Matcher list = LIST.matcher(text);
    if (!list.matches()) {
      return new SynchronousWait(false, 1, names(text));
    }
    boolean any = "any".equalsIgnoreCase(list.group(1));
    return new SynchronousWait(any, Integer.parseInt(list.group(2)), names(list.group(3)));
  }

  private static List<String> names(String text) {
    List<String> names = new ArrayList<>();
    for (MatchResult found : NAME.matcher(text).results().toList()) {
      names.add(found.group(1) == null ? found.group(2) : found.group(1));
    }
    return List.copyOf(names);
  }

  boolean waits() {
    return count > 0;
  }

  /** The priority of {@code standby}, from 1; 0 where it is not listed. */
  int priority(String standby) {
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).equals("*") || names.get(i).equalsIgnoreCase(standby)) {
        return i + 1;
      }
    }
    return 0;
  }

  /** The standbys in {@code streaming} that commits wait for; empty if there are too few. */
  List<Receiver> chosen(List<Receiver> streaming) {
    List<Receiver> named = new ArrayList<>();
    for (Receiver sender : streaming) {
      if (priority(sender.name()) > 0) {
        named.add(sender);
      }
    }
    if (named.size() < count) {
      return List.of();
    }
    if (any) {
      return named;
    }
    named.sort(java.util.Comparator.comparingInt(sender -> priority(sender.name())));
    return named.subList(0, count);
  }

  /** The position that enough standbys have confirmed; negative if too few stream. */
  long confirmed(List<Receiver> streaming) {
    List<Receiver> chosen = chosen(streaming);
    if (chosen.isEmpty()) {
      return -1;
    }
    List<Long> flushed = new ArrayList<>();
    chosen.forEach(sender -> flushed.add(sender.flushed()));
    flushed.sort(java.util.Comparator.reverseOrder());
    return flushed.get(count - 1);
  }
}
