package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StagedCopyTest {
  @TempDir Path folder;
  private Path disk;
  private Path link;
  private StagedCopy staged;

  @BeforeEach
  void createLinkedDataDirectory() throws IOException {
    disk = Files.createDirectory(folder.resolve("disk"));
    link = Files.createSymbolicLink(folder.resolve("data"), disk);
    fill(disk, "old");
    staged = new StagedCopy(link);
  }

  private static void fill(Path directory, String text) {
    try {
      Files.writeString(Files.createDirectories(directory).resolve("PG_VERSION"), text);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void assertOnly(String text) {
    assertThat(link.resolve("PG_VERSION")).hasContent(text);
    assertThat(link).isSymbolicLink();
    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("disk", "data");
  }

  @Test
  void the_old_data_stays_in_place_until_the_copy_is_complete() {
    staged.replaceBy(
        target -> {
          fill(target, "new");
          assertThat(link.resolve("PG_VERSION")).hasContent("old");
        },
        false);
    assertOnly("new");
  }

  @Test
  void a_copy_that_fills_the_disk_changes_nothing_and_is_not_repeated() {
    assertThat(staged.isPossible(false)).isTrue();
    assertThatThrownBy(() ->
            staged.replaceBy(
                target -> {
                  fill(target, "half");
                  throw new PortFailure.Refused("could not write: No space left on device");
                },
                false))
        .hasMessageContaining("No space");
    assertOnly("old");
    assertThat(staged.isPossible(false)).isFalse();
  }

  @Test
  void data_with_commits_of_its_own_is_set_aside_even_after_a_crash() throws IOException {
    staged.replaceBy(target -> fill(target, "new"), true);
    fill(folder.resolve("disk.ordeal-copy/new"), "newer");
    Files.move(disk, folder.resolve("disk.ordeal-copy/kept"));
    staged.removeLeftovers();

    assertThat(folder.resolve("disk.kept-1/PG_VERSION")).hasContent("old");
    assertThat(folder.resolve("disk.kept-2/PG_VERSION")).hasContent("new");
    assertThat(link.resolve("PG_VERSION")).hasContent("newer");
  }

  @Test
  void data_that_is_restored_during_the_copy_is_not_replaced() {
    assertThatThrownBy(() ->
            staged.replaceBy(
                target -> {
                  fill(target, "new");
                  assertThat(disk.toFile().renameTo(target.resolve("former").toFile())).isTrue();
                  fill(disk, "restored");
                },
                false))
        .hasMessageContaining("was changed");

    assertOnly("restored");
  }

  @Test
  void a_crash_during_the_copy_leaves_the_old_data() {
    fill(folder.resolve("disk.ordeal-copy/new"), "half");
    staged.removeLeftovers();
    assertOnly("old");
  }

  @Test
  void a_crash_between_the_renames_leaves_the_new_data() throws IOException {
    fill(folder.resolve("disk.ordeal-copy/new"), "new");
    Files.move(disk, folder.resolve("disk.ordeal-copy/old"));
    staged.removeLeftovers();
    assertOnly("new");
  }

  @Test
  void data_with_an_external_folder_cannot_be_exchanged() throws IOException {
    Files.createSymbolicLink(disk.resolve("pg_wal"), Files.createDirectory(folder.resolve("wal")));
    assertThat(staged.isPossible(false)).isFalse();
  }

  /** Even root cannot delete a file by a path that exceeds {@code PATH_MAX}. */
  @Test
  void old_data_that_cannot_be_deleted_only_prevents_the_next_staged_copy() throws IOException {
    String half = ("d".repeat(200) + "/").repeat(12);
    Files.createDirectories(folder.resolve("deep").resolve(half));
    Files.move(folder.resolve("deep"), Files.createDirectories(disk.resolve(half)).resolve("deep"));
    try {
      staged.replaceBy(target -> fill(target, "new"), false);
      staged.removeLeftovers();
      assertThat(link.resolve("PG_VERSION")).hasContent("new");
      assertThat(staged.isPossible(false)).isFalse();
    } finally {
      Files.move(folder.resolve("disk.ordeal-copy/old/" + half + "deep"), folder.resolve("deep"));
    }
  }
}
