package dev.ordeal.containers.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheFolderTest {
  @TempDir Path temporary;

  private Path found(Map<String, String> variables) throws IOException {
    return CacheFolder.find(variables, temporary.resolve("user").toString(), temporary);
  }

  @Test
  void the_cache_that_the_user_names_comes_first() throws IOException {
    String named = temporary.resolve("named").toString();
    assertThat(found(Map.of("XDG_CACHE_HOME", named, "HOME", temporary.toString())))
        .isEqualTo(temporary.resolve("named/ordeal"))
        .isDirectory();
  }

  @Test
  void a_relative_folder_is_ignored() throws IOException {
    assertThat(found(Map.of("XDG_CACHE_HOME", "target/x", "HOME", temporary.toString())))
        .isEqualTo(temporary.resolve(".cache/ordeal"));
  }

  @Test
  void without_variables_the_systems_home_folder_is_used() throws IOException {
    assertThat(found(Map.of())).isEqualTo(temporary.resolve("user/.cache/ordeal"));
  }

  @Test
  void without_a_writable_home_a_temporary_folder_is_reused() throws IOException {
    Map<String, String> unwritable = Map.of("HOME", "/dev/null");
    Path folder = found(unwritable);
    assertThat(folder.getParent()).isEqualTo(temporary);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
        .isEqualTo("rwx------");
    assertThat(found(unwritable)).isEqualTo(folder);
  }

  @Test
  void a_temporary_folder_into_which_others_can_write_is_not_used() throws IOException {
    Map<String, String> unwritable = Map.of("HOME", "/dev/null");
    Path folder = found(unwritable);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(found(unwritable)).isNotEqualTo(folder);
  }
}
