package dev.ordeal.cli.commands;

import dev.ordeal.certificate.DrillRecord;
import dev.ordeal.certificate.SignedDrillRecord;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.cli.options.DrillOptions;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillCommands;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.ExistingPlan;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.DeliberateLoss;
import dev.ordeal.language.DrillSteps;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.live.existing.Drill;
import dev.ordeal.promises.Capability;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.OrdealVersion;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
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
    ExistingPlan plan = planIn(file);
    DrillCommands commands = commandsIn(file);
    if (!sets.stream()
        .allMatch(set -> set.scenario().plan().existing().equals(Optional.of(plan)))) {
      throw new UnsupportedProject("a drill has only one environment; name only " + file);
    }
    if (sets.stream().anyMatch(set -> set.scenario().firstLeader().isPresent())) {
      throw new UnsupportedProject(
          "`first-leader` is refused on a cluster that already runs; use a step `switchover`");
    }
    String cluster = plan.cluster().orElseThrow();
    printPlan(plan, commands, sets, count);
    for (TrialSet set : sets) {
      if (DeliberateLoss.isIn(set.scenario()) && !options.lossConfirmed().equals(plan.cluster())) {
        throw new UnsupportedProject(
            "nothing was changed; `%s` is built to lose commits of your own clients; to accept that, add --confirm %2$s --confirm-data-loss %2$s"
                .formatted(set.name(), cluster));
      }
    }
    if (!options.confirmed().equals(plan.cluster())) {
      throw new UnsupportedProject(
          "%snothing was changed; to run this drill, add --confirm %s"
              .formatted(
                  options
                      .confirmed()
                      .map(name -> "the cluster is not `" + name + "`, so ")
                      .orElse(""),
                  cluster));
    }
    requireChecks(file, plan, commands, sets);
    Optional<SigningKey> key = options.key();
    var drill = new Drill(plan, commands);
    List<String> left = drill.left();
    if (!left.isEmpty()) {
      drill.close();
      throw new UnsupportedProject("an earlier drill has left " + howToUndo(left, file));
    }
    drill.confirm();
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
              sign(plan, drill, folder, key.get());
            }
            out.flush();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
  }

  /** What the checks before each fault need from the file. */
  private static void requireChecks(
      Path file, ExistingPlan plan, DrillCommands commands, List<TrialSet> sets) {
    if (plan.systemIdentifier().isEmpty()) {
      throw new UnsupportedProject(
          file
              + ":1:1: a drill needs `existing.system-identifier`; add the result of `select"
              + " system_identifier from pg_control_system()`");
    }
    if (commands.storeHealth().isEmpty()
        && sets.stream()
            .flatMap(set -> DrillSteps.faults(set.scenario()).stream())
            .anyMatch(List.of(DrillFault.POWER_OFF, DrillFault.ISOLATE)::contains)) {
      throw new UnsupportedProject(
          file
              + ":1:1: `power-off` and `isolate` can take the store's quorum away; list its members"
              + " in `existing.store-health`, or write [] if none runs on these hosts");
    }
  }

  static ExistingPlan planIn(Path file) {
    var problems = new Problems();
    return EnvironmentReader.read(file, problems)
        .orElseThrow(() -> invalid(problems))
        .existing()
        .filter(plan -> plan.cluster().isPresent() && !plan.members().isEmpty())
        .orElseThrow(() ->
            new UnsupportedProject(
                file
                    + ":1:1: a drill needs `existing.cluster` and `existing.members`; write the"
                    + " file with `ordeal adopt URL`"));
  }

  static DrillCommands commandsIn(Path file) {
    var problems = new Problems();
    return DrillCommands.read(file, problems).orElseThrow(() -> invalid(problems));
  }

  private static UnsupportedProject invalid(Problems problems) {
    return new UnsupportedProject(problems.inOrder().getFirst().toString());
  }

  private static String howToUndo(List<String> left, Path file) {
    return String.join(", ", left) + "; run " + ShellCommand.of("undo", file.toString());
  }

  private void printPlan(
      ExistingPlan plan, DrillCommands commands, List<TrialSet> sets, int count) {
    List<DrillFault> faults =
        sets.stream().flatMap(set -> DrillSteps.faults(set.scenario()).stream()).toList();
    out.printf(
        "A drill on the running cluster `%s` (%s): %s in %s.%n",
        plan.cluster().orElseThrow(),
        String.join(", ", plan.members().keySet()),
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
                        .collect(Collectors.joining(", then ")))));
    out.println("Risks, also for your own clients and data:");
    faults.stream()
        .distinct()
        .forEach(fault ->
            out.printf(
                "  %d x %s: %s%s%n",
                (long) Collections.frequency(faults, fault) * count,
                fault.word(),
                fault.risk(),
                List.of(DrillFault.SWITCHOVER, DrillFault.KILL_SERVER).contains(fault)
                    ? ""
                    : " (ends after " + Quantity.text(commands.deadline()) + " at the latest)"));
    out.flush();
  }

  /** Every run in the folder that has caused a fault, also an interrupted one. */
  private void sign(ExistingPlan plan, Drill drill, Path folder, SigningKey key)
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
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("identifier", plan.systemIdentifier().orElse("not recorded"));
    facts.put(
        "members",
        plan.members().entrySet().stream()
            .map(member -> member.getKey() + " at " + member.getValue().postgresql())
            .collect(Collectors.joining(", ")));
    facts.put("route", plan.writes().toString());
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
                        plan.cluster().orElseThrow(),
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
