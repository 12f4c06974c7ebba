package dev.ordeal.containers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Info;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.DataVolume;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.containers.links.PacketFilter;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A feature that not every container engine has, and that a part of Ordeal needs.
 *
 * @param name a short description
 * @param obstacle why this engine cannot do it; empty if it can
 * @param without what does not work then
 */
public record EngineAbility(String name, Optional<String> obstacle, String without) {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String VOLUME = "/volume";
  private static final int MEGABYTES = 16;

  /**
   * Tries each ability in containers that are removed again; takes a second or two.
   *
   * @throws EnvironmentFailed when not even these containers can be started
   */
  public static List<EngineAbility> of(ContainerEngine engine, Images images) {
    String id = ContainerNames.unique("abilities");
    Map<String, String> labels = ContainerEngine.labels(id);
    OwnNetwork network = OwnNetwork.create(engine, id, labels);
    DataVolume volume = DataVolume.create(engine, id, MEGABYTES, labels);
    MemberContainer toxiproxy =
        MemberContainerPlan.bare(
                new NodeName("toxiproxy"),
                images.toxiproxy(),
                network.subnet().container(2),
                Map.of())
            .withVariables(Map.of("ORDEAL_LINK_RANGE", network.subnet().linkRange()))
            .withVolumes(Map.of(VOLUME, volume.name()))
            .with(MemberContainerPlan.Privileges.NETWORK_ADMIN)
            .on(engine, network, id);
    MemberContainer store = idle("store", images.store(StoreKind.DEFAULT), 3, engine, network, id);
    MemberContainer node = idle("node", images.postgres(), 4, engine, network, id);
    List<MemberContainer> all = List.of(toxiproxy, store, node);
    try {
      Parallel.forEach(all, member -> member.container().start());
      awaitStart(toxiproxy);
      List<EngineAbility> found = new ArrayList<>();
      found.add(
          new EngineAbility(
              "drop packets",
              attempt(() -> PacketFilter.obstacle(toxiproxy)),
              "power-off and cut by silence"));
      found.add(
          new EngineAbility(
              "pause members", attempt(() -> pause(node)), "pause of a member, up --spare"));
      found.add(
          new EngineAbility(
              "disks of a fixed size",
              attempt(() -> answer(toxiproxy, "[[ $(stat -f -c %T " + VOLUME + ") == tmpfs ]]")),
              "fill-disk"));
      found.add(
          new EngineAbility(
              "slow the store's disk",
              attempt(() -> answer(store, "timeout 5 fsync-gate /dev/null sync /dev/shm")),
              "slow-disk of a store member"));
      found.add(new EngineAbility("skew clocks", attempt(() -> answer(node, SKEWED)), "skew"));
      found.addAll(limits(engine.client().infoCmd().exec()));
      return found;
    } finally {
      Parallel.forEach(all, MemberContainer::remove);
      volume.remove();
      network.close();
    }
  }

  /** True if a day's offset moves the clock by more than half a day. */
  private static final String SKEWED =
      "now=$EPOCHSECONDS; "
          + "then=$(FAKETIME=+1d LD_PRELOAD=/usr/lib/ordeal/libfaketime.so date +%s); "
          + "((then - now > 43200))";

  /** Only copies of compose projects have limits. */
  static List<EngineAbility> limits(Info engine) {
    String without = "limits of a compose project's services";
    return List.of(
        limit("limit memory", engine.getMemoryLimit(), without),
        limit("limit CPU time", engine.getCpuCfsQuota(), without));
  }

  private static EngineAbility limit(String name, Boolean there, String without) {
    return new EngineAbility(
        name,
        Boolean.TRUE.equals(there)
            ? Optional.empty()
            : Optional.of("the container engine has no cgroup controller for it"),
        without);
  }

  /** A container that does nothing, with the rights of a member. */
  private static MemberContainer idle(
      String name, String image, int host, ContainerEngine engine, OwnNetwork network, String id) {
    MemberContainer idle =
        MemberContainerPlan.bare(
                new NodeName(name), image, network.subnet().container(host), Map.of())
            .withCommand(List.of("60"))
            .on(engine, network, id);
    idle.container().withCreateContainerCmdModifier(EngineAbility::sleep);
    return idle;
  }

  private static void sleep(CreateContainerCmd create) {
    create.withEntrypoint("sleep");
  }

  /** The packet filter is made before the server starts. */
  private static void awaitStart(MemberContainer toxiproxy) {
    attempt(() ->
            answer(toxiproxy, "until [[ -e /run/ordeal/toxiproxy-pid ]]; do sleep 0.02; done"))
        .ifPresent(reason -> {
          throw new EnvironmentFailed(
              "Toxiproxy's container did not start: " + reason + "; run docker/setup again");
        });
  }

  private static Optional<String> pause(MemberContainer member) {
    member.pause();
    String status = member.status();
    member.resume();
    return status.equals("paused")
        ? Optional.empty()
        : Optional.of("the container stays " + status);
  }

  /** Empty if the command succeeds, else its answer. */
  private static Optional<String> answer(MemberContainer member, String command) {
    ExecAnswer answer = member.exec("root", LIMIT, "bash", "-c", command);
    return answer.ok() ? Optional.empty() : Optional.of(answer.describe());
  }

  private static Optional<String> attempt(Supplier<Optional<String>> obstacle) {
    try {
      return obstacle.get();
    } catch (DockerException | EnvironmentFailed e) {
      return Optional.of(String.valueOf(e.getMessage()).strip().lines().findFirst().orElse(""));
    }
  }
}
