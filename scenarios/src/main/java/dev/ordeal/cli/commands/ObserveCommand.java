package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.KubernetesOptions;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.options.RunsOption;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.output.OutageLines;
import dev.ordeal.cli.output.VerdictPrinter;
import dev.ordeal.cli.results.RunResult;
import dev.ordeal.cli.results.VerdictJson;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.live.existing.ClusterDescription;
import dev.ordeal.live.existing.ExistingEnvironment;
import dev.ordeal.live.existing.PatroniApi;
import dev.ordeal.live.kubernetes.ClusterAddress;
import dev.ordeal.live.kubernetes.ClusterDiscovery;
import dev.ordeal.live.kubernetes.PodObservation;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.Terminal;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.Folders;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.ShellCommand;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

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
          "The clients' libpq or JDBC URL; PGHOST, PGPASSWORD, ~/.pgpass and the like apply."
              + " Or a cluster on Kubernetes, as kubernetes:[CONTEXT/]NAMESPACE/NAME.")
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

  @Mixin private KubernetesOptions kubernetes = new KubernetesOptions();

  @Mixin private RunsOption runs = new RunsOption();
  @Mixin private ResultFiles resultFiles = new ResultFiles();

  @Override
  ExitCode run() throws IOException {
    checkTime("--for", time);
    Optional.ofNullable(rto).ifPresent(text -> checkTime("--rto", text));
    runs.check(errors);
    errors.addAll(resultFiles.problems());
    return ClusterAddress.isMeant(url) ? observePods() : observeHosts();
  }

  private ExitCode observePods() throws IOException {
    if (patroni != null || !nodes.isEmpty()) {
      errors.add("--node, --patroni: Kubernetes tells the nodes; remove the option");
    }
    requireValidInput();
    ClusterDiscovery cluster = kubernetes.discover(url);
    try (var scratch = new ScratchFolder()) {
      Path file = files(scratch, cluster.forObservation(), cluster.address().text(), true);
      Scenario scenario = read(file);
      try (Drill observation = PodObservation.begin(cluster, this::note)) {
        return observe(
            scenario,
            file,
            world -> observation.environment(scenario.plan(), world).orElseThrow(),
            _ ->
                observation
                    .stopReason()
                    .map(reason -> reason + "; run " + ShellCommand.of("undo", url)));
      }
    }
  }

  private ExitCode observeHosts() throws IOException {
    kubernetes.requireAbsent(errors);
    DatabaseUrl writes = parse("URL", url);
    List<String> servers =
        nodes.stream()
            .flatMap(node -> parse("--node", "postgresql://" + node).hosts().stream())
            .distinct()
            .toList();
    if (patroni != null && !servers.isEmpty()) {
      errors.add("--node: --patroni already tells the nodes; use only one of them");
    }
    requireValidInput();
    var cluster =
        patroni == null
            ? ClusterDescription.ofServers(servers)
            : ClusterDescription.of(new PatroniApi(patroni)).requireResolvedServers();
    cluster.notes().forEach(this::note);
    try (var scratch = new ScratchFolder()) {
      Path file =
          files(
              scratch,
              cluster.forObservation(writes),
              String.join(", ", writes.hosts()),
              !cluster.members().isEmpty());
      Scenario scenario = read(file);
      return observe(
          scenario,
          file,
          world -> ExistingEnvironment.observed(scenario.plan(), world, writes),
          ExistingEnvironment::leftover);
    }
  }

  private void note(String text) {
    resultFiles.textOut(spec.commandLine()).println("note: " + text);
  }

  /** Writes the environment and the scenario, and returns the latter. */
  private Path files(ScratchFolder scratch, String environment, String subject, boolean hasNodes)
      throws IOException {
    AtomicFile.save(scratch.path().resolve("observed.yaml"), environment);
    return AtomicFile.save(scratch.path().resolve("observation.yaml"), scenario(subject, hasNodes));
  }

  private Scenario read(Path file) {
    var problems = new Problems();
    return ScenarioReader.read(file, problems)
        .orElseThrow(() ->
            invalidInput(
                (ClusterAddress.isMeant(url)
                        ? "could not use the names of the options and pods: "
                        : "could not use the addresses of the nodes: ")
                    + problems.inOrder().getFirst().hint()));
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

  private String scenario(String subject, boolean hasNodes) {
    return """
    scenario: %s
    environment: observed
    workload: { writes: 50/s }
    warm-up: 1s
    offset: none
    settle: 30s
    steps: [wait: %s]
    promises:
      acknowledged-writes-lost: { exactly: 0 }
    """
            .formatted(JsonMapper.shared().writeValueAsString("observation of " + subject), time)
        + (rto == null ? "" : "  writes-out: { at-most: " + rto + " }\n")
        + (hasNodes
            ? "  leaders-at-once: { at-most: 1 }\n  writes-misrouted: { at-most: 0 }\n"
            : "");
  }

  /**
   * @param leftover what the user has to remove, once the environment is closed
   */
  private <E extends Environment> ExitCode observe(
      Scenario scenario,
      Path file,
      Function<World, E> create,
      Function<E, Optional<String>> leftover)
      throws IOException {
    long seed = Seeds.random();
    World world = JavaErrors.ofThisProcess().world(seed);
    PrintWriter text = resultFiles.textOut(spec.commandLine());
    Path folder = runs.newFolder("observation", seed);
    E environment = create.apply(world);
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
      leftover.apply(environment).ifPresent(line -> text.println("warning: " + line));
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
