package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.DiskKeeper;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.fault.BrokenDisk;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FillDisk;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.Wipe;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("container")
@Tag("full")
class BlockStorageIT {
  private static final String PLAN =
      "{ nodes: 1, store: { members: 1 }, storage: block, agent: { kind: reference, ttl: 20s } }";
  private static final NodeName NODE = new NodeName("node1");

  @Test
  void no_other_file_system_is_frozen_or_shut_down() throws IOException {
    StoreImages.buildDiskKeeper();
    try (var keeper =
            DiskKeeper.start(
                ContainerEngine.connect(), RealWorld.of(1), ContainerNames.unique("refusals"));
        InputStream script =
            Objects.requireNonNull(getClass().getResourceAsStream("disk-refusals.py"))) {
      assertThatThrownBy(() -> keeper.create(Map.of(NODE, Integer.MAX_VALUE)))
          .isInstanceOf(UnsupportedProject.class)
          .hasMessageEndingWith("lower `disk`");

      ExecAnswer answer =
          keeper.exec(
              Started.PATIENCE,
              "python3",
              "-c",
              new String(script.readAllBytes(), StandardCharsets.UTF_8));

      assertThat(answer.output().lines())
          .as(answer.describe())
          .containsExactly(
              "/volumes/one is not mounted",
              "/volumes/one is not on a loop device",
              "/volumes/one is on another loop device",
              "the loop device of /volumes/one has another image",
              "the call would be made");
    }
  }

  @Test
  void only_synced_writes_survive_a_power_loss_and_a_hung_disk_does_not_prevent_the_removal()
      throws FaultUnavailable {
    String id;
    try (var started = new Started(Plans.read("block", PLAN))) {
      id = started.environment.containers().id();
      shell(started, "echo synced >a; touch b; sync a b .; echo cached >>b");

      started.applyAndCheck(new PowerOff(NODE)).heal();

      assertThat(shell(started, "cat a b")).isEqualTo("synced\n");
      started.applyAndCheck(new BrokenDisk(new Component.Node(NODE), true));
    }
    assertThat(ContainerEngine.connect().labelled(id)).isEmpty();
  }

  @Test
  void faults_of_disks_heal_and_end_with_their_member() throws FaultUnavailable {
    try (var started = new Started(Plans.read("block", PLAN))) {
      var node = new Component.Node(NODE);
      started.applyAndCheck(new FillDisk(NODE)).heal();
      for (Component member : List.of(node, new Component.StoreMember(new NodeName("etcd1")))) {
        for (boolean hangs : List.of(true, false)) {
          started.applyAndCheck(new BrokenDisk(member, hangs)).heal();
          for (Fault end : List.of(new Kill(member), new PowerOff(member.host()))) {
            AppliedFault broken = started.applyAndCheck(new BrokenDisk(member, hangs));
            started.applyAndCheck(end).heal();
            assertThat(broken.inForce()).isFalse();
          }
        }
      }
      started.awaitSteady();
      started.applyAndCheck(new Wipe(node)).heal();
      assertThat(shell(started, "ls pgdata/base 2>/dev/null || true")).isEmpty();
      started.environment.recycle();
    }
  }

  private static String shell(Started started, String script) {
    ExecAnswer answer =
        started
            .member(NODE)
            .exec(
                "postgres",
                Started.PATIENCE,
                "sh",
                "-ec",
                "cd /var/lib/postgresql/data; " + script);
    assertThat(answer.ok()).as(answer.describe()).isTrue();
    return answer.output();
  }
}
