package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.language.StepAction.Part;
import dev.ordeal.language.Target;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The target {@code proxy} follows the route of the plan. */
class RouteTargetsTest {
  private static final Target PROXY = new Target.ByRole(Target.RoleWord.PROXY);

  @Test
  void every_proxy_of_the_route_is_a_target() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TargetResolver targets = targets(world, "east", "west");
          assertThat(targets.members(PROXY)).containsExactly("east", "west");
          assertThat(targets.components(Part.WHOLE, new Target.Named("west")))
              .containsExactly(new Component.Proxy(new NodeName("west")));
        });
  }

  @Test
  void without_a_proxy_the_target_matches_nothing() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TargetResolver targets = targets(world);
          assertThatThrownBy(() -> targets.members(PROXY)).isInstanceOf(UnresolvedTarget.class);
        });
  }

  private static TargetResolver targets(World world, String... proxies) {
    List<ProxyPlan> route =
        Stream.of(proxies)
            .map(name -> read("proxy: { name: " + name + " }").route().proxies().getFirst())
            .toList();
    return targets(world, read("nodes: 3").withRoute(ClientRoute.through(route)));
  }

  @Test
  void a_list_may_name_all_members_of_a_store_that_has_none(@TempDir Path folder)
      throws IOException {
    Path compose = Files.writeString(folder.resolve("compose.yaml"), "services: {}");
    var none = read("{ compose: { file: '" + compose + "' }, store: { members: 0 } }").store();
    var list =
        new Target.Group(List.of(PROXY, new Target.ByRole(Target.RoleWord.EVERY_DCS_MEMBER)));
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world ->
            assertThat(targets(world, read("nodes: 3").withStore(none)).members(list))
                .containsExactly("proxy"));
  }

  private static TargetResolver targets(World world, EnvironmentPlan plan) {
    var environment = new SimulatedEnvironment(plan, world, Set.of());
    var run = RunContext.of(world, environment, new MemoryRecorder(world), List.of());
    return new TargetResolver(run, new FaultInjector(run, new FaultMarks(run.recorder()), false));
  }

  private static EnvironmentPlan read(String text) {
    return EnvironmentReader.read("test", "test.yaml", text, new Problems()).orElseThrow();
  }
}
