package dev.ordeal.explore;

import dev.ordeal.evidence.Event;
import dev.ordeal.trials.Simulation;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The coverage of a simulated run: the states of the cluster that it reached, and the agent's rules
 * that it exercised.
 *
 * @param states hashes of the distinct states of the cluster: the leader and the last sample of
 *     every agent
 * @param rules the rules of the agents' policy that were applied
 */
record CoveredPaths(SortedSet<Integer> states, SortedSet<String> rules) {
  private static final Pattern RULE = Pattern.compile("\\[([a-z-]+)]$");

  static CoveredPaths of(Simulation.Seen seen) {
    SortedSet<Integer> states = new TreeSet<>();
    SortedMap<String, String> byComponent = new TreeMap<>();
    for (Event event : seen.evidence().events()) {
      boolean changed =
          switch (event) {
            case Event.LeaderKeyChanged key -> put(byComponent, "leader", key.leader().orElse(""));
            case Event.AgentSample agent ->
                put(
                    byComponent,
                    agent.node(),
                    agent.reach()
                        + agent.state().orElse("")
                        + agent.role().orElse("")
                        + agent.primaryStatus().orElse(0)
                        + agent.replicaStatus().orElse(0));
            default -> false;
          };
      if (changed) {
        states.add(byComponent.toString().hashCode());
      }
    }
    SortedSet<String> rules = new TreeSet<>();
    for (List<String> lines : seen.agentLogs().values()) {
      for (String line : lines) {
        Matcher rule = RULE.matcher(line);
        if (rule.find()) {
          rules.add(rule.group(1));
        }
      }
    }
    return new CoveredPaths(states, rules);
  }

  /** Updates the state of one component and returns whether it changed. */
  private static boolean put(
      SortedMap<String, String> byComponent, String component, String state) {
    return !state.equals(byComponent.put(component, state));
  }

  static CoveredPaths none() {
    return new CoveredPaths(new TreeSet<>(), new TreeSet<>());
  }
}
