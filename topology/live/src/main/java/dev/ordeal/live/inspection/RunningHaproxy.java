package dev.ordeal.live.inspection;

import dev.ordeal.environment.configuration.HaproxyAddress;
import dev.ordeal.environment.configuration.HaproxyFile;
import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.configuration.ProxyModel.Timing;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of a running HAProxy: the files of its command line, read with its variables.
 *
 * @param sections none if the files are gone
 */
public record RunningHaproxy(List<Section> sections) {
  private static final String USUAL_URI = "/haproxy?stats";

  /**
   * A statistics page.
   *
   * @param address has a port
   * @param logins those of {@code stats auth}, then those of the user lists
   */
  public record Page(HaproxyAddress address, boolean tls, String uri, List<Credentials> logins) {
    public int port() {
      return address.port().orElseThrow();
    }
  }

  /** Empty if no HAProxy runs in {@code service}. */
  public static Optional<RunningHaproxy> in(RunningService service) {
    return service.process("haproxy").map(process -> read(service, process));
  }

  private static RunningHaproxy read(RunningService service, RunningProcess process) {
    Map<String, String> environment = service.environment(process);
    List<String> files = new ArrayList<>();
    for (String given : paths(process.command().arguments())) {
      // With `chroot`, the process has left the directory in which it started.
      boolean moved =
          !given.startsWith("/")
              && service.bytes(process, given).isEmpty()
              && service.folder(process, given).isEmpty();
      String path = moved ? environment.getOrDefault("PWD", "") + "/" + given : given;
      service
          .folder(process, path)
          .map(names ->
              names.stream()
                  .filter(name -> name.endsWith(".cfg") && !name.startsWith("."))
                  .map(name -> path + "/" + name))
          .orElseGet(() -> Stream.of(path))
          .forEach(files::add);
    }
    // HAProxy has accepted the files, whatever problems this reader has with them.
    return new RunningHaproxy(
        HaproxyFile.read(files, file -> service.file(process, file), environment, new Problems()));
  }

  /** The value of each {@code -f}, and everything after {@code --}. */
  private static List<String> paths(List<String> arguments) {
    List<String> paths = new ArrayList<>();
    for (int i = 1; i < arguments.size(); i++) {
      if (arguments.get(i - 1).equals("-f") || arguments.subList(0, i).contains("--")) {
        paths.add(arguments.get(i));
      }
    }
    return paths;
  }

  /** The backend that gets the clients of {@code port} while the cluster is healthy. */
  public Optional<Section> backendAt(int port) {
    return sections.stream()
        .filter(section -> binds(section).anyMatch(bind -> bind.port().equals(Optional.of(port))))
        .findFirst()
        .flatMap(frontend -> new BackendRules(sections, frontend, port).backend());
  }

  /** The servers of {@link #backendAt}. */
  public List<HaproxyServer> serversAt(int port) {
    return backendAt(port).map(HaproxyServer::of).orElse(List.of());
  }

  /** How the slowest servers behind {@code port} are checked; empty if none is. */
  public Optional<ProxyChecks> checksAt(int port) {
    List<Timing> timings =
        serversAt(port).stream()
            .filter(server -> server.isChecked() && !server.has("disabled"))
            .map(RunningHaproxy::timing)
            .toList();
    return timings.isEmpty() ? Optional.empty() : Optional.of(checks(Timing.slowest(timings)));
  }

  /** The longest time until the checks of every server have followed a change. */
  public Duration checkTime() {
    return HaproxyFile.withServers(sections)
        .flatMap(section -> HaproxyServer.of(section).stream())
        .filter(HaproxyServer::isChecked)
        .map(server ->
            Collections.max(List.of(server.interval(), server.intervalWhileDown()))
                .plus(
                    server
                        .intervalWhileChanging()
                        .multipliedBy(Math.max(server.rise(), server.fall()))))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  private static Timing timing(HaproxyServer server) {
    return new Timing(
        server.interval(),
        Optional.of(server.intervalWhileChanging()),
        Optional.of(server.intervalWhileDown()),
        server.fall(),
        server.rise(),
        server.shutsSessionsDown());
  }

  private static ProxyChecks checks(Timing timing) {
    return new ProxyChecks(
        seconds(timing.interval()),
        seconds(timing.changing()),
        seconds(timing.down()),
        timing.rise(),
        timing.fall(),
        timing.shutdownSessions());
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }

  /** The statistics pages on TCP ports, in the order of the files. */
  public List<Page> pages() {
    List<Page> pages = new ArrayList<>();
    for (Section frontend : sections) {
      for (Line bind : frontend.own()) {
        if (bind.is("bind") && isHttp(frontend)) {
          addresses(bind)
              .filter(address -> address.port().isPresent())
              .forEach(address ->
                  Stream.concat(Stream.of(frontend), BackendRules.all(sections, frontend))
                      .map(RunningHaproxy::statisticsLines)
                      .filter(lines -> !lines.isEmpty())
                      .forEach(lines -> pages.add(page(address, bind.has("ssl", 2), lines))));
        }
      }
    }
    return pages.stream().distinct().toList();
  }

  private boolean isHttp(Section frontend) {
    return Stream.concat(Stream.of(frontend), BackendRules.all(sections, frontend))
        .anyMatch(each -> each.last("mode").filter(line -> line.is("mode", "http")).isPresent());
  }

  /** A section with a {@code stats} line of its own inherits none. */
  private static List<Line> statisticsLines(Section section) {
    List<Line> own = section.own().stream().filter(line -> line.is("stats")).toList();
    return own.isEmpty()
        ? section.defaults().map(RunningHaproxy::statisticsLines).orElse(List.of())
        : own;
  }

  private Page page(HaproxyAddress address, boolean tls, List<Line> lines) {
    String uri = USUAL_URI;
    List<Credentials> logins = new ArrayList<>();
    for (Line line : lines) {
      if (line.is("stats", "uri")) {
        uri = line.text(2);
      } else if (line.is("stats", "auth")) {
        Credentials.parse(line.text(2)).ifPresent(logins::add);
      }
    }
    lines("userlist", "user")
        .forEach(user ->
            user.after("insecure-password", 2)
                .ifPresent(word -> logins.add(new Credentials(user.text(1), word.text()))));
    return new Page(address, tls, uri, List.copyOf(logins));
  }

  /** The runtime sockets: TCP addresses, and paths of Unix sockets. */
  public List<HaproxyAddress> runtimeSockets() {
    return lines("global", "stats", "socket")
        .map(line -> HaproxyAddress.of(line.text(2)))
        .filter(address -> address.port().isPresent() || address.host().startsWith("/"))
        .toList();
  }

  private Stream<Line> lines(String kind, String... keywords) {
    return sections.stream()
        .filter(section -> section.kind().equals(kind))
        .flatMap(section -> section.own().stream())
        .filter(line -> line.is(keywords));
  }

  private static Stream<HaproxyAddress> binds(Section section) {
    return section.own().stream()
        .filter(line -> section.isProxy() && line.is("bind"))
        .flatMap(RunningHaproxy::addresses);
  }

  private static Stream<HaproxyAddress> addresses(Line bind) {
    return Stream.of(bind.text(1).split(",")).map(HaproxyAddress::of);
  }

  /** Without the sections, which may contain passwords. */
  @Override
  public String toString() {
    return "HAProxy";
  }
}
