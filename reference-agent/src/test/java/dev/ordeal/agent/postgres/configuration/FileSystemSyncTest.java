package dev.ordeal.agent.postgres.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FileSystemSyncTest {
  @ParameterizedTest
  @CsvSource({
    "4.18.0-553.el8_10.x86_64, false",
    "5.7.19, false",
    "5.8.0, true",
    "5.14.0-570.el9.x86_64, true",
    "6.1.0-37-amd64, true",
    "unknown, false"
  })
  void syncfs_reports_errors_since_linux_5_8(String version, boolean reports) {
    assertThat(FileSystemSync.reportsErrors(version)).isEqualTo(reports);
  }

  @Test
  void a_server_that_would_reject_the_option_does_not_get_it() {
    assertThat(FileSystemSync.ofStandby(13)).isEmpty();
    assertThat(FileSystemSync.forRewind(16)).isEmpty();
  }
}
