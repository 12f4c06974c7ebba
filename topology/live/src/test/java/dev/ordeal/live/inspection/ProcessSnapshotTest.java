package dev.ordeal.live.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessSnapshotTest {
  private static final String SOCKETS =
      """
      socket 00000000:1538 00000000:0000 0A 11
      socket 00000000000000000000000000000000:1538 00000000000000000000000000000000:0000 0A 12
      socket 00000000000000000000000001000000:0050 00000000000000000000000000000000:0000 0A 13
      socket 0000000000000000FFFF0000030012C6:1538 0000000000000000FFFF0000040012C6:C000 01 14
      socket 030012C6:C001 090012C6:094B 02 15
      socket 0B00007F:9000 00000000:0000 0A 98
      socket 00000000:0016 00000000:0000 0A 21
      """;

  @Test
  void only_the_containers_own_processes_and_their_sockets_count() {
    var snapshot =
        new ProcessSnapshot(
            "address 198.18.0.3\n"
                + process(1, "/docker/own", "postgres\0-D\0/my data\0", "A=b=c\0", "11 12 13")
                + process(7, "/docker/own", "postgres: walsender\0\0\0", "\0\0", "11 14 15")
                + process(9, "/docker/other", "sshd\0", "", "21")
                + SOCKETS,
            "own");

    assertThat(snapshot.addresses).containsExactly("198.18.0.3");
    assertThat(snapshot.processes.values())
        .map(each -> each.command().words())
        .containsExactly(List.of("postgres", "-D", "/my data"), List.of("postgres: walsender"));
    assertThat(snapshot.environments).isEqualTo(Map.of(1, Map.of("A", "b=c"), 7, Map.of()));
    assertThat(snapshot.listeners)
        .map(each -> each.local() + " " + each.process().pid())
        .containsExactly("127.0.0.1:80 1", "0.0.0.0:5432 1");
    assertThat(snapshot.connections)
        .map(each -> each.local() + " " + each.remote())
        .containsExactly("198.18.0.3:5432 198.18.0.4:49152");
  }

  @Test
  void without_control_groups_all_processes_count() {
    assertThat(new ProcessSnapshot(process(1, "0::/", "sshd\0", "", "21"), "own").processes)
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "python3 -W ignore /app/patroni.py p.yml, patroni, p.yml",
    "python3 -c import, python3, -c import",
    "/usr/bin/qemu-x86_64 /usr/bin/haproxy haproxy -db, haproxy, -db",
    "/run/rosetta /usr/bin/python3 /usr/bin/patroni p.yml, patroni, p.yml"
  })
  void a_program_is_found_behind_its_interpreter(String line, String program, String arguments) {
    var command = new CommandLine(List.of(line.split(" ")));

    assertThat(command.program()).isEqualTo(program);
    assertThat(String.join(" ", command.arguments())).isEqualTo(arguments);
  }

  private static String process(
      int pid, String group, String command, String environment, String sockets) {
    return "process %d 0 999 %s %s %s %s\n"
        .formatted(pid, hex(group), hex(command), hex(environment), sockets);
  }

  private static String hex(String text) {
    return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
  }
}
