package dev.ordeal.language;

import dev.ordeal.environment.plan.Capabilities;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import dev.ordeal.promises.Promises;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides before the start whether a scenario runs on an environment.
 *
 * @param obstacles why it does not run
 * @param leftOut the reads, and promises about them, that have no meaning on the route, by name
 * @param gaps what the environment offers, but not faithfully
 */
public record Applicability(
    Decision decision, List<Problem> obstacles, Map<String, Problem> leftOut, List<ModelGap> gaps) {
  public enum Decision {
    RUN,
    /** It runs, but a promise depends on a gap. */
    INCONCLUSIVE,
    /** The environment lacks something that the scenario needs. */
    NOT_APPLICABLE,
    /** This kind of environment cannot run the plan, with any scenario. */
    REFUSE
  }

  /** What a plan cannot do without, if it has them. */
  static final List<Capability> PARTS =
      List.of(
          Capability.RUNNING_CLUSTER,
          Capability.COMPOSE_PROJECT,
          Capability.PATRONI,
          Capability.BLOCK_STORAGE,
          Capability.DATA,
          Capability.POOLER,
          Capability.VIRTUAL_ADDRESS,
          Capability.DIRECT_ROUTE,
          Capability.SEVERAL_PROXIES,
          Capability.PROXY_PROTOCOL);

  /** What needs one of these is left out, and the rest of the scenario runs. */
  private static final List<Capability> DISPENSABLE =
      List.of(Capability.READ_PORT, Capability.ROUTED_READS, Capability.BALANCED_READS);

  /** The simulation offers these for plans whose containers do not. */
  private static final List<Capability> OF_WORLD =
      List.of(Capability.SIMULATION, Capability.NO_LOCAL_OVERRIDE);

  public static Applicability of(Scenario scenario, boolean simulated) {
    Capabilities kind = simulated ? Capabilities.SIMULATED : scenario.plan().kind().capabilities();
    return decide(
        scenario.position(), scenario.needs(), scenario.plan(), kind, ModelGap.of(scenario, kind));
  }

  /** While a file is read, in which the world is not known yet. */
  static Applicability of(Position place, List<Need> needs, EnvironmentPlan plan) {
    var known = needs.stream().filter(need -> !OF_WORLD.contains(need.capability())).toList();
    return decide(place, known, plan, plan.kind().capabilities(), List.of());
  }

  public static Applicability decide(
      Position place,
      List<Need> needs,
      EnvironmentPlan plan,
      Capabilities kind,
      List<ModelGap> gaps) {
    for (Capability part : PARTS) {
      if (plan.offers(part) && !kind.supports(part)) {
        Problem refusal = kind.refusal(place, part.text());
        if (part == Capability.PATRONI) {
          var times = DynamicConfiguration.of(plan, Map.of());
          String hint =
              "use the agent `reference:%s/%s/%s`, which has the same times, or "
                  .formatted(times.get("ttl"), times.get("loop_wait"), times.get("retry_timeout"));
          refusal = new Problem(place, refusal.message(), hint + refusal.hint());
        } else if (part == Capability.POOLER) {
          String hint = "leave it out with `pooler: off`, or ";
          refusal = new Problem(place, refusal.message(), hint + refusal.hint());
        }
        return new Applicability(Decision.REFUSE, List.of(refusal), Map.of(), gaps);
      }
    }
    Map<Position, Problem> obstacles = new TreeMap<>();
    Map<String, Problem> leftOut = new LinkedHashMap<>();
    Decision decision = Decision.RUN;
    for (Need need : needs) {
      Optional<Problem> lack = need.lackIn(plan, kind);
      if (lack.isPresent() && DISPENSABLE.contains(need.capability()) && !need.word().isEmpty()) {
        leftOut.putIfAbsent(need.word(), lack.get());
      } else if (lack.isPresent()) {
        obstacles.put(need.place(), lack.get());
      } else if (gaps.stream().anyMatch(gap -> gap.sessions() == 0 && gap.affects(need.word()))) {
        decision = Decision.INCONCLUSIVE;
      }
    }
    var promises = needs.stream().map(Need::word).filter(Promises.names()::contains).toList();
    if (!promises.isEmpty() && leftOut.keySet().containsAll(promises)) {
      promises.stream().map(leftOut::get).forEach(lack -> obstacles.put(lack.position(), lack));
    }
    decision = obstacles.isEmpty() ? decision : Decision.NOT_APPLICABLE;
    return new Applicability(decision, List.copyOf(obstacles.values()), leftOut, gaps);
  }

  /** Whether the scenario runs; reports the obstacles if not. */
  public boolean permits(Problems problems) {
    obstacles.forEach(each -> problems.add(each.position(), each.message(), each.hint()));
    return obstacles.isEmpty();
  }

  /** For the evidence. */
  public List<String> notes() {
    return leftOut.values().stream().map(lack -> lack.message() + ", so it is left out").toList();
  }
}
