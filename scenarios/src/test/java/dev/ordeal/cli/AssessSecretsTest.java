package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.PlantedWeakness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People publish the folder of an assessment. Each secret here begins with {@code made-up}. */
class AssessSecretsTest {
  @TempDir private Path folder;

  @BeforeEach
  void writeFilesWithSecrets() throws IOException {
    PlantedWeakness.write(
        folder,
        "    failsafe_mode: true\n",
        "    # made-up-1\n",
        "{ synchronous_commit:",
        "{ app.jwt: made-up-2, primary_conninfo: 'password=made-up-3', synchronous_commit:",
        "  authentication:",
        "  callbacks: { on_stop: /bin/tell made-up-4 }\n"
            + "  vault: |\n"
            + "    made-up-5\n"
            + "  authentication:",
        "defaults\n",
        """
        global
            setenv ADMIN made-up-6
        listen statistics
            mode http
            bind :7000
            stats auth admin:${ADMIN}
        listen cache
            bind :6379
            option tcp-check
            tcp-check send AUTH\\ made-up-7\\r\\n
            server a a:6379 check
        defaults
        """,
        "option httpchk GET /primary",
        "option httpchk\n    http-check send meth GET uri /primary hdr X-Caller made-up-8",
        " on-marked-down shutdown-sessions",
        "");
  }

  @Test
  void a_review_leaves_no_secret_and_its_patch_applies() throws Exception {
    Files.writeString(
        folder.resolve("shown.yml"),
        "ttl: 30\npostgresql:\n  parameters:\n    app.jwt: made-up-9\n");
    Called called = assess("--plan", "patroni.yml", "shown.yml", "haproxy.cfg");

    assertNoSecretIsLeft(called);
    var change = AssessCommandTest.result(called).change().orElseThrow();
    assertThat(change.omissions()).isEmpty();
    assertThat(new ProcessBuilder("sh", "-c", change.apply()).start().waitFor()).isZero();
    assertThat(folder.resolve("shown.yml")).content().contains("failsafe_mode: true", "made-up-9");
    assertThat(folder.resolve("haproxy.cfg")).content().contains("on-marked-down", "made-up-8");
  }

  @Test
  void runs_with_and_without_the_advice_leave_no_secret() throws IOException {
    Files.writeString(
        folder.resolve("shop.yaml"),
        """
        # password: made-up-10
        agent: { kind: reference, configuration-file: patroni.yml }
        proxy: { configuration-file: haproxy.cfg }
        """);
    Called called = assess("--world=simulated", "--seed=1", "--only=store-outage", "shop.yaml");

    assertThat(AssessCommandTest.result(called).advised()).isNotEmpty();
    assertNoSecretIsLeft(called);
  }

  private void assertNoSecretIsLeft(Called called) throws IOException {
    assertThat(called.output() + called.error()).doesNotContain("made-up");
    try (var all = Files.walk(folder.resolve("runs"))) {
      assertThat(all.filter(Files::isRegularFile))
          .anyMatch(file -> file.endsWith("advice.patch"))
          .allSatisfy(file ->
              assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).lines())
                  .filteredOn(line -> line.contains("made-up"))
                  .isEmpty());
    }
  }

  private Called assess(String... arguments) {
    return Called.with(
        Stream.concat(
                Stream.of("assess", "--json", "--runs=" + folder.resolve("runs")),
                Stream.of(arguments).map(word -> word.startsWith("-") ? word : folder + "/" + word))
            .toArray(String[]::new));
  }
}
