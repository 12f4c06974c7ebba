package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.environment.configuration.HaproxyRoute.Side;
import dev.ordeal.environment.configuration.ProxyModel.Effect;
import dev.ordeal.environment.configuration.ProxyModel.Unsimulated;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the directives of a route that can change a run, but that the simulation lacks. */
public final class UnsimulatedDirectives {
  /** The name for a check that is more than one request with an expected status. */
  public static final String CHECK = "the health check";

  /** The name for an algorithm that is not simulated. */
  public static final String BALANCE = "balance";

  /** The name for a redispatch before the last attempt. */
  public static final String REDISPATCH = "the interval of option redispatch";

  /** Simulated, examined separately, or without effect on sessions of PostgreSQL. */
  private static final Pattern KNOWN =
      Pattern.compile(
          "bind|mode|server|server-template|default-server|default_backend|use_backend|balance"
              + "|retries|timeout|maxconn|fullconn|backlog|acl|stick-table|hash-.*|enabled|no"
              + "|description|id|guid|log.*|error.*|unique-id-.*|capture|declare|monitor.*"
              + "|compression|cookie|redirect|http-.*|tcp-check|max-keep-alive-queue"
              + "|option (redispatch|allbackups|httpchk|.*-check|.*log.*|http.*|h1-.*|accept-.*"
              + "|forward.*|originalto|contstats|socket-stats|splice-.*|tcp-smart-.*|.*tcpka"
              + "|abortonclose|nolinger|checkcache|prefer-last-server)");

  private static final List<String> OF_SERVERS =
      List.of("slowstart", "observe", "on-marked-up", "track", "tcp-ut", "minconn");
  private static final List<String> OF_GLOBAL = List.of("maxconnrate", "maxsessrate");

  private final Effect effect;
  private final List<Unsimulated> found = new ArrayList<>();

  private UnsimulatedDirectives(Effect effect) {
    this.effect = effect;
  }

  static Stream<Unsimulated> of(HaproxyRoute route, Side side, Effect effect) {
    var directives = new UnsimulatedDirectives(effect);
    directives.ofBackend(side.backend());
    side.entry().ifPresent(directives::ofEntry);
    route.sections().stream()
        .filter(section -> section.kind().equals("global"))
        .forEach(directives::ofGlobal);
    return directives.found.stream();
  }

  private void add(String directive) {
    found.add(new Unsimulated(directive, effect, 0));
  }

  private void addLimit(Optional<Word> maxconn) {
    maxconn
        .flatMap(Word::number)
        .filter(limit -> limit > 0)
        .ifPresent(limit -> found.add(new Unsimulated("maxconn", effect, limit)));
  }

  private void ofBackend(Section backend) {
    ofLines(backend);
    if (!HaproxyCheck.of(backend).isSimple()) {
      add(CHECK);
    }
    if (backend
        .last("option", "redispatch")
        .filter(line -> line.text(2).matches("(?!0$|-1$).+"))
        .isPresent()) {
      add(REDISPATCH);
    }
    List<HaproxyServer> servers = HaproxyServer.of(backend);
    for (HaproxyServer server : servers) {
      OF_SERVERS.stream().filter(server::has).forEach(this::add);
      addLimit(server.option("maxconn"));
      if (server.option("weight").filter(weight -> weight.number().isEmpty()).isPresent()) {
        add("weight");
      }
    }
    if (effect == Effect.READS) {
      ofShares(backend, servers);
    }
  }

  private void ofShares(Section backend, List<HaproxyServer> servers) {
    if (backend
        .last(BALANCE)
        .filter(line -> !line.text(1).matches("roundrobin|static-rr|leastconn|source|first"))
        .isPresent()) {
      found.add(new Unsimulated(BALANCE, Effect.SHARES, 0));
    }
    if (servers.stream()
            .map(server -> server.option("weight").flatMap(Word::number).orElse(1))
            .filter(weight -> weight > 0)
            .distinct()
            .count()
        > 1) {
      found.add(new Unsimulated("weight", Effect.SHARES, 0));
    }
  }

  private void ofEntry(Section entry) {
    ofLines(entry);
    addLimit(entry.last("maxconn").flatMap(line -> line.word(1)));
    addLimit(entry.last("bind").flatMap(line -> line.after("maxconn", 2)));
    if (HaproxyRoute.targets(entry).size() > 1) {
      add("use_backend");
    }
  }

  private void ofLines(Section section) {
    for (Line line : section.lines()) {
      String keyword = line.is("option") ? "option " + line.text(1) : line.text(0);
      boolean acceptsAll = line.words().size() == 3 && line.text(2).equals("accept");
      if (acceptsAll || KNOWN.matcher(keyword).matches()) {
        continue;
      }
      add(keyword);
    }
    if (section.last("mode").filter(line -> !line.is("mode", "tcp")).isPresent()) {
      add("mode");
    }
  }

  private void ofGlobal(Section global) {
    addLimit(global.last("maxconn").flatMap(line -> line.word(1)));
    OF_GLOBAL.stream().filter(name -> global.last(name).isPresent()).forEach(this::add);
  }
}
