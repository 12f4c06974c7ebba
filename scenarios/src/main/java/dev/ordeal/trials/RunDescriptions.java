package dev.ordeal.trials;

import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EffectiveSettings.AgentTimes;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.FastFailoverSetting;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioSecrets;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.World;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates the content of {@code run.json}. */
final class RunDescriptions {
  /** Constant and slow to read. */
  private static final SortedMap<String, String> MACHINE = machine();

  private RunDescriptions() {}

  /** The description of a run that begins now, with no version yet but that of Ordeal. */
  static RunDescription of(Scenario scenario, Path file, long seed, World world) {
    EnvironmentPlan plan = scenario.plan();
    boolean simulated = world instanceof SimulatedWorld;
    Optional<ImportedProxy> imported =
        plan.route().proxies().stream().findFirst().flatMap(ProxyPlan::imported);
    boolean runsUsersFiles =
        !plan.offers(Capability.MANAGED_SETTINGS) || (imported.isPresent() && !simulated);
    return new RunDescription(
        Event.SCHEMA,
        scenario.title(),
        String.valueOf(file.getFileName()),
        Sha256.of(ScenarioSecrets.removedFrom(scenario.text()).getBytes(StandardCharsets.UTF_8)),
        scenario.incident().orElse(""),
        plan.name(),
        simulated ? "reference" : plan.agent().word(),
        simulated ? Simulation.WORLD : plan.kind().world(),
        seed,
        world.wallClock().truncatedTo(ChronoUnit.MILLIS).toString(),
        plain(plan.nodes()),
        plain(plan.store().members()),
        plain(plan.proxyNames()),
        plan.replication().synchronousStandbys(),
        imported
            .map(it -> it.model().reads().balance())
            .or(() -> plan.route().balance().map(ProxyPlan.Balance::word))
            .orElse(""),
        timing(plannedTimes(scenario, plan.agent())),
        OrdealVersion.asEntry(),
        MACHINE,
        runsUsersFiles ? environmentFile(scenario, file) : Optional.empty(),
        EffectiveSettings.of(plan).proxy(),
        StoreChoice.recorded(plan));
  }

  /**
   * {@code run} with the versions and settings that are known once {@code environment} runs;
   * without the agents' times if they do not report them.
   */
  static RunDescription completed(RunDescription run, Environment environment) {
    var versions = new TreeMap<>(run.versions());
    versions.putAll(environment.versions());
    EffectiveSettings settings = environment.settings();
    SortedMap<String, Double> timing =
        settings.agent().map(RunDescriptions::timing).orElseGet(TreeMap::new);
    Optional.ofNullable(run.agentTiming().get(FastFailoverSetting.TIMEOUT))
        .filter(_ -> !timing.isEmpty())
        .ifPresent(planned -> timing.merge(FastFailoverSetting.TIMEOUT, planned, Math::min));
    return run.withVersions(versions).withSettings(timing, settings.proxy());
  }

  private static Optional<String> environmentFile(Scenario scenario, Path file) {
    return EnvironmentLibrary.besideFile(file)
        .file(scenario.basedOn())
        .map(found -> found.toAbsolutePath().normalize().toString());
  }

  /** Fast failover also counts if a step turns it on. */
  private static AgentTimes plannedTimes(Scenario scenario, AgentPlan agent) {
    AgentTimes times = AgentTimes.of(agent);
    SortedMap<String, String> configuration = new TreeMap<>(agent.configuration());
    for (Step step : scenario.steps()) {
      if (step.action() instanceof StepAction.Reconfigure(var keys)
          && agent.kind() == AgentPlan.Kind.REFERENCE) {
        configuration.putAll(keys);
        times = times.with(configuration);
      }
    }
    return times;
  }

  private static SortedMap<String, Double> timing(AgentTimes times) {
    SortedMap<String, Double> timing = new TreeMap<>();
    timing.put("ttl", seconds(times.timeToLive()));
    timing.put("loop_wait", seconds(times.loopWait()));
    timing.put("retry_timeout", seconds(times.retryTimeout()));
    times
        .fastFailover()
        .ifPresent(timeout -> timing.put(FastFailoverSetting.TIMEOUT, seconds(timeout)));
    return timing;
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }

  private static SortedMap<String, String> machine() {
    SortedMap<String, String> machine = new TreeMap<>();
    machine.put("processors", Integer.toString(Runtime.getRuntime().availableProcessors()));
    machine.put("kernel", System.getProperty("os.name") + " " + System.getProperty("os.version"));
    machine.put("java", Runtime.version().toString());
    if (ManagementFactory.getOperatingSystemMXBean()
        instanceof com.sun.management.OperatingSystemMXBean system) {
      machine.put("memory", (system.getTotalMemorySize() >> 20) + " MiB");
    }
    return Collections.unmodifiableSortedMap(machine);
  }

  private static List<String> plain(List<NodeName> names) {
    return names.stream().map(NodeName::value).toList();
  }
}
