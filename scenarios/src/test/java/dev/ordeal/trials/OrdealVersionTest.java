package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrdealVersionTest {
  private static final String COMMIT = "2ac3f9960b1d4e5f60718293a4b5c6d7e8f90123";

  @TempDir Path git;

  @Test
  void the_commit_of_a_checkout_is_found_in_each_of_its_places() throws IOException {
    assertThat(OrdealVersion.commit(git)).isEmpty();
    Files.writeString(git.resolve("HEAD"), COMMIT + "\n");
    assertThat(OrdealVersion.commit(git)).contains("2ac3f9960b1d");
    Files.writeString(git.resolve("HEAD"), "ref: refs/heads/main\n");
    assertThat(OrdealVersion.commit(git)).isEmpty();
    Files.writeString(git.resolve("packed-refs"), "# pack\n" + COMMIT + " refs/heads/main\n");
    assertThat(OrdealVersion.commit(git)).contains("2ac3f9960b1d");
    Files.createDirectories(git.resolve("refs/heads"));
    Files.writeString(git.resolve("refs/heads/main"), COMMIT.replace('2', 'b') + "\n");
    assertThat(OrdealVersion.commit(git)).contains("bac3f9960b1d");
  }

  @Test
  void a_release_names_its_own_commit_even_inside_a_checkout() {
    assertThat(OrdealVersion.describe("1.0.0+" + "ab".repeat(20), Optional.of("other")))
        .isEqualTo("1.0.0, commit abababababab");
    assertThat(OrdealVersion.describe("1.0.0", Optional.of("other")))
        .isEqualTo("1.0.0, commit other");
    assertThat(OrdealVersion.describe("1.0.0", Optional.empty())).isEqualTo("1.0.0");
  }
}
