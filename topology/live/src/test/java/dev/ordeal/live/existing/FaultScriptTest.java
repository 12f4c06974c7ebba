package dev.ordeal.live.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.world.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing here reaches a host: ssh is a script that only records what it is sent. */
class FaultScriptTest {
  private static final String SSH_FOR_ONE_LOGIN =
      """
      [ ! -e locked ] || exit 255
      touch locked
      kill -INT $$
      while read -r line; do
        case $line in
          apply | undo) echo "$line" >>calls; [ ! -e lost ] || [ "$line" = apply ] || { rm lost locked; exit 255; } ;;
          *'ordeal: done'*) echo 'ordeal: done' ;;
        esac
      done
      """;

  @TempDir private Path folder;

  @Test
  void a_fault_is_undone_without_a_new_login() throws IOException {
    try (var script = script(Map.of())) {
      script.apply(folder);
      script.undo();
    }
    assertThat(folder.resolve("calls")).hasContent("apply\nundo");
  }

  @Test
  void a_lost_session_is_replaced() throws IOException {
    try (var script = script(Map.of())) {
      script.apply(folder);
      Files.createFile(folder.resolve("lost"));
      script.undo();
    }
    assertThat(folder.resolve("calls")).hasContent("apply\nundo\nundo");
  }

  @Test
  void a_timer_ends_the_fault_of_an_own_command() throws IOException {
    try (var script = script(own("echo run >>calls"))) {
      script.apply(Files.createFile(folder.resolve("record")));
    }
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(folder.resolve("calls")).hasContent("run\nundo db1"));
  }

  @Test
  void the_timer_also_ends_a_fault_that_begins_after_the_deadline() throws IOException {
    String late = "(until [ -s calls ]; do sleep 0.1; done; echo run >>calls) >/dev/null 2>&1 &";
    try (var script = script(own(late), Duration.ofSeconds(6))) {
      script.apply(Files.createFile(folder.resolve("record")));
    }
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(folder.resolve("calls")).hasContent("undo db1\nrun\nundo db1"));
  }

  @Test
  void a_journal_is_found_after_the_file_has_gained_its_system_identifier() throws IOException {
    DrillCommands commands = commands(Map.of(), Duration.ofMinutes(1));
    var entry = UndoJournal.Entry.of(commands, DrillFault.STOP, "db1", List.of());
    try (var journal = UndoJournal.ofDrill(folder, plan(Optional.empty()), commands)) {
      journal.add(entry);
    }
    try (var journal = UndoJournal.ofDrill(folder, plan(Optional.of("1")), commands)) {
      assertThat(journal.entries()).containsExactly(entry);
    }
  }

  @Test
  void the_output_of_a_failed_command_is_not_in_the_message() throws IOException {
    try (var script = script(own("echo token; false; echo run >>calls"))) {
      assertThatThrownBy(() -> script.apply(folder.resolve("record")))
          .hasMessage("its command ended with status 1")
          .isInstanceOfSatisfying(
              Shell.Failed.class, failure -> assertThat(failure.lastLine).isEqualTo("token"));
    }
    assertThat(folder.resolve("calls")).doesNotExist();
  }

  @Test
  void a_shell_fails_at_its_exit_or_at_the_limit() throws IOException {
    try (var shell = new Shell(new ProcessBuilder("sh", "-s"))) {
      assertThatThrownBy(() -> shell.run("sleep 60", Duration.ofMillis(100)))
          .hasMessageContaining("did not end within");
    }
    try (var shell = new Shell(new ProcessBuilder("sh", "-s"))) {
      for (String script : List.of("sleep 5 & exit 3", "true")) {
        assertThatThrownBy(() -> shell.run(script, Duration.ofMinutes(1)))
            .hasMessage("its command ended with status 3");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          proc/mounts | /dev/sda1 / ext4 rw 0 0 |
          proc/mounts | nas:/pg /data nfs4 rw 0 0 | network storage
          sys/class/iscsi_session/session1 | x | network storage
          sys/class/nvme/nvme0/transport | pcie |
          sys/class/nvme/nvme0/transport | tcp | network storage
          etc/keepalived/keepalived.conf | virtual_ipaddress {;  192.0.2.1 label eth0:1;};unicast_peer {;  2001:db8::2;} |
          etc/keepalived/keepalived.conf | virtual_ipaddress {;  2001:db8::1/64;} | IPv6
          etc/default/vip-manager.yml | ip: 2001:db8::1 | IPv6
          """)
  void a_host_that_isolation_would_harm_is_refused(String file, String content, String reason)
      throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("proc/1")).resolve("comm"), "keepalived\n");
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), content.replace(';', '\n') + "\n");
    String check =
        "ORDEAL_ID=1; set -- a b c d\n"
            + TextFiles.resource(FaultScript.class, "systemd-fault.sh")
            + "check_isolation '"
            + folder
            + "'";
    try (var shell = new Shell(new ProcessBuilder("sh", "-s"))) {
      if (reason == null) {
        assertThatCode(() -> shell.run(check, Duration.ofMinutes(1))).doesNotThrowAnyException();
      } else {
        assertThatThrownBy(() -> shell.run(check, Duration.ofMinutes(1)))
            .isInstanceOfSatisfying(
                Shell.Failed.class, failure -> assertThat(failure.lastLine).contains(reason));
      }
    }
  }

  private static Map<DrillFault, LocalCommands.Scripts> own(String run) {
    return Map.of(
        DrillFault.STOP, new LocalCommands.Scripts(run, "echo undo $ORDEAL_MEMBER >>calls"));
  }

  private FaultScript script(Map<DrillFault, LocalCommands.Scripts> own) throws IOException {
    return script(own, Duration.ofMinutes(1));
  }

  private FaultScript script(Map<DrillFault, LocalCommands.Scripts> own, Duration limit)
      throws IOException {
    Files.writeString(folder.resolve("ssh"), SSH_FOR_ONE_LOGIN);
    DrillCommands commands = commands(own, limit);
    return new FaultScript(
        plan(Optional.of("1")),
        commands,
        UndoJournal.Entry.of(commands, DrillFault.STOP, "db1", List.of()));
  }

  private DrillCommands commands(Map<DrillFault, LocalCommands.Scripts> own, Duration limit) {
    return new DrillCommands(
        folder.resolve("shop.yaml"),
        Map.of("db1", "db1"),
        own,
        List.of("sh", "./ssh"),
        "patroni",
        Duration.ofSeconds(2),
        limit,
        Optional.empty(),
        Optional.empty());
  }

  private static ExistingPlan plan(Optional<String> systemIdentifier) {
    return new ExistingPlan(
        Optional.of("shop"),
        systemIdentifier,
        DatabaseUrl.parse("host=db1"),
        Optional.empty(),
        new TreeMap<>(),
        List.of(),
        Optional.empty());
  }
}
