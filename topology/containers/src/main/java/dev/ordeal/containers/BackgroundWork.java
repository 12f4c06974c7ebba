package dev.ordeal.containers;

import dev.ordeal.containers.application.ContainerScript;
import dev.ordeal.containers.engine.MemberContainer;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs background jobs in a container of their own, which no fault reaches except on its links. */
record BackgroundWork(EnvironmentContainers containers, List<BackgroundJob> jobs)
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
    try (var _ = Waiting.begin("the background work to start")) {
      MemberContainer tools = containers.startTools(plan, NAME, Map.of());
      jobs.forEach(job -> run(tools, job, connection, "check"));
      // Each job stays in the process group of the script that starts it.
      jobs.forEach(
          job -> run(tools, job, connection, ">>/tmp/log 2>&1 & echo $$ >/tmp/" + job.kind()));
      return new BackgroundWork(containers, jobs);
    } catch (RuntimeException e) {
      containers.remove(NAME);
      throw e;
    }
  }

  private static void run(
      MemberContainer tools, BackgroundJob job, Map<String, String> connection, String mode) {
    Map<String, String> variables = new TreeMap<>(connection);
    variables.putAll(job.settings());
    Command.Result result =
        ContainerScript.of(tools, "background-work " + job.kind() + " " + mode, variables)
            .await(LIMIT)
            .orElse(Command.Result.none("it did not end within " + DurationText.of(LIMIT)));
    if (!result.status().equals(Optional.of(0))) {
      throw new UnsupportedProject(
          job.position(),
          "`%s` failed before any fault: %s".formatted(job.kind(), result.output()),
          "check that it suits the environment's `data`");
    }
  }

  @Override
  public boolean stopLongQueries() {
    if (jobs.stream().noneMatch(job -> job.kind().equals("long-query"))) {
      return false;
    }
    ExecAnswer answer =
        containers
            .member(NAME)
            .exec("postgres", LIMIT, "sh", "-c", "kill -KILL -$(cat /tmp/long-query)");
    if (!answer.ok()) {
      throw new EnvironmentFailed("could not stop the long queries: " + answer.describe());
    }
    return true;
  }

  @Override
  public List<BackgroundJob.Summary> stop() {
    try {
      MemberContainer tools = containers.member(NAME);
      ExecAnswer file = tools.exec("postgres", LIMIT, "cat", "/tmp/log");
      if (!file.ok()) {
        throw new EnvironmentFailed(
            "could not read the log of the background work: " + file.describe());
      }
      String log = file.output();
      // While it has its network, so that the servers see the connections close.
      tools.kill();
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
