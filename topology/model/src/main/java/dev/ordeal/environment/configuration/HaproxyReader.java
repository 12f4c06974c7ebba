package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Unknown;
import dev.ordeal.environment.configuration.HaproxyRoute.Side;
import dev.ordeal.environment.configuration.ProxyModel.Check;
import dev.ordeal.environment.configuration.ProxyModel.Listener;
import dev.ordeal.environment.configuration.ProxyModel.Timing;
import dev.ordeal.environment.configuration.ProxyModel.Unsimulated;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Imports a {@code haproxy.cfg}: finds the clients' route in it, and says what becomes of it. */
final class HaproxyReader {
  private final List<Section> written;
  private final HaproxyRoute route;
  private final WrittenEnvironment environment;
  private final ImportedSettings result;

  private HaproxyReader(
      List<Section> written, HaproxyRoute route, WrittenEnvironment environment, Position start) {
    this.written = written;
    this.route = route;
    this.environment = environment;
    this.result = new ImportedSettings(start);
  }

  /**
   * The settings of {@code text}; empty, with the problem noted, if it has no route for writes that
   * can run in an environment.
   *
   * @param file the name of the file in problems
   * @param nodeFiles those of Patroni, with which its ports are compared
   */
  static Optional<ImportedSettings> read(
      String file,
      String text,
      String sha256,
      WrittenEnvironment environment,
      List<PatroniFile> nodeFiles,
      Problems problems) {
    int before = problems.size();
    var start = new Position(file, 1, 1);
    HaproxyFile.Reading reading = HaproxyFile.reading(file, text, Set.of(), problems);
    List<Section> written = reading.sections();
    if (problems.size() > before) {
      return Optional.empty();
    }
    List<Unknown> unknowns =
        new HaproxyUnknowns(
                reading,
                running(written, environment),
                inverted ->
                    running(
                        HaproxyFile.reading(file, text, inverted, new Problems()).sections(),
                        environment))
            .decisive();
    unknowns.forEach(unknown -> requireValue(unknown, problems));
    if (problems.size() > before || !isConfiguration(written, start, problems)) {
      return Optional.empty();
    }
    var isolation = new HaproxyIsolation(environment.tags());
    Optional<HaproxyRoute> found = route(written, isolation, environment, nodeFiles);
    if (found.isEmpty()) {
      return problems.none(
          HaproxyFile.withServers(written).findFirst().orElseThrow().position(),
          "no section has a health check that finds the primary",
          "add `option httpchk` with the path /primary, and `check port 8008` for each server");
    }
    HaproxyRoute route = found.get();
    Set<String> overridden = environment.keysOf("proxy");
    Optional<Boolean> pooler = Optional.of(true).filter(_ -> environment.addsPooler());
    List<RouteMistake> mistakes = new ArrayList<>();
    for (Side side : route.sides()) {
      Section backend =
          written.stream()
              .filter(section -> section.position().equals(side.backend().position()))
              .findFirst()
              .orElseThrow();
      requireTcp(side, problems);
      if (!overridden.contains("check")) {
        requireRunnableCheck(backend, problems);
      }
      mistakes.addAll(
          RouteMistakes.of(HaproxyOverrides.without(overridden, backend), nodeFiles, pooler));
    }
    ProxyModel model = HaproxyModelReader.read(route, overridden, mistakes, problems);
    if (problems.size() > before) {
      return Optional.empty();
    }
    var reader = new HaproxyReader(written, route, environment, start);
    reader.result.take(new ImportedProxy(sha256, model, new TreeSet<>(), Optional.of(route)));
    reader.describe(model);
    reader.describeReplacements();
    reader.describeRemovals(isolation.removed());
    reader.result.interpret(
        "decided for Ordeal's HAProxy " + HaproxyConditions.VERSION,
        unknowns.stream().map(each -> "the condition in line " + each.position().line()).toList());
    reader.describeWarnings(model);
    mistakes.forEach(mistake -> reader.warn(words(mistake)));
    return Optional.of(reader.result);
  }

  private static Optional<HaproxyRoute> route(
      List<Section> written,
      HaproxyIsolation isolation,
      WrittenEnvironment environment,
      List<PatroniFile> nodeFiles) {
    return HaproxyRoles.writes(written)
        .map(writes ->
            HaproxyRoute.of(
                written.stream().map(isolation::isolated).toList(),
                isolation.isolated(writes),
                HaproxyRoles.reads(written, writes).map(isolation::isolated),
                environment.nodes(),
                nodeFiles));
  }

  /** The sections of the route, without what is removed or overridden. */
  private static List<Section> running(List<Section> written, WrittenEnvironment environment) {
    return route(written, new HaproxyIsolation(environment.tags()), environment, List.of()).stream()
        .flatMap(route -> route.sections().stream())
        .map(section -> HaproxyOverrides.without(environment.keysOf("proxy"), section))
        .toList();
  }

  private static void requireValue(Unknown unknown, Problems problems) {
    unknown
        .variable()
        .ifPresent(name ->
            problems.add(
                unknown.position(),
                "the route depends on the environment variable %s, whose value is unknown"
                    .formatted(name),
                "begin the file with a `global` section that has `presetenv %1$s VALUE` or `unsetenv %1$s`"
                    .formatted(name)));
  }

  private static void requireTcp(Side side, Problems problems) {
    for (Section section :
        Stream.concat(side.entry().stream(), Stream.of(side.backend())).distinct().toList()) {
      section
          .last("mode")
          .filter(line -> line.is("mode", "http"))
          .ifPresent(line ->
              problems.add(
                  line.position(),
                  "`mode http` lets no PostgreSQL client through `%s`".formatted(section.name()),
                  "set `mode tcp` in that section"));
    }
  }

  private static String words(RouteMistake mistake) {
    String what =
        switch (mistake) {
          case RouteMistake.CheckPort port ->
              "checks on port %d instead of the REST API's %d"
                  .formatted(port.wrong(), port.right());
          case RouteMistake.ServerPort port ->
              "port %d instead of PostgreSQL's %d".formatted(port.wrong(), port.right());
          case RouteMistake.SharedAddress shared ->
              "the address of `%s` for `%s`"
                  .formatted(shared.first().name(), shared.server().name());
          case RouteMistake.CheckTls tls ->
              tls.apiHasTls()
                  ? "checks without TLS of a REST API with TLS"
                  : "checks with TLS of a REST API without TLS";
        };
    return "%s (line %d)".formatted(what, mistake.position().line());
  }

  private static boolean isConfiguration(List<Section> all, Position start, Problems problems) {
    if (HaproxyFile.withServers(all).findAny().isEmpty()) {
      problems.add(
          start,
          "no `listen` or `backend` section has servers",
          "specify an HAProxy configuration file");
      return false;
    }
    if (!all.getFirst().isKnown()) {
      problems.add(
          all.getFirst().position(),
          "`" + all.getFirst().kind() + "` is outside of any section",
          "if this is a template, render it first");
    }
    return all.getFirst().isKnown();
  }

  /**
   * Without what decides the routing on the user's machines, a broken promise would say nothing.
   */
  private static void requireRunnableCheck(Section section, Problems problems) {
    HaproxyCheck.Kind kind = HaproxyCheck.of(section).kind();
    List<HaproxyServer> servers = HaproxyServer.of(section);
    String needs = "";
    if (kind == HaproxyCheck.Kind.EXTERNAL) {
      needs = "an external program";
    } else if (kind == HaproxyCheck.Kind.OTHER) {
      needs = "a dialogue with your own servers";
    } else if (kind != HaproxyCheck.Kind.HTTP) {
      if (servers.stream().anyMatch(server -> server.has("agent-check"))) {
        needs = "the program behind `agent-check`";
      } else if (section.last("server-template").isPresent()) {
        needs = "the DNS records behind `server-template`";
      }
    }
    if (!needs.isEmpty()) {
      problems.add(
          section.position(),
          "`%s` chooses its servers by %s, which an environment does not have"
              .formatted(section.name(), needs),
          "set `check: http` beside `configuration-file` to ask the agents instead");
    }
  }

  private void describe(ProxyModel model) {
    Section backend = route.writes().backend();
    Listener writes = model.writes();
    result.describe(
        "proxy",
        "`%s` for writes".formatted(backend.name())
            + route
                .reads()
                .map(side -> ", `%s` for reads".formatted(side.backend().name()))
                .orElse(""));
    if (backend.last("server-template").isEmpty()) {
      int all = route.nodes().machines().size();
      int forWrites = HaproxyServer.of(backend).size();
      result.take(
          "nodes",
          backend.servers().getFirst().position(),
          Integer.toString(all),
          "servers "
              + forWrites
              + (all > forWrites ? " and " + (all - forWrites) + " only for reads" : ""));
    }
    if (route.leadsToPooler()) {
      result.take("pooler", backend.position(), "true", "a pooler on each node");
    }
    List<Timing> timings =
        writes.servers().stream()
            .filter(server ->
                !server.disabled()
                    || writes.servers().stream().allMatch(ProxyModel.Server::disabled))
            .map(ProxyModel.Server::timing)
            .toList();
    describe("check-interval", "inter", timings, Timing::interval, Quantity::text);
    if (timings.stream().anyMatch(timing -> timing.whileChanging().isPresent())) {
      describe("interval-while-changing", "fastinter", timings, Timing::changing, Quantity::text);
    }
    if (timings.stream().anyMatch(timing -> timing.whileDown().isPresent())) {
      describe("interval-while-down", "downinter", timings, Timing::down, Quantity::text);
    }
    describe("check-timeout", "timeout check", writes.checkTimeout());
    describe("fall", "fall", timings, Timing::fall, String::valueOf);
    describe("rise", "rise", timings, Timing::rise, String::valueOf);
    long closing = timings.stream().filter(Timing::shutdownSessions).count();
    result.describe(
        "proxy.shutdown-sessions",
        (closing == 0 ? "no " : "")
            + "on-marked-down shutdown-sessions"
            + (closing > 0 && closing < timings.size() ? " for some servers" : ""));
    describe("connect-timeout", "timeout connect", Optional.of(writes.connectTimeout()));
    result.describe("proxy.retries", "retries " + writes.retries());
    result.describe("proxy.redispatch", (writes.redispatch() ? "" : "no ") + "option redispatch");
    describe(
        "idle-timeout",
        backend.timeout("tunnel").isPresent() ? "timeout tunnel" : "timeout client and server",
        Optional.of(writes.idleTimeout()));
    if (route.reads().isPresent()) {
      result.describe("proxy.balance", "balance " + model.reads().balance());
      model
          .reads()
          .request()
          .lag()
          .filter(_ -> model.reads().request().ignoredLag().isEmpty())
          .ifPresent(lag -> result.describe("proxy.maximum-lag", "lag " + lag));
    }
  }

  /** Names the value of the servers, or the range of their values. */
  private <T extends Comparable<T>> void describe(
      String key,
      String option,
      List<Timing> timings,
      Function<Timing, T> value,
      Function<T, String> text) {
    List<T> values = timings.stream().map(value).distinct().sorted().toList();
    String range = values.size() == 1 ? "" : " to " + text.apply(values.getLast());
    result.describe("proxy." + key, option + " " + text.apply(values.getFirst()) + range);
  }

  private void describe(String key, String directive, Optional<Duration> time) {
    time.ifPresent(found ->
        result.describe(
            "proxy." + key,
            found.equals(HaproxyModelReader.NO_TIMEOUT)
                ? "no " + directive
                : directive + " " + Quantity.text(found)));
  }

  private void describeReplacements() {
    result.replace(List.of("addresses and ports"));
    if (route.reads().isEmpty()) {
      result.replace(List.of("the port for reads (the file has none)"));
    }
    environment
        .nodeCount()
        .ifPresent(count -> {
          int machines = route.nodes().machines().size();
          if (count != machines && route.writes().backend().last("server-template").isEmpty()) {
            result.replace(
                List.of("%d servers (with %d, as `nodes` says)".formatted(machines, count)));
          }
        });
  }

  /** Each kind of directive is named once, with its first line. */
  private void describeRemovals(SortedMap<Integer, List<String>> ofLines) {
    Set<Position> kept =
        route.sections().stream().map(Section::position).collect(Collectors.toSet());
    SortedMap<String, Integer> firstLines = new TreeMap<>();
    for (Section section : written) {
      if (kept.contains(section.position())) {
        section.own().stream()
            .map(line -> line.position().line())
            .forEach(line ->
                ofLines
                    .getOrDefault(line, List.of())
                    .forEach(name -> firstLines.putIfAbsent(name, line)));
      } else if (!section.kind().equals("defaults")) {
        firstLines.putIfAbsent(
            "section `%s`".formatted((section.kind() + " " + section.name()).strip()),
            section.position().line());
      }
    }
    result.add(
        "removed",
        firstLines.entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .map(entry -> "%s (line %d)".formatted(entry.getKey(), entry.getValue()))
            .toList());
  }

  private void describeWarnings(ProxyModel model) {
    result.add("not simulated", model.unsimulated().stream().map(Unsimulated::directive).toList());
    if (environment.keysOf("proxy").contains("check")) {
      return;
    }
    describeCheck(route.writes(), model.writes());
    route.reads().ifPresent(side -> describeCheck(side, model.reads()));
    if (route.sides().stream()
        .flatMap(side -> side.backend().lines().stream())
        .anyMatch(HaproxyExpectations::dependsOnVersion)) {
      warn("`tcp-check expect` tests the HTTP version (Patroni: 1.0, the reference agent: 1.1)");
    }
  }

  private void describeCheck(Side side, Listener listener) {
    String name = "`" + side.backend().name() + "`";
    Set<Check> checks =
        listener.servers().stream().map(ProxyModel.Server::check).collect(Collectors.toSet());
    HaproxyCheck check = HaproxyCheck.of(side.backend());
    boolean isForWrites = side.equals(route.writes());
    if (checks.contains(Check.NONE)) {
      warn("servers without `check` in " + name + ", which are always up");
    }
    if (checks.contains(Check.FAILING)) {
      warn("HTTP checks on PostgreSQL's port in " + name + ", which no server passes");
    }
    if (checks.contains(Check.SERVER_PORT) || checks.contains(Check.AGENT_PORT)) {
      warn("TCP-only checks in " + name + ", which any running server passes");
    }
    if (check.kind() == HaproxyCheck.Kind.HTTP
        && !(isForWrites ? check.asksForPrimary() : check.asksForReplicas())) {
      warn(
          "a check in %s that does not single out %s"
              .formatted(name, isForWrites ? "the primary" : "the replicas"));
    }
  }

  private void warn(String text) {
    result.add("kept, although it looks wrong", List.of(text));
  }
}
