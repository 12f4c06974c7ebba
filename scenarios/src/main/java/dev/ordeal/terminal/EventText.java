package dev.ordeal.terminal;

import dev.ordeal.analysis.FaultMarkText;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.world.DurationText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes an event in one line for users; empty for the many events that only checks need. */
public final class EventText {
  private static final int LONGEST_TARGETS = 50;
  private static final int LONGEST_TEXT = 120;

  private EventText() {}

  public static Optional<String> of(Event event) {
    return describe(event)
        .map(text -> TerminalText.lines(text.stripTrailing().replaceAll("\\s*[\r\n]\\s*", " ")));
  }

  /** The line of an event or a message, after its time. */
  public static String withTime(long ns, String text) {
    return "%10s  %s".formatted(DurationText.seconds(ns), text);
  }

  private static Optional<String> describe(Event event) {
    return switch (event) {
      case Event.PhaseStarted started ->
          Optional.of(started.phase().name().toLowerCase(Locale.ROOT).replace('_', ' '));
      case Event.StepStarted step ->
          Optional.of("  step " + (step.index() + 1) + ": " + step.text());
      case Event.StepEnded step ->
          step.done()
              ? Optional.empty()
              : Optional.of("  step " + (step.index() + 1) + " did not complete: " + step.words());
      case Event.FaultMarked fault -> fault(fault);
      case Event.LeaderKeyChanged key -> Optional.of("  leader: " + key.leader().orElse("none"));
      case Event.AlertChanged alert when alert.state() == Event.AlertChanged.State.FIRING ->
          Optional.of("  alert " + shortened(alert.name() + "{" + alert.labels() + "}") + " fires");
      case Event.Note note -> Optional.of("  note: " + note.words());
      case Event.RunEnded ended ->
          ended.completed() ? Optional.empty() : Optional.of("run aborted: " + ended.reason());
      default -> Optional.empty();
    };
  }

  /**
   * Omits the request, which the step's line shows already, and a healing without effect. The
   * mechanism is shown once, when the fault is applied.
   */
  private static Optional<String> fault(Event.FaultMarked fault) {
    boolean silent = fault.mark() == FaultMark.ASKED || fault.has(Reason.NOTHING_TO_HEAL);
    if (silent) {
      return Optional.empty();
    }
    StringBuilder line = new StringBuilder("  ").append(fault.fault());
    if (!fault.targets().isEmpty()) {
      line.append(" of ").append(targets(fault.targets()));
    }
    line.append(' ').append(FaultMarkText.of(fault));
    if (fault.mark() == FaultMark.APPLIED && !fault.means().isEmpty()) {
      line.append(" (").append(fault.means()).append(')');
    }
    if (!fault.words().isEmpty()) {
      line.append(": ").append(shortened(fault.words()));
    }
    return Optional.of(line.toString());
  }

  /** As many targets as fit: {@code node1->etcd1:2379, node1->etcd2:2379 and 3 more}. */
  public static String targets(List<String> all) {
    StringBuilder shown = new StringBuilder();
    int count = 0;
    for (String target : all) {
      String name = target.replaceFirst("^link ", "");
      if (count > 0 && shown.length() + name.length() > LONGEST_TARGETS) {
        return shown.append(" and ").append(all.size() - count).append(" more").toString();
      }
      shown.append(count == 0 ? "" : ", ").append(name);
      count++;
    }
    return shown.toString();
  }

  /** The text on one line, truncated: an agent may answer with its whole configuration. */
  private static String shortened(String text) {
    String line = text.strip().replaceAll("\\s+", " ");
    return line.length() <= LONGEST_TEXT ? line : line.substring(0, LONGEST_TEXT - 1) + "…";
  }
}
