package dev.ordeal.certify;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The keys and values of objective files. */
final class ObjectiveForm {
  static final double USUAL_CONFIDENCE = 0.95;
  static final Duration USUAL_VALIDITY = Duration.ofDays(90);
  private static final int MOST_MISSES = 20;

  static final Field<String> OBJECTIVE =
      Field.required("objective", Scalars.TEXT, "What is to be certified, in a few words.");
  static final Field<LocatedNode> ENVIRONMENT =
      Field.optional(
          "environment",
          Shape.of(ObjectiveForm::environmentSchema, (node, _) -> Optional.of(node)),
          "The environment of all scenarios: a name, a file's path, or changes to one. Default:"
              + " that of the scenarios.");
  static final Field<List<Located<String>>> SCENARIOS =
      Field.required(
          "scenarios",
          Shapes.oneOrMore("scenarios", Scalars.TEXT.located()),
          "Scenario files, or names from `./ordeal list`; each runs the planned number of trials.");
  static final Field<List<PromisedShare>> PROMISES =
      Field.required("promises", new PromisesShape(), "The promises to certify.");
  static final Field<Double> CONFIDENCE =
      Field.optional(
          "confidence",
          Scalars.PERCENT.that(
              confidence -> confidence >= 0.8 && confidence <= 0.9999,
              "the confidence must be between 80% and 99.99%",
              "use a value such as 95%"),
          "The statistical confidence level (default: 95%).");
  static final Field<Integer> MISSES =
      Field.optional(
          "misses-allowed",
          Scalars.count(0, MOST_MISSES),
          "How many trials may break a promise or be inconclusive; a higher number needs more"
              + " trials (default: 0).");
  static final Field<Duration> VALID_FOR =
      Field.optional(
          "valid-for", Scalars.DURATION, "How long the certificate is valid (default: 90d).");

  static final Form FILE =
      Form.of(
          "an objective file",
          OBJECTIVE,
          ENVIRONMENT,
          SCENARIOS,
          PROMISES,
          CONFIDENCE,
          MISSES,
          VALID_FOR);

  private ObjectiveForm() {}

  /** The environment is kept unparsed: it is read in place of each scenario's own. */
  private static SequencedMap<String, Object> environmentSchema() {
    SequencedMap<String, Object> schema = PromisesShape.ofScenarios("environment");
    schema.remove("description");
    return schema;
  }
}
