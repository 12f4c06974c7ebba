package dev.ordeal.environment.configuration;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of a user's {@code haproxy.cfg} that clients of PostgreSQL depend on.
 *
 * @param sections the {@code global} sections, those of both sides, and all that these refer to or
 *     inherit from, in the order of the file
 * @param nodes the node that stands for each server
 * @param leadsToPooler as {@link RouteMistakes#leadsToPooler} says for either side
 */
public record HaproxyRoute(
    List<Section> sections,
    Side writes,
    Optional<Side> reads,
    HaproxyNodes nodes,
    boolean leadsToPooler) {
  /**
   * The route for writes or for reads.
   *
   * @param backend the section with the servers
   * @param entry the section to which clients connect; empty if none leads to the backend
   */
  public record Side(Section backend, Optional<Section> entry) {}

  public HaproxyRoute {
    sections = List.copyOf(sections);
  }

  /**
   * @param names the nodes' names, if the environment file gives any
   */
  static HaproxyRoute of(
      List<Section> all,
      Section writes,
      Optional<Section> reads,
      List<String> names,
      List<PatroniFile> files) {
    Optional<Section> entry = entry(all, writes, Optional.empty());
    var forWrites = new Side(writes, entry);
    Optional<Side> forReads = reads.map(found -> new Side(found, entry(all, found, entry)));
    List<Section> needed = new ArrayList<>();
    Stream.concat(Stream.of(forWrites), forReads.stream())
        .flatMap(side -> Stream.concat(Stream.of(side.backend()), side.entry().stream()))
        .forEach(needed::add);
    for (int i = 0; i < needed.size(); i++) {
      Section user = needed.get(i);
      all.stream().filter(each -> !needed.contains(each) && uses(user, each)).forEach(needed::add);
    }
    return new HaproxyRoute(
        all.stream().filter(each -> each.kind().equals("global") || needed.contains(each)).toList(),
        forWrites,
        forReads,
        HaproxyNodes.of(writes, reads, names),
        Stream.concat(Stream.of(writes), reads.stream())
            .anyMatch(section -> RouteMistakes.leadsToPooler(section, files)));
  }

  /** The section that leads to {@code backend} and to the fewest others. */
  private static Optional<Section> entry(
      List<Section> all, Section backend, Optional<Section> taken) {
    return all.stream()
        .filter(section -> section.kind().matches("frontend|listen"))
        .filter(section -> section.last("disabled").isEmpty())
        .filter(section -> !taken.equals(Optional.of(section)))
        .filter(section -> targets(section).contains(backend.name()))
        .min(
            Comparator.comparing((Section section) -> section.last("bind").isEmpty())
                .thenComparing(section -> targets(section).size()));
  }

  /** The names of the backends to which {@code entry} can send a client. */
  static List<String> targets(Section entry) {
    List<String> names = new ArrayList<>();
    for (Line rule : entry.lines()) {
      if (rule.is("use_backend")) {
        names.add(rule.text(1));
        if (rule.words().size() == 2 && !rule.text(1).contains("%")) {
          return names;
        }
      }
    }
    entry
        .last("default_backend")
        .map(line -> line.text(1))
        .or(() -> Optional.of(entry.name()).filter(_ -> entry.kind().equals("listen")))
        .ifPresent(names::add);
    return names;
  }

  private static boolean uses(Section user, Section other) {
    if (user.defaults().equals(Optional.of(other))) {
      return true;
    }
    if (!other.isProxy() || other.kind().equals("defaults")) {
      return false;
    }
    String name = Pattern.quote(other.name());
    Pattern inWord = Pattern.compile("(^|[(,])" + name + "[/),]");
    return user.own().stream()
        .anyMatch(line ->
            line.is("use_backend", other.name())
                || line.is("default_backend", other.name())
                || (line.is("use_backend") && line.text(1).contains("%") && isBackend(other))
                || line.after("table", 1).map(Word::text).equals(Optional.of(other.name()))
                || line.words().stream().anyMatch(word -> inWord.matcher(word.text()).find()));
  }

  private static boolean isBackend(Section section) {
    return section.kind().equals("backend");
  }

  /** The side for writes, then that for reads if the file has one. */
  public List<Side> sides() {
    return Stream.concat(Stream.of(writes), reads.stream()).toList();
  }

  /**
   * The port of Ordeal's nodes that stands for the port of a check in {@code section}: that of
   * PostgreSQL if it is one of a server, otherwise that of the agent.
   */
  public int checkPort(Section section, Word port) {
    boolean isOfServer =
        port.text().matches("[56]432")
            || HaproxyCheck.of(section).kind() == HaproxyCheck.Kind.POSTGRESQL
            || (!port.text().isEmpty()
                && sides().stream()
                    .flatMap(side -> side.backend().servers().stream())
                    .map(line -> line.text(HaproxyServer.firstOption(line) - 1))
                    .anyMatch(address -> address.endsWith(":" + port.text())));
    return isOfServer ? ServicePorts.POSTGRESQL : ServicePorts.REST;
  }
}
