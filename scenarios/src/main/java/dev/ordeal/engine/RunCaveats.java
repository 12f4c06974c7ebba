package dev.ordeal.engine;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.configuration.HaproxyRoute;
import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.language.Applicability;
import dev.ordeal.language.ConfiguredSetting;
import dev.ordeal.language.ModelGap;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.language.Target;
import dev.ordeal.language.Target.RoleWord;
import dev.ordeal.language.UnsyncedWrites;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the caveats of a run: notes on what its evidence cannot show. */
public final class RunCaveats {
  private static final Duration QUERY_LIMIT = Duration.ofSeconds(10);

  private RunCaveats() {}

  /** What the files tell. */
  public static List<Event.Note> planned(Scenario scenario, boolean simulated) {
    var applicability = Applicability.of(scenario, simulated);
    List<Event.Note> notes = new ArrayList<>();
    applicability.notes().forEach(words -> notes.add(new Event.Note(0, words)));
    notes.addAll(ModelGap.notes(applicability.gaps()));
    if (scenario.plan().nodePooler().isEmpty()
        && scenario.plan().route().proxies().stream()
            .flatMap(proxy -> proxy.imported().flatMap(ImportedProxy::route).stream())
            .anyMatch(HaproxyRoute::leadsToPooler)) {
      notes.add(new Event.Note(0, new NotedFact.NotTested("the pooler behind haproxy.cfg")));
    }
    scenario.needs().stream()
        .filter(need -> !simulated && need.capability() == Capability.NO_LOCAL_OVERRIDE)
        .forEach(need ->
            notes.add(
                new Event.Note(
                    0,
                    "`reconfigure` cannot change "
                        + need.word()
                        + " on a node whose local file sets it")));
    return notes;
  }

  /** A listener that notes each limit that is not modeled, when the run reaches it. */
  static Consumer<Event> limits(Scenario scenario, boolean simulated, Consumer<Event.Note> note) {
    return ModelGap.watch(
        Applicability.of(scenario, simulated).gaps(),
        gap -> ModelGap.notes(List.of(gap)).forEach(note));
  }

  /** The events with the notes that a run of an older release, or of another scenario, lacks. */
  public static Evidence addedTo(Evidence evidence, Scenario scenario) {
    List<Event.Note> notes = ModelGap.notes(ModelGap.unrecordedIn(evidence, scenario));
    return notes.isEmpty() ? evidence : evidence.after(notes);
  }

  /** What only the running environment tells. */
  static List<Event.Note> observed(Scenario scenario, Environment environment) {
    EnvironmentPlan plan = scenario.plan();
    List<ModelGap> gaps = new ArrayList<>();
    if (!plan.offers(Capability.MANAGED_SETTINGS) && UnsyncedWrites.matter(scenario)) {
      plan.nodes().forEach(node -> gaps.addAll(storageGaps(scenario, environment, node)));
    }
    List<Event.Note> notes = new ArrayList<>(ModelGap.notes(gaps));
    for (Check promise : scenario.promises()) {
      if (promise instanceof WritesOut out
          && scenario.steps().stream().anyMatch(RunCaveats::silencesLeader)) {
        slowFailover(environment.settings(), out)
            .ifPresent(words -> notes.add(new Event.Note(0, words)));
      }
    }
    return notes;
  }

  /** Whether the step leaves the leader's lease to expire. */
  private static boolean silencesLeader(Step step) {
    return switch (step.action()) {
      case StepAction.OnNodes fault ->
          fault.type() == FaultType.POWER_OFF && has(fault.target(), RoleWord.LEADER);
      case StepAction.OnComponents fault ->
          List.of(FaultType.KILL, FaultType.PAUSE, FaultType.WIPE).contains(fault.type())
              && fault.part() == StepAction.Part.WHOLE
              && has(fault.target(), RoleWord.LEADER);
      case StepAction.OnFlows(var type, var links, _) ->
          type == FaultType.CUT
              && has(links.from(), RoleWord.LEADER)
              && (has(links.to(), RoleWord.EVERY_DCS_MEMBER)
                  || has(links.to(), RoleWord.EVERYTHING_ELSE));
      default -> false;
    };
  }

  private static boolean has(Target target, RoleWord role) {
    return target instanceof Target.Group(var members)
        ? members.stream().anyMatch(member -> has(member, role))
        : target.equals(new Target.ByRole(role));
  }

  private static Optional<String> slowFailover(EffectiveSettings settings, WritesOut promise) {
    Duration checks =
        settings
            .proxy()
            .map(proxy -> proxy.downinter() + proxy.fastinter() * (proxy.rise() - 1))
            .map(seconds -> Duration.ofMillis(Math.round(seconds * 1000)))
            .orElse(Duration.ZERO);
    String ofProxy =
        settings
            .proxy()
            .map(proxy ->
                ", then %s of health checks with rise %d"
                    .formatted(DurationText.of(checks), proxy.rise()))
            .orElse("");
    return settings
        .agent()
        .filter(agent -> agent.fastFailover().isEmpty())
        .map(EffectiveSettings.AgentTimes::timeToLive)
        .filter(ttl -> ttl.plus(checks).compareTo(promise.atMost()) >= 0)
        .map(ttl ->
            "a failover can take over %s with these settings (ttl %s%s), so `writes-out` %s may hold only by chance"
                .formatted(
                    DurationText.of(ttl.plus(checks)),
                    DurationText.of(ttl),
                    ofProxy,
                    promise.bound()));
  }

  private static List<ModelGap> storageGaps(
      Scenario scenario, Environment environment, NodeName node) {
    String sql =
        "select name, setting from pg_settings where name in ('%s')"
            .formatted(String.join("', '", UnsyncedWrites.PARAMETERS));
    var command =
        new Command(Command.Language.SQL, List.of(sql), Optional.empty(), Optional.empty());
    Command.Running query = environment.start(command, node, Map.of());
    Command.Result result =
        query.await(QUERY_LIMIT).orElseGet(() -> Command.Result.none(query.stop()));
    if (!result.status().equals(Optional.of(0))) {
      return List.of(UnsyncedWrites.gap("the settings of " + node + ", which could not be read"));
    }
    return UnsyncedWrites.gaps(
        scenario,
        result
            .output()
            .lines()
            .map(row -> row.split("\\|", 2))
            .map(row -> ConfiguredSetting.parameter(row[0], row[1]))
            .toList());
  }
}
