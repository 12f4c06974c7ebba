package dev.ordeal.live.discovery;

import dev.ordeal.live.inspection.RunningHaproxy;
import dev.ordeal.live.inspection.RunningProcess;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.inspection.RunningService.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the configuration of the HAProxy and the PgBouncer of one service. */
final class ProxyObserver {
  private static final List<String> PROGRAMS = List.of("haproxy", "pgbouncer");
  private static final int DEEPEST_INCLUDE = 3;

  private List<Listener> readFor = List.of();
  private Optional<HaproxyVersion> version = Optional.empty();
  private List<Forward> forwards = List.of();
  private List<Integer> statistics = List.of();

  List<Forward> forwards() {
    return forwards;
  }

  boolean servesStatistics(int port) {
    return statistics.contains(port);
  }

  /**
   * @param again whether to read the files even if the ports are the same, since a program may have
   *     rewritten them
   */
  void look(RunningService service, Resolver resolver, boolean again) {
    List<Listener> listeners =
        service.listeners().stream()
            .filter(each -> PROGRAMS.contains(each.process().program()))
            .toList();
    if (listeners.equals(readFor) && !again) {
      return;
    }
    if (!listeners.equals(readFor)) {
      version = service.process("haproxy").flatMap(process -> HaproxyVersion.in(service, process));
    }
    List<Forward> found = new ArrayList<>();
    Optional<RunningHaproxy> haproxy = RunningHaproxy.in(service);
    statistics =
        haproxy.stream()
            .flatMap(each -> each.pages().stream())
            .map(RunningHaproxy.Page::port)
            .toList();
    for (Listener listener : listeners) {
      int port = listener.port();
      if (listener.process().program().equals("pgbouncer")) {
        found.addAll(
            Forwards.ofPgbouncer(pgbouncerLines(service, listener.process()), port, resolver));
      } else if (!statistics.contains(port)) {
        haproxy
            .flatMap(each -> Forwards.ofHaproxy(each, version, port, resolver))
            .ifPresent(found::add);
      }
    }
    forwards = found.stream().distinct().toList();
    readFor = listeners;
  }

  private static List<String> pgbouncerLines(RunningService service, RunningProcess process) {
    return process.command().arguments().reversed().stream()
        .filter(argument -> !argument.startsWith("-"))
        .map(path -> lines(service, process, path, 0).toList())
        .filter(lines -> !lines.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static Stream<String> lines(
      RunningService service, RunningProcess process, String path, int depth) {
    return service.file(process, path).stream()
        .flatMap(String::lines)
        .flatMap(line ->
            line.startsWith("%include ") && depth < DEEPEST_INCLUDE
                ? lines(service, process, line.substring("%include ".length()).strip(), depth + 1)
                : Stream.of(line));
  }
}
