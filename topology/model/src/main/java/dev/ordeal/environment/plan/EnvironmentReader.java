package dev.ordeal.environment.plan;

import static dev.ordeal.environment.plan.ComposeForm.COMPOSE;
import static dev.ordeal.environment.plan.EnvironmentForm.*;

import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.environment.configuration.MistakenFile;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import dev.ordeal.yaml.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Reads environment files, and the changes that a scenario makes to an environment. */
public final class EnvironmentReader {
  private static final long KILOBYTE = 1024;
  private static final int MEGABYTE = 1024 * 1024;
  private static final int LONGEST_NAME = 40;

  private EnvironmentReader() {}

  /** The environment that {@code file} declares; empty if it has any problem. */
  public static Optional<EnvironmentPlan> read(Path file, Problems problems) {
    return TextFile.read(file, problems)
        .flatMap(text -> read(nameOf(file), file.toString(), text, problems));
  }

  /**
   * The name of a file's environment: the file name without its extension. It is used in names of
   * containers and of keys in the store, so characters that those do not allow become hyphens.
   */
  public static String nameOf(Path file) {
    String name =
        String.valueOf(file.getFileName())
            .replaceFirst("\\.ya?ml$", "")
            .replaceAll("[^A-Za-z0-9_-]+", "-")
            .replaceAll("^[-_]+|[-_]+$", "");
    return name.isEmpty()
        ? "environment"
        : name.substring(0, Math.min(name.length(), LONGEST_NAME));
  }

  /** The keys at the top of an environment file. */
  public static List<String> keys() {
    return FILE.fields().stream().map(Field::name).toList();
  }

  /** Whether {@code file} looks like an environment: at least half of its keys are those of one. */
  public static boolean declaresOne(Path file) {
    var ignored = new Problems();
    return TextFile.read(file, ignored)
        .flatMap(text -> LocatedYaml.read(file.toString(), text, ignored))
        .filter(EnvironmentReader::declaresOne)
        .isPresent();
  }

  /** Whether {@code root} looks like an environment: at least half of its keys are those of one. */
  public static boolean declaresOne(LocatedNode root) {
    if (!(root instanceof LocatedNode.Mapping mapping)) {
      return false;
    }
    long known =
        FILE.fields().stream().filter(key -> mapping.entry(key.name()).isPresent()).count();
    return known > 0 && 2 * known >= mapping.entries().size();
  }

  /**
   * The environment that {@code text} declares; empty if it has any problem.
   *
   * @param name the name of the environment
   * @param file the name of the file in problems
   */
  public static Optional<EnvironmentPlan> read(
      String name, String file, String text, Problems problems) {
    int before = problems.size();
    Optional<LocatedNode> root =
        LocatedYaml.read(file, text, problems).filter(node -> !MistakenFile.report(node, problems));
    if (root.filter(EnvironmentReader::isScenario).isPresent()) {
      return problems.none(
          root.get().position(),
          "this file is a scenario, not an environment",
          "use a file with keys such as " + String.join(", ", keys()));
    }
    Optional<EnvironmentPlan> plan =
        root.map(node -> ImportedFiles.merged(node, problems))
            .flatMap(merged ->
                FILE.readPartly(merged.root(), problems)
                    .map(values ->
                        changed(
                            values.has(COMPOSE) || ClusterForms.in(values).isPresent()
                                ? defaultsOfCopy(name)
                                : ImportedProxyPlans.importing(defaults(name), merged.proxy()),
                            values,
                            problems)));
    return problems.size() == before ? plan : Optional.empty();
  }

  private static boolean isScenario(LocatedNode root) {
    return root instanceof LocatedNode.Mapping mapping
        && mapping.entry("scenario").isPresent()
        && !declaresOne(root);
  }

  /** The value of {@code based-on} in {@code node}, if any. */
  public static Optional<Located<String>> basedOn(LocatedNode node) {
    return node instanceof LocatedNode.Mapping mapping
        ? mapping
            .entry(BASED_ON.name())
            .map(LocatedNode.Entry::value)
            .filter(LocatedNode.Scalar.class::isInstance)
            .map(LocatedNode.Scalar.class::cast)
            .map(scalar -> new Located<>(scalar.position(), scalar.text()))
        : Optional.empty();
  }

  /** {@code base} with the changes in {@code node}; empty if it has any problem. */
  public static Optional<EnvironmentPlan> changed(
      EnvironmentPlan base, LocatedNode node, Problems problems) {
    int before = problems.size();
    Optional<EnvironmentPlan> plan =
        CHANGES.readPartly(node, problems).map(values -> changed(base, values, problems));
    return problems.size() == before ? plan : Optional.empty();
  }

  /** Notes the problems of changes whose base environment is unknown. */
  public static void check(LocatedNode node, Problems problems) {
    CHANGES.readPartly(node, problems);
  }

  /** The positions of plain-text passwords in an environment file. */
  public static List<Position> plainPasswords(LocatedNode root) {
    var ignored = new Problems();
    return FILE.readPartly(root, ignored)
        .flatMap(file -> file.get(COMPOSE))
        .map(ComposeReader::plainPasswords)
        .orElse(List.of());
  }

  /** The JSON Schema of an environment file. */
  public static SequencedMap<String, Object> schema() {
    return FILE.schema();
  }

  /** The JSON Schema of changes within a scenario. */
  public static SequencedMap<String, Object> schemaOfChanges() {
    return CHANGES.schema();
  }

  /**
   * The defaults: the reference agent with its default timing, and short timers everywhere else.
   */
  private static EnvironmentPlan defaults(String name) {
    var proxy =
        new ProxyPlan(
            new NodeName("proxy"),
            ProxyPlan.Balance.ROUND_ROBIN,
            ProxyPlan.Check.HTTP,
            Duration.ofMillis(200),
            2,
            1,
            true,
            0,
            ProxyPlan.CheckTimes.USUAL,
            ProxyPlan.Connections.USUAL,
            Optional.empty(),
            ProxyOptions.USUAL);
    return new EnvironmentPlan(
        name,
        numbered("node", 3),
        new Replication(Replication.Mode.ASYNCHRONOUS, 0, 1024 * KILOBYTE),
        StorePlan.usual(StoreKind.DEFAULT, 3),
        ClientRoute.through(List.of(proxy)),
        AgentPlan.usual(AgentPlan.Kind.REFERENCE),
        new TreeMap<>(),
        512,
        false,
        new EnvironmentKind.Built(),
        Images.configured(),
        ConnectionSecurity.NONE,
        Optional.empty(),
        StoragePlan.USUAL,
        Optional.empty());
  }

  /** Most environments that users bring run Patroni, whose own defaults these times are. */
  private static EnvironmentPlan defaultsOfCopy(String name) {

    var agent =
        new AgentPlan(
            AgentPlan.Kind.PATRONI,
            Duration.ofSeconds(30),
            Duration.ofSeconds(10),
            Duration.ofSeconds(10),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeSet<>());
    return defaults(name).withAgent(agent);
  }

  private static List<NodeName> numbered(String prefix, int count) {
    return java.util.stream.IntStream.rangeClosed(1, count)
        .mapToObj(i -> new NodeName(prefix + i))
        .toList();
  }

  private static EnvironmentPlan changed(EnvironmentPlan base, Values values, Problems problems) {
    StorePlan store =
        values.get(STORE).map(part -> StoreForm.read(base.store(), part)).orElse(base.store());
    Optional<RunningCluster> running =
        ClusterForms.in(values).flatMap(form -> values.get(form.section()).map(form::plan));
    Optional<PoolerPlan> pooler =
        values.get(PoolerPlan.POOLER, UnaryOperator.identity()).apply(base.pooler());
    var plan =
        new EnvironmentPlan(
            base.name(),
            running
                .map(RunningCluster::nodes)
                .or(() -> values.get(NODES).map(EnvironmentReader::names))
                .orElse(base.nodes()),
            values
                .get(REPLICATION)
                .map(part -> replication(base.replication(), part))
                .orElse(base.replication()),
            running.isPresent() ? StorePlan.usual(StoreKind.DEFAULT, 0) : store,
            running.isPresent()
                ? new ClientRoute.Direct()
                : route(base, values, pooler.filter(each -> !each.isInFront()).isPresent()),
            values.get(AGENT).map(part -> agent(base.agent(), part)).orElse(base.agent()),
            parameters(base.parameters(), values),
            values.get(DISK).map(size -> (int) (size / MEGABYTE)).orElse(base.diskMegabytes()),
            base.skewableClocks(),
            running.isPresent() ? running.get() : base.kind(),
            images(base.images(), store.kind(), values),
            SecurityForm.read(base.security(), values),
            pooler,
            base.storage().changed(values),
            values
                .get(VirtualAddressPlan.KEY, UnaryOperator.identity())
                .apply(base.virtualAddress()));
    EnvironmentRules.check(plan, values, problems);
    return values
        .get(COMPOSE)
        .flatMap(part -> ComposeReader.read(part, plan, problems))
        .map(plan::copyOf)
        .orElse(plan);
  }

  private static Replication replication(Replication base, Values values) {
    Replication.Mode mode = values.get(MODE, base.mode());
    int without =
        mode == Replication.Mode.ASYNCHRONOUS ? 0 : Math.max(1, base.synchronousStandbys());
    return new Replication(
        mode,
        values.get(STANDBYS, without),
        values.get(MAXIMUM_LAG_ON_FAILOVER, base.maximumLagOnFailoverBytes()));
  }

  private static SortedMap<String, String> parameters(SortedMap<String, String> base, Values file) {
    SortedMap<String, String> all = new TreeMap<>(base);
    file.get(EnvironmentForm.ARCHIVE)
        .ifPresent(command -> {
          all.put("archive_mode", command.isPresent() ? "on" : "off");
          all.compute("archive_command", (_, _) -> command.orElse(null));
        });
    file.get(POSTGRESQL).flatMap(part -> part.get(PARAMETERS)).ifPresent(all::putAll);
    return all;
  }

  private static Images images(Images base, StoreKind store, Values file) {
    Images images =
        file.get(STORE)
            .flatMap(part -> part.get(StoreForm.IMAGE))
            .map(image -> base.with(store.product(), image))
            .orElse(base);
    return file.get(Versions.VERSIONS)
        .map(part -> images.with(base.versions().changedBy(part)))
        .orElse(images);
  }

  private static ClientRoute route(EnvironmentPlan base, Values file, boolean pooled) {
    if (!base.offers(Capability.MANAGED_SETTINGS)) {
      return base.route();
    }
    List<ProxyPlan> proxies = base.route().proxies();
    if (file.has(RouteForm.ROUTE) && file.has(COMPOSE)) {
      return RouteForm.read(
          file,
          file.get(PROXY).map(part -> proxy(proxies.getFirst(), part)).orElse(proxies.getFirst()));
    }
    if (file.has(RouteForm.ROUTE) || proxies.isEmpty()) {
      return new ClientRoute.Direct(pooled);
    }
    return ClientRoute.through(file.get(PROXY).map(part -> proxies(proxies, part)).orElse(proxies));
  }

  /** All proxies have the same settings. */
  private static List<ProxyPlan> proxies(List<ProxyPlan> base, Values values) {
    ProxyPlan first = proxy(base.getFirst(), values);
    String name = first.name().value();
    String stem =
        base.size() > 1 && !values.has(PROXY_NAME) ? name.substring(0, name.length() - 1) : name;
    int count = values.get(EnvironmentForm.PROXY_COUNT, base.size());
    return (count == 1 || !NodeName.isValid(stem + count)
            ? List.of(new NodeName(stem))
            : numbered(stem, count))
        .stream().map(first::named).toList();
  }

  private static ProxyPlan proxy(ProxyPlan base, Values values) {
    var changed =
        new ProxyPlan(
            values.get(PROXY_NAME).map(Located::value).orElse(base.name()),
            values.get(BALANCE, base.balance()),
            values.get(CHECK, base.check()),
            values.get(CHECK_INTERVAL, base.checkInterval()),
            values.get(FALL, base.fall()),
            values.get(RISE, base.rise()),
            values.get(SHUTDOWN_SESSIONS, base.shutdownSessions()),
            values.get(MAXIMUM_LAG, base.maximumLagBytes()),
            ProxyTimesForm.checkTimes(base.checkTimes(), values),
            ProxyTimesForm.connections(base.connections(), values),
            Optional.empty(),
            base.options().changedBy(values));
    return ImportedProxyPlans.overridden(base, changed, values);
  }

  /**
   * If the kinds of agents change, so does the default timing: the old times may not suit the new
   * agents.
   */
  private static AgentPlan agent(AgentPlan base, Values values) {
    var changed =
        new AgentPlan(
            values.get(KIND, base.kind()),
            base.timeToLive(),
            base.loopWait(),
            base.retryTimeout(),
            values
                .get(CONFIGURATION)
                .map(configuration -> merged(base.configuration(), configuration))
                .orElse(base.configuration()),
            values.get(EXCEPT, base.except()),
            values.get(TAGS, base.tags()),
            base.later());
    // Patroni is the first kind in order, and its times suit every agent.
    AgentPlan times =
        changed.kinds().equals(base.kinds()) ? base : AgentPlan.usual(changed.kinds().first());
    return new AgentPlan(
        changed.kind(),
        values.get(TTL, times.timeToLive()),
        values.get(LOOP_WAIT, times.loopWait()),
        values.get(RETRY_TIMEOUT, times.retryTimeout()),
        changed.configuration(),
        changed.except(),
        changed.tags(),
        changed.later());
  }

  private static java.util.SortedMap<String, String> merged(
      java.util.SortedMap<String, String> base, java.util.SortedMap<String, String> changes) {
    var merged = new TreeMap<>(base);
    merged.putAll(changes);
    return merged;
  }

  private static List<NodeName> names(List<Located<NodeName>> names) {
    return names.stream().map(Located::value).toList();
  }

  /** The position of a key in a group; that of the group if the key is absent. */
  static Position place(Values file, Field<Values> group, Field<?> key) {
    return file.get(group).map(values -> values.positionOf(key)).orElse(file.positionOf(group));
  }
}
