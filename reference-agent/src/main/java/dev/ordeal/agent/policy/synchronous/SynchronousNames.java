package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StandbyName;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code synchronous_standby_names}: the standbys that a commit waits for.
 *
 * @param any whether a commit waits for any {@code count} of them, or for the first {@code count}
 * @param count 0 if commits wait for no standby
 * @param names in the order of the text; a single star stands for all standbys
 */
public record SynchronousNames(boolean any, int count, List<String> names) {
  public static final SynchronousNames NONE = new SynchronousNames(false, 0, List.of());

  /** Commits wait, and no client has this name. A star would let any client confirm them. */
  public static final SynchronousNames NO_STANDBY = all(List.of("no synchronous standby"));

  private static final Pattern PLAIN = Pattern.compile("[a-z_][a-z0-9_$]*");
  private static final Set<String> KEYWORDS = Set.of("first", "any");
  private static final Pattern LIST =
      Pattern.compile("(?i)\\s*(?:(any|first)\\s+)?([0-9]+)\\s*\\((.*)\\)\\s*");
  private static final Pattern NAME = Pattern.compile("\"((?:[^\"]|\"\")*)\"|([^\\s,\"]+)");

  public SynchronousNames {
    names = List.copyOf(names);
  }

  /** The first {@code names.size()} of {@code names}, in alphabetical order. */
  public static SynchronousNames all(Collection<String> names) {
    return new SynchronousNames(false, names.size(), List.copyOf(new TreeSet<>(names)));
  }

  public static SynchronousNames anyOf(int count, Collection<String> names) {
    return names.isEmpty()
        ? NONE
        : new SynchronousNames(true, count, List.copyOf(new TreeSet<>(names)));
  }

  /** The value with which commits wait for {@code standbys}, as far as the settings ask. */
  static SynchronousNames of(DynamicSettings settings, List<Member> standbys) {
    List<String> names = standbys.stream().map(StandbyName::of).toList();
    if (names.isEmpty()) {
      return settings.synchronous().strict() ? NO_STANDBY : NONE;
    }
    int count = Math.clamp(settings.synchronous().nodeCount(), 1, names.size());
    return settings.isQuorum() ? anyOf(count, names) : all(names);
  }

  /** Reads the text of the parameter, leniently: it accepts everything that PostgreSQL accepts. */
  public static SynchronousNames parse(String text) {
    if (text.isBlank()) {
      return NONE;
    }
    Matcher list = LIST.matcher(text);
    if (list.matches()) {
      boolean any = "any".equalsIgnoreCase(list.group(1));
      return new SynchronousNames(any, Integer.parseInt(list.group(2)), names(list.group(3)));
    }
    return new SynchronousNames(false, 1, names(text));
  }

  private static List<String> names(String text) {
    return NAME.matcher(text)
        .results()
        .map(
            found -> found.group(1) == null ? found.group(2) : found.group(1).replace("\"\"", "\""))
        .toList();
  }

  /** The names that a client may have. */
  public Set<String> standbys() {
    return equals(NO_STANDBY) ? Set.of() : new TreeSet<>(names);
  }

  /** The text of the parameter as Patroni writes it. */
  @Override
  public String toString() {
    if (names.isEmpty()) {
      return "";
    }
    if (any) {
      return "ANY " + count + " (" + joined() + ")";
    }
    return names.size() == 1 ? quoted(names.getFirst()) : count + " (" + joined() + ")";
  }

  private String joined() {
    return names.stream().map(SynchronousNames::quoted).collect(Collectors.joining(","));
  }

  private static String quoted(String name) {
    boolean plain =
        name.equals("*")
            || PLAIN.matcher(name).matches() && !KEYWORDS.contains(name.toLowerCase(Locale.ROOT));
    return plain ? name : '"' + name.replace("\"", "\"\"") + '"';
  }
}
