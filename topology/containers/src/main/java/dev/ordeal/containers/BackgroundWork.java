package dev.ordeal.containers;

import dev.ordeal.containers.application.ContainerScript;
import dev.ordeal.environment.BackgroundJob;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.Database;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.application.ConnectionVariables;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs background jobs in a container of their own, which no fault reaches except on its links. */
record BackgroundWork(
    EnvironmentContainers containers, List<BackgroundJob> jobs, Map<String, String> connection)
    implements BackgroundJob.Running {
  private static final NodeName NAME = new NodeName("ordeal-background");
  private static final Duration LIMIT = Duration.ofMinutes(2);

  static BackgroundWork start(
      EnvironmentPlan plan,
      EnvironmentContainers containers,
      Database database,
      List<BackgroundJob> jobs) {
    Map<String, String> connection = ConnectionVariables.with(Map.of(), database);
    connection.put(
        "NODE_HOSTS",
        plan.nodes().stream()
            .map(node ->
                containers
                    .addresses()
                    .listen(new Link(Link.CLIENTS, node.value(), ServicePorts.POSTGRESQL))
                    .address())
            .collect(Collectors.joining(",")));
    var work = new BackgroundWork(containers, jobs, connection);
    try (var _ = Waiting.begin("the background work to start")) {
      containers.startTools(plan, NAME, Map.of());
      jobs.forEach(job -> work.require(job, "check"));
      // Each job stays in the process group of the script that starts it.
      jobs.forEach(job -> work.require(job, ">>/tmp/log 2>&1 & echo $$ >/tmp/" + job.kind()));
      return work;
    } catch (RuntimeException e) {
      containers.remove(NAME);
      throw e;
    }
  }

  private void require(BackgroundJob job, String mode) {
    failureOf(job, mode)
        .ifPresent(reason -> {
          throw new UnsupportedProject(
              job.position(),
              "`%s` failed before any fault: %s".formatted(job.kind(), reason),
              "check that it suits the environment's `data`");
        });
  }

  private Optional<String> failureOf(BackgroundJob job, String mode) {
    Map<String, String> variables = new TreeMap<>(connection);
    variables.putAll(job.settings());
    Command.Result result =
        ContainerScript.of(
                containers.member(NAME), "background-work " + job.kind() + " " + mode, variables)
            .await(LIMIT)
            .orElse(Command.Result.none("it did not end within " + DurationText.of(LIMIT)));
    return result.status().equals(Optional.of(0)) ? Optional.empty() : Optional.of(result.output());
  }

  @Override
  public List<String> stillFailing() {
    String log = log();
    List<String> failures = new ArrayList<>();
    for (BackgroundJob job : jobs) {
      String last = after(job.kind() + " ", log).reduce("", (_, later) -> later);
      // The long queries were ended on purpose.
      if (last.startsWith("failed") && !job.kind().equals("long-query")) {
        end(job.kind());
        failureOf(job, "check")
            .ifPresent(reason -> failures.add("`%s`: %s".formatted(job.kind(), reason.strip())));
      }
    }
    return failures;
  }

  private void end(String kind) {
    ExecAnswer answer =
        containers
            .member(NAME)
            .exec("postgres", LIMIT, "sh", "-c", "kill -KILL -$(cat /tmp/" + kind + ")");
    if (!answer.ok()) {
      throw new EnvironmentFailed("could not stop `%s`: %s".formatted(kind, answer.describe()));
    }
  }

  private String log() {
    ExecAnswer file = containers.member(NAME).exec("postgres", LIMIT, "cat", "/tmp/log");
    if (!file.ok()) {
      throw new EnvironmentFailed(
          "could not read the log of the background work: " + file.describe());
    }
    return file.output();
  }

  @Override
  public boolean stopLongQueries() {
    if (jobs.stream().noneMatch(job -> job.kind().equals("long-query"))) {
      return false;
    }
    end("long-query");
    return true;
  }

  @Override
  public List<BackgroundJob.Summary> stop() {
    try {
      String log = log();
      // While it has its network, so that the servers see the connections close.
      containers.member(NAME).kill();
      return jobs.stream()
          .map(job ->
              new BackgroundJob.Summary(
                  job.kind(),
                  after(job.kind() + " done ", log).mapToLong(Long::parseLong).sum(),
                  after(job.kind() + " failed ", log).toList()))
          .toList();
    } finally {
      containers.remove(NAME);
    }
  }

  private static Stream<String> after(String prefix, String log) {
    return log.lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()));
  }
}
