package dev.ordeal.assess.input;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.HaproxyCheck;
import dev.ordeal.environment.configuration.HaproxyFile;
import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes the section for writes of a haproxy.cfg, and keeps the rest of the text. */
final class HaproxyEdit {
  private final Section section;
  private final List<String> lines;
  private final List<String> added = new ArrayList<>();

  private HaproxyEdit(UserFile file, Section section) {
    this.section = section;
    lines = new ArrayList<>(List.of(file.text().split("\r?\n", -1)));
  }

  /** Empty if the file has no such section. */
  static Optional<UserFile> set(UserFile file, Setting setting, String restPort, boolean hasTls) {
    return file.writes()
        .map(section -> {
          var edit = new HaproxyEdit(file, section);
          if (setting.equals(Setting.AGENT_CHECK)) {
            edit.askAgents(restPort, hasTls);
          } else if (setting.equals(Setting.CONNECTION_LIMIT)) {
            file.connectionLimits()
                .forEach(limit -> edit.raise(limit, Integer.parseInt(setting.value())));
          } else {
            edit.setOption(setting.name(), setting.value());
          }
          return file.with(edit.text(file.text().contains("\r\n") ? "\r\n" : "\n"));
        });
  }

  private void askAgents(String restPort, boolean hasTls) {
    section.own().stream()
        .filter(HaproxyCheck::isPart)
        .forEach(line -> replace(line, "^(\\s*)", "$1# "));
    added.addAll(List.of("option httpchk GET /primary", "http-check expect status 200"));
    if (!HaproxyServer.of(section).stream().allMatch(HaproxyServer::isChecked)) {
      added.add("default-server check");
    }
    if (hasTls) {
      added.add("default-server check-ssl verify none # better: verify required ca-file FILE");
    }
    if (!HaproxyServer.of(section).stream()
        .allMatch(server ->
            server
                .option("port")
                .flatMap(HaproxyFile.Word::number)
                .filter(port ->
                    port != ServicePorts.POSTGRESQL
                        && !server.address().port().equals(Optional.of(port)))
                .isPresent())) {
      setOption("port", restPort);
    }
  }

  private void setOption(String name, String value) {
    List<Line> having =
        section.own().stream()
            .filter(line ->
                HaproxyServer.hasOptions(line) && line.has(name, HaproxyServer.firstOption(line)))
            .toList();
    having.forEach(line -> replace(line, "(\\s" + name + "\\s+)[^\\s#]+", "$1" + value));
    Optional<Line> defaults =
        section.own().stream()
            .filter(HaproxyServer::hasOptions)
            .findFirst()
            .filter(line -> line.is("default-server"));
    if (!having.containsAll(section.servers()) && defaults.filter(having::contains).isEmpty()) {
      defaults.ifPresentOrElse(
          line -> replace(line, "^([^#]*[^#\\s])", "$1 " + name + " " + value),
          () -> added.add("default-server " + name + " " + value));
    }
  }

  private void raise(HaproxyFile.Word limit, int value) {
    if (limit.number().filter(number -> number < value).isPresent()) {
      replace(new Line(List.of(limit)), "(maxconn\\s+)[^\\s#]+", "$1" + value);
    }
  }

  private void replace(Line line, String pattern, String replacement) {
    int index = line.position().line() - 1;
    lines.set(index, lines.get(index).replaceAll(pattern, replacement));
  }

  private String text(String lineEnd) {
    int first = section.servers().getFirst().position().line() - 1;
    String indent = lines.get(first).replaceFirst("\\S.*", "");
    lines.addAll(first, added.stream().map(indent::concat).toList());
    return String.join(lineEnd, lines);
  }
}
