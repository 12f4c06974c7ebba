package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutsideSignerTest {
  private static final Path SCRIPT =
      Path.of(System.getProperty("ordeal.home"), "docker/ordeal/sign");
  private static final byte[] MESSAGE = {0, 1, '\n', -1, '\n'};

  @TempDir Path folder;

  /** The signer of a command whose key is {@code key}, asked for {@code named}. */
  private SigningKey outside(Path key, Path named) throws IOException {
    Path program =
        Files.writeString(
            folder.resolve("ask"),
            "#!/bin/bash\n{ echo \"$2\"; echo \"$3\"; cat; } | bash '%s' '%s'\n"
                .formatted(SCRIPT, key));
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return SigningKey.of(new OutsideSigner(program.toString(), named));
  }

  @Test
  void either_side_creates_a_key_with_which_both_sign_alike() throws IOException {
    Path ofJava = folder.resolve("java.pem");
    Path ofScript = folder.resolve("my keys/script.pem");
    assertThat(SigningKey.at(ofJava).sign(MESSAGE))
        .isEqualTo(outside(ofJava, ofJava).sign(MESSAGE));
    SigningKey created = outside(ofScript, ofScript);
    assertThat(created.sign(MESSAGE)).isEqualTo(SigningKey.at(ofScript).sign(MESSAGE));
    assertThat(VerificationKey.read(SigningKey.publicFile(ofScript)).fingerprint())
        .isEqualTo(created.publicKey().fingerprint());
  }

  @Test
  void only_the_key_of_the_command_is_used() {
    Path other = folder.resolve("other.pem");
    assertThatThrownBy(() -> outside(folder.resolve("key.pem"), other))
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageContaining("give --key");
    assertThat(other).doesNotExist();
  }

  @Test
  void a_key_that_others_could_get_is_refused() throws IOException {
    Path key = folder.resolve("key.pem");
    SigningKey.at(key);
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
    assertThatThrownBy(() -> outside(key, key)).hasMessageContaining("chmod 600");
    Path shared = Files.createDirectories(folder.resolve("clone/.git")).resolveSibling("key.pem");
    assertThatThrownBy(() -> outside(shared, shared)).hasMessageContaining("may be shared");
    assertThat(shared).doesNotExist();
  }

  @Test
  void a_key_that_would_not_be_recognized_as_a_signing_key_is_refused() throws IOException {
    Path key = folder.resolve("key.pem");
    SigningKey.at(key);
    Files.writeString(key, Files.readString(key).replaceFirst("(?s)-----BEGIN PUBLIC.*", ""));
    Files.delete(SigningKey.publicFile(key));

    assertThatThrownBy(() -> outside(key, key)).hasMessageContaining("openssl pkey -pubout");
  }
}
