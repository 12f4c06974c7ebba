package dev.ordeal.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SocketDirectoryTest {
  private static String in(String reported, String configured) {
    return SocketDirectory.of(
            Optional.of(reported).filter(text -> !text.isEmpty()),
            Optional.of(configured).filter(text -> !text.isEmpty()))
        .toString();
  }

  @Test
  void the_running_servers_directory_takes_precedence() {
    assertThat(in("/run/now", "/run/after-a-restart")).isEqualTo("/run/now");
  }

  @Test
  void the_first_absolute_configured_directory_is_next() {
    assertThat(in("", "relative, @abstract, /run/one,/run/two")).isEqualTo("/run/one");
    assertThat(in("@abstract", "@abstract, \"/run/quoted\"")).isEqualTo("/run/quoted");
  }

  @Test
  void the_default_directory_is_last() {
    assertThat(SocketDirectory.of(Optional.empty(), Optional.empty()))
        .isIn(Path.of("/var/run/postgresql"), Path.of("/tmp"));
  }

  @Test
  void each_socket_has_a_lock_file_named_by_its_port() {
    assertThat(SocketDirectory.lockFiles(Optional.of("/run/one, /run/two"), 5433))
        .containsExactly(
            Path.of("/run/one/.s.PGSQL.5433.lock"), Path.of("/run/two/.s.PGSQL.5433.lock"));
  }

  @Test
  void lock_files_are_only_known_for_absolute_directories() {
    assertThat(SocketDirectory.lockFiles(Optional.of("relative, @abstract, \"/run/quoted\""), 5432))
        .containsExactly(Path.of("/run/quoted/.s.PGSQL.5432.lock"));
  }

  @Test
  void without_a_configured_directory_both_defaults_may_have_lock_files() {
    assertThat(SocketDirectory.lockFiles(Optional.empty(), 5432))
        .containsExactlyInAnyOrder(
            Path.of("/tmp/.s.PGSQL.5432.lock"), Path.of("/var/run/postgresql/.s.PGSQL.5432.lock"));
  }
}
