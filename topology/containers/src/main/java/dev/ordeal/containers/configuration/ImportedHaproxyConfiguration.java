package dev.ordeal.containers.configuration;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.configuration.HaproxyCheck;
import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.environment.configuration.HaproxyOverrides;
import dev.ordeal.environment.configuration.HaproxyRoute;
import dev.ordeal.environment.configuration.HaproxyRoute.Side;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.environment.configuration.ProxyModel;
import dev.ordeal.environment.configuration.ProxyModel.Check;
import dev.ordeal.environment.configuration.ProxyModel.Request;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Position;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The user's {@code haproxy.cfg} as a container runs it: with the addresses and ports of the
 * environment, the keys that override it, and a runtime socket for the sensor.
 */
public final class ImportedHaproxyConfiguration {
  private static final int RUNTIME_PORT = 9999;
  private static final String ADDED_READS = "ordeal-replicas";

  /** These stand for a wrong port: nothing listens there on a node, and no agent on the proxy. */
  private static final int CLOSED_PORT = 1;

  private static final String NO_AGENT = "127.0.0.1";

  private final List<NodeName> nodes;
  private final int serverPort;
  private final ProxyPlan proxy;
  private final HaproxyRoute route;
  private final ProxyModel model;
  private final Set<String> overridden;
  private final OverridingDirectives overrides;
  private final List<String> lines = new ArrayList<>();
  private final Map<Integer, Position> origins = new LinkedHashMap<>();
  private final Map<String, Map<String, NodeName>> servers = new LinkedHashMap<>();

  private ImportedHaproxyConfiguration(EnvironmentPlan plan, ProxyPlan proxy, ImportedProxy file) {
    this.nodes = plan.nodes();
    this.serverPort = plan.nodePooler().isPresent() ? ServicePorts.POOLER : ServicePorts.POSTGRESQL;
    this.proxy = proxy;
    this.route = file.route().orElseThrow(ImportedHaproxyConfiguration::notKept);
    this.model = file.model();
    this.overridden = file.overridden();
    this.overrides = new OverridingDirectives(proxy, overridden);
    addOwnGlobal();
    route.sections().forEach(this::add);
    addOwnSections();
  }

  /**
   * Empty if {@code proxy} has Ordeal's own configuration.
   *
   * @throws UnsupportedProject if the plan comes from a run folder, which lacks the user's file
   */
  public static Optional<ImportedHaproxyConfiguration> of(EnvironmentPlan plan, ProxyPlan proxy) {
    return proxy.imported().map(file -> new ImportedHaproxyConfiguration(plan, proxy, file));
  }

  private static UnsupportedProject notKept() {
    return new UnsupportedProject(
        "a run folder has the settings of haproxy.cfg, but not the file, which containers need;"
            + " pass the original environment file to --environment, or add --world simulated");
  }

  public String text() {
    return String.join("\n", lines) + "\n";
  }

  /** Where a line of {@link #text} comes from; empty for one that Ordeal added. */
  Optional<Position> origin(int line) {
    return Optional.ofNullable(origins.get(line));
  }

  /** The position of the section named {@code section}. */
  Optional<Position> origin(String section) {
    return route.sections().stream()
        .filter(each -> each.name().equals(section))
        .map(Section::position)
        .findFirst();
  }

  /** The position of the section for writes, which stands for the file. */
  Position position() {
    return route.writes().backend().position();
  }

  /** The name of the backend for writes. */
  public String writes() {
    return route.writes().backend().name();
  }

  /** The name of the backend for reads. */
  public String reads() {
    return route.reads().map(side -> side.backend().name()).orElse(ADDED_READS);
  }

  /** The nodes behind the servers of {@code backend}, by the servers' names. */
  public Map<String, NodeName> serversOf(String backend) {
    return servers.getOrDefault(backend, Map.of());
  }

  private void add(Section written) {
    Section section = HaproxyOverrides.without(overridden, written);
    lines.add(quoted(section.header().words().stream()));
    origins.put(lines.size(), section.position());
    Optional<Integer> port = portOf(written);
    Optional<Line> bind = section.last("bind");
    if (port.isPresent() && bind.isEmpty()) {
      addOwn("bind 0.0.0.0:" + port.get());
    }
    List<HaproxyServer> all = HaproxyServer.of(written);
    for (Line line : section.own()) {
      if (line.is("bind")) {
        if (port.isPresent() && bind.equals(Optional.of(line))) {
          add(line, "bind 0.0.0.0:" + port.get() + " " + quoted(line.words().stream().skip(2)));
        }
      } else if (line.is("server") || line.is("server-template")) {
        all.stream()
            .filter(server -> server.line().position().equals(line.position()))
            .forEach(server -> addServer(written, server, line, server.equals(all.getLast())));
      } else {
        add(line, quoted(replaced(written, line)));
      }
    }
    if (written.isProxy() && !written.kind().equals("defaults")) {
      addOverrides(written);
    }
  }

  private Optional<Integer> portOf(Section section) {
    return route.sides().stream()
        .filter(side -> side.entry().equals(Optional.of(section)))
        .map(this::portOf)
        .findFirst();
  }

  private int portOf(Side side) {
    return side.equals(route.writes()) ? ServicePorts.PROXY_PRIMARY : ServicePorts.PROXY_REPLICAS;
  }

  private void addOverrides(Section section) {
    if (!section.kind().equals("backend")) {
      overrides.ofFrontend().forEach(this::addOwn);
    }
    if (!section.kind().equals("frontend")) {
      overrides.ofBackend().forEach(this::addOwn);
      boolean isForReads = route.reads().map(Side::backend).equals(Optional.of(section));
      (isForReads ? overrides.ofReads() : overrides.ofWrites()).forEach(this::addOwn);
    }
  }

  /** The last server is also the pattern for nodes that the file does not know. */
  private void addServer(Section section, HaproxyServer server, Line line, boolean isLast) {
    String options = quoted(replaced(section, line).skip(HaproxyServer.firstOption(line)));
    // HAProxy 3.0.11 applies tcp-ut only if it knows the family, and the copy uses host names.
    String family = server.option("tcp-ut").isPresent() && server.hasAddressFamily() ? "ipv4@" : "";
    Optional<ProxyModel.Server> wired = modelOf(section, server);
    if (wired.isEmpty()) {
      route
          .nodes()
          .indexOf(section, server)
          .filter(index -> index < nodes.size())
          .ifPresent(index ->
              add(
                  line,
                  server(
                      section.name(),
                      server.name(),
                      family,
                      nodes.get(index),
                      serverPort,
                      options)));
      return;
    }
    if (Math.max(wired.get().node(), wired.get().target()) < nodes.size()) {
      add(line, server(section.name(), server.name(), family, wired.get(), options));
    }
    if (isLast) {
      String shared = options.replaceAll("(^| )(id|guid) \\S+", "");
      for (int index : route.nodes().unassigned(nodes.size())) {
        String name = "ordeal-" + nodes.get(index);
        add(line, server(section.name(), name, family, wired.get().on(index), shared));
      }
    }
  }

  /** Empty for a section that the route only refers to. */
  private Optional<ProxyModel.Server> modelOf(Section section, HaproxyServer server) {
    return route.sides().stream()
        .filter(side -> side.backend().equals(section))
        .map(side -> side.equals(route.writes()) ? model.writes() : model.reads())
        .map(listener -> listener.servers().get(HaproxyServer.of(section).indexOf(server)))
        .findFirst();
  }

  /** A wrong address, port or check stays wrong. */
  private String server(
      String backend, String name, String family, ProxyModel.Server wired, String options) {
    String checked = "";
    if (wired.check() == Check.MISDIRECTED) {
      checked = " addr " + NO_AGENT + " port " + ServicePorts.REST;
    } else if (wired.checked() != wired.target()) {
      checked = " addr " + nodes.get(wired.checked());
    }
    int port = wired.hasClosedPort() ? CLOSED_PORT : serverPort;
    return server(backend, name, family, nodes.get(wired.target()), port, options + checked);
  }

  private String server(
      String backend, String name, String family, NodeName node, int port, String options) {
    servers.computeIfAbsent(backend, _ -> new LinkedHashMap<>()).put(name, node);
    String rest = (options + " " + overrides.ofServers()).strip();
    return "server %s %s%s:%d %s".formatted(quoted(name), family, node, port, rest);
  }

  /** The words of {@code line} with the ports of Ordeal's nodes and the limit on the lag. */
  private Stream<Word> replaced(Section section, Line line) {
    boolean hasPort = HaproxyServer.hasOptions(line) || line.text(1).equals("connect");
    int first = HaproxyServer.hasOptions(line) ? HaproxyServer.firstOption(line) : 2;
    List<Word> words = new ArrayList<>();
    for (Word word : line.words()) {
      String text = word.text();
      if (hasPort && words.size() > first && line.text(words.size() - 1).equals("port")) {
        int port = route.checkPort(section, word);
        text = Integer.toString(port == ServicePorts.POSTGRESQL ? serverPort : port);
      } else if (overridden.contains("maximum-lag") && isOfCheckForReads(line)) {
        String path = HaproxyCheck.of(route.reads().orElseThrow().backend()).path();
        text = text.replace(path, Request.pathWithLag(path, proxy.maximumLagBytes()));
      }
      words.add(new Word(word.position(), text));
    }
    return words.stream();
  }

  private boolean isOfCheckForReads(Line line) {
    return HaproxyCheck.isPart(line)
        && route
            .reads()
            .map(Side::backend)
            .filter(reads -> HaproxyCheck.of(reads).asksForReplicas())
            .filter(reads -> reads.lines().contains(line))
            .isPresent();
  }

  /** It comes first, since {@code log global} takes the targets that are known at its line. */
  private void addOwnGlobal() {
    lines.add("global");
    addOwn("log stdout format raw local0 info");
    addOwn("stats socket ipv4@0.0.0.0:" + RUNTIME_PORT + " level admin");
    // The user's maxconn may need more file descriptors than a container has.
    addOwn("no strict-limits");
  }

  private void addOwnSections() {
    lines.add("defaults");
    addOwn("mode tcp");
    var complete = OverridingDirectives.all(proxy);
    complete.ofFrontend().forEach(this::addOwn);
    complete.ofBackend().forEach(this::addOwn);
    lines.add("frontend ordeal-statistics");
    addOwn("mode http");
    addOwn("bind 0.0.0.0:" + ServicePorts.PROXY_STATISTICS);
    addOwn("stats uri /");
    for (Side side : route.sides()) {
      if (side.entry().isEmpty()) {
        lines.add("frontend ordeal-" + portOf(side));
        addOwn("bind 0.0.0.0:" + portOf(side));
        addOwn("default_backend " + quoted(side.backend().name()));
      }
    }
    if (route.reads().isEmpty()) {
      addReads(complete);
    }
  }

  private void addReads(OverridingDirectives complete) {
    boolean isHttp = !overridden.contains("check") || proxy.check() == ProxyPlan.Check.HTTP;
    lines.add("listen " + ADDED_READS);
    addOwn("bind 0.0.0.0:" + ServicePorts.PROXY_REPLICAS);
    addOwn("balance " + proxy.balance().word());
    if (isHttp) {
      addOwn(
          "option httpchk OPTIONS " + Request.FOR_REPLICAS.withLag(proxy.maximumLagBytes()).path());
    }
    addOwn("default-server " + complete.ofServers());
    for (int index = 0; index < nodes.size(); index++) {
      String check = isHttp ? "check port " + ServicePorts.REST : "check";
      addOwn(
          server(ADDED_READS, nodes.get(index).value(), "", nodes.get(index), serverPort, check));
    }
  }

  private void add(Line origin, String text) {
    addOwn(text);
    origins.put(lines.size(), origin.position());
  }

  private void addOwn(String text) {
    lines.add("    " + text.strip());
  }

  private String quoted(String text) {
    return new Word(position(), text).quoted();
  }

  private static String quoted(Stream<Word> words) {
    return words.map(Word::quoted).collect(Collectors.joining(" "));
  }
}
