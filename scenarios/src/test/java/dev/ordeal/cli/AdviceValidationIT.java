package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.environment.plan.Versions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Patroni's own validation accepts what the advice for its version changes. */
@Tag("container")
@Tag("full")
class AdviceValidationIT {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"3.3.2", Versions.USUAL_PATRONI})
  void the_patch_adds_no_complaint_of_validate_config(String version) throws Exception {
    List<String> files =
        PlantedWeakness.writeSound(
            folder,
            "    synchronous_mode: quorum\n    synchronous_mode_strict: true\n",
            "    maximum_lag_on_failover: 0\n",
            "    failsafe_mode: true\n",
            "",
            "ttl: 20",
            "ttl: 60",
            "retry_timeout: 5",
            "retry_timeout: 25",
            "_timeout: 20",
            "_timeout: 600",
            "use_pg_rewind: true",
            "use_pg_rewind: false\n      use_slots: false",
            "mode: required",
            "mode: required, safety_margin: 0",
            // The validation connects to the store.
            "198.18.0.2",
            "127.0.0.2");
    Path file = Path.of(files.getFirst());
    String before = Files.readString(file);
    var review =
        Called.with(
            "assess",
            "--plan",
            "--json",
            "--rto=28s",
            "--rpo=0",
            "--patroni-version=" + version,
            "--runs=" + folder,
            files.get(0),
            files.get(1));
    String apply = AssessCommandTest.result(review).change().orElseThrow().apply();
    assertThat(new ProcessBuilder("sh", "-c", apply).start().waitFor()).isZero();
    String after = Files.readString(file);
    assertThat(after).contains("synchronous_mode_strict: true", "safety_margin: 5");

    String script =
        "patroni --version\n"
            + validation("before", before)
            + validation("after", after)
            + validation("invalid", after.replaceFirst("ttl: \\d+", "ttl: 5"))
            + "diff /tmp/before /tmp/after || true\n"
            + "diff /tmp/before /tmp/invalid | grep -c bootstrap.dcs.ttl";
    Path scenario =
        Files.writeString(
            folder.resolve("validation.yaml"),
            """
            scenario: the patched file is valid
            environment: { based-on: three-nodes, nodes: 1, store: { members: 1 }, agent: { kind: patroni, ttl: 20s, retry-timeout: 3s }, versions: { patroni: %s } }
            workload: { writes: 10/s }
            steps:
              - exec: { on: node1, run: %s, result: "patroni %1$s\\n1" }
            promises: { leaders-at-once: { at-most: 1 } }
            """
                .formatted(version, JsonMapper.shared().writeValueAsString(script)));
    var run = Called.with("run", scenario.toString(), "--runs=" + folder);

    assertThat(run.exitCode()).as(run.output() + run.error()).isZero();
  }

  private static String validation(String name, String text) {
    return "cat >/tmp/patroni.yml <<'END'\n%sEND\npatroni --validate-config /tmp/patroni.yml 2>&1 | grep -v '^20' >/tmp/%s || true\n"
        .formatted(text, name);
  }
}
