package dev.ordeal.environment.configuration;

import com.google.common.collect.Sets;
import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Reading;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Unknown;
import dev.ordeal.yaml.Position;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the unknown variables and conditions of a {@code haproxy.cfg} that decide its route.
 *
 * @param route the sections that would run
 * @param routeIfInverted the same if the conditions in some lines had the opposite value
 */
record HaproxyUnknowns(
    Reading file, List<Section> route, Function<Set<Position>, List<Section>> routeIfInverted) {
  List<Unknown> decisive() {
    return file.unknowns().stream()
        .filter(each -> each.isCondition() ? changesRoute(each) : isInRoute(each.position()))
        .toList();
  }

  /** A condition may count only together with an earlier one, in whose block it lies. */
  private boolean changesRoute(Unknown condition) {
    Set<Position> earlier =
        file.unknowns().stream()
            .takeWhile(each -> !each.equals(condition))
            .map(Unknown::position)
            .collect(Collectors.toSet());
    Set<Position> own = Set.of(condition.position());
    return !routeIfInverted.apply(own).equals(route)
        || !routeIfInverted.apply(Sets.union(earlier, own)).equals(routeIfInverted.apply(earlier));
  }

  private boolean isInRoute(Position word) {
    Optional<Section> written =
        file.sections().reversed().stream()
            .filter(section -> section.position().compareTo(word) <= 0)
            .findFirst();
    return route.stream()
        .filter(section -> written.map(Section::position).equals(Optional.of(section.position())))
        .anyMatch(section ->
            section.own().stream().anyMatch(line -> keeps(line, word))
                || isDropped(written.orElseThrow(), word));
  }

  /** A line whose first word is empty is not read, so it could be any directive. */
  private static boolean isDropped(Section section, Position word) {
    return section.position().line() != word.line()
        && section.own().stream().noneMatch(line -> line.position().line() == word.line());
  }

  /** Ordeal has addresses and ports of its own. */
  private static boolean keeps(Line line, Position word) {
    int address = line.is("bind") ? 1 : HaproxyServer.firstOption(line) - 1;
    boolean hasAddress = line.text(0).matches("bind|server|server-template");
    return IntStream.range(0, line.words().size())
        .filter(i -> line.words().get(i).position().equals(word))
        .anyMatch(
            i -> !(hasAddress && i == address) && (i == 0 || !line.text(i - 1).equals("port")));
  }
}
