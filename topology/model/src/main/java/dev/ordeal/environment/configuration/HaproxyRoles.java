package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Section;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the sections whose servers are meant for writes and for reads. A check can be wrong, so a
 * section's name counts too: one called {@code primary} that asks for replicas is the one for
 * writes, with a mistake that a run must find.
 */
public final class HaproxyRoles {
  private static final Pattern NAME_FOR_WRITES =
      Pattern.compile(".*(primary|master|leader|write|(?<![a-z])rw(?![a-z])).*");
  private static final Pattern NAME_FOR_READS =
      Pattern.compile(
          ".*(replica|slave|standby|secondar|(?<![hp])read(?![-_]?write|y)|(?<![a-z])ro(?![a-z])).*");

  private HaproxyRoles() {}

  /** The section for writes; the first of those that fit equally. */
  public static Optional<Section> writes(List<Section> sections) {
    List<Section> candidates = candidates(sections);
    boolean anyAsksAgents =
        candidates.stream()
            .anyMatch(each -> HaproxyCheck.of(each).kind() == HaproxyCheck.Kind.HTTP);
    return best(
        candidates,
        section -> {
          HaproxyCheck check = HaproxyCheck.of(section);
          boolean byCheck =
              check.asksForPrimary() || (check.hasPathOfPrimary() && !check.asksForReplicas());
          int fit = fit(byCheck, section, NAME_FOR_WRITES, NAME_FOR_READS);
          boolean isPossible = isOnPostgresqlPort(section) || !anyAsksAgents;
          return fit == 0 && isPossible && !check.asksForReplicas() ? 1 : fit;
        });
  }

  /** The section for reads, if there is one. */
  public static Optional<Section> reads(List<Section> sections, Section writes) {
    return best(
        candidates(sections).stream()
            .filter(section -> !section.equals(writes))
            // Those for synchronous or asynchronous replicas alone come last.
            .sorted(
                Comparator.comparing(
                    section -> HaproxyCheck.of(section).path().matches(".*(sync|quorum).*")))
            .toList(),
        section -> {
          HaproxyCheck check = HaproxyCheck.of(section);
          boolean byCheck =
              check.asksForReplicas() || (check.hasPathOfReplicas() && !check.asksForPrimary());
          int fit = fit(byCheck, section, NAME_FOR_READS, NAME_FOR_WRITES);
          return fit > 2 ? fit : 0;
        });
  }

  /** From 5, if check and name agree, to 0, if neither fits. */
  private static int fit(boolean byCheck, Section section, Pattern own, Pattern other) {
    String name = section.name().toLowerCase(Locale.ROOT);
    int byName = Boolean.compare(own.matcher(name).matches(), other.matcher(name).matches());
    if (byCheck) {
      return byName > 0 ? 5 : byName == 0 ? 4 : 2;
    }
    return byName > 0 ? 3 : 0;
  }

  private static Optional<Section> best(List<Section> sections, ToIntFunction<Section> fit) {
    return sections.stream()
        .filter(section -> fit.applyAsInt(section) > 0)
        .reduce((best, next) -> fit.applyAsInt(next) > fit.applyAsInt(best) ? next : best);
  }

  /**
   * Omits other services of the same proxy. A section in front of the agents' REST API has the same
   * checks, but carries no SQL.
   */
  private static List<Section> candidates(List<Section> sections) {
    List<Section> possible =
        HaproxyFile.withServers(sections)
            .filter(section -> section.last("disabled").isEmpty())
            .filter(section -> isOnPostgresqlPort(section) || !isHttp(section))
            .filter(section -> !hasPort(section, "8008|2379"))
            .toList();
    Set<Optional<Integer>> ports =
        possible.stream()
            .filter(section -> isOnPostgresqlPort(section) || namesRole(HaproxyCheck.of(section)))
            .flatMap(HaproxyRoles::ports)
            .collect(Collectors.toSet());
    return possible.stream()
        .filter(section -> ports.isEmpty() || ports(section).anyMatch(ports::contains))
        .toList();
  }

  private static boolean namesRole(HaproxyCheck check) {
    return check.hasPathOfReplicas() || (check.hasPathOfPrimary() && !check.path().equals("/"));
  }

  private static Stream<Optional<Integer>> ports(Section section) {
    return HaproxyServer.of(section).stream().map(server -> server.address().port());
  }

  private static boolean isHttp(Section section) {
    return section.last("mode").filter(line -> line.is("mode", "http")).isPresent();
  }

  /** By a port such as 5432, 6432 or 15433, or by a check that only PostgreSQL passes. */
  private static boolean isOnPostgresqlPort(Section section) {
    return hasPort(section, "\\d?[56]4\\d\\d")
        || HaproxyCheck.of(section).kind() == HaproxyCheck.Kind.POSTGRESQL;
  }

  private static boolean hasPort(Section section, String pattern) {
    return ports(section)
        .flatMap(Optional::stream)
        .anyMatch(port -> port.toString().matches(pattern));
  }
}
