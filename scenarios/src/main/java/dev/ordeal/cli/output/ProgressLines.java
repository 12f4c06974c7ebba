package dev.ordeal.cli.output;

import dev.ordeal.evidence.Event;
import dev.ordeal.language.Step;
import dev.ordeal.terminal.EscapingPrinter;
import dev.ordeal.terminal.EventText;
import dev.ordeal.terminal.Terminal;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Consumer;

/**
 * Prints the progress of a run: a line for every phase, step, fault and change of leader, and on a
 * terminal a {@link LiveLine} that is updated in place.
 */
public final class ProgressLines implements Consumer<Event> {
  private final PrintWriter out;
  private final boolean terminal;
  private final LiveLine live;

  /**
   * @param terminal whether a line can be cleared and written again
   * @param steps those of the scenario
   */
  public ProgressLines(PrintWriter out, boolean terminal, List<Step> steps) {
    this.out = out;
    this.terminal = terminal;
    live = new LiveLine(steps);
  }

  @Override
  public synchronized void accept(Event event) {
    live.accept(event);
    EventText.of(event).ifPresent(text -> line(event, text));
    status(event);
  }

  private void line(Event event, String text) {
    clearLine();
    out.println(EventText.withTime(event.atNs(), text));
    out.flush();
  }

  private void status(Event event) {
    if (terminal && live.isDue(event.atNs())) {
      clearLine();
      // A line in the last column would wrap, and could not be cleared.
      out.print(live.text(event.atNs(), Terminal.width() - 1));
      out.flush();
    }
  }

  /** Clears the status line. */
  public synchronized void end() {
    clearLine();
    out.flush();
  }

  private void clearLine() {
    if (terminal && out instanceof EscapingPrinter printer) {
      printer.clearLine();
    }
  }
}
