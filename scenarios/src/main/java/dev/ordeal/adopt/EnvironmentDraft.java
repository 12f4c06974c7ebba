package dev.ordeal.adopt;

import dev.ordeal.adopt.Adoption.Line;
import dev.ordeal.environment.compose.AllowedProject;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniTimes;
import dev.ordeal.environment.observed.ObservedProject.Timing;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Writes what the files of a Compose project state about its cluster; needs no engine. No run
 * depends on the result, since a draft is replaced by what is observed before it is started.
 */
public final class EnvironmentDraft {
  /** The subject of the line on times that Patroni adjusts, which only the files show. */
  public static final String ADJUSTED = "adjusted";

  private static final String NO_PLACEHOLDER = "(?i)on|off|true|false|yes|no|[01]|quorum";

  private final List<ComposeService> services;
  private final List<ComposeService> nodes;
  private final StatedStore store;
  private final List<ComposeService> members;
  private final EnvironmentText text;
  private final List<Line> summary = new ArrayList<>();

  private EnvironmentDraft(ComposeProject project, List<ComposeService> services, Path folder) {
    this.services = services;
    nodes = ofKind(ServiceKind.NODES);
    store = StatedStore.of(services, nodes);
    members =
        services.stream()
            .filter(each ->
                nodes.contains(each)
                    || store.servers().contains(each)
                    || ofKind(ServiceKind.PROXIES).contains(each))
            .toList();
    text = new EnvironmentText(project, folder, names(members));
  }

  /**
   * The draft; empty, with the problems noted, if no copy of the project can be judged.
   *
   * @param model the project in Compose's normalized form
   * @param folder that of the environment file
   * @param earlier the file that it replaces, whose logins and disk size it keeps
   */
  public static Optional<Adoption> of(
      ComposeProject project,
      JsonNode model,
      Path folder,
      Optional<LocatedNode> earlier,
      Problems problems) {
    int before = problems.size();
    var draft =
        new EnvironmentDraft(
            project, ComposeService.all(new AllowedProject(model).model()), folder);
    earlier.ifPresent(draft.text::keepSettingsOf);
    var places = ComposePlaces.in(project);
    new ProjectRules(draft.services, places, problems).checkNodeCount();
    // These rules concern settings that the copy omits.
    var rules = new ProjectRules(ComposeService.all(model), places, problems);
    rules.checkNetworks();
    draft.firstPatroni().ifPresent(rules::checkStore);
    return problems.size() == before ? Optional.of(draft.adoption()) : Optional.empty();
  }

  /** The text of a draft that has only the project, and the user's settings of an earlier file. */
  public static String empty(ComposeProject project, Path folder, Optional<LocatedNode> earlier) {
    var text = new EnvironmentText(project, folder, List.of());
    text.compose("draft", true);
    earlier.ifPresent(text::keepSettingsOf);
    return text.text("");
  }

  private List<ComposeService> ofKind(List<ServiceKind> kinds) {
    return services.stream()
        .filter(service -> ServiceKind.of(service).filter(kinds::contains).isPresent())
        .toList();
  }

  private static List<String> names(List<ComposeService> services) {
    return services.stream().map(ComposeService::name).toList();
  }

  private Optional<ComposeService> firstPatroni() {
    return ofKind(List.of(ServiceKind.PATRONI)).stream().findFirst();
  }

  private Optional<PatroniFile> patroni() {
    return firstPatroni().flatMap(ComposeService::patroniFile);
  }

  private Adoption adoption() {
    text.compose("draft", true);
    text.put("nodes", members("nodes", nodes));
    Map<String, Object> ofStore = ObservedEnvironment.storeKind(store.kind());
    EnvironmentText.put(ofStore, "members", members("store", store.servers()));
    text.put("store", ofStore);
    List<String> proxies = members("proxies", ofKind(ServiceKind.PROXIES));
    text.put("route", proxies.isEmpty() ? Map.of() : Map.of("through", proxies));
    replication();
    agent();
    List<ComposeService> others =
        services.stream().filter(service -> !members.contains(service)).toList();
    if (!others.isEmpty()) {
      summary.add(
          new Line("others", String.join(", ", names(others)) + ": the files state no role"));
    }
    summary.add(
        new Line(
            "draft",
            "only the files were read; `adopt --start` or a run observes roles, ports, logins and"
                + " where clients connect"));
    return new Adoption(
        text.text(
            """
            A draft: only what the project's files state. Each run first observes a copy and uses
            the result instead, except for `compose.logins` and `disk`. `ordeal adopt --start`
            saves that result here.
            """),
        summary);
  }

  /** The names of {@code stated}, which are also added to the summary. */
  private List<String> members(String subject, List<ComposeService> stated) {
    if (!stated.isEmpty()) {
      Map<String, String> byProduct =
          stated.stream()
              .collect(
                  Collectors.groupingBy(
                      member -> ServiceKind.of(member).orElseThrow().product,
                      LinkedHashMap::new,
                      Collectors.mapping(
                          member -> text.name(member.name()), Collectors.joining(", "))));
      summary.add(
          new Line(
              subject,
              byProduct.entrySet().stream()
                  .map(group -> group.getValue() + " (" + group.getKey() + ")")
                  .collect(Collectors.joining(", "))));
    }
    return text.names(names(stated));
  }

  private void replication() {
    Optional<String> ofBitnami =
        nodes.stream()
            .flatMap(node -> node.variable("POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS").stream())
            .filter(count -> count.matches("[1-9]"))
            .findFirst();
    Optional<PatroniFile> patroni = patroni();
    patroni
        .filter(file -> file.setting("synchronous_mode").orElse("off").matches(NO_PLACEHOLDER))
        .map(PatroniFile::replication)
        .or(() -> ofBitnami.map(_ -> "synchronous"))
        .ifPresent(mode -> {
          Map<String, Object> keys = new LinkedHashMap<>(Map.of("mode", mode));
          patroni
              .flatMap(file -> file.number("synchronous_node_count", 1))
              .map(String::valueOf)
              .or(() -> ofBitnami)
              .filter(count -> count.matches("[2-9]") && !mode.equals("asynchronous"))
              .ifPresent(count -> keys.put("standbys", Integer.valueOf(count)));
          text.put("replication", keys);
          summary.add(new Line("replication", mode));
        });
  }

  private void agent() {
    if (nodes.isEmpty()) {
      return;
    }
    boolean isPatroni = !ofKind(List.of(ServiceKind.PATRONI)).isEmpty();
    Map<String, Object> keys = new LinkedHashMap<>(Map.of("kind", isPatroni ? "patroni" : "other"));
    patroni()
        .flatMap(PatroniFile::times)
        .ifPresent(times -> {
          Timing written = timing(times);
          Timing effective =
              timing(PatroniTimes.adjusted(times.ttl(), times.loopWait(), times.retryTimeout()));
          keys.putAll(ObservedEnvironment.times(effective));
          summary.add(new Line("agent", ObservedSummary.times(effective)));
          if (!effective.equals(written)) {
            summary.add(
                new Line(
                    ADJUSTED,
                    "Patroni does not use the configured " + ObservedSummary.times(written)));
          }
        });
    text.put("agent", keys);
  }

  private static Timing timing(PatroniTimes times) {
    return new Timing(
        Duration.ofSeconds(times.ttl()),
        Duration.ofSeconds(times.loopWait()),
        Duration.ofSeconds(times.retryTimeout()));
  }
}
