package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObjectiveReaderTest {
  private static final Path SCENARIOS = Path.of(System.getProperty("ordeal.home"), "scenarios");

  @TempDir Path folder;
  private final Problems problems = new Problems();
  private final ObjectiveReader reader =
      new ObjectiveReader(SCENARIOS.resolve("library"), Optional.empty());

  private Optional<Objective> read(String text) throws IOException {
    return reader.read(Files.writeString(folder.resolve("orders.yaml"), text), problems);
  }

  private List<String> lines() {
    return problems.inOrder().stream()
        .map(Problem::toString)
        .map(line -> line.replace(folder + "/", ""))
        .toList();
  }

  @Test
  void every_shipped_objective_is_valid() throws IOException {
    try (var files = Files.list(SCENARIOS.resolve("objectives"))) {
      List<Path> objectives =
          files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
      assertThat(objectives).hasSizeGreaterThan(3);
      for (Path file : objectives) {
        assertThat(reader.read(file, problems)).as("%s: %s", file, lines()).isPresent();
      }
    }
  }

  @Test
  void environment_and_promises_are_those_of_the_objective() throws IOException {
    Objective objective =
        read("""
        objective: orders are taken again within 5 s
        environment: { based-on: three-nodes, agent: { kind: patroni } }
        scenarios: [primary-loses-power, server-crashes]
        promises:
          writes-out: { at-most: 5 s, in: 99% }
          leaders-at-once: { at-most: 1 }
        valid-for: 30d
        """)
            .orElseThrow(() -> new AssertionError(lines()));
    assertThat(objective.trials()).isEqualTo(299);
    assertThat(objective.confidence()).isEqualTo(0.95);
    assertThat(objective.validFor()).isEqualTo(Duration.ofDays(30));
    assertThat(objective.promises())
        .containsExactly(
            new Objective.Promised(
                "writes-out", "{ at-most: 5 s }", "at most 5 s", Optional.of(0.99)),
            new Objective.Promised(
                "leaders-at-once", "{ at-most: 1 }", "at most 1", Optional.empty()));
    assertThat(objective.plan(objective.promises().getFirst()).missesAllowed()).isZero();
    assertThat(objective.plan(objective.promises().getLast()).missesRefuting()).isEqualTo(1);
    assertThat(objective.scenarios())
        .extracting(Objective.ScenarioFile::name)
        .containsExactly("primary-loses-power", "server-crashes");
    assertThat(objective.scenarios())
        .allSatisfy(each -> {
          assertThat(each.scenario().plan().agent().word()).isEqualTo("patroni");
          assertThat(each.scenario().promises()).hasSize(2 + each.safety().size());
          assertThat(each.safety())
              .extracting(Objective.Promised::name)
              .contains("acknowledged-writes-lost")
              .doesNotContain("leaders-at-once", "every-node-streams-again");
          assertThat(each.scenario().expected()).isEmpty();
        });
  }

  @Test
  void the_strictest_promise_decides_the_number_of_trials() throws IOException {
    Objective objective =
        read("""
        objective: two shares
        scenarios: primary-loses-power
        promises:
          writes-out: { at-most: 5s, in: 99% }
          every-node-streams-again: { within: 60s, in: 95% }
        misses-allowed: 1
        """)
            .orElseThrow(() -> new AssertionError(lines()));
    assertThat(objective.trials()).isEqualTo(473);
    assertThat(objective.promises())
        .extracting(promise -> objective.plan(promise).missesAllowed())
        .containsExactly(1, 15);
  }

  @Test
  void scenario_and_environment_beside_the_file_are_found_from_anywhere() throws IOException {
    Files.copy(SCENARIOS.resolve("library/server-crashes.yaml"), folder.resolve("crash.yaml"));
    Files.writeString(folder.resolve("mine.yaml"), "nodes: 2\nagent: { kind: reference }\n");
    Objective objective =
        read("""
        objective: my own
        environment: mine.yaml
        scenarios: [crash.yaml, primary-loses-power]
        promises: { writes-out: { at-most: 5s, in: 90% } }
        """)
            .orElseThrow(() -> new AssertionError(lines()));
    assertThat(objective.scenarios())
        .allSatisfy(each -> {
          assertThat(each.scenario().plan().nodes()).hasSize(2);
          assertThat(each.scenario().basedOn())
              .isEqualTo(folder.resolve("mine.yaml").toAbsolutePath().toString());
        });
  }

  @Test
  void all_problems_have_their_place() throws IOException {
    assertThat(
            read(
                """
                objective: wrong
                scenarios: [primary-looses-power, server-crashes]
                promises:
                  writes-out: { at-most: 30, in: 99% }
                  writes-ot: { at-most: 30s, in: 100% }
                confidence: 95
                validfor: 90d
                """))
        .isEmpty();
    assertThat(lines())
        .containsExactly(
            "orders.yaml:2:13: there is no scenario `primary-looses-power`; did you mean"
                + " `primary-loses-power`?",
            "orders.yaml:5:34: `in` must be at least 50% and less than 100%; use a value such as"
                + " 99%, or omit `in` for a promise that must hold in every trial",
            "orders.yaml:6:13: expected a percentage, not `95`; use a number with %, such as 99.5%",
            "orders.yaml:7:1: unknown key `validfor` in an objective file; did you mean"
                + " `valid-for`?");
  }

  @Test
  void promises_are_checked_by_the_rules_of_scenarios() throws IOException {
    assertThat(
            read(
                """
                objective: wrong
                scenarios: server-crashes
                promises:
                  writes-out: { at-most: 30, in: 99% }
                  writes-ot: { at-most: 30s }
                """))
        .isEmpty();
    read(
        """
        objective: wrong
        scenarios: server-crashes
        promises:
          writes-out: { at-most: 30s, in: 99% }
          registers-linearizable: {}
        """);
    assertThat(lines())
        .containsExactly(
            "orders.yaml:4:26: expected a duration, not `30`; use a number with its unit (ms, s, m,"
                + " h, d), such as 250ms, 5s or 1m30s",
            "orders.yaml:5:3: unknown key `writes-ot` in `promises`; did you mean `writes-out`?",
            "orders.yaml:5:3: `registers-linearizable` needs `registers` in the workload; add"
                + " `registers: 50/s`");
  }

  @Test
  void what_cannot_be_certified_is_said() throws IOException {
    read(
        """
        objective: no share
        scenarios: server-crashes
        promises: { writes-out: { at-most: 30s } }
        """);
    read(
        """
        objective: too many trials
        scenarios: server-crashes
        promises: { writes-out: { at-most: 30s, in: 99.99% } }
        """);
    read(
        """
        objective: two environments
        scenarios: [server-crashes, store-away-in-failsafe-mode]
        promises: { writes-out: { at-most: 30s, in: 99% } }
        """);
    read("scenario: no objective\n");
    assertThat(lines())
        .containsExactly(
            "orders.yaml:1:1: this is a scenario, not an objective; use an objective file that"
                + " lists it under `scenarios`",
            "orders.yaml:2:12: the scenarios have different environments, but a certificate covers"
                + " only one; set `environment` in the objective",
            "orders.yaml:3:11: cannot compute the number of trials: no promise has `in`; add `in:"
                + " 99%` to at least one",
            "orders.yaml:3:11: this objective needs 29956 trials; the limit is 20000, so lower `in`"
                + " or `confidence`, or list fewer scenarios");
  }

  @Test
  void options_say_the_same_for_one_scenario() throws IOException {
    var options =
        new ObjectiveOptions(
            "primary-loses-power",
            List.of("writes-out: { at-most: 5s, in: 95% }", "leaders-at-once: { at-most: 1 }"),
            Optional.of("99%"),
            Optional.empty(),
            Optional.of("10d"));
    Objective given = reader.read(options, problems).orElseThrow(() -> new AssertionError(lines()));
    Objective read = read(given.text()).orElseThrow(() -> new AssertionError(lines()));
    assertThat(given.promises()).isEqualTo(read.promises()).hasSize(2);
    assertThat(given.trials()).isEqualTo(read.trials()).isEqualTo(90);
    assertThat(given.validFor()).isEqualTo(read.validFor());
    assertThat(given.title()).isEqualTo("primary-loses-power");
  }

  @Test
  void problems_of_options_name_them() {
    var options =
        new ObjectiveOptions(
            "primary-loses-power",
            List.of("writes-out: { at-most: 5, in: 95% }"),
            Optional.of("much"),
            Optional.empty(),
            Optional.empty());
    assertThat(reader.read(options, problems)).isEmpty();
    assertThat(lines())
        .containsExactly(
            "--confidence:1:1: expected a percentage, not `much`; use a number with %, such as"
                + " 99.5%",
            "--promise:1:24: expected a duration, not `5`; use a number with its unit (ms, s, m, h,"
                + " d), such as 250ms, 5s or 1m30s");
  }

  @Test
  void a_scenario_that_is_not_there_is_named_as_it_was_given() {
    var options =
        new ObjectiveOptions(
            "primary-looses-power",
            List.of("writes-out: { at-most: 5s, in: 95% }"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    assertThat(reader.read(options, problems)).isEmpty();
    assertThat(lines())
        .containsExactly(
            "primary-looses-power:1:1: there is no scenario `primary-looses-power`; did you mean"
                + " `primary-loses-power`?");
  }

  @Test
  void a_promise_about_reads_needs_a_port_for_reads() throws IOException {
    Files.writeString(folder.resolve("docker-compose.yml"), "services: {}\n");
    Files.writeString(
        folder.resolve("shop.yaml"),
        """
        compose:
          file: docker-compose.yml
          ports: { reads: none }
          logins: { superuser: { user: postgres, password: secret } }
        """);
    Files.writeString(
        folder.resolve("crash.yaml"),
        """
        scenario: the leader crashes
        environment: shop
        workload: { writes: 20/s, reads: 20/s }
        steps:
          - kill: leader
        promises:
          writes-out: { at-most: 30s }
        """);
    assertThat(
            read(
                """
                objective: orders and reports
                scenarios: [crash.yaml]
                promises:
                  reads-misrouted: { at-most: 0 }
                  writes-out: { at-most: 5s, in: 90% }
                """))
        .isEmpty();
    assertThat(lines())
        .singleElement()
        .asString()
        .startsWith("orders.yaml:4:3: `reads-misrouted` needs a read port");
  }
}
