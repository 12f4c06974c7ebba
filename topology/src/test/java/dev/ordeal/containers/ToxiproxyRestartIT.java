package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When Toxiproxy has to be restarted to free a link from its fault, and what survives that. */
@Tag("container")
@Tag("full")
class ToxiproxyRestartIT {
  @Test
  void a_dead_node_keeps_its_data_and_its_links() throws Exception {
    try (Started started =
        new Started(
            Plans.read("restart", "nodes: 1\nstore: { members: 1 }\nagent: { kind: patroni }\n"))) {
      NodeName node = started.leader();
      try (Session session = open(started)) {
        session.append("kept", 1, Started.LIMIT);
      }
      AppliedFault slow =
          started.applyAndCheck(
              new Slow(List.of(started.besideLink(node)), Duration.ofMillis(50), Duration.ZERO));
      AppliedFault kill = started.applyAndCheck(new Kill(new Component.Node(node)));
      hang(started);
      assertThat(slow.heal()).contains("Toxiproxy was restarted");
      kill.heal();
      Started.eventually(() -> latest(started) == 1);
    }
  }

  @Test
  void a_stall_that_holds_data_of_closed_connections_needs_no_restart() throws Exception {
    try (Started started =
        new Started(
            Plans.read("stall", "nodes: 1\nstore: { members: 1 }\nagent: { kind: patroni }\n"))) {
      Link link = started.besideLink(started.leader());
      List<Cut.Flow> flows = List.of(new Cut.Flow(link, true, true));
      AppliedFault stall = started.applyAndCheck(new Cut(flows, Cut.Manner.STALL));
      Endpoint listen = started.environment.containers().addresses().listen(link);
      try (var socket = new Socket(listen.address(), listen.port())) {
        socket.getOutputStream().write(new byte[1 << 20]);
        AppliedFault refusal = started.applyAndCheck(new Cut(flows, Cut.Manner.REFUSAL));

        assertThat(stall.heal()).isEqualTo("toxics removed");
        assertThat(refusal.heal()).isEqualTo("proxies enabled");
      }
    }
  }

  @Test
  void a_shell_is_kept_until_it_ends_or_hangs() throws Exception {
    try (Started started =
            new Started(
                Plans.read(
                    "shell", "nodes: 1\nstore: { members: 1 }\nagent: { kind: patroni }\n"));
        var shell = started.environment.containers().toxiproxy().shell()) {
      ExecAnswer first = shell.run("echo $$", Started.LIMIT);
      assertThat(shell.run("echo a; echo b >&2; exit 3", Started.LIMIT))
          .isEqualTo(new ExecAnswer(3, "a b", ""));
      assertThat(shell.run("echo $$", Started.LIMIT)).isEqualTo(first);

      assertThatIOException()
          .isThrownBy(() -> shell.run("kill $$", Started.LIMIT))
          .withMessageContaining("has ended");
      assertThatIOException()
          .isThrownBy(() -> shell.run("sleep 3; echo late", Duration.ofMillis(500)))
          .withMessageContaining("did not answer");
      assertThat(shell.run("echo new", Started.LIMIT).output()).isEqualTo("new");
    }
  }

  private static long latest(Started started) throws Exception {
    try (Session session = open(started)) {
      return session.readLatest("kept", Started.LIMIT).value();
    }
  }

  private static Session open(Started started) throws Exception {
    return started.environment.sessions().open(new Entry.Primary(), Started.LIMIT);
  }

  private static void hang(Started started) {
    ExecAnswer stopped =
        started
            .environment
            .containers()
            .toxiproxy()
            .exec("root", Started.LIMIT, "bash", "-c", "kill -STOP $(</run/ordeal/toxiproxy-pid)");
    assertThat(stopped.ok()).as(stopped.describe()).isTrue();
  }
}
