package dev.ordeal.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell with one child stands in for the postmaster, a directory for {@code /proc}. */
final class ServerActivityTest {
  @TempDir Path proc;
  private Process postmaster;
  private ProcessHandle startup;

  @BeforeEach
  void start() throws IOException {
    postmaster = new ProcessBuilder("sh", "-c", "sleep 60 & echo $!; wait").start();
    startup = ProcessHandle.of(Long.parseLong(postmaster.inputReader().readLine())).orElseThrow();
  }

  @AfterEach
  void stop() throws InterruptedException {
    startup.destroyForcibly();
    postmaster.waitFor();
  }

  private Optional<Long> activity() {
    return new ServerActivity(proc).of(Optional.of(postmaster.toHandle()), false);
  }

  private void write(ProcessHandle process, String file, String text) throws IOException {
    Path folder = Files.createDirectories(proc.resolve(Long.toString(process.pid())));
    Files.writeString(folder.resolve(file), text);
  }

  private static String stat(int userTicks) {
    return "1 (postgres) S 0 0 0 0 0 0 0 0 0 0 " + userTicks + " 0 0";
  }

  @Test
  void activity_is_unknown_until_all_that_it_needs_can_be_read() throws IOException {
    assertThat(activity()).isEmpty();
    write(ProcessHandle.current(), "stat", stat(0));
    assertThat(activity()).isEmpty();
    write(startup, "cmdline", "postgres: startup recovering");
    assertThat(activity()).isEmpty();
    write(startup, "stat", stat(7));
    assertThat(activity()).contains(7L);
    write(startup, "io", "rchar: 8192\nwchar: 4096\n");
    assertThat(activity()).contains(3L);
  }

  @Test
  void a_server_without_a_working_process_has_no_activity() {
    assertThat(ServerActivity.LOCAL.of(Optional.of(postmaster.toHandle()), false)).contains(0L);
  }

  @Test
  void an_absent_server_has_no_activity_only_if_proc_can_be_read() {
    assertThat(ServerActivity.LOCAL.of(Optional.empty(), false)).contains(0L);
    assertThat(new ServerActivity(proc).of(Optional.empty(), false)).isEmpty();
  }

  @Test
  void a_wal_sender_makes_progress_in_a_shutdown_only_by_reading_wal() throws IOException {
    var activity = new ServerActivity(proc);
    write(ProcessHandle.current(), "stat", stat(0));
    write(startup, "cmdline", "postgres: walsender replicator 198.18.0.2(4711) streaming");
    write(startup, "stat", stat(900));
    write(startup, "io", "rchar: 8192\nwchar: 0\n");
    assertThat(activity.of(Optional.of(postmaster.toHandle()), true)).contains(2L);
  }
}
