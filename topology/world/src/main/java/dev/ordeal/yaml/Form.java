package dev.ordeal.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * A mapping with a fixed set of keys.
 *
 * @param what what the mapping is, with its article, for problems
 */
public record Form(String what, List<Field<?>> fields) implements Shape<Values> {
  private static final int FEW_KEYS = 3;

  public Form {
    fields = List.copyOf(fields);
  }

  public static Form of(String what, Field<?>... fields) {
    return new Form(what, List.of(fields));
  }

  /** All values; empty if a key is wrong, missing or unknown. */
  @Override
  public Optional<Values> read(LocatedNode node, Problems problems) {
    int before = problems.size();
    Optional<Values> values = readPartly(node, problems);
    return problems.size() == before ? values : Optional.empty();
  }

  /**
   * The valid values, so that they can be checked further although others are wrong; empty if the
   * node is not a mapping.
   */
  public Optional<Values> readPartly(LocatedNode node, Problems problems) {
    if (!(node instanceof LocatedNode.Mapping mapping)) {
      return problems.none(
          node.position(),
          what + " must be a mapping, not " + Scalars.kind(node),
          intendedSyntax(node));
    }
    Map<String, Object> read = new LinkedHashMap<>();
    for (LocatedNode.Entry entry : mapping.entries()) {
      String key = entry.key().text();
      int index = names().indexOf(key);
      if (index < 0) {
        problems.add(
            entry.key().position(),
            "unknown key `" + key + "` in " + what,
            fields.isEmpty() ? "remove it, and write `{}`" : Suggestion.hint(key, names()));
      } else {
        Shape<?> shape = fields.get(index).shape();
        shape.read(entry.value(), problems).ifPresent(value -> read.put(key, value));
      }
    }
    for (Field<?> field : fields) {
      if (field.required() && mapping.entry(field.name()).isEmpty()) {
        problems.add(
            mapping.position(), what + " needs the key `" + field.name() + "`", field.about());
      }
    }
    return Optional.of(new Values(mapping, read));
  }

  /**
   * How the scalar was probably meant: a key without its colon or value, or a value without its
   * key.
   */
  private String intendedSyntax(LocatedNode node) {
    String text = node instanceof LocatedNode.Scalar scalar ? scalar.text().strip() : "";
    for (String name : names()) {
      if (text.equals(name)) {
        return "write `" + name + ": ` and a value";
      }
      if (text.matches(Pattern.quote(name) + "[: ].+")) {
        return "did you mean `" + name + ": " + text.substring(name.length() + 1).strip() + "`?";
      }
    }
    return onlyCandidate(node)
        .filter(_ -> !text.isEmpty())
        .map(field -> "did you mean `{ " + field.name() + ": " + text + " }`?")
        .orElseGet(() ->
            names().isEmpty() ? "write `{}`" : "valid keys are " + String.join(", ", names()));
  }

  /**
   * The key that accepts the value and needs no other key beside it; empty if several may be meant.
   */
  private Optional<Field<?>> onlyCandidate(LocatedNode value) {
    List<Field<?>> required = fields.stream().filter(Field::required).toList();
    if (required.size() > 1) {
      return Optional.empty();
    }
    List<Field<?>> accepting =
        (required.isEmpty() ? fields : required)
            .stream()
                .filter(field -> field.shape().read(value, new Problems()).isPresent())
                .toList();
    return accepting.size() == 1 || fields.size() <= FEW_KEYS
        ? accepting.stream().findFirst()
        : Optional.empty();
  }

  /**
   * A shape that reads as {@link #readPartly}, but is empty if a required key could not be read.
   */
  public Shape<Values> partly() {
    return Shape.of(
        this::schema,
        (node, problems) ->
            readPartly(node, problems)
                .filter(values ->
                    fields.stream()
                        .filter(Field::required)
                        .allMatch(field -> values.get(field).isPresent())));
  }

  @Override
  public SequencedMap<String, Object> schema() {
    SequencedMap<String, Object> properties = new LinkedHashMap<>();
    List<String> required = new ArrayList<>();
    for (Field<?> field : fields) {
      SequencedMap<String, Object> property = new LinkedHashMap<>();
      if (!field.about().isEmpty()) {
        property.put("description", field.about());
      }
      property.putAll(field.shape().schema());
      properties.put(field.name(), property);
      if (field.required()) {
        required.add(field.name());
      }
    }
    SequencedMap<String, Object> schema = Shape.schema("type", "object");
    schema.put("additionalProperties", false);
    schema.put("properties", properties);
    if (!required.isEmpty()) {
      schema.put("required", required);
    }
    return schema;
  }

  private List<String> names() {
    return fields.stream().map(Field::name).toList();
  }
}
