package dev.ordeal.language;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import java.util.ArrayList;
import java.util.List;

/** A sensor that is switched off must be one that samples the given target. */
final class SensorOffRule {
  private SensorOffRule() {}

  /**
   * Reports a target that the sensor does not sample.
   *
   * @param position the position of the target in the file
   */
  static void check(
      Scenario.Blindfold off, Position position, EnvironmentPlan plan, Problems problems) {
    List<String> targets = new ArrayList<>();
    if (off.sensor() == Sensor.STORE || off.sensor() == Sensor.LEADER_KEY) {
      plan.store().members().forEach(member -> targets.add(member.value()));
    } else if (off.sensor() == Sensor.PROXY) {
      plan.proxyNames().forEach(proxy -> targets.add(proxy.value()));
    } else {
      plan.nodes().forEach(node -> targets.add(node.value()));
    }
    if (!off.target().equals("any") && !targets.contains(off.target())) {
      problems.add(
          position,
          "this sensor does not observe `" + off.target() + "`",
          Suggestion.hint(off.target(), targets));
    }
  }
}
