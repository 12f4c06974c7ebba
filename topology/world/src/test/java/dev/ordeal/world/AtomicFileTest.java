package dev.ordeal.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AtomicFileTest {
  @TempDir Path directory;

  private Path file() {
    return directory.resolve("file");
  }

  private List<Path> entries() throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }

  @Test
  void a_reader_of_the_old_file_still_sees_all_of_it() throws IOException {
    AtomicFile.write(file(), "old content");
    try (InputStream reader = Files.newInputStream(file())) {
      AtomicFile.write(file(), "né");
      assertThat(reader).hasContent("old content");
    }
    assertThat(Files.readString(file())).isEqualTo("né");
    assertThat(entries()).containsExactly(file());
  }

  @Test
  void default_permissions_are_those_of_any_new_file() throws IOException {
    AtomicFile.write(file(), "text");
    assertThat(Files.getPosixFilePermissions(file()))
        .isEqualTo(Files.getPosixFilePermissions(Files.createFile(directory.resolve("other"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw-------", "r--r-----", "rw-rw-rw-"})
  void given_permissions_apply_whatever_the_umask(String mode) throws IOException {
    AtomicFile.write(file(), new byte[] {1}, PosixFilePermissions.fromString(mode));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo(mode);
    assertThat(file()).hasBinaryContent(new byte[] {1});
  }

  @Test
  void a_write_without_fsync_replaces_the_file_too() throws IOException {
    AtomicFile.write(file(), "old");
    AtomicFile.writeWithoutFsync(file(), new byte[] {1}, null);
    assertThat(file()).hasBinaryContent(new byte[] {1});
    assertThat(entries()).containsExactly(file());
  }

  @Test
  void a_failed_write_leaves_nothing_behind() throws IOException {
    Path kept = Files.createFile(Files.createDirectory(file()).resolve("kept"));
    assertThatThrownBy(() -> AtomicFile.write(file(), "text")).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> AtomicFile.write(directory.resolve("missing/file"), "text"))
        .isInstanceOf(NoSuchFileException.class);
    assertThat(entries()).containsExactly(file());
    assertThat(kept).exists();
  }

  @Test
  void an_interrupted_thread_can_write() throws IOException {
    Thread.currentThread().interrupt();
    try {
      AtomicFile.write(file(), "text");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(file()).hasContent("text");
  }

  @Test
  void concurrent_writers_do_not_mix_their_content() throws Exception {
    List<String> texts = Stream.of("a", "b", "c", "d").map(each -> each.repeat(50_000)).toList();
    try (var threads = Executors.newFixedThreadPool(texts.size())) {
      for (var read : threads.invokeAll(texts.stream().map(this::writeAndRead).toList())) {
        assertThat(read.get()).isIn(texts);
      }
    }
    assertThat(entries()).containsExactly(file());
  }

  private Callable<String> writeAndRead(String text) {
    return () -> {
      AtomicFile.write(file(), text);
      return Files.readString(file());
    };
  }

  @Test
  void saving_replaces_the_target_of_a_link_and_keeps_it_private() throws IOException {
    var owner = PosixFilePermissions.fromString("rw-------");
    Files.setPosixFilePermissions(AtomicFile.save(file(), "old"), owner);
    Path link = Files.createSymbolicLink(directory.resolve("link"), file());

    try (InputStream reader = Files.newInputStream(file())) {
      AtomicFile.save(link, "new");
      assertThat(reader).hasContent("old");
    }
    assertThat(file()).hasContent("new");
    assertThat(Files.getPosixFilePermissions(file())).isEqualTo(owner);
  }
}
