package dev.ordeal.yaml;

import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.ParserException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Parses YAML into events and fails at the first list or mapping that is nested too deeply: the
 * readers of these events recurse for each level, and a thread's stack is finite.
 */
public final class BoundedParser implements Parser {
  /** Far more levels than a hand-written file has. */
  public static final int DEEPEST = 50;

  /** A list or mapping is nested too deeply; the mark is where it begins. */
  static final class TooDeep extends ParserException {
    private static final long serialVersionUID = 1L;

    TooDeep(Optional<Mark> place) {
      super(
          "use at most " + DEEPEST + " levels",
          Optional.empty(),
          "lists and mappings are nested too deeply",
          place);
    }
  }

  private final Parser events;
  private int depth;

  public BoundedParser(LoadSettings settings, String text) {
    events = new ParserImpl(settings, new StreamReader(settings, text));
  }

  @Override
  public Event next() {
    Event event = events.next();
    if (event instanceof CollectionStartEvent) {
      depth++;
      if (depth > DEEPEST) {
        throw new TooDeep(event.getStartMark());
      }
    } else if (event instanceof CollectionEndEvent) {
      depth--;
    }
    return event;
  }

  @Override
  public boolean hasNext() {
    return events.hasNext();
  }

  @Override
  public boolean checkEvent(Event.ID choice) {
    return events.checkEvent(choice);
  }

  @Override
  public Event peekEvent() {
    return events.peekEvent();
  }
}
