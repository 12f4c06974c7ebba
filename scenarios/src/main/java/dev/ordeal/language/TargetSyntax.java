package dev.ordeal.language;

import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.DefinedShape;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Suggestion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** The syntax of targets: a role, a member name, a reference to a fault, or a list. */
public final class TargetSyntax {
  /** The faults by the names for their targets, such as {@code the-paused}. */
  static final SequencedMap<String, FaultType> AFFECTED_BY = new LinkedHashMap<>();

  static {
    for (FaultType type : FaultType.values()) {
      type.targetsWord().ifPresent(word -> AFFECTED_BY.put(word, type));
    }
  }

  private static final Shape<Target> ONE = Shape.of(TargetSyntax::schema, TargetSyntax::read);

  /** A target, or a list of them. */
  static final DefinedShape<Target> TARGET =
      new DefinedShape<>(
          "target",
          Shapes.either(
              node -> node instanceof LocatedNode.Sequence,
              Shapes.partlyListOf("targets", ONE).map(Target.Group::new),
              ONE));

  /** A name for a target, which is also valid as a variable of the shell. */
  static final String NAME = "[a-z][a-z0-9_]*";

  private TargetSyntax() {}

  /** The roles as written in files. */
  static List<String> roles() {
    return Stream.of(Target.RoleWord.values()).map(Scalars::word).toList();
  }

  /** The target as it is written in a file. */
  public static String written(Target target) {
    return switch (target) {
      case Target.Named named -> named.name();
      case Target.ByRole role -> Scalars.word(role.role());
      case Target.ByFault reference -> reference.type().targetsWord().orElseThrow();
      case Target.Remembered remembered -> "$" + remembered.name();
      case Target.Group group ->
          String.join(", ", group.members().stream().map(TargetSyntax::written).toList());
    };
  }

  private static Optional<Target> read(LocatedNode node, Problems problems) {
    if (!(node instanceof LocatedNode.Scalar scalar)) {
      return problems.none(
          node.position(),
          "expected a target, not "
              + (node instanceof LocatedNode.Sequence ? "a list" : "a mapping"),
          "use a role or a name, such as leader or node2");
    }
    String word = scalar.text();
    for (Target.RoleWord role : Target.RoleWord.values()) {
      if (Scalars.word(role).equals(word)) {
        return Optional.of(new Target.ByRole(role));
      }
    }
    if (word.matches("\\$" + NAME)) {
      return Optional.of(new Target.Remembered(word.substring(1)));
    }
    FaultType fault = AFFECTED_BY.get(word);
    if (fault != null) {
      return Optional.of(new Target.ByFault(fault));
    }
    if (word.startsWith("the-")) {
      return problems.none(
          node.position(),
          "`" + word + "` does not refer to a known fault",
          Suggestion.hint(word, List.copyOf(AFFECTED_BY.sequencedKeySet())));
    }
    if (!NodeName.isValid(word)) {
      return problems.none(
          node.position(),
          word.isBlank() ? "the target is empty" : "`" + word + "` is not a valid target",
          Suggestion.nearest(word, roles())
              .map(near -> "did you mean `" + near + "`?")
              .orElse("use a role or a name, such as leader or node2"));
    }
    return Optional.of(new Target.Named(word));
  }

  private static SequencedMap<String, Object> schema() {
    List<String> known = new java.util.ArrayList<>(roles());
    known.addAll(AFFECTED_BY.sequencedKeySet());
    return Shape.schema(
        "anyOf",
        List.of(
            Shape.schema("enum", known),
            Shape.schema("pattern", "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"),
            Shape.schema("pattern", "^\\$" + NAME + "$")));
  }
}
