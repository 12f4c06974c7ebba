package dev.ordeal.checks;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.LoggedError;
import dev.ordeal.analysis.LoggedError.Writer;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Symptom;
import dev.ordeal.analysis.Symptom.Part;
import dev.ordeal.analysis.Symptoms;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.names.Role;
import dev.ordeal.world.DurationText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a broken promise: adds to its verdict the part of the cluster that failed at that time,
 * and the error that this part logged most often. It needs only the witnesses, so it serves users'
 * own checks too.
 */
public final class Diagnosis {
  private static final int MOST_WITNESSES = 3;
  private static final int MOST_PARTS = 2;

  /** A witness this much shorter than the longest does not explain the violation. */
  private static final double LEAST_SHARE = 0.1;

  /** The cause is logged before its effect is observed. */
  private static final long LEAD_NS = 1_000_000_000;

  /** The watch may report a new leader after the response to a failover. */
  private static final long WATCH_DELAY_NS = 1_000_000_000;

  /** Their witnesses are the times in which writes succeeded that were lost later. */
  private static final Set<String> LOSSES =
      Set.of("acknowledged-writes-lost", "application-writes-lost", "timelines-lost");

  /** Their verdicts name the cause themselves, which is no failure of a member at that time. */
  private static final Set<String> SELF_EXPLAINING =
      Set.of(
          "backup-restores", "changes-delivered", "alert-fires", "alerts-resolve", "false-alerts");

  private static final String UNKNOWN = "The evidence does not show which part failed";

  private final Run run;
  private final Symptoms symptoms;
  private final String application;

  private Diagnosis(Run run, String application, List<String> neverPromoted) {
    this.run = run;
    this.symptoms = new Symptoms(run, neverPromoted);
    this.application = application;
  }

  /**
   * The same verdicts, with longer explanations for the broken ones.
   *
   * @param application the name of the application's log
   * @param neverPromoted the nodes whose tags exclude them from a failover
   */
  public static List<Verdict> addTo(
      List<Verdict> verdicts, Evidence evidence, String application, List<String> neverPromoted) {
    if (Judge.overall(verdicts) != Outcome.FAIL) {
      return verdicts;
    }
    var diagnosis = new Diagnosis(Run.of(evidence), application, neverPromoted);
    return verdicts.stream()
        .map(verdict ->
            verdict.outcome() == Outcome.FAIL && !SELF_EXPLAINING.contains(verdict.promise())
                ? diagnosis.addTo(verdict)
                : verdict)
        .toList();
  }

  private Verdict addTo(Verdict verdict) {
    Map<String, String> byPart = new LinkedHashMap<>();
    boolean isLoss = LOSSES.contains(verdict.promise());
    List<String> named = new ArrayList<>();
    List<Witness> longest =
        verdict.witnesses().stream()
            .sorted(Comparator.comparingLong(each -> -lengthNs(each)))
            .limit(MOST_WITNESSES)
            .toList();
    for (Witness witness : longest) {
      if (lengthNs(witness) < LEAST_SHARE * lengthNs(longest.getFirst())) {
        break;
      }
      for (Symptom symptom :
          symptoms.during(witness.fromNs(), witness.toNs(), nodes(verdict, witness))) {
        if (isLoss && symptom.part() == Part.ROUTE) {
          // Failed requests do not explain why successful ones were lost.
          continue;
        }
        // An unknown part is not worth mentioning after a known one.
        Symptom found = symptom.part() == Part.ROUTE ? narrowed(symptom, witness) : symptom;
        if (byPart.size() < (found.part() == Part.ROUTE ? 1 : MOST_PARTS)) {
          byPart.computeIfAbsent(found.subject(), _ -> describe(found, witness));
          named.addAll(found.members());
        }
      }
    }
    List<String> causes = new ArrayList<>();
    if (isLoss) {
      longest.stream().flatMap(this::forcedFailovers).distinct().forEach(causes::add);
    }
    causes.addAll(byPart.values());
    String text = causes.isEmpty() ? UNKNOWN + "." : String.join(" ", causes);
    // The cause may be a fault elsewhere, such as on a synchronous standby.
    String others =
        longest.stream()
            .limit(1)
            .flatMap(this::faults)
            .filter(fault -> !fault.fault().equals(FaultSpan.OBSERVATION))
            .filter(fault -> named.stream().noneMatch(fault::concerns))
            .map(fault -> "`" + fault.words() + "`")
            .distinct()
            .collect(Collectors.joining(", "));
    String where = named.isEmpty() ? "at that time" : "elsewhere";
    return new Verdict(
        verdict.promise(),
        verdict.bound(),
        verdict.outcome(),
        verdict.words()
            + " "
            + text
            + (others.isEmpty() ? "" : " In force " + where + ": " + others + "."),
        verdict.witnesses(),
        verdict.figures());
  }

  /** A sentence for the first forced failover that changed the leader after the witness began. */
  private Stream<String> forcedFailovers(Witness witness) {
    return run.faults().stream()
        .filter(fault -> fault.fault().equals("failover") && fault.appliedNs().isPresent())
        .filter(fault ->
            run.leaders().spans().stream()
                .anyMatch(term ->
                    fault.concerns(term.node())
                        && term.fromNs() > Math.max(fault.askedNs(), witness.fromNs())
                        && term.fromNs() <= fault.startNs() + WATCH_DELAY_NS))
        .limit(1)
        .map(fault ->
            "A failover to %s was forced at %s, which promotes a node even if it lacks acknowledged writes."
                .formatted(fault.targets().getFirst(), DurationText.seconds(fault.askedNs())));
  }

  private static long lengthNs(Witness witness) {
    return witness.toNs() - witness.fromNs();
  }

  /** The witness of a step that was not done ends with that step, whose event has the nodes. */
  private List<String> nodes(Verdict verdict, Witness witness) {
    if (!witness.nodes().isEmpty() || !verdict.promise().equals("story")) {
      return witness.nodes();
    }
    List<String> ofSteps =
        run.evidence()
            .of(Event.StepEnded.class)
            .filter(step -> step.atNs() == witness.toNs())
            .flatMap(step -> step.nodes().orElse(List.of()).stream())
            .toList();
    return run.evidence().run().nodes().stream().filter(ofSteps::contains).toList();
  }

  /** The pooler, if logs show that it failed and no fault on a link explains that. */
  private Symptom narrowed(Symptom route, Witness witness) {
    var pooler =
        new Symptom(
            Part.POOLER, route.members(), "its server worked, but sessions through it failed");
    return faults(witness)
                .noneMatch(
                    fault -> fault.targets().stream().anyMatch(target -> target.contains("->")))
            && ofPooler(route.members().getFirst(), witness).isPresent()
        ? pooler
        : route;
  }

  /** A dead pooler logs nothing, but the proxy logs the sessions that it cannot open. */
  private Optional<LoggedError> ofPooler(String node, Witness witness) {
    RunDescription description = run.evidence().run();
    List<String> proxies =
        description.versions().containsKey("pgbouncer") ? description.proxies() : List.of();
    return Stream.concat(
            errors(List.of(node), witness).filter(error -> error.writer() == Writer.POOLER),
            errors(proxies, witness)
                .filter(error ->
                    error.writer() == Writer.PROXY_SESSION
                        && error.text().contains("/" + node + " ")))
        .filter(error -> error.count() > 1)
        .findFirst();
  }

  private String describe(Symptom symptom, Witness witness) {
    if (symptom.part() == Part.TAGS) {
      return "No failover was possible: %s (%s)."
          .formatted(symptom.observation(), String.join(", ", symptom.members()));
    }
    String faults =
        faults(witness)
            .filter(fault -> symptom.members().stream().anyMatch(fault::concerns))
            .map(fault -> "`" + fault.fault() + "`")
            .distinct()
            .collect(Collectors.joining(" and "));
    String observation =
        symptom.observation() + (faults.isEmpty() ? "" : " (under " + faults + ")");
    return symptom.part() == Part.ROUTE
        ? UNKNOWN + ": " + observation + "."
        : "Failed part: %s; %s. %s"
            .formatted(symptom.subject(), observation, quotes(symptom, witness));
  }

  private Stream<FaultSpan> faults(Witness witness) {
    return run.faults().stream()
        .filter(fault ->
            fault.appliedNs().isPresent()
                && fault.inForce(witness.fromNs() + 1, witness.toNs(), 0));
  }

  private String quotes(Symptom symptom, Witness witness) {
    List<String> logs =
        symptom.part() == Part.APPLICATION ? List.of(application) : symptom.members();
    Writer own = symptom.part() == Part.SERVER ? Writer.SERVER : Writer.OTHER;
    Optional<LoggedError> repeated =
        symptom.part() == Part.POOLER
            ? ofPooler(logs.getFirst(), witness)
            : errors(logs, witness).min(Comparator.comparing(error -> error.writer() != own));
    Optional<LoggedError> tool =
        symptom.part() == Part.SERVER || symptom.part() == Part.NODE
            ? ofTool(logs.getFirst(), witness)
            : Optional.empty();
    String quotes =
        Stream.concat(
                tool.stream(),
                repeated.filter(error -> tool.isEmpty() || error.writer() != Writer.TOOL).stream())
            .map(error ->
                "%s logged %s: “%s”."
                    .formatted(error.member(), CheckText.times(error.count()), error.text()))
            .collect(Collectors.joining(" "));
    if (!quotes.isEmpty()) {
      return quotes;
    }
    return logs.stream().anyMatch(log -> run.evidence().logs().read(log, _ -> {}))
        ? "No unusual error was logged there at that time."
        : "The run has no log of it.";
  }

  /** A rewind or a copy may fail only once, at any time since the server last worked. */
  private Optional<LoggedError> ofTool(String node, Witness witness) {
    long workedNs =
        run.evidence()
            .of(Event.ServerSample.class)
            .filter(sample -> sample.node().equals(node) && sample.atNs() <= witness.fromNs())
            .filter(sample ->
                sample.streaming().orElse(false)
                    || sample.role().equals(Optional.of(Role.PRIMARY.name())))
            .mapToLong(Event::atNs)
            .max()
            .orElse(0);
    return errors(List.of(node), workedNs, witness.toNs())
        .filter(error -> error.writer() == Writer.TOOL)
        .findFirst();
  }

  /** Errors count from the start of the faults that were in force on those members. */
  private Stream<LoggedError> errors(List<String> logs, Witness witness) {
    long fromNs =
        faults(witness)
            .filter(fault -> logs.stream().anyMatch(fault::concerns))
            .mapToLong(FaultSpan::askedNs)
            .reduce(witness.fromNs() - LEAD_NS, Math::min);
    return errors(logs, fromNs, witness.toNs());
  }

  /** The most frequent first. */
  private Stream<LoggedError> errors(List<String> logs, long fromNs, long toNs) {
    return logs.stream()
        .flatMap(log -> LoggedError.in(run.evidence().logs(), log, fromNs, toNs).stream())
        .sorted(Comparator.comparingInt(error -> -error.count()));
  }
}
