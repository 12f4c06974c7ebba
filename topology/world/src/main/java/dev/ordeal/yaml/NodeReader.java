package dev.ordeal.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Builds located nodes from the events of one document. An alias is replaced by a copy of its value
 * at the position of the alias, so that problems name that line; the number of copied nodes is
 * limited.
 */
final class NodeReader {
  private static final int MOST_EXPANDED_NODES = 10_000;
  private static final String STANDARD_TAGS = "tag:yaml.org,2002:";

  private final String file;
  private final BoundedParser events;
  private final boolean allowsDuplicates;
  private final Problems problems;
  private final Map<Anchor, LocatedNode> anchors = new HashMap<>();
  private int expandedNodes;
  private boolean complete = true;

  NodeReader(String file, BoundedParser events, boolean allowsDuplicates, Problems problems) {
    this.file = file;
    this.events = events;
    this.allowsDuplicates = allowsDuplicates;
    this.problems = problems;
  }

  /**
   * The node that begins with the next event; empty if a value in it is unknown, so that its
   * placeholder causes no further problems.
   */
  Optional<LocatedNode> read() {
    LocatedNode root = read(0);
    return complete ? Optional.of(root) : Optional.empty();
  }

  private LocatedNode read(int depth) {
    Event event = events.next();
    Position position = LocatedYaml.position(file, event.getStartMark());
    if (event instanceof AliasEvent alias) {
      return resolveAlias(alias.getAlias(), position, depth);
    }
    LocatedNode node =
        switch (event) {
          case ScalarEvent scalar -> {
            refuseTag(scalar.getTag(), position);
            yield new LocatedNode.Scalar(position, scalar.getValue(), !scalar.isPlain());
          }
          case MappingStartEvent start -> {
            refuseTag(start.getTag(), position);
            yield mapping(position, depth);
          }
          case CollectionStartEvent start -> {
            refuseTag(start.getTag(), position);
            yield sequence(position, depth);
          }
          default -> throw new IllegalStateException("no node begins with " + event);
        };
    ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor, node));
    return node;
  }

  private LocatedNode sequence(Position position, int depth) {
    List<LocatedNode> items = new ArrayList<>();
    while (!events.checkEvent(Event.ID.SequenceEnd)) {
      items.add(read(depth + 1));
    }
    events.next();
    return new LocatedNode.Sequence(position, items);
  }

  private LocatedNode mapping(Position position, int depth) {
    Map<String, LocatedNode.Entry> own = new LinkedHashMap<>();
    Map<String, LocatedNode.Entry> merged = new LinkedHashMap<>();
    while (!events.checkEvent(Event.ID.MappingEnd)) {
      LocatedNode key = read(depth + 1);
      LocatedNode value = read(depth + 1);
      if (!(key instanceof LocatedNode.Scalar word)) {
        problems.add(
            key.position(),
            "a key must be a scalar, not a list or mapping",
            "if this is a template, render it first");
      } else if (word.text().equals("<<") && !word.quoted()) {
        merge(value, merged);
      } else if (allowsDuplicates) {
        own.put(word.text(), new LocatedNode.Entry(word, value));
      } else {
        LocatedNode.Entry before = own.putIfAbsent(word.text(), new LocatedNode.Entry(word, value));
        if (before != null) {
          problems.add(
              word.position(),
              "duplicate key `" + word.text() + "`",
              "it is already set on line " + before.key().position().line());
        }
      }
    }
    events.next();
    merged.keySet().removeAll(own.keySet());
    List<LocatedNode.Entry> entries = new ArrayList<>(merged.values());
    entries.addAll(own.values());
    return new LocatedNode.Mapping(position, entries);
  }

  /** If several merged mappings have the same key, the first one wins. */
  private void merge(LocatedNode value, Map<String, LocatedNode.Entry> merged) {
    List<LocatedNode> all =
        value instanceof LocatedNode.Sequence several ? several.items() : List.of(value);
    for (LocatedNode each : all) {
      if (each instanceof LocatedNode.Mapping mapping) {
        mapping.entries().forEach(entry -> merged.putIfAbsent(entry.key().text(), entry));
      } else if (complete) {
        problems.add(
            each.position(),
            "`<<` takes a mapping, not " + Scalars.kind(each),
            "use an alias of a mapping, such as *defaults");
      }
    }
  }

  private void addFatal(Position position, String message, String hint) {
    problems.add(position, message, hint);
    complete = false;
  }

  private LocatedNode resolveAlias(Anchor anchor, Position position, int depth) {
    LocatedNode node = anchors.get(anchor);
    if (node == null) {
      // The name may be the rest of a password.
      addFatal(
          position,
          "this alias has no anchor",
          "put `&NAME` on an earlier value, or quotes around a value that begins with `*`");
      return new LocatedNode.Scalar(position, "", true);
    }
    return expand(node, position, depth);
  }

  private LocatedNode expand(LocatedNode node, Position position, int depth) {
    if (++expandedNodes > MOST_EXPANDED_NODES || depth > BoundedParser.DEEPEST) {
      if (complete) {
        addFatal(position, "the aliases up to here expand to too many values", "use fewer aliases");
      }
      return new LocatedNode.Scalar(position, "", true);
    }
    return switch (node) {
      case LocatedNode.Scalar scalar ->
          new LocatedNode.Scalar(position, scalar.text(), scalar.quoted());
      case LocatedNode.Sequence sequence ->
          new LocatedNode.Sequence(
              position,
              sequence.items().stream().map(item -> expand(item, position, depth + 1)).toList());
      case LocatedNode.Mapping mapping ->
          new LocatedNode.Mapping(
              position,
              mapping.entries().stream()
                  .map(entry ->
                      new LocatedNode.Entry(
                          new LocatedNode.Scalar(
                              position, entry.key().text(), entry.key().quoted()),
                          expand(entry.value(), position, depth + 1)))
                  .toList());
    };
  }

  /** YAML takes a plain scalar that begins with `!` for a tag, which would lose the value. */
  private void refuseTag(Optional<String> tag, Position position) {
    tag.filter(name -> !name.startsWith(STANDARD_TAGS) && !name.equals("!"))
        .ifPresent(_ ->
            addFatal(
                position,
                "this is a YAML tag, which is not supported",
                "put quotes around a value that begins with `!`"));
  }
}
