package dev.ordeal.pages.run;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.LostWrites;
import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WriteSpan;
import dev.ordeal.analysis.WritersAtOnce;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.LeadersAtOnce;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.Witness;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.safety.SafetyFinding;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data from which the script in a run's page draws the timeline. All times are in seconds since
 * the start of the run.
 *
 * @param view the part that readers see first: from shortly before the first fault to shortly after
 *     the outage and what broke a promise
 * @param pointed the moment whose events readers see first
 * @param violations the observations that broke promises
 * @param gaps the missing observations that make promises inconclusive
 * @param moments events and log lines, in order of time
 * @param hiddenLogs the logs that readers see only on request
 * @param omitted how many events and log lines the page lacks
 * @param files those that have all of them
 */
record TimelineData(
    double end,
    View view,
    double pointed,
    Optional<OutageTimes> outage,
    ClientRates writes,
    ClientRates reads,
    ClientRates application,
    List<Violation> violations,
    List<Violation> gaps,
    List<Lane> lanes,
    List<TimelineEntry> moments,
    List<String> hiddenLogs,
    long omitted,
    List<WholeFile> files) {
  /** A file of the run folder. */
  record WholeFile(String name, String link) {}

  /** A part of the run. */
  record View(double from, double to) {
    static View of(long fromNs, long toNs) {
      return new View(Stretch.seconds(fromNs), Stretch.seconds(toNs));
    }

    double length() {
      return to - from;
    }
  }

  /**
   * The longest outage of writes.
   *
   * @param length formatted for readers
   * @param limit when it would have broken its promise; empty if none was made
   */
  record OutageTimes(
      double from, double to, String length, Optional<Double> limit, List<Phase> phases) {
    static Optional<OutageTimes> of(Optional<ShownOutage> shown, Optional<Duration> limit) {
      return shown
          .filter(outage -> outage.lengthNs() > 0)
          .map(outage ->
              new OutageTimes(
                  Stretch.seconds(outage.span().fromNs()),
                  Stretch.seconds(outage.span().toNs()),
                  outage.text(),
                  limit.map(most -> Stretch.seconds(outage.span().fromNs() + most.toNanos())),
                  outage.span().phases().stream().map(Phase::of).toList()));
    }
  }

  /** A phase of the outage; {@code known} if both ends were observed. */
  record Phase(String name, double from, double to, boolean known) {
    private static Phase of(Outage.Part part) {
      return new Phase(
          part.name(), Stretch.seconds(part.fromNs()), Stretch.seconds(part.toNs()), part.known());
    }
  }

  /** An observation that broke a promise, or a missing one that makes it inconclusive. */
  record Violation(String promise, double from, double to, List<String> nodes, String text) {}

  private static final int MOST_VIOLATIONS = 200;
  private static final int CHARACTERS_OF_EVENTS = 500_000;
  private static final int CHARACTERS_OF_LOGS = 700_000;

  /** A view that shows an outage or a violation as less than this share of it is too wide. */
  private static final double LEAST_SHARE = 0.12;

  /** In seconds; the first view does not focus on a shorter outage. */
  private static final double LEAST_OUTAGE = 0.1;

  private static final double LEAST_MARGIN = 0.25;

  static TimelineData of(
      RunFolder folder,
      Run run,
      List<Verdict> verdicts,
      Explanation why,
      Optional<ShownOutage> longest,
      Optional<Duration> limit) {
    Optional<OutageTimes> outage = OutageTimes.of(longest, limit);
    List<Violation> violations = violations(run, verdicts);
    List<View> causes = new ArrayList<>(cause(run, outage, violations, why));
    if (why.outcome() != Outcome.FAIL) {
      causes.addAll(unsafe(run));
    }
    causes.addAll(recovery(run, verdicts));
    View view = view(run, causes);
    double end = Math.max(Stretch.seconds(run.endNs()), view.to());
    List<Lane> lanes = Lanes.of(run);
    List<Double> turningPoints = turningPoints(run, outage, violations);
    var events = new NearestEntries(turningPoints, CHARACTERS_OF_EVENTS);
    NotableEvents.of(run, lanes, events::add);
    var logs = new NearestEntries(turningPoints, CHARACTERS_OF_LOGS);
    LogLines.read(folder, run.evidence().run(), logs::add);
    double[] edges = Intervals.edges(end, view.from(), view.to(), writesPerSecond(run), outage);
    return new TimelineData(
        end,
        view,
        causes.stream()
            .map(View::from)
            .findFirst()
            .orElseGet(() -> run.firstFaultNs().map(Stretch::seconds).orElse(0.0)),
        outage,
        ClientRates.of(run, Run::isPrimaryWrite, edges),
        ClientRates.of(run, operation -> !WriteSpan.isWrite(operation.kind()), edges),
        ClientRates.ofApplication(run, edges),
        violations,
        witnesses(verdicts, Outcome.INCONCLUSIVE),
        lanes,
        Stream.concat(events.kept(), logs.kept())
            .sorted(Comparator.comparingDouble(TimelineEntry::at))
            .toList(),
        LogLines.OF_THE_HARNESS,
        events.omitted() + logs.omitted(),
        files(folder));
  }

  private static List<WholeFile> files(RunFolder folder) {
    return Stream.concat(
            Stream.of(folder.events()).filter(Files::exists), LogLines.files(folder).stream())
        .map(file -> folder.path().relativize(file).toString())
        .map(name -> new WholeFile(name, "./" + PageFrame.link(name)))
        .toList();
  }

  static double writesPerSecond(Run run) {
    long count = run.operations().stream().filter(Run::isPrimaryWrite).count();
    count = count > 0 ? count : run.evidence().of(Event.ApplicationCall.class).count();
    return count / Math.max(1e-3, run.endNs() / 1e9);
  }

  /**
   * The witnesses of all verdicts with {@code outcome}. Those of an inconclusive verdict count only
   * if its explanation is about them; the others are not gaps.
   */
  private static List<Violation> witnesses(List<Verdict> verdicts, Outcome outcome) {
    return verdicts.stream()
        .filter(verdict -> verdict.outcome() == outcome)
        .flatMap(verdict ->
            verdict.witnesses().stream()
                .filter(each -> outcome == Outcome.FAIL || each.isCited())
                .map(witness -> violation(verdict.promise(), witness)))
        .limit(MOST_VIOLATIONS)
        .toList();
  }

  /** Split brain is drawn even if no promise forbids it. */
  private static List<Violation> violations(Run run, List<Verdict> verdicts) {
    List<Violation> all = new ArrayList<>(witnesses(verdicts, Outcome.FAIL));
    var oneLeader = new LeadersAtOnce(1);
    if (all.stream().noneMatch(each -> each.promise().equals(oneLeader.promise()))) {
      for (Violation each : witnesses(List.of(Judge.judge(oneLeader, run)), Outcome.FAIL)) {
        all.add(
            new Violation(
                SafetyFinding.SPLIT_BRAIN, each.from(), each.to(), each.nodes(), each.text()));
      }
    }
    return all;
  }

  /** The times of lost writes and of split brain. */
  private static List<View> unsafe(Run run) {
    return Stream.concat(
            Stream.<List<? extends Event>>of(
                    LostWrites.ofClients(run), LostWrites.ofApplication(run))
                .filter(lost -> !lost.isEmpty())
                .flatMap(lost -> Stream.<Event>of(lost.getFirst(), lost.getLast()))
                .map(write -> View.of(write.atNs(), write.atNs())),
            WritersAtOnce.of(run).stream().map(span -> View.of(span.fromNs(), span.toNs())))
        .toList();
  }

  /** The time until service was back, if that was judged or the run has an application. */
  private static List<View> recovery(Run run, List<Verdict> verdicts) {
    return Explanation.service(verdicts)
        .map(service ->
            service.witnesses().stream().map(each -> View.of(each.fromNs(), each.toNs())))
        .orElseGet(() ->
            run.evidence()
                .of(Event.ApplicationCall.class)
                .limit(1)
                .flatMap(_ -> Degradation.all(run, Degradation.USUAL_SHARE).stream())
                .map(found -> View.of(found.fromNs(), found.toNs())))
        .toList();
  }

  private static Violation violation(String promise, Witness witness) {
    return new Violation(
        promise,
        Stretch.seconds(witness.fromNs()),
        Stretch.seconds(witness.toNs()),
        witness.nodes(),
        witness.words());
  }

  /** What the explanation of the run is about: a violation, or else the outage if it was one. */
  private static List<View> cause(
      Run run, Optional<OutageTimes> outage, List<Violation> violations, Explanation why) {
    List<View> found =
        violations.stream()
            .filter(each -> !each.promise().equals("writes-out"))
            .filter(each -> why.cause().filter(v -> v.promise().equals(each.promise())).isPresent())
            .map(each -> new View(each.from(), each.to()))
            .toList();
    // Between any two writes some time passes.
    double usualGap = Math.max(LEAST_OUTAGE, 3 / Math.max(1e-3, writesPerSecond(run)));
    return found.isEmpty()
        ? outage.stream()
            .map(times -> new View(times.from(), times.to()))
            .filter(times -> times.length() >= usualGap)
            .toList()
        : found;
  }

  private static View view(Run run, List<View> causes) {
    double end = Stretch.seconds(run.endNs());
    Optional<Double> fault = run.firstFaultNs().map(Stretch::seconds);
    if (causes.isEmpty()) {
      double healed = run.lastHealNs().map(Stretch::seconds).orElse(end);
      double from = fault.orElse(0.0);
      return margin(new View(from, fault.isPresent() ? Math.max(from, healed) : end), end);
    }
    View focus =
        new View(
            causes.stream().mapToDouble(View::from).min().orElseThrow(),
            causes.stream().mapToDouble(View::to).max().orElseThrow());
    double longest = causes.stream().mapToDouble(View::length).max().orElseThrow();
    View withFault = new View(Math.min(focus.from(), fault.orElse(focus.from())), focus.to());
    return margin(longest < LEAST_SHARE * withFault.length() ? focus : withFault, end);
  }

  private static View margin(View view, double end) {
    double margin = Math.max(LEAST_MARGIN, view.length() * 0.12);
    double from = Math.max(0, view.from() - margin);
    return new View(from, Math.max(from + LEAST_MARGIN, Math.min(end, view.to() + 1.5 * margin)));
  }

  private static List<Double> turningPoints(
      Run run, Optional<OutageTimes> outage, List<Violation> violations) {
    List<Double> found = new ArrayList<>();
    for (FaultSpan fault : run.faults()) {
      found.add(Stretch.seconds(fault.askedNs()));
      fault.healedNs().map(Stretch::seconds).ifPresent(found::add);
    }
    run.leaders().changes().forEach(change -> found.add(Stretch.seconds(change.atNs())));
    outage.ifPresent(times -> found.add(times.to()));
    violations.forEach(violation -> found.add(violation.from()));
    return found;
  }
}
