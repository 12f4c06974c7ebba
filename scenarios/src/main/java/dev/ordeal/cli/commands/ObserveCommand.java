package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.options.RunsOption;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.output.OutageLines;
import dev.ordeal.cli.output.VerdictPrinter;
import dev.ordeal.cli.results.RunResult;
import dev.ordeal.cli.results.VerdictJson;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.live.existing.ClusterDescription;
import dev.ordeal.live.existing.ExistingEnvironment;
import dev.ordeal.live.existing.PatroniApi;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.Terminal;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.Folders;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.Trial;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the judged clients against any PostgreSQL while the operator causes a failover. */
@Command(
    name = "observe",
    description = {
      "Measures the outage and counts the lost writes of a failover that you cause yourself.",
      "Writes to tables of its own in any PostgreSQL, and removes them. Causes no fault, and needs"
          + " no container engine."
    })
public final class ObserveCommand extends Subcommand {
  private static final Duration LONGEST = Duration.ofHours(6);

  @Parameters(
      arity = "0..1",
      paramLabel = "URL",
      description =
          "The clients' libpq or JDBC URL. PGHOST, PGPASSWORD, ~/.pgpass and the like apply.")
  private String url = "";

  @Option(
      names = "--for",
      paramLabel = "TIME",
      description = "Ends after this time (default: at Ctrl-C, or after 6h).")
  private String time = "6h";

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "HOST:PORT",
      description = "The servers of the cluster, to judge split brain and routing.")
  private List<String> nodes = List.of();

  @Option(
      names = "--patroni",
      paramLabel = "URL",
      description = "The REST API of one Patroni, which tells the nodes.")
  private @Nullable String patroni;

  @Option(names = "--rto", paramLabel = "TIME", description = "Fails if writes are out for longer.")
  private @Nullable String rto;

  @Mixin private RunsOption runs = new RunsOption();
  @Mixin private ResultFiles resultFiles = new ResultFiles();

  @Override
  ExitCode run() throws IOException {
    DatabaseUrl writes = parse("URL", url);
    List<String> servers =
        nodes.stream()
            .flatMap(node -> parse("--node", "postgresql://" + node).hosts().stream())
            .distinct()
            .toList();
    checkTime("--for", time);
    Optional.ofNullable(rto).ifPresent(text -> checkTime("--rto", text));
    if (patroni != null && !servers.isEmpty()) {
      errors.add("--node: --patroni already tells the nodes; use only one of them");
    }
    runs.check(errors);
    errors.addAll(resultFiles.problems());
    requireValidInput();
    var cluster =
        patroni == null
            ? ClusterDescription.ofServers(servers)
            : ClusterDescription.of(new PatroniApi(patroni)).requireResolvedServers();
    cluster
        .notes()
        .forEach(note -> resultFiles.textOut(spec.commandLine()).println("note: " + note));
    try (var scratch = new ScratchFolder()) {
      AtomicFile.save(scratch.path().resolve("observed.yaml"), cluster.forObservation(writes));
      Path file =
          AtomicFile.save(
              scratch.path().resolve("observation.yaml"),
              scenario(writes, !cluster.members().isEmpty()));
      var problems = new Problems();
      return observe(
          ScenarioReader.read(file, problems)
              .orElseThrow(() ->
                  invalidInput(
                      "could not use the addresses of the nodes: "
                          + problems.inOrder().getFirst().hint())),
          file,
          writes);
    }
  }

  private DatabaseUrl parse(String what, String text) {
    try {
      return DatabaseUrl.parse(text).with(System.getenv());
    } catch (IllegalArgumentException e) {
      throw invalidInput(
          "%s: %s; write it like %s"
              .formatted(
                  what,
                  e.getMessage(),
                  what.equals("URL") ? "postgresql://user@host:5432/database" : "db1:5432"));
    }
  }

  private void checkTime(String option, String text) {
    if (Quantity.duration(text)
        .filter(each -> each.toMillis() >= 100 && each.compareTo(LONGEST) <= 0)
        .isEmpty()) {
      errors.add(
          "%s: invalid time `%s`; use a value such as 30s, from 100ms to 6h"
              .formatted(option, TerminalText.line(text)));
    }
  }

  private String scenario(DatabaseUrl writes, boolean hasNodes) {
    return """
    scenario: "observation of %s"
    environment: observed
    workload: { writes: 50/s }
    warm-up: 1s
    offset: none
    settle: 30s
    steps: [wait: %s]
    promises:
      acknowledged-writes-lost: { exactly: 0 }
    """
            .formatted(String.join(", ", writes.hosts()), time)
        + (rto == null ? "" : "  writes-out: { at-most: " + rto + " }\n")
        + (hasNodes
            ? "  leaders-at-once: { at-most: 1 }\n  writes-misrouted: { at-most: 0 }\n"
            : "");
  }

  private ExitCode observe(Scenario scenario, Path file, DatabaseUrl writes) throws IOException {
    long seed = Seeds.random();
    World world = JavaErrors.ofThisProcess().world(seed);
    PrintWriter text = resultFiles.textOut(spec.commandLine());
    Path folder = runs.newFolder("observation", seed);
    var environment = ExistingEnvironment.observed(scenario.plan(), world, writes);
    var trial =
        new Trial(
            scenario,
            file,
            seed,
            world,
            environment,
            folder,
            List.of(new OutageLines(text, world)));
    try (var _ =
            SignalHandler.ending("counting the lost writes", () -> trial.interrupt("interrupted"));
        environment) {
      Trial.Result result = trial.run(Environment::start);
      new VerdictPrinter(text, Terminal.ansi())
          .print(result.judgement(), result.evidence(), result.safety());
      text.println("page: " + folder.resolve(RunFolder.PAGE));
      environment.close();
      environment.leftover().ifPresent(line -> text.println("warning: " + line));
      text.flush();
      if (resultFiles.isJson()) {
        out()
            .println(
                VerdictJson.of(RunResult.of(result), result.judgement(), result.evidence().run()));
        out().flush();
      }
      resultFiles.write(List.of(RunResult.of(result)), List.of());
      return ExitCode.of(result.judgement().outcome());
    } catch (UnsupportedProject refusal) {
      Folders.remove(folder);
      throw refusal;
    }
  }
}
