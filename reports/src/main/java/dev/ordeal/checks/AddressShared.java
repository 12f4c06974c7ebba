package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Holds if two members never have the virtual address for longer than {@code atMost} at a time.
 *
 * <p>Broken only by the time between samples that show it. Inconclusive if the samples before and
 * after would allow a longer time, or if no member was seen to have the address.
 */
public record AddressShared(Duration atMost) implements Check {
  public AddressShared {
    PromiseBounds.positive("address-shared", atMost);
  }

  @Override
  public String bound() {
    return "at most " + DurationText.of(atMost);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Span> certain = new ArrayList<>();
    List<Span> possible = new ArrayList<>();
    for (String member : candidates(run)) {
      List<Event.AddressSample> samples =
          Views.filter(
              run.evidence().list(Event.AddressSample.class), each -> each.member().equals(member));
      var judged = new Span(member, run.startOf(Phase.WARM_UP).orElse(0L), run.settledNs());
      findings.needSensor(Sensor.ADDRESS, member, judged.fromNs(), judged.toNs());
      certain.addAll(certainlyHeld(samples));
      possible.addAll(possiblyHeld(samples, judged));
    }
    Optional<Span> shared = longestOverlap(certain);
    findings.harmSeconds("address shared", shared.map(Span::lengthNs).orElse(0L));
    shared
        .filter(this::isTooLong)
        .ifPresent(span ->
            findings.violation(
                describe(span, "had"),
                List.of(span.node().split(" and ")),
                span.fromNs(),
                span.toNs()));
    longestOverlap(possible)
        .filter(this::isTooLong)
        .ifPresent(span -> findings.gap(describe(span, "may have had")));
    if (certain.isEmpty()) {
      findings.gap("No member was seen to have the virtual address");
    }
    return findings.verdict(
        shared
            .map(span -> describe(span, "had"))
            .orElse("No two members were seen to have the virtual address at once"));
  }

  private boolean isTooLong(Span span) {
    return span.lengthNs() > atMost.toNanos();
  }

  private static String describe(Span span, String verb) {
    return "%s %s the virtual address at once for %s, %s"
        .formatted(
            span.node(),
            verb,
            DurationText.of(span.lengthNs()),
            CheckText.from(span.fromNs(), span.toNs()));
  }

  private static List<String> candidates(Run run) {
    return run.evidence()
        .of(Event.SensorStarted.class)
        .filter(each -> each.sensor() == Sensor.ADDRESS)
        .map(Event.SensorStarted::target)
        .distinct()
        .toList();
  }

  private static List<Span> certainlyHeld(List<Event.AddressSample> samples) {
    List<Span> spans = new ArrayList<>();
    boolean heldBefore = false;
    for (Event.AddressSample sample : samples) {
      boolean held = sample.held().equals(Optional.of(true));
      if (held) {
        boolean continues =
            heldBefore && sample.sentNs() - spans.getLast().toNs() <= Findings.MAX_SILENCE_NS;
        long fromNs = continues ? spans.removeLast().fromNs() : sample.atNs();
        spans.add(new Span(sample.member(), fromNs, Math.max(fromNs, sample.sentNs())));
      }
      heldBefore = held;
    }
    return spans;
  }

  private List<Span> possiblyHeld(List<Event.AddressSample> samples, Span judged) {
    List<Span> spans = new ArrayList<>();
    long freeNs = judged.fromNs();
    boolean mayHold = false;
    for (Event.AddressSample sample : samples) {
      boolean isFree = sample.held().equals(Optional.of(false));
      if (isFree && (mayHold || sample.atNs() - freeNs > atMost.toNanos())) {
        spans.add(new Span(judged.node(), freeNs, sample.atNs()));
      }
      freeNs = isFree ? sample.sentNs() : freeNs;
      mayHold = !isFree;
    }
    if (mayHold) {
      spans.add(new Span(judged.node(), freeNs, judged.toNs()));
    }
    return spans;
  }

  /**
   * Overlaps of different pairs that follow each other count as one, named after the first pair.
   */
  private static Optional<Span> longestOverlap(List<Span> spans) {
    List<Span> overlaps = new ArrayList<>();
    for (Span one : spans) {
      for (Span other : spans) {
        if (one.node().compareTo(other.node()) < 0 && one.overlaps(other.fromNs(), other.toNs())) {
          overlaps.add(
              new Span(
                  one.node() + " and " + other.node(),
                  Math.max(one.fromNs(), other.fromNs()),
                  Math.min(one.toNs(), other.toNs())));
        }
      }
    }
    overlaps.sort(Comparator.comparingLong(Span::fromNs));
    List<Span> joined = new ArrayList<>();
    for (Span next : overlaps) {
      Span first =
          joined.isEmpty() || joined.getLast().toNs() < next.fromNs() ? next : joined.removeLast();
      joined.add(new Span(first.node(), first.fromNs(), Math.max(first.toNs(), next.toNs())));
    }
    return joined.stream().max(Comparator.comparingLong(Span::lengthNs));
  }
}
