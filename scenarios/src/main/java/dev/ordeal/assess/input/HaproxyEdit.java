package dev.ordeal.assess.input;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.HaproxyCheck;
import dev.ordeal.environment.configuration.HaproxyFile;
import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Changes the route for writes in a haproxy.cfg, and keeps the rest of the text. Each result is
 * read again. It is empty if the setting is not in effect there.
 */
final class HaproxyEdit {
  /** A word as it is written, with its quotes and escapes. */
  static final String WORD = "(?:[^\\s#\"'\\\\]|\\\\.|\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*+')++";

  private static final List<String> TIMEOUTS_OF_FRONTENDS = List.of("client", "client-fin");

  private final UserFile file;
  private final Section section;
  private final EditedLines lines;

  private HaproxyEdit(UserFile file, Section section) {
    this.file = file;
    this.section = section;
    lines = new EditedLines(file.text());
  }

  private static Optional<HaproxyEdit> of(UserFile file) {
    return file.writes().map(section -> new HaproxyEdit(file, section));
  }

  static List<Section> sections(UserFile file) {
    return HaproxyFile.read(file.path().toString(), file.text(), new Problems());
  }

  static Optional<UserFile> set(UserFile file, Setting setting, String restPort, boolean hasTls) {
    String name = setting.name();
    String value = setting.value();
    return of(file)
        .flatMap(edit -> {
          if (name.equals(Setting.AGENT_CHECK.name())) {
            return edit.askAgents(restPort, hasTls);
          } else if (setting.environmentKey().equals(Setting.CONNECTION_LIMIT.environmentKey())) {
            return edit.raiseLimits(Integer.parseInt(value));
          } else if (name.equals(Setting.SERVER_PORT)) {
            return edit.setServerPort(Integer.parseInt(value));
          } else if (name.startsWith(Setting.TIMEOUT)) {
            return edit.setTimeout(name.substring(Setting.TIMEOUT.length()), value);
          }
          return edit.setOption(name, value);
        });
  }

  /** The edited file, if the same section is for writes in it and passes {@code test}. */
  private Optional<UserFile> result(Predicate<HaproxyEdit> test) {
    return of(file.with(lines.text()))
        .filter(after -> after.section.name().equals(section.name()) && test.test(after))
        .map(after -> after.file);
  }

  private boolean allServers(Predicate<HaproxyServer> test) {
    return HaproxyServer.of(section).stream().allMatch(test);
  }

  private Optional<UserFile> askAgents(String restPort, boolean hasTls) {
    section.own().stream()
        .filter(HaproxyCheck::isPart)
        .forEach(line -> lines.change(line.position(), "# "::concat));
    add(section, "option httpchk GET /primary");
    add(section, "http-check expect status 200");
    boolean hasPort =
        allServers(server ->
            server
                .option("port")
                .flatMap(Word::number)
                .filter(port ->
                    port != ServicePorts.POSTGRESQL
                        && !server.address().port().equals(Optional.of(port)))
                .isPresent());
    return result(after -> HaproxyCheck.of(after.section).asksForPrimary())
        .flatMap(next -> option(next, "check", ""))
        .flatMap(next -> hasTls ? option(next, "check-ssl", "") : Optional.of(next))
        .flatMap(next -> hasPort ? Optional.of(next) : option(next, "port", restPort));
  }

  private static Optional<UserFile> option(UserFile file, String name, String value) {
    return of(file).flatMap(edit -> edit.setOption(name, value));
  }

  /** A blank value stands for an option that has none. */
  private Optional<UserFile> setOption(String name, String value) {
    Predicate<HaproxyServer> isSet =
        server ->
            value.isEmpty()
                ? server.has(name)
                : server.option(name).filter(word -> word.text().equals(value)).isPresent();
    if (allServers(isSet)) {
      return Optional.of(file);
    }
    boolean isCovered = false;
    for (Line line : section.own().stream().filter(HaproxyServer::hasOptions).toList()) {
      boolean has = replaceOption(line, name, value);
      if (!has && !isCovered) {
        String option = (name + " " + value).strip();
        if (line.is("default-server")) {
          lines.change(
              line.position(),
              old ->
                  old.replaceFirst(
                      "^(?:\\s*+" + WORD + ")++", "$0 " + Matcher.quoteReplacement(option)));
        } else {
          add(section, "default-server " + option);
        }
      }
      isCovered |= !has || line.is("default-server");
    }
    // The port of a connect rule wins over that of the servers.
    if (name.equals("port")) {
      section.own().stream()
          .filter(line -> HaproxyCheck.isPart(line) && line.text(1).equals("connect"))
          .forEach(line -> line.after("port", 2).ifPresent(port -> replace(port, value)));
    }
    Optional<UserFile> changed = result(after -> after.allServers(isSet));
    // HAProxy does not start if it must verify certificates and has no authority for that.
    return name.equals("check-ssl") && !allServers(HaproxyEdit::canVerify)
        ? changed.flatMap(HaproxyEdit::of).flatMap(HaproxyEdit::skipVerification)
        : changed;
  }

  private static boolean canVerify(HaproxyServer server) {
    return server.has("verify") || server.has("ca-file");
  }

  private Optional<UserFile> skipVerification() {
    if (HaproxyServer.of(section).stream().anyMatch(HaproxyEdit::canVerify)) {
      return Optional.empty();
    }
    add(section, "default-server verify none # better: verify required ca-file FILE");
    return result(after -> after.allServers(HaproxyEdit::canVerify));
  }

  /** Whether the line has the option. */
  private boolean replaceOption(Line line, String name, String value) {
    boolean has = false;
    for (int i = line.words().size() - 1; i >= HaproxyServer.firstOption(line); i--) {
      if (value.isEmpty() && line.text(i).equals("no-" + name)) {
        replace(line.words().get(i), name);
        has = true;
      } else if (line.text(i).equals(name)) {
        line.word(i + 1).filter(_ -> !value.isEmpty()).ifPresent(word -> replace(word, value));
        has = true;
      }
    }
    return has;
  }

  private Optional<UserFile> setServerPort(int port) {
    for (Line line : section.servers()) {
      line.word(HaproxyServer.firstOption(line) - 1)
          .ifPresent(address ->
              lines.change(
                  address.position(),
                  old ->
                      old.replaceFirst(
                          "^([^\\s#]+?)(?::[-+]?\\d*)?([\"']?)(?=[\\s#]|$)", "$1:" + port + "$2")));
    }
    return result(after ->
        after.hosts().equals(hosts())
            && after.allServers(server -> server.address().port().equals(Optional.of(port))));
  }

  private List<String> hosts() {
    return HaproxyServer.of(section).stream().map(server -> server.address().host()).toList();
  }

  private Optional<UserFile> setTimeout(String name, String value) {
    Predicate<Section> isSet =
        each -> each.timeout(name).filter(word -> word.text().equals(value)).isPresent();
    for (Section each : withTimeout(name).filter(isSet.negate()).toList()) {
      if (TIMEOUTS_OF_FRONTENDS.contains(name) && leadsToOtherService(each)) {
        return Optional.empty();
      }
      each.own().reversed().stream()
          .filter(line -> line.is("timeout", name))
          .findFirst()
          .flatMap(line -> line.word(2))
          .ifPresentOrElse(
              word -> replace(word, value), () -> add(each, "timeout " + name + " " + value));
    }
    return result(after ->
        after.withTimeout(name).findAny().isPresent() && after.withTimeout(name).allMatch(isSet));
  }

  private Stream<Section> withTimeout(String name) {
    return TIMEOUTS_OF_FRONTENDS.contains(name)
        ? sections(file).stream().filter(this::acceptsWrites)
        : Stream.of(section);
  }

  private boolean acceptsWrites(Section each) {
    return each.kind().matches("listen|frontend")
        && (each.equals(section) || targets(each).anyMatch(section.name()::equals));
  }

  private static Stream<String> targets(Section entry) {
    return entry.lines().stream()
        .filter(line -> line.is("default_backend") || line.is("use_backend"))
        .map(line -> line.text(1));
  }

  /** The port for reads is no other service, since it leads to the same servers. */
  private boolean leadsToOtherService(Section entry) {
    return sections(file).stream()
        .filter(each -> each.kind().matches("listen|backend"))
        .filter(each -> targets(entry).anyMatch(each.name()::equals))
        .flatMap(each -> HaproxyServer.of(each).stream())
        .anyMatch(server -> allServers(own -> !own.address().equals(server.address())));
  }

  private Optional<UserFile> raiseLimits(int value) {
    Predicate<Word> isLow = limit -> limit.number().filter(number -> number < value).isPresent();
    file.connectionLimits().filter(isLow).distinct().forEach(limit -> replace(limit, "" + value));
    return result(after -> after.file.connectionLimits().noneMatch(isLow));
  }

  private void replace(Word word, String text) {
    lines.change(word.position(), old -> old.replaceFirst(WORD, Matcher.quoteReplacement(text)));
  }

  /** Adds a line before the servers, but not within a conditional block. */
  private void add(Section to, String text) {
    int header = to.position().line();
    int before =
        Stream.concat(to.servers().stream(), to.own().reversed().stream())
            .map(line -> line.position().line())
            .findFirst()
            .orElse(header + 1);
    String indent = to.own().isEmpty() ? "    " : lines.line(before).replaceFirst("\\S.*", "");
    int line = header + 1;
    while (line < before && !lines.line(line).strip().startsWith(".if")) {
      line++;
    }
    lines.insert(line, indent + text);
  }
}
