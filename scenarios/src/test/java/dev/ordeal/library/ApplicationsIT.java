package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.cli.NeedsCompose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** An application in a container, which floods its output and recovers later than the database. */
@Tag("container")
@Tag("full")
@Tag("alone")
@ExtendWith(NeedsCompose.class)
class ApplicationsIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path SHOP =
      HOME.resolve("scenarios/src/test/resources/applications/shop.py");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private String scenario(String container) throws IOException {
    return Files.writeString(
            folder.resolve("orders.yaml"),
            """
            scenario: orders during a switchover
            environment: three-nodes
            workload:
              writes: 50/s
              reads: 20/s
              application: { %s, rate: 20/s, port: 8080, request: { method: POST, path: "/${NUMBER}" }, read-back: select number from orders }
            warm-up: 6s # for the 100 calls that a verdict needs
            steps: [{ switchover: {} }, { expect: { leader: another-node }, within: 30s }]
            promises:
              service-restored: { within: 30s }
              reads-stale: { at-most: 20s }
              writes-refused: { at-most: 0 }
              application-writes-lost: { exactly: 0 }
              application-writes-duplicated: { exactly: 0 }
            """
                .formatted(container))
        .toString();
  }

  @Test
  void an_image_is_certified_with_its_degraded_service() throws IOException {
    String program = JsonMapper.shared().writeValueAsString(Files.readString(SHOP));
    Path certification = folder.resolve("certification");

    Called certify =
        Called.with(
            "certify",
            scenario("image: ordeal/postgres:local, command: [python3, -c, " + program + "]"),
            "--promise",
            "service-restored: { within: 30s, in: 50% }",
            "--same-cluster",
            "--folder",
            certification.toString(),
            "--key",
            folder.resolve("key.pem").toString());

    assertThat(certify.exitCode()).as(certify.output() + certify.error()).isZero();
    assertThat(RunFiles.text(certification, "certificate.html"))
        .contains("much longer than writes were out");
  }

  @Test
  void a_service_of_a_compose_project_is_judged_and_its_output_is_bounded() throws IOException {
    Path project =
        new ProjectVariant("with an application")
            .file("ha/shop.py", Files.readString(SHOP))
            .compose(
                "services:\n",
                """
                services:
                  shop:
                    image: ordeal/postgres:local
                    entrypoint: [tini, --, python3, /shop.py]
                    volumes: ["./ha/shop.py:/shop.py:ro"]
                    environment: { PGHOST: lb, PGPORT: "6432", PGUSER: postgres, PGPASSWORD: test-superuser, FLOOD_KB: "400" }
                """)
            .writeInto(Files.createDirectory(folder.resolve("project")));
    Called adopt = Called.with("adopt", project.toString(), "--start");
    assertThat(adopt.exitCode()).as(adopt.error()).isZero();
    Path runs = folder.resolve("runs");

    Called run =
        Called.with(
            "run",
            scenario("service: shop"),
            "--environment",
            project.resolve("environment.yaml").toString(),
            "--runs",
            runs.toString());

    assertThat(run.exitCode()).as(run.output() + run.error()).isZero();
    assertThat(RunFiles.text(runs, "events.jsonl"))
        .contains("status 503")
        .doesNotContain("IOException");
    assertThat(RunFiles.text(runs, "shop.log").length()).isBetween(1_000_000, 67_000_000);
  }

  @Test
  void a_missing_image_is_reported_before_the_cluster_starts() throws IOException {
    Path runs = folder.resolve("runs");

    Called run =
        Called.with("run", scenario("image: ordeal-test/missing:1"), "--runs", runs.toString());

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.error()).contains("could not find the application's image");
    assertThat(RunFiles.text(runs, ".log")).isEmpty();
  }
}
