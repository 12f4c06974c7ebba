package dev.ordeal.containers;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.running.Alerts;
import dev.ordeal.evidence.Event;
import dev.ordeal.live.Logins;
import dev.ordeal.live.alerts.PrometheusApi;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.TextFiles;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A Prometheus that scrapes the members past their links. */
final class PrometheusContainer implements Alerts {
  static final String IMAGE = "ordeal/prometheus:local";

  private static final NodeName NAME = new NodeName("ordeal-prometheus");
  private static final int HOST = 9;
  private static final int PORT = 9090;
  private static final int EXPORTER_PORT = 9187;
  private static final String FOLDER = "/etc/ordeal/";
  private static final String EXPORTER_ROLE = "ordeal_exporter";
  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  private final EnvironmentPlan plan;
  private final EnvironmentContainers containers;
  private final AlertSource.Started source;
  private final List<String> rules = new ArrayList<>();
  private final PrometheusApi api;

  private PrometheusContainer(
      EnvironmentPlan plan, EnvironmentContainers containers, AlertSource.Started source) {
    this.plan = plan;
    this.containers = containers;
    this.source = source;
    var problems = new Problems();
    source
        .files()
        .forEach(
            file -> TextFile.read(AlertSource.Started.path(file), problems).ifPresent(rules::add));
    if (!problems.isEmpty()) {
      throw new UnsupportedProject(problems.inOrder().getFirst().toString());
    }
    api =
        new PrometheusApi(
            URI.create(ConnectionSecurity.NONE.url(address() + ":" + PORT)),
            Map.of(),
            Optional.empty());
  }

  /** Returns when every target is up and every rule was evaluated. */
  static Alerts start(
      World world,
      EnvironmentPlan plan,
      EnvironmentContainers containers,
      AlertSource.Started source,
      Logins logins) {
    var prometheus = new PrometheusContainer(plan, containers, source);
    StoreImages.buildPrometheus();
    try (var _ = Waiting.begin(world, "Prometheus to scrape the members")) {
      if (!prometheus.exported().isEmpty()) {
        prometheus.addExporterRole(logins);
        containers.startExporters();
      }
      prometheus.run(world);
      return prometheus;
    } catch (RuntimeException e) {
      prometheus.close();
      throw e;
    }
  }

  private String address() {
    return containers.addresses().subnet().container(HOST);
  }

  /** The nodes that get an exporter, whose queries are a noticeable load. */
  private List<NodeName> exported() {
    return rules.stream().anyMatch(text -> text.contains("pg_")) ? plan.nodes() : List.of();
  }

  /** The exporter's driver refuses the few SCRAM iterations of Ordeal's other roles. */
  private void addExporterRole(Logins logins) {
    String sql =
        """
        do $$ begin
          if not pg_is_in_recovery() and to_regrole('%1$s') is null then
            create role %1$s login password '%2$s' in role pg_monitor;
          end if;
        end $$\
        """
            .formatted(EXPORTER_ROLE, logins.workload().password());
    for (NodeName node : plan.nodes()) {
      try {
        SingleStatement.execute(
            containers.addresses().of(node, ServicePorts.POSTGRESQL),
            logins.superuser().orElseThrow(),
            sql,
            START_LIMIT);
      } catch (SQLException e) {
        throw new EnvironmentFailed(
            "could not create the role of postgres_exporter on " + node + ": " + e.getMessage(), e);
      }
    }
  }

  private void run(World world) {
    SequencedMap<String, Map<NodeName, Endpoint>> jobs = jobs();
    MemberContainerPlan declared =
        MemberContainerPlan.bare(NAME, IMAGE, address(), Map.of())
            .withFile(FOLDER + "prometheus.yml", configuration(jobs));
    for (int i = 0; i < rules.size(); i++) {
      declared = declared.withFile(ruleFile(i), rules.get(i));
    }
    MemberContainer container =
        containers.start(ContainerEngine.connect(), containers.withClientCertificate(declared));
    for (int i = 0; i < rules.size(); i++) {
      ExecAnswer checked =
          container.exec("", START_LIMIT, "promtool", "check", "rules", "--lint=none", ruleFile(i));
      if (!checked.ok()) {
        throw new UnsupportedProject(refusal(i, checked.describe()));
      }
    }
    int targets = jobs.values().stream().mapToInt(Map::size).sum();
    await(world, () -> api.missingTarget(targets));
    // A rule such as count(up) < 3 would fire while only some targets have been scraped.
    ExecAnswer loaded =
        container.exec(
            "", START_LIMIT, "sh", "-c", "cp %srules-*.yml /tmp && kill -HUP 1".formatted(FOLDER));
    if (!loaded.ok()) {
      throw new EnvironmentFailed("could not give Prometheus its rules: " + loaded.describe());
    }
    await(world, api::missingEvaluation);
  }

  /** What is still missing; empty if nothing. */
  private interface Obstacle {
    Optional<String> read() throws IOException;
  }

  private void await(World world, Obstacle obstacle) {
    try {
      new Wait(world, world.monotonic().plus(START_LIMIT).plus(source.interval().multipliedBy(2)))
          .slowly()
          .until(() -> read(obstacle).isEmpty(), "timed out waiting for Prometheus");
    } catch (EnvironmentFailed e) {
      throw new EnvironmentFailed(e.getMessage() + read(obstacle).map(": "::concat).orElse(""), e);
    }
  }

  /** The first error of {@code promtool}, which names the line. */
  private String refusal(int file, String output) {
    String error =
        output
            .replaceFirst("(?s).*?" + Pattern.quote(ruleFile(file)) + ": ", "")
            .replaceFirst("(?s)" + Pattern.quote(ruleFile(file)) + ".*", "");
    String words = error.strip().replaceAll("\\s+", " ");
    Matcher place = Pattern.compile("(\\d+:\\d+): ").matcher(words);
    boolean hasPlace = place.lookingAt();
    return "%s%s: Prometheus rejects these rules: %s; check them with `promtool check rules`"
        .formatted(
            AlertSource.Started.path(source.files().get(file)),
            hasPlace ? ":" + place.group(1) : "",
            hasPlace ? words.substring(place.end()) : words);
  }

  private static Optional<String> read(Obstacle obstacle) {
    try {
      return obstacle.read();
    } catch (IOException starting) {
      return Optional.of("it does not answer");
    }
  }

  private static String ruleFile(int index) {
    return FOLDER + "rules-" + (index + 1) + ".yml";
  }

  private SequencedMap<String, Map<NodeName, Endpoint>> jobs() {
    SequencedMap<String, Map<NodeName, Endpoint>> jobs = new LinkedHashMap<>();
    BiConsumer<String, Stream<Map.Entry<NodeName, Endpoint>>> add =
        (job, targets) ->
            targets.forEach(each ->
                jobs.computeIfAbsent(job, _ -> new LinkedHashMap<>())
                    .put(each.getKey(), each.getValue()));
    add.accept("patroni", at(plan.nodes(), ServicePorts.REST));
    add.accept("postgres", at(exported(), EXPORTER_PORT));
    if (plan.store().kind() == StoreKind.DEFAULT) {
      add.accept(
          StoreKind.DEFAULT.product(), at(plan.store().members(), StoreKind.DEFAULT.clientPort()));
    }
    add.accept(
        "haproxy",
        at(
            plan.route().proxies().stream()
                .filter(proxy -> proxy.imported().isEmpty())
                .map(ProxyPlan::name)
                .toList(),
            ServicePorts.PROXY_STATISTICS));
    return jobs;
  }

  private Stream<Map.Entry<NodeName, Endpoint>> at(List<NodeName> members, int port) {
    return members.stream()
        .map(member -> Map.entry(member, containers.addresses().of(member, port)));
  }

  /** As JSON, which is YAML too. */
  private String configuration(SequencedMap<String, Map<NodeName, Endpoint>> jobs) {
    ObjectNode root = JsonMapper.shared().createObjectNode();
    String interval = source.interval().toMillis() + "ms";
    root.putObject("global").put("scrape_interval", interval).put("evaluation_interval", interval);
    root.putArray("rule_files").add("/tmp/rules-*.yml");
    jobs.forEach((name, targets) -> {
      ObjectNode job = root.withArrayProperty("scrape_configs").addObject().put("job_name", name);
      if (plan.security().tls().isPresent() && !name.equals("postgres")) {
        job.put("scheme", "https")
            .putObject("tls_config")
            .put("cert_file", Secrets.MEMBER_FILE)
            .put("key_file", Secrets.MEMBER_FILE)
            .put("insecure_skip_verify", true);
      }
      targets.forEach((member, endpoint) -> {
        ObjectNode target = job.withArrayProperty("static_configs").addObject();
        target.putArray("targets").add(endpoint.toString());
        ObjectNode labels = target.putObject("labels").put("instance", member.value());
        source.labels().forEach(labels::put);
      });
    });
    return root.toString();
  }

  @Override
  public SequencedMap<Alert, Event.AlertChanged.State> active() throws IOException {
    return api.active();
  }

  @Override
  public List<AlertingRule> rules() throws IOException {
    return api.rules();
  }

  /** Its log is among those of the members. */
  @Override
  public void collectLogs(Path folder) {
    for (int i = 0; i < rules.size(); i++) {
      TextFiles.save(folder.resolve("prometheus-rules-" + (i + 1) + ".yml"), rules.get(i));
    }
  }

  @Override
  public void close() {
    containers.remove(NAME);
  }
}
