package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.NodeFiles;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.PatroniYaml;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Quantity;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The settings in effect of an assessed cluster, wherever they are written, and with any advice on
 * top. Values are in lower case.
 */
public final class ClusterSettings {
  private static final String PARAMETERS = "postgresql.parameters.";

  private final Subject subject;
  private final JsonNode planned;
  private final List<Setting> advised;

  public ClusterSettings(Subject subject) {
    this(
        subject,
        JsonMapper.shared()
            .valueToTree(
                subject.plan().offers(Capability.MANAGED_SETTINGS)
                    ? DynamicConfiguration.of(subject.plan(), Map.of())
                    : Map.of()),
        List.of());
  }

  private ClusterSettings(Subject subject, JsonNode planned, List<Setting> advised) {
    this.subject = subject;
    this.planned = planned;
    this.advised = advised;
  }

  ClusterSettings with(List<Setting> further) {
    return new ClusterSettings(
        subject, planned, Stream.concat(advised.stream(), further.stream()).toList());
  }

  /** The latest advice for a setting. */
  public Optional<String> advised(Setting.Place place, String name) {
    return advised.reversed().stream()
        .filter(each -> each.place() == place && each.name().equals(name))
        .map(Setting::value)
        .findFirst();
  }

  /** Whether an absent dynamic setting is known to have its default. */
  public boolean areKnown() {
    return subject.plan().offers(Capability.MANAGED_SETTINGS)
        || nodes().stream().anyMatch(file -> file.at("bootstrap.dcs").isPresent());
  }

  /** The same for one setting, which can also be a placeholder that a container fills in. */
  public boolean isKnown(String path) {
    return areKnown() && dynamic(path).filter(value -> value.contains("$")).isEmpty();
  }

  /** A dynamic setting; empty if it is absent or unknown. */
  public Optional<String> dynamic(String path) {
    Optional<String> inPlan =
        Optional.of(planned.at("/" + path.replace('.', '/')))
            .filter(JsonNode::isValueNode)
            .map(value -> value.asString(""));
    return advised(Setting.Place.DYNAMIC, path)
        .or(() -> inPlan)
        .or(() -> written(path))
        .map(value -> value.toLowerCase(Locale.ROOT));
  }

  /** A dynamic setting as the files of Patroni have it, before Patroni adjusts it. */
  public Optional<String> written(String path) {
    List<UserFile> shown = UserFile.ofKind(subject.files(), UserFile.Kind.DYNAMIC);
    Stream<String> local =
        nodes().stream()
            .filter(_ -> path.startsWith("postgresql.") && !shown.isEmpty())
            .filter(file -> file.at(path).isPresent())
            .flatMap(file -> file.patroni().flatMap(each -> each.setting(path)).stream());
    return advised(Setting.Place.DYNAMIC, path)
        .or(() ->
            Stream.concat(
                    local,
                    (shown.isEmpty() ? nodes() : shown)
                        .stream()
                            .flatMap(file ->
                                file.patroni().flatMap(each -> each.setting(path)).stream()))
                .findFirst());
  }

  /** The permanent slots in the files of Patroni; a dynamic configuration outdates the others. */
  public List<JsonNode> slots() {
    List<UserFile> shown = UserFile.ofKind(subject.files(), UserFile.Kind.DYNAMIC);
    return (shown.isEmpty() ? nodes() : shown)
        .stream()
            .flatMap(file ->
                file.patroni().stream()
                    .flatMap(each ->
                        DynamicConfiguration.SLOT_KEYS.stream()
                            .map(key -> file.json(each.pathOf(key)))
                            .filter(slots -> !slots.isEmpty())
                            .limit(1)))
            .flatMap(JsonNode::valueStream)
            .toList();
  }

  /** Whether a dynamic setting is known to be on. */
  public boolean isOn(String path) {
    return dynamic(path).filter(PatroniModes::isTrue).isPresent();
  }

  /** A dynamic setting that is a whole number. */
  public Optional<Long> number(String path) {
    return dynamic(path).filter(text -> text.matches("-?\\d{1,18}")).map(Long::valueOf);
  }

  /** A parameter of PostgreSQL; empty if it has its default. */
  public Optional<String> parameter(String name) {
    return dynamic(PARAMETERS + name);
  }

  /** Whether a boolean parameter of PostgreSQL is turned off, on any node. */
  public boolean isOff(String name) {
    Stream<String> local =
        nodes().stream()
            .filter(file -> advised(Setting.Place.DYNAMIC, PARAMETERS + name).isEmpty())
            .flatMap(file ->
                file
                    .patroni()
                    .filter(_ -> file.at(PARAMETERS + name).isPresent())
                    .flatMap(each -> each.setting(PARAMETERS + name))
                    .stream());
    return Stream.concat(parameter(name).stream(), local)
        .anyMatch(value -> value.matches("(?i)off|false|no|0"));
  }

  /**
   * The file of a node on which a key of the section {@code postgresql} passes a test that it fails
   * on another node. Advice sets it on all nodes.
   *
   * @param usual the default
   */
  public Optional<Path> oddNode(String path, String usual, Predicate<String> test) {
    Map<Path, String> values =
        NodeFiles.values(subject.files(), path.substring("postgresql.".length()), usual);
    // A container fills in a placeholder.
    values.values().removeIf(value -> value.contains("$"));
    return advised(Setting.Place.DYNAMIC, path).isPresent()
            || values.values().stream().allMatch(test)
        ? Optional.empty()
        : values.entrySet().stream()
            .filter(node -> test.test(node.getValue()))
            .map(Map.Entry::getKey)
            .findFirst();
  }

  /** A size parameter of PostgreSQL whose unit is the megabyte. */
  public Optional<Long> megabytes(String name) {
    return parameter(name)
        .flatMap(text ->
            text.matches("-?\\d{1,12}")
                ? Optional.of(Long.valueOf(text))
                : Quantity.size(text).map(bytes -> bytes >> 20));
  }

  /** The {@code patroni.yml} of each node for which one was given. */
  public List<UserFile> nodes() {
    return UserFile.ofKind(subject.files(), UserFile.Kind.PATRONI);
  }

  /** A key of one node's {@code patroni.yml}, as it is written. */
  public Optional<String> local(UserFile node, String path) {
    return advised(Setting.Place.LOCAL, path)
        .or(() -> node.at("").flatMap(root -> PatroniYaml.text(root, path)));
  }

  /** The section for writes of the user's {@code haproxy.cfg}, without any advice. */
  public Optional<Section> writes() {
    return UserFile.ofKind(subject.files(), UserFile.Kind.HAPROXY).stream()
        .flatMap(file -> file.writes().stream())
        .findFirst();
  }

  /** The servers of that section. */
  public List<HaproxyServer> servers() {
    return writes().map(HaproxyServer::of).orElse(List.of());
  }

  /** The timings of the plan, with the advice. */
  Timings timings(Timings planned) {
    Map<String, Double> times = new TreeMap<>();
    Stream.of("ttl", "loop_wait", "retry_timeout")
        .forEach(name ->
            advised(Setting.Place.DYNAMIC, name)
                .filter(text -> text.matches("\\d+"))
                .ifPresent(text -> times.put(name, Double.valueOf(text))));
    return planned.with(times, planned.checks().map(this::checks));
  }

  /** HAProxy's other intervals follow {@code inter} unless they are set. */
  private ProxyChecks checks(ProxyChecks now) {
    double inter = seconds("inter").orElse(now.inter());
    return new ProxyChecks(
        inter,
        seconds("fastinter").orElse(now.fastinter() == now.inter() ? inter : now.fastinter()),
        seconds("downinter").orElse(now.downinter() == now.inter() ? inter : now.downinter()),
        advised(Setting.Place.HAPROXY, "rise").map(Integer::valueOf).orElse(now.rise()),
        advised(Setting.Place.HAPROXY, "fall").map(Integer::valueOf).orElse(now.fall()),
        now.shutdownSessions() || advised(Setting.Place.HAPROXY, "on-marked-down").isPresent());
  }

  private Optional<Double> seconds(String option) {
    return advised(Setting.Place.HAPROXY, option)
        .flatMap(Quantity::duration)
        .map(time -> time.toMillis() / 1e3);
  }
}
