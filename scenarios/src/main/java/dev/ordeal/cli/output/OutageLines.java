package dev.ordeal.cli.output;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.World;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/** Prints the outages of an observed database as they begin and end. It keeps no events. */
public final class OutageLines implements Consumer<Event> {
  private static final long OUTAGE_NS = 500_000_000;
  private static final long REMINDER_NS = 10_000_000_000L;

  private final PrintWriter out;
  private final World world;
  private long writtenNs = -1;
  private long reportedNs = -1;
  private String server = "";
  private String error = "";

  public OutageLines(PrintWriter out, World world) {
    this.out = out;
    this.world = world;
  }

  @Override
  public synchronized void accept(Event event) {
    if (event instanceof Event.ClientOperation operation
        && !operation.error().equals(Optional.of(Event.ClientOperation.NOT_SENT))) {
      error = operation.error().map(name -> " (last error: " + name + ")").orElse("");
    }
    switch (event) {
      case Event.Note note when writtenNs < 0 || note.states(NotedFact.SecretUnmasked.class) ->
          print("note: " + note.words());
      case Event.StepStarted step when step.index() == 0 ->
          print("watching: cause the failover now; Ctrl-C ends the observation");
      case Event.ClientOperation write when write.outcome() == ClientOutcome.OK -> written(write);
      case Event.ClientOperation failed
          when failed.atNs() - writtenNs > OUTAGE_NS
              && writtenNs >= 0
              && (reportedNs <= writtenNs || failed.atNs() - reportedNs > REMINDER_NS) -> {
        reportedNs = failed.atNs();
        print("no write for " + DurationText.of(failed.atNs() - writtenNs) + error);
      }
      default -> {}
    }
  }

  private void written(Event.ClientOperation write) {
    String now =
        write.servedBy().map(node -> node + ", ").orElse("")
            + "timeline "
            + write.timeline().orElse(0);
    if (writtenNs < 0) {
      print("first write, on " + now);
    } else if (write.atNs() - writtenNs > OUTAGE_NS) {
      print(
          "writes resumed after %s, on %s"
              .formatted(DurationText.of(write.atNs() - writtenNs), now));
    } else if (!now.equals(server)) {
      print("writes are now on " + now);
    }
    server = now;
    writtenNs = Math.max(writtenNs, write.atNs());
  }

  private void print(String text) {
    out.println(world.wallClock().truncatedTo(ChronoUnit.SECONDS) + "  " + TerminalText.note(text));
    out.flush();
  }
}
