package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where the password of a login is stored, so that environment files need not repeat it. */
sealed interface PasswordSource {
  Position position();

  /** The password itself. */
  record Plain(Position position, String text) implements PasswordSource {}

  /**
   * A variable of the compose project: {@code ${NAME}}.
   *
   * @param key its key, if the variable holds YAML, as {@code PATRONI_CONFIGURATION} does
   */
  record Variable(Position position, String name, Optional<String> key) implements PasswordSource {}

  /**
   * A file with the password.
   *
   * @param key its key in a YAML file, with dots between the levels; empty if the file has nothing
   *     else
   */
  record InFile(Position position, String file, Optional<String> key) implements PasswordSource {}

  Pattern REFERENCE = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)}");

  Field<String> FILE =
      Field.required(
          "file", Scalars.TEXT, "The path of the file with the password, relative to this file.");
  Field<String> VARIABLE =
      Field.required(
          "variable",
          Scalars.TEXT.that(
              name -> REFERENCE.matcher("${" + name + "}").matches(),
              "invalid variable name",
              "use a name such as PATRONI_CONFIGURATION"),
          "A variable of the compose project, such as PATRONI_CONFIGURATION.");
  Field<String> KEY =
      Field.optional(
          "key",
          Scalars.TEXT,
          "The password's YAML key, such as postgresql.authentication.superuser.password.");

  Shape<PasswordSource> SHAPE =
      Shapes.either(
          node -> node instanceof LocatedNode.Mapping,
          Shapes.either(
              node -> node.at(VARIABLE.name()).isPresent(),
              Form.of("`password`", VARIABLE, KEY).map(PasswordSource::inVariable),
              Form.of("`password`", FILE, KEY).map(PasswordSource::inFile)),
          Scalars.scalar(
                  "a password", Shape.schema("type", List.of("string", "number")), "", Optional::of)
              .located()
              .map(PasswordSource::of));

  private static PasswordSource inFile(Values values) {
    return new InFile(values.position(), values.need(FILE), values.get(KEY));
  }

  private static PasswordSource inVariable(Values values) {
    return new Variable(values.position(), values.need(VARIABLE), values.get(KEY));
  }

  private static PasswordSource of(Located<String> text) {
    Matcher reference = REFERENCE.matcher(text.value());
    return reference.matches()
        ? new Variable(text.position(), reference.group(1), Optional.empty())
        : new Plain(text.position(), text.value());
  }
}
