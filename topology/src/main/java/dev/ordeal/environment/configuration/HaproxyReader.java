package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Imports the settings of a {@code haproxy.cfg} that affect a failover. The section for writes is
 * the one whose check asks the agents for the primary, that for reads the one that asks for
 * replicas.
 */
final class HaproxyReader {
  /** HAProxy's own defaults. */
  private static final String INTERVAL = "2s";

  private static final String FALL = "3";
  private static final String RISE = "2";
  private static final String RETRIES = "3";

  private static final List<String> TIMES =
      List.of("inter", "fastinter", "downinter", "fall", "rise");

  private static final Pattern TIME = Pattern.compile("(\\d{1,12})(us|ms|s|m|h|d)?");
  private static final Map<String, String> BALANCES =
      Map.of(
          "roundrobin",
          "round-robin",
          "static-rr",
          "round-robin",
          "leastconn",
          "least-connections",
          "source",
          "source");

  /** Options of server lines that change where connections go, and that Ordeal's proxy lacks. */
  private static final List<String> IGNORED_OF_SERVERS =
      List.of(
          "backup",
          "disabled",
          "weight",
          "slowstart",
          "maxconn",
          "maxqueue",
          "observe",
          "error-limit",
          "on-error",
          "on-marked-up",
          "agent-check",
          "track");

  private static final Set<String> CERTIFICATES = Set.of("ssl", "check-ssl", "crt", "ca-file");
  private static final List<String> IGNORED_LINES =
      List.of(
          "acl",
          "tcp-request",
          "tcp-response",
          "stick",
          "stick-table",
          "use-server",
          "use_backend");

  private final List<Section> sections;
  private final Problems problems;
  private final ImportedSettings result;

  private HaproxyReader(List<Section> sections, Position start, Problems problems) {
    this.sections = sections;
    this.problems = problems;
    this.result = new ImportedSettings(start);
  }

  /**
   * The settings of {@code text}; empty, with the problem noted, if no section routes to the
   * primary.
   *
   * @param file the name of the file in problems
   */
  static Optional<ImportedSettings> read(String file, String text, Problems problems) {
    int before = problems.size();
    var start = new Position(file, 1, 1);
    List<Section> sections = HaproxyFile.read(file, text, problems);
    if (problems.size() > before) {
      return Optional.empty();
    }
    if (HaproxyFile.withServers(sections).findAny().isEmpty()) {
      return problems.none(
          start,
          "no `listen` or `backend` section has servers",
          "specify an HAProxy configuration file");
    }
    var reader = new HaproxyReader(sections, start, problems);
    return reader.writes().map(reader::read).filter(_ -> problems.size() == before);
  }

  private Optional<Section> writes() {
    Optional<Section> found = checkedSection(HaproxyChecks::asksForPrimary);
    if (found.isPresent()) {
      return found;
    }
    List<Section> all = HaproxyFile.withServers(sections).toList();
    Optional<Section> unusual =
        all.stream()
            .filter(section -> HaproxyChecks.kind(section).equals("external-check"))
            .findFirst();
    List<Section> byTcp =
        all.stream()
            .filter(section -> section.last("mode", "http").isEmpty())
            .filter(HaproxyReader::isChecked)
            .toList();
    if (unusual.isPresent()
        || byTcp.isEmpty()
        || all.stream().anyMatch(HaproxyChecks::asksAgents)) {
      return problems.none(
          unusual.orElse(all.getFirst()).position(),
          "no section has a health check that finds the primary",
          "add `option httpchk` with the path /primary, and `check port 8008` for each server");
    }
    return byTcp.stream()
        .filter(section -> HaproxyChecks.isNameOfPrimary(section.name()))
        .findFirst()
        .or(() -> Optional.of(byTcp.getFirst()));
  }

  private static boolean isChecked(Section section) {
    boolean checked = false;
    for (Line line : options(section).toList()) {
      int first = firstOption(line);
      checked = (checked || line.has("check", first)) && !line.has("no-check", first);
    }
    return checked;
  }

  private static int firstOption(Line line) {
    return line.is("default-server") ? 1 : 3;
  }

  private Optional<Section> checkedSection(Predicate<Section> role) {
    return HaproxyFile.withServers(sections)
        .filter(HaproxyReader::isChecked)
        .filter(role)
        .findFirst();
  }

  private ImportedSettings read(Section writes) {
    if (!HaproxyChecks.asksAgents(writes)) {
      result.take(
          "proxy.check",
          writes.position(),
          "tcp",
          "TCP-only checks in `" + writes.name() + "`, which any running server passes");
    }
    Line first = writes.servers().getFirst();
    if (first.is("server")) {
      String count = Integer.toString(writes.servers().size());
      result.take("nodes", first.position(), count, "servers " + count);
    }
    Optional<Section> reads = checkedSection(HaproxyChecks::asksForReplicas);
    times(writes);
    connections(writes);
    reads.ifPresent(found -> {
      differences(writes, found);
      reads(found);
    });
    if (reads.isEmpty()) {
      result.replace(List.of("the port for reads (the file has none)"));
    }
    var used = new ArrayList<>(List.of(writes));
    reads.ifPresent(used::add);
    result.replace(List.of("addresses and ports"));
    if (used.stream()
        .flatMap(HaproxyReader::options)
        .flatMap(line -> line.words().stream())
        .anyMatch(word -> CERTIFICATES.contains(word.text()))) {
      result.replace(List.of("certificates"));
    }
    used.forEach(this::ignore);
    HaproxyFile.withServers(sections)
        .filter(section -> !used.contains(section))
        .forEach(section -> result.ignore(List.of("section `" + section.name() + "`")));
    return result;
  }

  /** Options of servers: those of {@code default-server}, then those of the first server. */
  private static Stream<Line> options(Section section) {
    return Stream.concat(
        section.lines().stream().filter(line -> line.is("default-server")),
        section.servers().stream().limit(1));
  }

  /** The value of an option of servers; the last one counts. */
  private static Optional<Word> option(Section section, String name) {
    return options(section)
        .flatMap(line -> line.after(name, firstOption(line)).stream())
        .reduce((_, later) -> later);
  }

  private void times(Section writes) {
    Word interval = option(writes, "inter").orElseGet(() -> new Word(writes.position(), INTERVAL));
    time("check-interval", interval, "inter");
    time("interval-while-changing", option(writes, "fastinter").orElse(interval), "fastinter");
    time("interval-while-down", option(writes, "downinter").orElse(interval), "downinter");
    time("check-timeout", timeout(writes, "check").orElse(interval), "timeout check");
    number("fall", option(writes, "fall"), FALL, writes);
    number("rise", option(writes, "rise"), RISE, writes);
    Optional<Word> marked =
        option(writes, "on-marked-down").filter(word -> word.text().equals("shutdown-sessions"));
    result.take(
        "proxy.shutdown-sessions",
        marked.map(Word::position).orElse(writes.position()),
        marked.isPresent() ? "on" : "off",
        marked.isPresent()
            ? "on-marked-down shutdown-sessions"
            : "no on-marked-down shutdown-sessions");
  }

  private void connections(Section writes) {
    timeout(writes, "connect").ifPresent(time -> time("connect-timeout", time, "timeout connect"));
    Optional<Word> retries = writes.last("retries").map(line -> line.words().getLast());
    number("retries", retries, RETRIES, writes);
    boolean redispatch = writes.hasOption("redispatch");
    result.take(
        "proxy.redispatch",
        writes.last("option", "redispatch").map(Line::position).orElse(writes.position()),
        redispatch ? "on" : "off",
        redispatch ? "option redispatch" : "no option redispatch");
    Section front =
        sections.stream()
            .filter(section -> section.kind().equals("frontend"))
            .filter(section ->
                section
                    .last("default_backend")
                    .filter(line -> line.text(1).equals(writes.name()))
                    .isPresent())
            .findFirst()
            .orElse(writes);
    Stream.of(timeout(front, "client"), timeout(writes, "server"))
        .flatMap(Optional::stream)
        .filter(time -> duration(time).isPresent())
        .min(Comparator.comparing(time -> duration(time).orElseThrow()))
        .ifPresent(time -> time("idle-timeout", time, "timeout client and server"));
  }

  private static Optional<Word> timeout(Section section, String name) {
    return section
        .last("timeout", name)
        .filter(line -> line.words().size() > 2)
        .map(line -> line.words().get(2));
  }

  /** Both ports have the times of the one for writes. */
  private void differences(Section writes, Section reads) {
    for (String name : TIMES) {
      String time = timeOf(reads, name);
      if (!time.equals(timeOf(writes, name))) {
        result.ignore(List.of(name + " " + time + " of `" + reads.name() + "`"));
      }
    }
  }

  private static String timeOf(Section section, String name) {
    return option(section, name)
        .map(Word::text)
        .orElseGet(() ->
            switch (name) {
              case "inter" -> INTERVAL;
              case "fall" -> FALL;
              case "rise" -> RISE;
              default -> timeOf(section, "inter");
            });
  }

  private void reads(Section reads) {
    Word balance =
        reads
            .last("balance")
            .filter(line -> line.words().size() > 1)
            .map(line -> line.words().get(1))
            .orElseGet(() -> new Word(reads.position(), "roundrobin"));
    String known = BALANCES.get(balance.text());
    if (known == null) {
      result.replace(List.of("balance " + balance.text() + " (with roundrobin)"));
    } else {
      result.take("proxy.balance", balance.position(), known, "balance " + balance.text());
    }
    String path = HaproxyChecks.path(reads);
    if (path.startsWith("/read-only")) {
      result.replace(List.of("/read-only (with /replica, so the primary gets no reads)"));
    }
    Matcher query = Pattern.compile("[?&]([^=&]+)=?([^&]*)").matcher(path);
    Position position =
        HaproxyChecks.checkedPath(reads).map(Word::position).orElse(reads.position());
    while (query.find()) {
      if (query.group(1).equals("lag")) {
        String size = query.group(2);
        Optional<Long> bytes =
            size.matches("\\d{1,15}") ? Optional.of(Long.parseLong(size)) : Quantity.size(size);
        bytes.ifPresentOrElse(
            found -> result.take("proxy.maximum-lag", position, found + "B", "lag " + size),
            () ->
                problems.add(
                    position,
                    "invalid lag `" + size + "`",
                    "use a size such as lag=1MB, or a number of bytes"));
      } else {
        result.ignore(List.of(query.group(1) + " in " + path));
      }
    }
  }

  private void ignore(Section section) {
    result.ignore(
        IGNORED_OF_SERVERS.stream()
            .filter(name ->
                section.lines().stream()
                    .filter(line -> line.is("server") || line.is("default-server"))
                    .anyMatch(line -> line.has(name, firstOption(line))))
            .toList());
    result.ignore(IGNORED_LINES.stream().filter(name -> section.last(name).isPresent()).toList());
    List<Line> servers = section.servers();
    servers.stream()
        .filter(server -> !checkTiming(server).equals(checkTiming(servers.getFirst())))
        .limit(1)
        .map(server ->
            "the different check timing of `%s` in `%s`".formatted(server.text(1), section.name()))
        .forEach(note -> result.ignore(List.of(note)));
  }

  private static List<String> checkTiming(Line server) {
    return TIMES.stream().map(name -> server.after(name, 3).map(Word::text).orElse("")).toList();
  }

  private void number(String key, Optional<Word> found, String usual, Section section) {
    Word word = found.orElseGet(() -> new Word(section.position(), usual));
    result.take("proxy." + key, word.position(), word.text(), key + " " + word.text());
  }

  private void time(String key, Word written, String option) {
    duration(written)
        .ifPresentOrElse(
            time ->
                result.take(
                    "proxy." + key,
                    written.position(),
                    time.toMillis() + "ms",
                    option + " " + Quantity.text(time)),
            () ->
                problems.add(
                    written.position(),
                    "invalid HAProxy time `" + written.text() + "`",
                    "use a value such as 3s or 500ms"));
  }

  /** A number of milliseconds, unless there is a unit. */
  private static Optional<Duration> duration(Word written) {
    Matcher parts = TIME.matcher(written.text());
    if (!parts.matches()) {
      return Optional.empty();
    }
    long number = Long.parseLong(parts.group(1));
    String unit = parts.group(2) == null ? "ms" : parts.group(2);
    return Optional.of(
        switch (unit) {
          case "us" -> Duration.ofNanos(number * 1000);
          case "s" -> Duration.ofSeconds(number);
          case "m" -> Duration.ofMinutes(number);
          case "h" -> Duration.ofHours(number);
          case "d" -> Duration.ofDays(number);
          default -> Duration.ofMillis(number);
        });
  }
}
