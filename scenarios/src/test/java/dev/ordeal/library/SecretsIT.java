package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.junit.AllureReports;
import dev.ordeal.trials.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Steps and application print every secret as {@code saw:SECRET}, which is no notation that a mask
 * knows.
 */
@Tag("container")
@Tag("full")
@Tag("alone")
class SecretsIT {
  private static final String SCENARIO =
      """
      scenario: steps and application print every secret
      environment:
        based-on: three-nodes
        nodes: 2
        store: { members: 1 }
        security: on
        agent: { ttl: 20s, retry-timeout: 6s }
      warm-up: 1s
      workload:
        writes: 5/s
        application:
          rate: 10/s
          image: ordeal/postgres:local
          port: 8080
          variables: { LICENCE: made-up-licence }
          request: { path: /, headers: { X-Tenant: made-up-tenant } }
          command:
            - python3
            - -uc
            - |
              import http.server, os
              print(os.environ["DATABASE_URL"])
              for name in "PGPASSWORD", "LICENCE": print("saw:" + os.environ[name])
              class Echo(http.server.BaseHTTPRequestHandler):
                  def do_GET(self):
                      print("saw:" + self.headers["X-Tenant"])
                      self.send_response(204)
                      self.end_headers()
              http.server.ThreadingHTTPServer(("", 8080), Echo).serve_forever()
      steps:
        - exec:
            on: leader
            run: |
              all=$(sed 's/.*=/saw:/' /etc/ordeal/passwords
                grep -ohE '[0-9a-f-]{36}' /run/ordeal/patroni/*.yml | sed 's/^/saw:/'
                cat /run/ordeal/patroni/*.yml /etc/ordeal/tls/member.pem)
              echo "$all"
              psql -c "do \\$a\\$ begin raise log '%', \\$b\\$$all\\$b\\$; end \\$a\\$"
        - exec:
            on: etcd1
            run: echo "saw:${ETCDCTL_USER#*:}"; cat /etc/ordeal/tls/tokens.pem
        - exec:
            on: leader
            run: echo "saw:$PGPASSWORD"; exit 1
      promises: { leaders-at-once: { at-most: 1 } }
      """;

  private static final Pattern SECRET =
      Pattern.compile(
          "saw:\\w|made-up|://ordeal:\\w|BEGIN PRIVATE KEY-----[^*]{0,60}[A-Za-z0-9+/]{40}");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void none_is_in_the_run_folder_the_page_the_allure_results_or_the_certificate()
      throws IOException {
    Path file = Files.writeString(folder.resolve("secrets.yaml"), SCENARIO);
    Path kept = folder.resolve("certification");

    // The fewest trials possible. They are broken, so the certificate quotes their verdicts.
    Called certify =
        Called.with(
            "certify",
            file.toString(),
            "--promise",
            "leader-changes: { exactly: 9, in: 50% }",
            "--confidence",
            "80%",
            "--folder",
            kept.toString(),
            "--key",
            folder.resolve("key.pem").toString());

    assertThat(certify.exitCode()).as(certify.output() + certify.error()).isEqualTo(1);
    Path run;
    try (Stream<Path> runs = Files.list(kept.resolve("evidence"))) {
      run = runs.findFirst().orElseThrow();
    }
    JudgedRun judged = JudgedRun.of(run, Optional.empty(), new ArrayList<>()).orElseThrow();
    Path allure = kept.resolve("allure-results");
    AllureReports.into(allure)
        .accept(new Trial.Result(run, judged.evidence(), judged.judgement(), List.of()));
    try (Stream<Path> files = Files.walk(kept)) {
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        assertThat(SECRET.matcher(RunFiles.text(each, "")).find())
            .as("a secret in %s", each)
            .isFalse();
      }
    }
    assertThat(SECRET.matcher(certify.output()).find()).as("a secret in the terminal").isFalse();
    for (String name :
        List.of(
            "events.jsonl", "application.log", "verdict.json", "page.html", "certificate.html")) {
      assertThat(RunFiles.text(kept, name).contains("saw:********"))
          .as("output in %s", name)
          .isTrue();
    }
    assertThat(RunFiles.text(allure, "")).contains("saw:********");
    assertThat(RunFiles.text(run, ".log")).contains("BEGIN PRIVATE KEY");
    assertThat(Called.with("verify", kept.resolve("certificate.html").toString()).error())
        .doesNotContain("has changed");
  }
}
