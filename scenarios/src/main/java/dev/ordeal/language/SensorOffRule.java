package dev.ordeal.language;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoredInput;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import java.util.ArrayList;
import java.util.List;

/** Checks that a step which switches a sensor off names a target that this sensor samples. */
final class SensorOffRule {
  private SensorOffRule() {}

  /**
   * Reports a target that the sensor does not sample.
   *
   * @param position the position of the target in the file
   */
  static void check(
      Scenario.DisabledSensor off, Position position, EnvironmentPlan plan, Problems problems) {
    List<String> targets = new ArrayList<>();
    if (off.target().equals("any") || StoredInput.contains(position)) {
      return;
    }
    if (off.sensor() == Sensor.LEADER_KEY) {
      problems.add(position, "this sensor observes the store as a whole", "remove `target`");
      return;
    }
    if (off.sensor() == Sensor.ADDRESS) {
      VirtualAddressPlan.candidates(plan).forEach(member -> targets.add(member.value()));
    } else if (off.sensor() == Sensor.STORE) {
      plan.store().members().forEach(member -> targets.add(member.value()));
    } else if (off.sensor() == Sensor.PROXY) {
      plan.proxyNames().forEach(proxy -> targets.add(proxy.value()));
    } else {
      plan.nodes().forEach(node -> targets.add(node.value()));
    }
    if (!targets.contains(off.target())) {
      problems.add(
          position,
          "this sensor does not observe `" + off.target() + "`",
          targets.isEmpty()
              ? "the environment has nothing for it to observe"
              : Suggestion.hint(off.target(), targets));
    }
  }
}
