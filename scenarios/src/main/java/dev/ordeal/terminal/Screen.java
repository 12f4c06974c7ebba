package dev.ordeal.terminal;

import dev.ordeal.environment.WaitReporter;
import dev.ordeal.world.Moment;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Standard output and standard error of a command, with the reports on long waits between their
 * lines. On a terminal a report takes the place of the unfinished last line until the wait ends;
 * elsewhere reports are lines on standard error.
 */
public final class Screen implements WaitReporter.Listener {
  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean live;
  private final IntSupplier width;
  private final WaitReporter.Listener lines = WaitReporter.lines(this::printLine);

  /** What was written to standard output since its last line ended or was cleared. */
  private final StringBuilder unfinished = new StringBuilder();

  /** The report in the last line of a terminal; empty if there is none. */
  private String report = "";

  /**
   * @param live whether standard output is a terminal that can clear lines
   * @param width of that terminal
   */
  public Screen(Writer out, Writer err, boolean live, IntSupplier width) {
    this.out = new PrintWriter(out);
    this.err = new PrintWriter(err);
    this.live = live;
    this.width = width;
  }

  /** Standard output. */
  public Writer out() {
    return new Stream(out) {
      @Override
      void print(String text) {
        printOutput(text);
      }
    };
  }

  /** Standard error. */
  public Writer err() {
    return new Stream(err) {
      @Override
      void print(String text) {
        printError(text);
      }
    };
  }

  private synchronized void printOutput(String text) {
    String hidden = report.isEmpty() ? "" : unfinished.toString();
    int linesEnd = text.lastIndexOf('\n') + 1;
    if (linesEnd > 0) {
      unfinished.setLength(0);
    }
    unfinished.append(text, linesEnd, text.length());
    int cleared = unfinished.lastIndexOf(EscapingPrinter.CLEAR_LINE);
    if (cleared >= 0) {
      unfinished.delete(0, cleared + EscapingPrinter.CLEAR_LINE.length());
    }
    if (report.isEmpty()) {
      out.write(text);
    } else if (linesEnd > 0) {
      out.write(EscapingPrinter.CLEAR_LINE + hidden + text.substring(0, linesEnd) + report);
    }
  }

  private synchronized void printError(String text) {
    show("");
    err.write(text);
  }

  @Override
  public synchronized void update(Optional<WaitReporter.Report> next, Moment now) {
    if (live) {
      show(next.map(this::fitted).orElse(""));
    } else {
      lines.update(next, now);
    }
  }

  /** A line in the last column would wrap, and could not be cleared. The detail matters most. */
  private String fitted(WaitReporter.Report next) {
    int most = width.getAsInt() - 1;
    String line = TerminalText.line(next.text());
    if (line.length() > most && !next.detail().isEmpty()) {
      line = TerminalText.line("waiting (" + next.elapsed().toSeconds() + " s): " + next.detail());
    }
    return line.length() <= most ? line : line.substring(0, most - 1) + "…";
  }

  private void show(String next) {
    if (!next.equals(report)) {
      report = next;
      out.write(EscapingPrinter.CLEAR_LINE + (next.isEmpty() ? unfinished : next));
      out.flush();
    }
  }

  /** Both streams may go to one file, so the report begins a line of its own. */
  private void printLine(String line) {
    if (!unfinished.isEmpty()) {
      unfinished.setLength(0);
      err.println();
    }
    err.println(TerminalText.line(line));
    err.flush();
  }

  private abstract static class Stream extends Writer {
    private final PrintWriter target;

    Stream(PrintWriter target) {
      this.target = target;
    }

    abstract void print(String text);

    @Override
    public void write(char[] characters, int offset, int length) {
      print(new String(characters, offset, length));
    }

    @Override
    public void flush() {
      target.flush();
    }

    @Override
    public void close() {
      flush();
    }
  }
}
