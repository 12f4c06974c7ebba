package dev.ordeal.agent.guardian;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.agent.processes.ProcessStatus;
import dev.ordeal.agent.processes.ServerIdentity;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real guardian process. Server processes are shells under another name. */
@Timeout(120)
class GuardianProcessTest {
  private static final RealWorld WORLD = RealWorld.of(1);
  private static final Duration SOON = Duration.ofSeconds(30);

  @TempDir Path folder;
  private Path data;
  private final List<ProcessHandle> started = new ArrayList<>();

  @BeforeEach
  void prepare() throws IOException {
    data = folder.resolve("data");
    Files.createDirectories(data.resolve("global"));
    Files.copy(Path.of("/bin/sh"), folder.resolve("postgres"), StandardCopyOption.COPY_ATTRIBUTES);
  }

  @AfterEach
  void endProcesses() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  /**
   * @param wrapper runs the guardian's Java
   */
  private GuardianProcess guardian(String... wrapper) {
    List<String> java = new ArrayList<>(List.of(wrapper));
    java.add(System.getProperty("java.home") + "/bin/java");
    java.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    return new GuardianProcess(WORLD, folder.resolve("lease"), data, java);
  }

  private Process start(String script) throws IOException {
    Process process =
        new ProcessBuilder(folder.resolve("postgres").toString(), "-c", script)
            .directory(data.toFile())
            .start();
    started.add(process.toHandle());
    return process;
  }

  private Process server(GuardianProcess guardian) throws IOException {
    Process server = start("read line");
    guardian.watch(ProcessStatus.of(server.pid()).map(ServerIdentity::of));
    return server;
  }

  @Test
  void it_kills_a_standby_that_is_promoted_unless_its_agent_has_set_a_deadline() throws Exception {
    ByteBuffer inProduction = ByteBuffer.allocate(20).order(ByteOrder.nativeOrder()).putInt(16, 6);
    Files.write(data.resolve("global/pg_control"), inProduction.array());
    Path signal = Files.createFile(data.resolve("standby.signal"));
    try (var guardian = guardian()) {
      Process server = server(guardian);
      guardian.release();
      guardian.forbidPromotion();
      await().atMost(SOON).until(guardian::isWatching);
      assertThat(server.waitFor(Duration.ofMillis(500))).isFalse();

      guardian.allowUntil(WORLD.monotonic().plus(Duration.ofHours(1)));
      Files.delete(signal);
      assertThat(server.waitFor(Duration.ofMillis(500))).isFalse();

      guardian.release();
      guardian.forbidPromotion();
      assertThat(server.waitFor(SOON)).isTrue();
    }
  }

  @Test
  void the_next_agent_learns_of_a_deadline_only_while_that_server_runs() throws Exception {
    try (var guardian = guardian()) {
      Process server = server(guardian);
      assertThat(guardian().wasGuarding()).isFalse();
      guardian.allowUntil(WORLD.monotonic().plus(Duration.ofHours(1)));
      assertThat(guardian().wasGuarding()).isTrue();
      server.destroyForcibly().waitFor();
      assertThat(guardian().wasGuarding()).isFalse();
    }
  }

  @Test
  void a_blocked_log_does_not_stop_it() throws Exception {
    String fullPipe =
        "mkfifo \"$0\"; exec 1<>\"$0\"; dd if=/dev/zero of=\"$0\" bs=4096 oflag=nonblock"
            + " 2>/dev/null; exec \"$@\"";
    try (var guardian = guardian("sh", "-c", fullPipe, folder.resolve("log").toString())) {
      Process first = server(guardian);
      guardian.allowUntil(WORLD.monotonic());
      assertThat(first.waitFor(SOON)).isTrue();
      assertThat(server(guardian).waitFor(SOON)).isTrue();
      await().during(Duration.ofSeconds(1)).atMost(SOON).until(guardian::isWatching);
    }
  }

  /** Linux hides the directory of a program that is unreadable or has more capabilities. */
  @Test
  void it_kills_an_orphan_whose_directory_is_hidden_but_no_backend_of_a_running_server()
      throws Exception {
    Files.setPosixFilePermissions(
        folder.resolve("postgres"), PosixFilePermissions.fromString("--x--x--x"));
    boolean isRoot = Files.getAttribute(folder, "unix:uid").equals(0);
    String[] wrapper =
        isRoot ? new String[] {"setpriv", "--bounding-set=-sys_ptrace"} : new String[0];
    String forks = "mkfifo $$; (read line <$$) & echo $!; read line";
    try (var guardian = guardian(wrapper)) {
      Process postmaster = start(forks);
      ProcessStatus orphan = backendOf(postmaster);
      ProcessStatus neighbor = backendOf(start(forks));
      guardian.watch(ProcessStatus.of(postmaster.pid()).map(ServerIdentity::of));
      postmaster.destroyForcibly().waitFor();

      guardian.allowUntil(WORLD.monotonic());

      await().atMost(SOON).until(() -> !orphan.isAlive());
      await().during(Duration.ofMillis(500)).atMost(SOON).until(neighbor::isAlive);
    }
  }

  private ProcessStatus backendOf(Process postmaster) throws IOException {
    long pid = Long.parseLong(requireNonNull(postmaster.inputReader().readLine()));
    started.add(ProcessHandle.of(pid).orElseThrow());
    return ProcessStatus.of(pid).orElseThrow();
  }
}
