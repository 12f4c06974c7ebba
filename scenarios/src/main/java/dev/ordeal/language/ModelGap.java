package dev.ordeal.language;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.configuration.ProxyModel.Unsimulated;
import dev.ordeal.environment.plan.Capabilities;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Scalars;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A setting whose effect the environment does not reproduce, which limits what a run can show.
 *
 * @param sessions the number of concurrent sessions from which it has an effect
 */
public record ModelGap(Capability component, String setting, int sessions) {
  static List<ModelGap> of(Scenario scenario, Capabilities kind) {
    List<ConfiguredSetting> settings = ConfiguredSetting.of(scenario);
    List<ModelGap> gaps = new ArrayList<>();
    if (UnsyncedWrites.matter(scenario)) {
      gaps.addAll(UnsyncedWrites.gaps(scenario, settings));
    }
    if (kind.supports(Capability.SIMULATION)) {
      gaps.addAll(
          ofSimulation(scenario.plan(), settings, scenario.workload().readsPerSecond() > 0));
    }
    return gaps;
  }

  /** The settings with which a violation does not count in any simulation of {@code plan}. */
  public static List<String> hidingViolations(EnvironmentPlan plan) {
    return ofSimulation(plan, ConfiguredSetting.of(plan).toList(), false).stream()
        .filter(gap -> gap.sessions == 0 && gap.component != Capability.STORAGE)
        .map(ModelGap::setting)
        .distinct()
        .toList();
  }

  private static List<ModelGap> ofSimulation(
      EnvironmentPlan plan, List<ConfiguredSetting> settings, boolean hasReads) {
    List<ModelGap> gaps = new ArrayList<>();
    for (ConfiguredSetting setting : settings) {
      if (setting.turnsOff("synchronous_commit")) {
        gaps.add(UnsyncedWrites.gap("synchronous_commit=off"));
      } else if (!setting.suitsSimulation()) {
        gaps.add(new ModelGap(Capability.SERVERS, setting.name(), 0));
      }
    }
    plan.route().proxies().stream()
        .flatMap(ModelGap::of)
        .filter(gap -> hasReads || gap.component == Capability.WRITE_ROUTE)
        .forEach(gaps::add);
    return gaps;
  }

  private static Stream<ModelGap> of(ProxyPlan proxy) {
    if (proxy.imported().isPresent()) {
      return proxy.imported().get().model().unsimulated().stream().map(ModelGap::of);
    }
    ProxyOptions options = proxy.options();
    int limit = Math.min(options.maximumConnections(), options.serverConnections());
    int least = Math.min(limit, options.connectionsPerClient().orElse(limit));
    return Stream.of(Capability.WRITE_ROUTE, Capability.READ_ROUTE)
        .filter(_ -> !options.equals(ProxyOptions.USUAL))
        .map(route -> new ModelGap(route, "the proxy's connection limits", least));
  }

  /** Those that a run has recorded; they also limit the promises of any other scenario. */
  public static Stream<ModelGap> recordedIn(Evidence evidence) {
    return evidence
        .noted(NotedFact.NotModeled.class)
        .flatMap(note ->
            Stream.of(Capability.values())
                .filter(component -> Scalars.word(component).equals(note.component()))
                .map(component -> new ModelGap(component, note.setting(), 0)));
  }

  /** Records the gaps that are certain to have an effect, and the safety facts that they hide. */
  public static List<Event.Note> notes(List<ModelGap> gaps) {
    List<ModelGap> certain = gaps.stream().filter(gap -> gap.sessions == 0).distinct().toList();
    List<NotedFact> notes = new ArrayList<>();
    certain.forEach(
        gap -> notes.add(new NotedFact.NotModeled(Scalars.word(gap.component), gap.setting)));
    for (SafetyFact fact : SafetyFact.values()) {
      String promise =
          switch (fact) {
            case TIME_WITHOUT_WRITES -> "writes-out";
            case LOST_WRITES -> "acknowledged-writes-lost";
            case TWO_PRIMARIES -> "leaders-at-once";
          };
      certain.stream()
          .filter(gap -> gap.affects(promise))
          .map(ModelGap::setting)
          .reduce((one, other) -> one + ", " + other)
          .ifPresent(all ->
              notes.add(new NotedFact.NotObservable(fact, "this run does not model " + all)));
    }
    return notes.stream().map(fact -> new Event.Note(0, fact)).toList();
  }

  private static ModelGap of(Unsimulated directive) {
    Capability component =
        switch (directive.effect()) {
          case WRITES -> Capability.WRITE_ROUTE;
          case READS -> Capability.READ_ROUTE;
          case SHARES -> Capability.READ_SHARES;
        };
    return new ModelGap(component, directive.directive() + " in haproxy.cfg", directive.sessions());
  }

  /** A note on the settings that the simulation leaves out without effect on any promise. */
  public static Optional<String> harmless(EnvironmentPlan plan) {
    boolean isUsual =
        plan.route().proxies().stream().allMatch(each -> each.options().equals(ProxyOptions.USUAL));
    return Stream.of(
            plan.offers(Capability.SECURITY) ? "`security`" : "",
            plan.images().versions().equals(Versions.USUAL) ? "" : "`versions`",
            isUsual ? "" : "the proxy's threads, isolation and filters")
        .filter(setting -> !setting.isEmpty())
        .reduce((one, other) -> one + ", " + other)
        .map("the simulation ignores "::concat);
  }

  /** Every promise of the language depends on the servers. */
  boolean affects(String promise) {
    List<Capability> needs = Need.ofPromise(promise);
    return needs.contains(component) || (component == Capability.SERVERS && !needs.isEmpty());
  }

  /**
   * Real storage could only have lost more, so a loss that was seen stands.
   *
   * @param isExceeded whether the run showed more than the promise allows
   */
  public boolean invalidates(Verdict verdict, boolean isExceeded) {
    return affects(verdict.promise())
        && (component != Capability.STORAGE
            || !(isExceeded || verdict.outcome() == Outcome.INCONCLUSIVE));
  }

  /**
   * A listener that reports each limit among {@code gaps} as certain, once the proxy has that many
   * sessions.
   */
  public static Consumer<Event> watch(List<ModelGap> gaps, Consumer<ModelGap> onReached) {
    Deque<ModelGap> limits =
        new ArrayDeque<>(
            gaps.stream()
                .filter(gap -> gap.sessions > 0)
                .distinct()
                .sorted(Comparator.comparingInt(ModelGap::sessions))
                .toList());
    // Only simulations have limits, and their tasks run one at a time.
    Map<List<String>, Integer> ofServers = new HashMap<>();
    return event -> {
      if (!limits.isEmpty() && event instanceof Event.ProxySample sample) {
        ofServers.put(List.of(sample.proxy(), sample.backend(), sample.node()), sample.sessions());
        int now = ofServers.values().stream().mapToInt(each -> each).sum();
        while (!limits.isEmpty() && limits.getFirst().sessions <= now) {
          ModelGap limit = limits.removeFirst();
          onReached.accept(new ModelGap(limit.component, limit.setting, 0));
        }
      }
    };
  }

  /** Those of {@code scenario} that had an effect, and that the run has not recorded. */
  public static List<ModelGap> unrecordedIn(Evidence evidence, Scenario scenario) {
    var gaps = Applicability.of(scenario, evidence.run().world().equals("simulated")).gaps();
    List<ModelGap> reached = new ArrayList<>(gaps);
    reached.removeIf(gap -> gap.sessions > 0);
    evidence.of(Event.ProxySample.class).forEach(watch(gaps, reached::add));
    reached.removeAll(recordedIn(evidence).toList());
    return reached;
  }
}
