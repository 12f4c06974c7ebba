package dev.ordeal.cli.commands;

import dev.ordeal.certificate.DrillRecord;
import dev.ordeal.certificate.SignedDrillRecord;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.cli.options.DrillOptions;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.drill.DrillTarget;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.DeliberateLoss;
import dev.ordeal.language.DrillSteps;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.OrdealVersion;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Surrounds the runs on a cluster that already runs: the plan and its confirmation before them, the
 * signed record after them. For other environments it does nothing.
 */
final class DrillSession implements AutoCloseable {
  private final Runnable atEnd;
  private final PrintWriter out;
  private final Optional<Drill> confirmed;

  /**
   * @param named the environment file that the command line names
   * @param count the trials of each set
   * @throws UnsupportedProject unless the drill may begin
   */
  DrillSession(
      DrillOptions options,
      Optional<String> named,
      List<TrialSet> sets,
      int count,
      Path folder,
      PrintWriter out)
      throws IOException {
    this.out = out;
    if (sets.stream().noneMatch(set -> set.scenario().plan().offers(Capability.RUNNING_CLUSTER))) {
      if (options.confirmed().or(options::lossConfirmed).isPresent()) {
        throw new UnsupportedProject(
            "--confirm: this environment is not a cluster that already runs; name its file");
      }
      confirmed = Optional.empty();
      atEnd = () -> {};
      return;
    }
    Path file =
        named
            .map(Path::of)
            .filter(Files::isRegularFile)
            .orElseThrow(() ->
                new UnsupportedProject(
                    "a drill takes its commands only from the command line; name one environment"
                        + " file with --environment"));
    DrillTarget target = DrillTarget.read(file);
    if (!sets.stream().allMatch(set -> set.scenario().plan().kind().equals(target.cluster()))) {
      throw new UnsupportedProject("a drill has only one environment; name only " + file);
    }
    if (sets.stream().anyMatch(set -> set.scenario().firstLeader().isPresent())) {
      throw new UnsupportedProject(
          "`first-leader` is refused on a cluster that already runs; use a step `switchover`");
    }
    String cluster = target.name();
    List<DrillFault> faults =
        sets.stream().flatMap(set -> DrillSteps.faults(set.scenario()).stream()).toList();
    printPlan(target, faults, sets, count);
    for (TrialSet set : sets) {
      if (DeliberateLoss.isIn(set.scenario())
          && !options.lossConfirmed().equals(Optional.of(cluster))) {
        throw new UnsupportedProject(
            "nothing was changed; `%s` is built to lose commits of your own clients; to accept that, add --confirm %2$s --confirm-data-loss %2$s"
                .formatted(set.name(), cluster));
      }
    }
    if (!options.confirmed().equals(Optional.of(cluster))) {
      throw new UnsupportedProject(
          "%snothing was changed; to run this drill, add --confirm %s"
              .formatted(
                  options
                      .confirmed()
                      .map(name -> "the cluster is not `" + name + "`, so ")
                      .orElse(""),
                  cluster));
    }
    target.requireChecks(faults);
    Optional<SigningKey> key = options.key();
    Drill drill = target.lock();
    List<String> left = drill.left();
    if (!left.isEmpty()) {
      drill.close();
      throw new UnsupportedProject("an earlier drill has left " + howToUndo(left, file));
    }
    drill.confirm();
    confirmed = Optional.of(drill);
    SignalHandler signals = SignalHandler.awaiting("", () -> drill.stop("it was interrupted"));
    atEnd =
        () -> {
          try (signals;
              drill) {
            drill
                .stopReason()
                .filter(_ -> drill.hasActed())
                .ifPresent(reason ->
                    out.println("The drill was ended: " + TerminalText.line(reason) + "."));
            drill.outputOfFailures().forEach(line -> out.println(TerminalText.line(line)));
            if (!drill.left().isEmpty()) {
              out.println("The drill has left " + howToUndo(drill.left(), file));
            }
            if (key.isPresent()) {
              sign(target, drill, folder, key.get());
            }
            out.flush();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
  }

  /** What the runs need to disturb the cluster; empty for other environments. */
  Optional<Drill> drill() {
    return confirmed;
  }

  private static String howToUndo(List<String> left, Path file) {
    return String.join(", ", left) + "; run " + ShellCommand.of("undo", file.toString());
  }

  private void printPlan(
      DrillTarget target, List<DrillFault> faults, List<TrialSet> sets, int count) {
    out.printf(
        "A drill on the running cluster `%s` (%s): %s in %s.%n",
        target.name(),
        target.cluster().nodes().stream().map(NodeName::value).collect(Collectors.joining(", ")),
        TerminalText.count((long) faults.size() * count, "fault"),
        TerminalText.count((long) sets.size() * count, "run"));
    sets.forEach(set ->
        out.println(
            "  "
                + set.name()
                + ": "
                + TerminalText.line(
                    set.scenario().steps().stream()
                        .filter(step ->
                            step.action() instanceof StepAction.Injection
                                || step.action() instanceof StepAction.Request)
                        .map(Step::text)
                        .reduce((first, next) -> first + ", then " + next)
                        .orElse("no fault"))));
    target.additions().forEach(out::println);
    out.println("Risks, also for your own clients and data:");
    faults.stream()
        .distinct()
        .forEach(fault ->
            out.printf(
                "  %d x %s: %s%n",
                (long) Collections.frequency(faults, fault) * count,
                fault.word(),
                target.risk(fault)));
    out.flush();
  }

  /** Every run in the folder that has caused a fault, also an interrupted one. */
  private void sign(DrillTarget target, Drill drill, Path folder, SigningKey key)
      throws IOException {
    List<DrillRecord.Entry> entries = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    for (Path each : ReportCommand.runsIn(folder)) {
      JudgedRun.of(each, Optional.empty(), unreadable)
          .map(run ->
              DrillRecord.Entry.of(
                  folder, new RunFolder(each), run.evidence(), run.judgement().verdicts()))
          .filter(entry -> !entry.actions().isEmpty())
          .ifPresent(entries::add);
    }
    unreadable.forEach(line -> out.println("not in the record: " + line));
    if (entries.isEmpty()) {
      return;
    }
    entries.sort(Comparator.comparing(entry -> entry.actions().getFirst()));
    Map<String, String> facts = new LinkedHashMap<>(target.facts());
    facts.put("run by", System.getProperty("user.name") + ", with Ordeal " + OrdealVersion.text());
    drill.stopReason().ifPresent(reason -> facts.put("ended by", reason));
    drill.left().forEach(each -> facts.merge("not undone", each, (all, next) -> all + ", " + next));
    unreadable.stream().findFirst().ifPresent(line -> facts.put("incomplete", line));
    out.println(
        "drill record: "
            + AtomicFile.save(
                folder.resolve(DrillRecord.FILE),
                SignedDrillRecord.page(
                    DrillRecord.of(
                        target.name(),
                        drill.stopReason().isEmpty()
                            && unreadable.isEmpty()
                            && drill.left().isEmpty(),
                        facts,
                        entries),
                    key)));
  }

  @Override
  public void close() {
    atEnd.run();
  }
}
