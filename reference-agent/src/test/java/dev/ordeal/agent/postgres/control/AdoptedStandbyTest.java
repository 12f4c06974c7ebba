package dev.ordeal.agent.postgres.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Ports;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.configuration.ConfigurationWriter;
import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new agent beside a running standby, in a cluster without a leader. */
final class AdoptedStandbyTest {
  /** The previous agent ended during a vote, which also empties {@code restore_command}. */
  @Test
  void one_without_an_upstream_gets_its_configuration_once() {
    assertThat(changesInThreeCycles(true)).containsExactly("write", "signal");
  }

  @Test
  void one_with_an_upstream_keeps_it() {
    assertThat(changesInThreeCycles(false)).isEmpty();
  }

  private static List<String> changesInThreeCycles(boolean withoutUpstream) {
    List<String> changes = new ArrayList<>();
    var ports =
        new ServerComponents.Ports(
            Ports.port(ServerProcess.class, call -> !call.equals("signal") || changes.add(call)),
            Ports.port(DataFiles.class, AdoptedStandbyTest::files),
            new ServerConfiguration(Ports.port(ConfigurationWriter.class, changes::add)),
            Ports.port(LocalQueries.class, call -> call.equals("loadedAt") ? "" : withoutUpstream),
            Ports.port(UpstreamQueries.class, _ -> false));
    var commands = new ServerSettings.Commands(Map.of(), Optional.empty(), Optional.empty());
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var parts =
              ServerComponents.of(world, world.group("agent"), "c", "node1", () -> commands, ports);
          parts.state().answered();
          var reload = new ConfigurationReload(parts);
          for (int cycle = 0; cycle < 3 && parts.configuration().isPending(); cycle++) {
            reload.configure(DynamicSettings.DEFAULTS, false);
          }
        });
    return changes;
  }

  private static Object files(String call) {
    return switch (call) {
      case "state" -> Server.DataDirectory.VALID;
      case "timelineFiles" ->
          new TimelineFiles(
              Ports.port(WalFolder.class, _ -> Ports.port(WalFolder.Search.class, _ -> false)));
      default -> true;
    };
  }
}
