package dev.ordeal.containers.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that share a cache; each is a separate JVM, because file locks belong to a process. */
class VersionedCacheTest {
  @TempDir Path temporary;
  private final List<Process> users = new ArrayList<>();
  private Path cache;
  private Path source;

  @BeforeEach
  void makeSource() throws IOException {
    cache = Files.createDirectory(temporary.resolve("cache"));
    source = version("one");
  }

  private Path version(String word) throws IOException {
    Path version = temporary.resolve(word);
    Path folder = Files.createDirectories(version.resolve("docker"));
    Files.writeString(folder.resolve("setup"), "#!/bin/sh\necho " + word);
    Files.writeString(folder.resolve("versions.env"), "WORD=" + word);
    return version;
  }

  /** Keeps a version for as long as its standard input is open. */
  public static void main(String... arguments) throws IOException {
    Path kept = new VersionedCache(Path.of(arguments[0])).keep(Path.of(arguments[1]));
    System.out.println(kept);
    System.in.read();
  }

  private Process user(Path version) throws IOException {
    Process user =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                VersionedCacheTest.class.getName(),
                cache.toString(),
                version.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    users.add(user);
    return user;
  }

  private static Path keptBy(Process user) throws IOException {
    BufferedReader output = user.inputReader();
    return Path.of(output.readLine());
  }

  private static void end(Process user) throws InterruptedException {
    user.destroyForcibly().waitFor();
  }

  @AfterEach
  void endUsers() throws InterruptedException {
    for (Process user : users) {
      end(user);
    }
  }

  private List<Path> folders() throws IOException {
    try (Stream<Path> found = Files.list(cache)) {
      return found.filter(Files::isDirectory).toList();
    }
  }

  @Test
  void scripts_are_executable_and_files_are_readable_by_all() throws IOException {
    Path kept = new VersionedCache(cache).keep(source);
    assertThat(kept.resolve("docker/setup")).hasContent("#!/bin/sh\necho one").isExecutable();
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(kept.resolve("docker/versions.env"))))
        .isEqualTo("rw-r--r--");
  }

  @Test
  void processes_that_start_together_share_one_copy() throws IOException {
    List<Process> several = List.of(user(source), user(source), user(source));
    for (Process user : several) {
      assertThat(keptBy(user).resolve("docker/versions.env")).hasContent("WORD=one");
    }
    assertThat(folders()).hasSize(1);
  }

  @Test
  void an_outdated_version_stays_while_a_process_uses_it() throws Exception {
    Process user = user(source);
    Path old = keptBy(user);
    Path next = keptBy(user(version("two")));
    assertThat(folders()).containsExactlyInAnyOrder(old, next);
    end(user);
    assertThat(keptBy(user(version("two")))).isEqualTo(next);
    assertThat(folders()).containsExactly(next);
  }

  @Test
  void an_unfinished_copy_of_a_killed_process_is_removed() throws IOException {
    Files.createDirectories(cache.resolve("unfinished-1234/docker"));
    Path kept = new VersionedCache(cache).keep(source);
    assertThat(folders()).containsExactly(kept);
  }

  @Test
  void files_that_a_setup_created_are_kept() throws IOException {
    Path kept = new VersionedCache(cache).keep(source);
    Path made = Files.createFile(kept.resolve("docker/.secrets"));
    assertThat(new VersionedCache(cache).keep(source)).isEqualTo(kept);
    assertThat(made).exists();
  }
}
