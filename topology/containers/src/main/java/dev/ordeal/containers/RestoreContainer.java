package dev.ordeal.containers;

import dev.ordeal.containers.application.ContainerScript;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.audit.ArchiveBackups;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A container of the nodes' image that can only read their archive, for the restore of a backup.
 */
record RestoreContainer(
    EnvironmentContainers containers, MemberContainer container, Login superuser, RestoreLogs logs)
    implements ArchiveBackups.FreshNode {
  private static final NodeName NAME = new NodeName("ordeal-restore");
  private static final int HOST = 8;

  /** Less than {@link Command#MOST_OUTPUT}, which would cut off the end. */
  private static final int LOG_BYTES = 16_000;

  private static final Duration LOG_LIMIT = Duration.ofSeconds(10);

  static RestoreContainer start(
      EnvironmentPlan plan, EnvironmentContainers containers, Login superuser, RestoreLogs logs) {
    var declared =
        MemberContainerPlan.bare(
                NAME,
                new MemberImages(plan).tools(),
                containers.addresses().subnet().container(HOST),
                Map.of())
            .withCommand(List.of(MemberContainerPlan.INIT, "--", "sleep", "infinity"))
            .withVariables(EnvironmentContainers.archiveVariables(plan))
            .withVolumes(containers.volumes().readOnlyArchive());
    return new RestoreContainer(
        containers, containers.start(ContainerEngine.connect(), declared), superuser, logs);
  }

  @Override
  public Command.Result run(String script, Duration limit) {
    Command.Running running =
        ContainerScript.of(
            container,
            script,
            Map.of(
                "PGHOST",
                "127.0.0.1",
                "PGUSER",
                superuser.user(),
                "PGPASSWORD",
                superuser.password()));
    return running
        .await(limit)
        .orElseGet(() -> Command.Result.none("timed out; " + running.stop()));
  }

  @Override
  public Endpoint server() {
    return new Endpoint(containers.addresses().subnet().container(HOST), ServicePorts.POSTGRESQL);
  }

  @Override
  public void close() {
    try {
      Command.Result log = run("tail -c " + LOG_BYTES + " /tmp/restored.log", LOG_LIMIT);
      // There is none if no restore was tried.
      if (log.status().equals(Optional.of(0))) {
        logs.add(log.output());
      }
    } catch (RuntimeException e) {
      // The result of the restore does not depend on its log.
      logs.add("could not read the log: " + e.getMessage() + "\n");
    } finally {
      containers.remove(NAME);
    }
  }
}
