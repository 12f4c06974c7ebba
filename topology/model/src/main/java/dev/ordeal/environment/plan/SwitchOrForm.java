package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Reads a YAML value that is {@code off}, {@code on}, or a mapping with the settings of a feature.
 */
final class SwitchOrForm {
  private SwitchOrForm() {}

  /**
   * The result changes the feature of a base environment, which is empty if it is off.
   *
   * @param usual the settings of {@code on}
   */
  static <T> Shape<UnaryOperator<Optional<T>>> of(
      Form form, T usual, BiFunction<T, Values, T> changed) {
    Shape<UnaryOperator<Optional<T>>> settings =
        form.map(values -> base -> Optional.of(changed.apply(base.orElse(usual), values)));
    Shape<UnaryOperator<Optional<T>>> onOrOff =
        Scalars.SWITCH.map(on -> base -> on ? Optional.of(base.orElse(usual)) : Optional.empty());
    return Shapes.either(node -> node instanceof LocatedNode.Mapping, settings, onOrOff);
  }
}
