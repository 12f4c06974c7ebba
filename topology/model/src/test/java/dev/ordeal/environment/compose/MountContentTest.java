package dev.ordeal.environment.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy gets the configuration in a writable folder, and never the data. */
class MountContentTest {
  @TempDir private Path folder;

  private Path write(String file) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    return Files.writeString(folder.resolve(file), "text");
  }

  private static List<String> names(MountContent content) {
    return content.entries().stream()
        .map(each -> content.root().relativize(each).toString())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PG_VERSION",
        "000000010000000000000003.gz",
        "00000002.history",
        "member/snap/db",
        "version-2/log.1",
        "node-id",
        "db1:2222.journal",
        "archive.info",
        "pg_autoctl.state"
      })
  void a_folder_with_data_is_empty(String mark) throws IOException {
    write("patroni.yml");
    write("data/other");
    write("data/" + mark);

    assertThat(names(MountContent.withoutData(folder, 1)))
        .containsExactly("", "data", "patroni.yml");
    assertThat(MountContent.withoutData(folder.resolve("data"), 1).isEmpty()).isTrue();
    assertThat(names(MountContent.whole(folder, 1, List.of(folder.resolve("data")))))
        .as("read by another service")
        .containsExactly("", "data", "patroni.yml");
  }

  @Test
  void a_backup_that_is_only_read_is_copied_and_a_database_is_not() throws IOException {
    write("db/PG_VERSION");
    write("seed/base.tar.gz");

    assertThat(names(MountContent.whole(folder, 1, List.of())))
        .containsExactly("", "db", "seed", "seed/base.tar.gz");
  }

  @Test
  void marks_of_initialization_and_files_of_tools_are_left_out() throws IOException {
    for (String file : List.of("data/PG_VERSION", ".pgpass", ".git/HEAD", "runs/a/run.json")) {
      write(file);
    }
    Files.createFile(folder.resolve(".user_scripts_initialized"));

    assertThat(names(MountContent.withoutData(folder, 1)))
        .containsExactly("", ".git", ".pgpass", "data", "runs");
  }

  @Test
  void links_are_not_followed_and_sockets_are_left_out() throws IOException {
    write("conf/file");
    Path conf = folder.resolve("conf");
    Files.createSymbolicLink(conf.resolve("up"), folder);
    Path link = Files.createSymbolicLink(folder.resolve("link"), conf);
    try (var listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      listening.bind(UnixDomainSocketAddress.of(conf.resolve("socket")));

      assertThat(names(MountContent.whole(link, 1, List.of()))).containsExactly("", "file", "up");
    }
  }

  @Test
  void a_large_folder_is_empty_and_a_large_file_is_not() throws IOException {
    Path large = write("large");
    try (var sparse = new RandomAccessFile(large.toFile(), "rw")) {
      sparse.setLength(100L << 20);
    }

    assertThat(MountContent.withoutData(folder, 99).isTooLarge()).isTrue();
    assertThat(names(MountContent.withoutData(folder, 101))).containsExactly("", "large");
    assertThat(names(MountContent.whole(folder, 99, List.of()))).containsExactly("");
    assertThat(names(MountContent.whole(folder, 101, List.of()))).containsExactly("", "large");
    assertThat(MountContent.whole(large, 1, List.of()).isTooLarge()).isFalse();
  }
}
