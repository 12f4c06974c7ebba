package dev.ordeal.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Server processes are shells under another name, which wait for the end of their input. */
@Timeout(60)
class PostmasterTest {
  private static final int KILLED = 137;

  @TempDir Path folder;
  private final List<Process> started = new ArrayList<>();
  private Path data;
  private Postmaster postmaster;

  @BeforeEach
  void prepare() throws IOException {
    data = Files.createDirectory(folder.resolve("data"));
    for (String name : List.of("postgres", "postmaster", "sh")) {
      Files.copy(Path.of("/bin/sh"), folder.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
    }
    postmaster = new Postmaster(Servers.in(folder, BootstrapSection.NONE), RealWorld.of(1));
  }

  @AfterEach
  void endProcesses() throws InterruptedException {
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
    // Or its watcher would look for orphans during the next test, whose folder can reuse the inode.
    assertThat(postmaster.isAlive()).isFalse();
  }

  private Process start(String name, Path directory) throws IOException {
    return start(name, directory, "echo; read line; exit 0");
  }

  private Process start(String name, Path directory, String script, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(folder.resolve(name).toString(), "-c", script));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(Files.createDirectories(directory).toFile()).start();
    started.add(process);
    assertThat(process.getInputStream().read()).isEqualTo('\n');
    return process;
  }

  private Process adopt(Process process) throws IOException {
    Files.writeString(data.resolve("postmaster.pid"), process.pid() + "\n" + data + "\n");
    postmaster.adopt();
    return process;
  }

  /** Lets it end by itself: the code is 0 unless it has been sent a signal before. */
  private static int exitCode(Process process) throws Exception {
    process.getOutputStream().close();
    return process.waitFor();
  }

  @Test
  void another_instance_with_the_recorded_number_is_left_alone() throws Exception {
    Process other = adopt(start("postgres", folder.resolve("other")));
    Path ours = Files.copy(data.resolve("postmaster.pid"), folder.resolve("ours.lock"));
    Path theirs =
        Files.writeString(
            folder.resolve("theirs.lock"), other.pid() + "\n" + folder.resolve("other"));
    assertThat(postmaster.pid()).isEmpty();
    postmaster.cleanUpAfterCrash(List.of(ours, theirs));
    assertThat(data.resolve("postmaster.pid")).doesNotExist();
    assertThat(ours).doesNotExist();
    assertThat(theirs).exists();
    assertThat(exitCode(other)).isZero();
  }

  @Test
  void a_shell_in_the_data_directory_is_left_alone() throws Exception {
    Process shell = adopt(start("sh", data));
    postmaster.killAll();
    assertThat(exitCode(shell)).isZero();
  }

  @Test
  void a_process_of_another_parent_is_no_child() throws Exception {
    adopt(start("postgres", data));
    assertThat(postmaster.child(start("postgres", folder.resolve("other")).pid())).isEmpty();
  }

  @Test
  void a_server_started_as_postmaster_is_adopted_and_keeps_its_lock_file() throws Exception {
    Process server = adopt(start("postmaster", data));
    postmaster.cleanUpAfterCrash(List.of());
    assertThat(postmaster.pid()).contains(server.pid());
    assertThat(data.resolve("postmaster.pid")).exists();
  }

  @Test
  void a_server_started_after_the_agent_is_adopted_once() throws Exception {
    assertThat(postmaster.adoptNew()).isFalse();
    Process server = start("postgres", data);
    Files.writeString(data.resolve("postmaster.pid"), server.pid() + "\n");
    assertThat(postmaster.adoptNew()).isTrue();
    assertThat(postmaster.adoptNew()).isFalse();
    assertThat(postmaster.pid()).contains(server.pid());
  }

  @Test
  void a_server_without_a_readable_lock_file_is_adopted() throws Exception {
    Process server = start("postgres", data, "(echo; read line); exit 0");
    postmaster.adopt();
    assertThat(postmaster.pid()).contains(server.pid());
  }

  @Test
  void a_server_whose_directory_moved_before_the_agent_started_is_adopted() throws Exception {
    Path other = folder.resolve("other");
    start("postgres", other, "(echo; read line); exit 0", "-D", other.toString());
    Process server = start("postgres", data, "(echo; read line); exit 0", "-D", data.toString());
    Files.move(data, folder.resolve("moved"));

    postmaster.adopt();

    assertThat(postmaster.pid()).contains(server.pid());
  }

  @Test
  void a_server_in_a_moved_directory_is_killed_but_no_later_one() throws Exception {
    Process server = adopt(start("postgres", data));
    Process orphan = start("postgres", data);
    Path moved = Files.move(data, folder.resolve("moved"));
    postmaster.killAll();
    assertThat(exitCode(server)).isEqualTo(KILLED);
    assertThat(exitCode(orphan)).isEqualTo(KILLED);
    assertThat(postmaster.isAlive()).isFalse();
    Process later = start("postgres", moved);
    postmaster.killAll();
    assertThat(exitCode(later)).isZero();
  }

  @Test
  void a_server_is_down_only_after_its_orphans_are_killed() throws Exception {
    Process orphan = start("postgres", data);
    exitCode(adopt(start("postgres", data)));
    assertThat(postmaster.isAlive()).isFalse();
    assertThat(exitCode(orphan)).isEqualTo(KILLED);
  }

  @Test
  void a_new_agent_kills_the_orphans_of_a_dead_postmaster() throws Exception {
    Process orphan = start("postgres", data);
    Process dead = start("postgres", data);
    exitCode(dead);
    adopt(dead);
    assertThat(exitCode(orphan)).isEqualTo(KILLED);
  }
}
