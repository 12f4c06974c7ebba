package dev.ordeal.trials;

import dev.ordeal.engine.Inspections;
import dev.ordeal.environment.SynchronousCommit;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a scenario uses that the simulation does not model. */
final class UnsimulatedFeatures {
  private static final String HINT = "run the scenario in containers";

  private UnsimulatedFeatures() {}

  /** Reports the first feature on which the outcome depends, and notes those that are left out. */
  static boolean permit(Scenario scenario, Problems problems) {
    for (Step step : scenario.steps()) {
      if (step.action() instanceof StepAction.ReplaceAgent) {
        return refuse(step.position(), "`replace-agent`", problems);
      }
      if (step.action() instanceof StepAction.RunCommand command) {
        return refuse(step.position(), "`" + command.type().yamlName() + "`", problems);
      }
      if (step.action() instanceof StepAction.Injection fault && !fault.type().isSimulated()) {
        return refuse(step.position(), "`" + fault.type().yamlName() + "`", problems);
      }
    }
    Optional<String> decisive = decisive(scenario);
    if (decisive.isPresent()) {
      return refuse(scenario.position(), decisive.get(), problems);
    }
    note(scenario).ifPresent(problems::note);
    return true;
  }

  private static boolean refuse(Position place, String feature, Problems problems) {
    problems.add(place, feature + " cannot be simulated", HINT);
    return false;
  }

  private static Optional<String> decisive(Scenario scenario) {
    EnvironmentPlan plan = scenario.plan();
    List<ProxyPlan> proxies = plan.route().proxies();
    return used(
            plan.pooler().isPresent() ? "a pooler" : "",
            proxies.isEmpty() ? "a route without a proxy" : "",
            proxies.size() > 1 ? "several proxies" : "",
            proxies.stream().anyMatch(proxy -> proxy.options().proxyProtocol())
                ? "`proxy-protocol`"
                : "",
            scenario.workload().application().isPresent() ? "an application" : "",
            scenario.workload().idle().isPresent() ? "`idle-clients`" : "",
            Inspections.of(scenario).isEmpty()
                ? ""
                : "promises about access control, filters or isolation")
        .findFirst();
  }

  private static Optional<String> note(Scenario scenario) {
    EnvironmentPlan plan = scenario.plan();
    boolean hasOptions =
        plan.route().proxies().stream()
            .anyMatch(proxy -> !proxy.options().equals(ProxyOptions.USUAL));
    String ignored =
        used(
                plan.security().tls().isPresent() ? "`security`" : "",
                plan.images().versions().equals(Versions.USUAL) ? "" : "`versions`",
                commitLevels(scenario).anyMatch(SynchronousCommit.OFF::equals)
                    ? "that `synchronous_commit: off` loses more writes than `local`"
                    : "",
                hasOptions ? "the proxy's threads, isolation, limits and filters" : "")
            .collect(Collectors.joining(", "));
    return Optional.of("the simulation ignores " + ignored).filter(_ -> !ignored.isEmpty());
  }

  /** The {@code synchronous_commit} of the environment, and each that a step sets. */
  private static Stream<SynchronousCommit> commitLevels(Scenario scenario) {
    Stream<SynchronousCommit> changes =
        scenario.steps().stream()
            .flatMap(step ->
                step.action() instanceof StepAction.Reconfigure(var keys)
                    ? Stream.ofNullable(keys.get("postgresql.parameters.synchronous_commit"))
                    : Stream.<String>empty())
            .map(value -> SynchronousCommit.of(DynamicConfiguration.scalar(value).toString()));
    return Stream.concat(Stream.of(SynchronousCommit.in(scenario.plan().parameters())), changes);
  }

  private static Stream<String> used(String... features) {
    return Stream.of(features).filter(feature -> !feature.isEmpty());
  }
}
