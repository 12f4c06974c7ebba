package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptPasswordsTest {
  private static final String FILE =
      """
      compose:
        file: 'my project/compose.yml'
        profiles: [ha, 'true']
        logins:
          superuser:
            user: postgres
            password: %s
          rest-api: { user: admin, password: %s }
      nodes: [east, west]
      agent: { kind: patroni, ttl: 20s, loop-wait: 2s, retry-timeout: 4s }
      """;

  @TempDir private Path run;

  private EnvironmentPlan readInRunFolder(String text) throws IOException {
    Files.writeString(run.resolve("run.json"), "{}");
    Path file = Files.createDirectories(run.resolve("environments")).resolve("own.yaml");
    var problems = new Problems();
    return EnvironmentReader.read(Files.writeString(file, text), problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"horse", "'horse'' s' # horse", "\"hor\\x73e\"", ">-\n        a\n        horse"})
  void the_file_means_the_same_without_its_passwords(String password) throws IOException {
    String text = FILE.formatted("&same " + password, "*same");

    String kept = KeptPasswords.removedFrom(text);

    assertThat(kept).doesNotContain("hor");
    assertThat(readInRunFolder(kept)).isEqualTo(readInRunFolder(text));
  }

  @Test
  void a_file_with_references_is_kept_as_it_is() {
    String text = FILE.formatted("'${PASSWORD}' # of .env", "{ file: password }");

    assertThat(KeptPasswords.removedFrom(text)).isEqualTo(text);
  }
}
