package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where the kernel cannot drop packets, a fault that needs this is unavailable, not weaker. */
@Tag("container")
@Tag("full")
class WithoutPacketDropIT {
  private static Started started;

  @BeforeAll
  static void start() {
    started =
        new Started(
            Plans.read("no-drop", "nodes: 2\nstore: { members: 1 }\nagent: { kind: reference }\n"));
    // The state of the container on such a kernel: no filter, and the reason in a file.
    ExecAnswer gone =
        started
            .environment
            .containers()
            .toxiproxy()
            .exec(
                "root",
                Started.LIMIT,
                "bash",
                "-c",
                "nft destroy table ip ordeal && echo taken away >/run/ordeal/no-packet-drop");
    assertThat(gone.ok()).as(gone.describe()).isTrue();
  }

  @AfterAll
  static void end() {
    started.close();
  }

  private static void readBeside(NodeName node) throws SessionFailure {
    readBeside(node, Started.LIMIT);
  }

  private static void readBeside(NodeName node, Duration limit) throws SessionFailure {
    try (Session session = started.environment.sessions().open(new Entry.Beside(node), limit)) {
      session.readLatest("silence", limit);
    }
  }

  @Test
  void silence_is_unavailable_and_says_why() {
    Link link = started.besideLink(started.leader());
    var cut = new Cut(List.of(new Cut.Flow(link, true, true)), Cut.Manner.SILENCE);
    assertThatThrownBy(() -> started.environment.faults().apply(cut))
        .isInstanceOf(FaultUnavailable.class)
        .hasMessage(
            "the container engine's kernel cannot drop packets: taken away;"
                + " use `by: refusal` or `by: stall`");
  }

  @Test
  void a_node_keeps_its_power() throws Exception {
    NodeName node = started.replica();
    assertThatThrownBy(() -> started.environment.faults().apply(new PowerOff(node)))
        .isInstanceOf(FaultUnavailable.class);
    readBeside(node);
  }

  @Test
  void stalled_links_work_and_heal() throws Exception {
    NodeName node = started.leader();
    AppliedFault fault = started.applyAndCheck(stall(node));
    assertThat(fault.means()).isEqualTo("toxic latency 1 h");
    assertThatThrownBy(() -> readBeside(node, Duration.ofSeconds(1)))
        .isInstanceOfSatisfying(
            SessionFailure.class, failure -> assertThat(failure.error()).isEqualTo("timeout"));
    fault.heal();
    readBeside(node);
  }

  private static Cut stall(NodeName node) {
    return new Cut(List.of(new Cut.Flow(started.besideLink(node), true, true)), Cut.Manner.STALL);
  }

  @Test
  void a_recycled_environment_has_no_faults_and_no_rows() throws Exception {
    NodeName node = started.leader();
    try (Session session =
        started.environment.sessions().open(new Entry.Primary(), Started.LIMIT)) {
      session.append("silence", 1, Started.LIMIT);
    }
    started.applyAndCheck(stall(node));
    started.environment.recycle();
    readBeside(node);
    assertThat(started.environment.probes().rows(node, "silence", Started.LIMIT))
        .hasValueSatisfying(rows -> assertThat(rows.present()).isEmpty());
  }
}
