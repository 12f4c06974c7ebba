package dev.ordeal.language;

import static dev.ordeal.language.ScenarioForm.*;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Promises;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the rules for a scenario that its syntax cannot express. */
final class ScenarioRules {
  /**
   * Client sessions among the 200 connections that a server accepts by default. The rest is for its
   * agent, the sensors, and extra clients that step in while others are stalled.
   */
  private static final int MOST_SESSIONS = 165;

  private static final Map<String, String> LOAD_EXAMPLES =
      Map.of(
          "writes",
          "200/s",
          "reads",
          "100/s",
          "registers",
          "50/s",
          "long-sessions",
          "10",
          "idle-clients",
          "100",
          "consumer",
          "{ slot: feed }",
          "application",
          "{ rate: 50/s }");

  private ScenarioRules() {}

  /** Returns what the valid parts of the file need. */
  static List<Need> check(Values file, Optional<EnvironmentPlan> plan, Problems problems) {
    List<Step> steps = file.get(STEPS, List.of());
    List<Need> needs = Need.of(file);
    needs.addAll(StepRules.check(steps, WrittenStep.all(file), plan, problems));
    steps.forEach(step -> clients(file, step, problems));
    file.get(PROMISES).ifPresent(promises -> promises(file, promises, problems));
    file.get(EXPECTED, new TreeMap<>())
        .forEach((agent, expectation) -> expected(file, agent, expectation, problems));
    AlertsForm.check(file, problems);
    if (plan.isPresent()) {
      if (steps.size() == WrittenStep.all(file).size()) {
        RestoreRules.check(file, steps, plan.get(), problems);
        AlertsForm.checkCause(file, steps, problems);
      }
      sessions(file, plan.get(), problems);
      ConsumerRules.check(file, steps, plan.get(), problems);
      firstLeader(file, plan.get(), problems);
      ApplicationForm.check(file, problems);
      file.get(WORKLOAD)
          .ifPresent(workload -> IdleClientRules.check(workload, steps, plan.get(), problems));
      for (var off : file.get(SENSORS_OFF, List.of())) {
        SensorOffRule.check(off.value(), off.position(), plan.get(), problems);
      }
    }
    return needs;
  }

  private static void firstLeader(Values file, EnvironmentPlan plan, Problems problems) {
    List<String> nodes = plan.nodes().stream().map(NodeName::value).toList();
    file.get(ScenarioForm.FIRST_LEADER)
        .filter(name -> !nodes.contains(plan.meantBy(name)))
        .ifPresent(name ->
            problems.add(
                file.positionOf(ScenarioForm.FIRST_LEADER),
                "there is no node `" + name + "`",
                Suggestion.hint(name, nodes)));
  }

  /** Steps that wait for writes or kill a backend need clients that write or connect. */
  private static void clients(Values file, Step step, Problems problems) {
    Optional<Values> workload = file.get(WORKLOAD);
    if (workload.isEmpty() || workload.get().has(WRITES) || workload.get().has(LONG_SESSIONS)) {
      return;
    }
    if (step.action() instanceof StepAction.Expect expect
        && expect.expectation() instanceof StepAction.Expectation.Writes) {
      problems.add(
          step.position(),
          "this step waits for writes, but the workload has none",
          "add `writes: 100/s` to `workload`");
    }
    if (step.action() instanceof StepAction.OnComponents kill
        && kill.part() == StepAction.Part.BACKEND
        && !workload.get().has(REGISTERS)
        && !workload.get().has(READS)
        && !workload.get().has(BESIDE_NODES)) {
      problems.add(
          step.position(),
          "this step kills a client backend, but the workload has no clients",
          "add `writes: 100/s` to `workload`");
    }
  }

  private static void sessions(Values file, EnvironmentPlan plan, Problems problems) {
    file.get(WORKLOAD)
        .ifPresent(workload -> {
          int writers = workload.get(WRITERS, 0) + workload.get(LONG_SESSIONS, 0);
          sessions(writers, workload, WRITERS, plan, problems);
          sessions(workload.get(READERS, 0), workload, READERS, plan, problems);
        });
  }

  /**
   * An environment with its own {@code max_connections} is exempt: exceeding it may be intended.
   */
  private static void sessions(
      int clients, Values workload, Field<?> key, EnvironmentPlan plan, Problems problems) {
    if (clients > MOST_CLIENTS) {
      problems.add(
          workload.positionOf(key),
          clients + " clients exceed HAProxy's connection limit for one server",
          "use at most " + MOST_CLIENTS + ", including `long-sessions`");
    } else if (clients > MOST_SESSIONS && !plan.parameters().containsKey("max_connections")) {
      problems.add(
          workload.positionOf(key),
          clients + " clients are too many for the server's max_connections",
          "use at most %d, or an environment with `postgresql: { parameters: { max_connections: %d } }`"
              .formatted(MOST_SESSIONS, clients + 50));
    }
  }

  private static void promises(Values file, Values promises, Problems problems) {
    if (promises.mapping().entries().isEmpty()) {
      problems.add(
          promises.position(),
          "a scenario needs at least one promise",
          "add one of " + String.join(", ", Promises.names()));
    }
    file.get(WORKLOAD)
        .ifPresent(workload ->
            promises.mapping().entries().forEach(entry -> load(entry.key(), workload, problems)));
  }

  private static void load(LocatedNode.Scalar promise, Values workload, Problems problems) {
    String needed = Promises.named(promise.text()).map(type -> type.needs().workload()).orElse("");
    for (String choice : needed.split(" and ", -1)) {
      List<String> keys = List.of(choice.split(" or ", -1));
      if (!choice.isEmpty()
          && keys.stream().allMatch(key -> workload.mapping().at(key).isEmpty())) {
        problems.add(
            promise.position(),
            "`%s` needs `%s` in the workload".formatted(promise.text(), keys.getFirst()),
            "add `%s: %s`".formatted(keys.getFirst(), LOAD_EXAMPLES.get(keys.getFirst())));
      }
    }
  }

  private static void expected(Values file, String agent, Values expectation, Problems problems) {
    List<String> agents = new ArrayList<>(List.of("any"));
    Arrays.stream(AgentPlan.Kind.values()).map(Scalars::word).forEach(agents::add);
    List<String> onStores =
        agents.stream()
            .flatMap(each ->
                Arrays.stream(StoreKind.values()).map(store -> Scenario.onStore(each, store)))
            .toList();
    if (!agents.contains(agent) && !onStores.contains(agent)) {
      problems.add(
          expectation.position(),
          "unknown agent `" + agent + "`",
          Suggestion.hint(agent, agent.contains("-on-") ? onStores : agents));
    }
    Map<String, Field<?>> keys = new HashMap<>();
    for (Field<List<Located<String>>> key : List.of(BREAKS, MAY_BREAK, INCONCLUSIVE)) {
      for (Located<String> name : expectation.get(key, List.of())) {
        Field<?> other = keys.put(name.value(), key);
        boolean anyWay = key == INCONCLUSIVE && other == MAY_BREAK;
        if (other != null && !anyWay) {
          problems.add(
              name.position(), "`" + name.value() + "` has two expected outcomes", "keep only one");
        }
        boolean promised =
            file.get(PROMISES)
                .map(promises -> promises.mapping().entry(name.value()).isPresent())
                .orElse(true);
        if (!promised
            && !name.value().equals("story")
            && !DefaultPromises.NAMES.contains(name.value())) {
          problems.add(
              name.position(),
              "`" + name.value() + "` is not promised in this scenario",
              Promises.names().contains(name.value())
                  ? "add it to `promises`"
                  : Suggestion.hint(name.value(), Promises.names()));
        }
      }
    }
  }
}
