package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.evidence.UnreadableEvidence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SigningKeyTest {
  @TempDir Path folder;

  @Test
  void it_is_made_once_and_only_its_owner_may_read_it() throws Exception {
    Path file = folder.resolve("new/folder/certificate-key.pem");
    SigningKey made = SigningKey.at(file);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    String fingerprint = made.publicKey().fingerprint();
    assertThat(fingerprint).matches("[0-9a-f]{64}");
    assertThat(SigningKey.at(file).publicKey().fingerprint()).isEqualTo(fingerprint);
    Path beside = file.resolveSibling("certificate-key.pub");
    assertThat(VerificationKey.read(beside).fingerprint()).isEqualTo(fingerprint);
    assertThat(beside).content().doesNotContain("PRIVATE");
  }

  @Test
  void the_fingerprint_is_the_hash_of_the_public_key() throws Exception {
    // openssl pkey -pubin -outform DER | sha256sum
    assertThat(Certifications.key(folder).publicKey().fingerprint())
        .isEqualTo("06e3fd8fda29bb60ab59557de61edb0aecdb231134be30e75b455f8e1b792fa9");
  }

  @Test
  void it_is_not_made_where_it_would_be_passed_on() throws Exception {
    Path repository = folder.resolve("project");
    Files.createDirectories(repository.resolve(".git"));
    Path run = Files.createDirectories(folder.resolve("run"));
    Files.writeString(run.resolve("run.json"), "{}");
    for (Path place : new Path[] {repository.resolve("keys"), run}) {
      Path file = place.resolve("key.pem");
      assertThatThrownBy(() -> SigningKey.at(file))
          .isInstanceOf(UnreadableEvidence.class)
          .hasMessageContaining("cannot create a private key in");
      assertThat(file).doesNotExist();
    }
  }

  @Test
  void a_key_that_others_may_read_is_refused() throws Exception {
    Path file = folder.resolve("key.pem");
    SigningKey.at(file);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    assertThatThrownBy(() -> SigningKey.at(file))
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageContaining("chmod 600");
  }

  /** {@code openssl genpkey} writes the private key alone. */
  @Test
  void a_key_of_openssl_is_taken_with_its_public_key_beside_it() throws Exception {
    Path file = folder.resolve("key.pem");
    String[] blocks = Certifications.KEY.split("(?=-----BEGIN PUBLIC)", -1);
    Files.writeString(file, blocks[0]);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    assertThatThrownBy(() -> SigningKey.at(file)).hasMessageContaining("key.pub:1:1: there is no");
    Files.writeString(folder.resolve("key.pub"), blocks[1]);
    assertThat(SigningKey.at(file).publicKey().fingerprint()).startsWith("06e3fd8f");

    SigningKey.at(folder.resolve("other.pem"));
    Files.copy(
        folder.resolve("other.pub"),
        folder.resolve("key.pub"),
        StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(() -> SigningKey.at(file)).hasMessageContaining("another private key");
  }

  @Test
  void a_file_without_a_key_is_reported() throws Exception {
    Path file = folder.resolve("key.pem");
    Files.writeString(file, "none");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    assertThatThrownBy(() -> SigningKey.at(file)).hasMessageContaining("no private key");
    assertThatThrownBy(() -> VerificationKey.read(file)).hasMessageContaining("no public key");
  }

  @Test
  void a_public_key_is_read_however_an_editor_or_a_mail_has_changed_its_text() throws Exception {
    VerificationKey key = Certifications.key(folder).publicKey();
    String pem = key.pem();
    for (String text :
        List.of(
            "\uFEFF" + pem.replace("\n", "\r\n"),
            "Our key:\n" + pem.indent(4) + "Regards",
            pem.replace('\n', ' '))) {
      Path file = Files.writeString(folder.resolve("saved.pub"), text);
      assertThat(VerificationKey.read(file).fingerprint()).isEqualTo(key.fingerprint());
    }
  }
}
