package dev.ordeal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
  private static final String KEY =
      "-----BEGIN PRIVATE KEY-----\nbWFkZSB1cCBmb3IgdGhpcyB0ZXN0\nZW5k\n-----END PRIVATE KEY-----";

  private final SecretMask mask =
      new SecretMask(List.of("made/up\"value", "0123456789abcdefghij", "postgres"));

  @Test
  void a_known_secret_is_hidden_when_it_is_encoded_or_cut_off() {
    assertThat(
            mask.apply(
                "made/up\"value made%2Fup%22value made/up\\\"value postgres 0123456789abcd\n"
                    + "(truncated)"))
        .isEqualTo("******** ******** ******** postgres ********\n(truncated)");
  }

  @Test
  void unknown_secrets_are_hidden_by_their_notation() {
    assertThat(mask.apply("Authorization: Basic YTpi \"SCRAM-SHA-256$4096:YQ==$Yg==:Yw==\""))
        .isEqualTo("Authorization: Basic ******** \"SCRAM-SHA-256$********\"");
  }

  @Test
  void a_private_key_is_hidden_in_any_layout() {
    for (String text :
        List.of(
            KEY,
            KEY.replace("\n", " "),
            KEY.replace("\n", "\\n"),
            KEY.replace("\n", "\r\n"),
            KEY.substring(0, 38))) {
      assertThat(mask.apply(text)).contains("BEGIN").doesNotContain("bWFk", "ZW5k");
    }
  }

  @Test
  void a_log_keeps_its_times_and_what_follows_a_key(@TempDir Path folder) throws IOException {
    Path log =
        Files.write(
            folder.resolve("raw"), (KEY + "\nready").lines().map(line -> "1.5 " + line).toList());

    mask.copy(log, folder.resolve("kept"));

    assertThat(Files.readAllLines(folder.resolve("kept")))
        .containsExactly(
            "1.5 -----BEGIN PRIVATE KEY-----",
            "1.5 ********",
            "1.5 ********",
            "1.5 -----END PRIVATE KEY-----",
            "1.5 ready");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a:", "ab:", "app:"})
  void a_known_secret_is_hidden_in_base64_wherever_it_begins(String user) {
    String encoded =
        Base64.getEncoder()
            .encodeToString((user + "0123456789abcdefghij!").getBytes(StandardCharsets.UTF_8));
    assertThat(mask.apply(encoded)).matches(".{0,6}\\*{8}.{0,5}");
  }

  @Test
  void a_short_secret_is_hidden_as_a_word_and_in_hexadecimal() {
    assertThat(
            new SecretMask(List.of("2027", "zala"))
                .apply("2027-01-06 pin 2027, -W zala zalando 7a616c61."))
        .isEqualTo("2027-01-06 pin ********, -W ******** zalando ********.");
  }
}
