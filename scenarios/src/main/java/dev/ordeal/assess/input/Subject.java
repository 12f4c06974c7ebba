package dev.ordeal.assess.input;

import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.HaproxyCheck;
import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentKind;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The cluster that is assessed: its environment file and the user's configuration files.
 *
 * @param environment the user's environment file, or one that was written for their files
 * @param files those that advice can change
 * @param assumptions what the files did not tell
 * @param notes what was imported, replaced and left out
 * @param facts what the options state, or else the files show
 */
public record Subject(
    Path environment,
    EnvironmentPlan plan,
    List<UserFile> files,
    List<String> assumptions,
    List<String> notes,
    ClusterFacts facts,
    List<UnappliedSetting> unapplied) {
  public static final String FILE = "environment.yaml";

  /** Of the files of Patroni and HAProxy. Writes their environment into {@code folder}. */
  public static Optional<Subject> ofConfiguration(
      List<UserFile> files, ClusterFacts stated, Path folder, Problems problems)
      throws IOException {
    ClusterFacts facts = SettledFacts.ofFiles(files, stated, problems);
    NodeFiles.dynamicSource(files)
        .flatMap(UserFile::patroni)
        .ifPresent(each -> each.checkFailsOver(problems));
    if (!problems.isEmpty()) {
      return Optional.empty();
    }
    var derived = new DerivedEnvironment(files, facts, folder);
    Path file = AtomicFile.save(folder.resolve(FILE), yaml(derived.keys));
    return Drafts.read(file, problems)
        .map(plan ->
            new Subject(
                file,
                plan,
                files,
                derived.assumptions,
                problems.notes(),
                facts,
                UnappliedSettings.of(files, plan, facts)));
  }

  /** Of an environment file, with the files that it names. */
  public static Optional<Subject> ofEnvironment(
      UserFile file, ClusterFacts stated, Problems problems) {
    return Drafts.read(file.path(), problems)
        .map(plan -> {
          Stream<Path> named =
              plan.kind()
                  .projectFiles()
                  .map(project -> project.all().stream())
                  .orElseGet(() ->
                      Stream.of("agent.", "proxy.")
                          .map(group -> file.json(group + ImportedFiles.KEY))
                          .filter(JsonNode::isString)
                          .map(name -> file.path().resolveSibling(name.asString())));
          List<UserFile> files =
              new ArrayList<>(plan.offers(Capability.MANAGED_SETTINGS) ? List.of(file) : List.of());
          named
              .flatMap(path -> UserFile.read(path, new Problems()).stream())
              .filter(each -> each.kind() != Kind.ENVIRONMENT)
              .forEach(files::add);
          if (file.at("agent.configuration").orElse(null) instanceof LocatedNode.Mapping own) {
            new PatroniFile(own, false).checkFailsOver(problems);
          }
          ClusterFacts facts = SettledFacts.ofEnvironment(file, plan, files, stated, problems);
          return new Subject(
              file.path(),
              plan,
              files,
              List.of(),
              problems.notes(),
              facts,
              UnappliedSettings.of(files, plan, facts));
        })
        .filter(_ -> problems.isEmpty());
  }

  static String yaml(JsonNode keys) {
    return new Dump(
            DumpSettings.builder()
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setSplitLines(false)
                .build())
        .dumpToString(JsonMapper.shared().convertValue(keys, Map.class));
  }

  /** Whether its environment was derived from the files of Patroni and HAProxy. */
  public boolean isDerived() {
    return !assumptions.isEmpty();
  }

  /** Changes with any file that the results depend on. */
  public String fingerprint() throws IOException {
    var all = new StringBuilder();
    files.forEach(file -> all.append(file.text()));
    for (Path file :
        plan.kind().projectFiles().map(EnvironmentKind.ProjectFiles::all).orElseGet(TreeSet::new)) {
      all.append(Sha256.of(file));
    }
    return Sha256.of(
        all.append(Sha256.of(environment)).toString().getBytes(StandardCharsets.UTF_8));
  }

  /** The value of a dynamic setting, in lower case; empty if it is absent or unknown. */
  public Optional<String> dynamic(String path) {
    Stream<String> values =
        plan.offers(Capability.MANAGED_SETTINGS)
            ? Stream.of(
                    JsonMapper.shared()
                        .<JsonNode>valueToTree(DynamicConfiguration.of(plan, Map.of()))
                        .at("/" + path.replace('.', '/')))
                .filter(JsonNode::isValueNode)
                .map(value -> value.asString(""))
            : UserFile.ofKind(files, Kind.PATRONI).stream()
                .flatMap(file -> file.patroni().flatMap(each -> each.setting(path)).stream());
    return values.findFirst().map(value -> value.toLowerCase(Locale.ROOT));
  }

  /** Whether a dynamic setting is known to be on. */
  public boolean isOn(String path) {
    return dynamic(path).filter(PatroniModes::isTrue).isPresent();
  }

  /** Whether Patroni refuses to lead without a watchdog device. */
  public boolean requiresWatchdog() {
    List<UserFile> nodes = UserFile.ofKind(files, Kind.PATRONI);
    return !nodes.isEmpty()
        && nodes.stream()
            .allMatch(file -> file.json("watchdog.mode").asString("").startsWith("require"));
  }

  /** Whether the proxy is known to choose the server for writes without asking the agents. */
  public boolean checksOnlyPorts() {
    return plan.offers(Capability.MANAGED_SETTINGS)
        ? plan.route().proxies().stream().anyMatch(proxy -> proxy.check() == ProxyPlan.Check.TCP)
        : UserFile.ofKind(files, Kind.HAPROXY).stream()
            .flatMap(file -> file.writes().stream())
            .map(section -> HaproxyCheck.of(section).kind())
            .anyMatch(kind ->
                !List.of(
                        HaproxyCheck.Kind.HTTP, HaproxyCheck.Kind.EXTERNAL, HaproxyCheck.Kind.OTHER)
                    .contains(kind));
  }

  /**
   * Whether HAProxy has a port for synchronous or asynchronous standbys, neither of which exists in
   * quorum mode.
   */
  public boolean routesBySyncState() {
    return UserFile.ofKind(files, Kind.HAPROXY).stream()
        .anyMatch(file ->
            Pattern.compile("(?m)^[^#\\n]*\\s/(a|read-only-)?sync").matcher(file.text()).find());
  }

  /** Whether an absent dynamic setting is known to have its default. */
  public boolean hasKnownSettings() {
    return plan.offers(Capability.MANAGED_SETTINGS)
        || UserFile.ofKind(files, Kind.PATRONI).stream()
            .anyMatch(file -> file.at("bootstrap.dcs").isPresent());
  }

  /** The lowest limit of HAProxy's sessions that the files set. */
  public Optional<Integer> connectionLimit() {
    return UserFile.ofKind(files, Kind.HAPROXY).stream()
        .flatMap(UserFile::connectionLimits)
        .flatMap(word -> word.number().stream())
        .min(Integer::compare);
  }
}
