package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Server and agent are found by what they are, whatever started them. */
class ProcessTableTest {
  @Test
  void the_server_is_the_postmaster_and_a_zombie_has_ended() {
    ProcessTable table =
        table(
            "1 0 S tini -- patroni /etc/patroni.yml",
            "7 1 S /usr/bin/python3 /usr/local/bin/patroni /etc/patroni.yml",
            "40 7 S /usr/lib/postgresql/17/bin/postgres -D /data --port=5432",
            "41 40 S postgres:~demo:~checkpointer~",
            "42 40 Z postgres:~demo:~walwriter~",
            "50 0 S sleep infinity");
    assertThat(table.server()).map(ProcessTable.Entry::pid).contains("40");
    assertThat(table.find("42")).isEmpty();
    assertThat(table.agent()).map(ProcessTable.Entry::pid).contains("7");
  }

  @Test
  void patroni_as_first_process_only_waits_for_the_one_that_works() {
    ProcessTable table =
        table("1 0 S python3 -u /usr/bin/patroni /p.yml", "12 1 S python3 /usr/bin/patroni /p.yml");
    assertThat(table.agent()).map(ProcessTable.Entry::pid).contains("12");
    assertThat(table.server()).isEmpty();
  }

  @Test
  void other_agents_are_known_too_and_a_run_that_initialises_is_no_server() {
    ProcessTable table =
        table(
            "1 0 S /usr/bin/pg_autoctl run",
            "9 1 S postgres --single -D /data",
            "10 1 S postgres -D /data");
    assertThat(table.agent()).map(ProcessTable.Entry::pid).contains("1");
    assertThat(table.server()).map(ProcessTable.Entry::pid).contains("10");
  }

  private static ProcessTable table(String... lines) {
    return ProcessTable.parse(String.join("\n", lines).replace(' ', '\t').replace('~', ' '));
  }
}
