package dev.ordeal.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.Capabilities;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Decides every word on every kind of environment. {@code -Dmanual.apply=true} writes the manual's
 * table.
 */
class WhatWorksWhereTest {
  private static final Path MANUAL =
      Path.of(System.getProperty("ordeal.home"), "docs/applicability.md");
  private static final String HEADER =
      "| word | needs | Ordeal's containers | Compose copy | simulation |\n";
  private static final Position PLACE = new Position("s.yaml", 1, 1);
  private static final Target LEADER = new Target.ByRole(Target.RoleWord.LEADER);

  @TempDir Path folder;

  private static Map<String, List<Capability>> declarations() {
    Map<String, List<Capability>> all = new LinkedHashMap<>();
    Stream.of(FaultType.values()).forEach(type -> all.put(type.yamlName(), List.of(type.need())));
    all.put("switchover", List.of(Need.of(new StepAction.Switchover(Optional.empty()))));
    all.put("failover", List.of(Need.of(new StepAction.Failover(LEADER))));
    all.put("reconfigure", List.of(Need.of(new StepAction.Reconfigure(new TreeMap<>()))));
    all.put("restart-server", List.of(Need.of(new StepAction.RestartServer(LEADER))));
    all.put(
        "schedule",
        List.of(
            Need.of(new StepAction.Schedule(new StepAction.RestartServer(LEADER), Duration.ZERO))));
    all.put("rolling-restart", List.of(Need.of(new StepAction.RollingRestart())));
    all.put(
        "rolling-update",
        List.of(Need.of(new StepAction.RollingUpdate(Optional.empty(), Optional.empty()))));
    all.put("backup", List.of(Need.of(new StepAction.TakeBackup())));
    all.put("restore-point", List.of(Need.of(new StepAction.RestorePoint("before"))));
    all.put("reinitialize", List.of(Need.of(new StepAction.Reinitialize(LEADER))));
    all.put("maintenance", List.of(Need.of(new StepAction.Maintenance(true))));
    all.put(
        "replace-agent",
        List.of(Need.of(new StepAction.ReplaceAgent(LEADER, AgentPlan.Kind.PATRONI))));
    for (Target.RoleWord role : Target.RoleWord.values()) {
      all.put(TargetSyntax.written(new Target.ByRole(role)), List.of(Need.of(role)));
    }
    ScenarioForm.EACH_PROMISE.forEach(key -> all.put(key.name(), Need.ofPromise(key.name())));
    return all;
  }

  @Test
  void every_fault_operation_target_and_promise_declares_its_needs() {
    var declared = declarations();

    assertThat(declared).allSatisfy((word, needs) -> assertThat(needs).as(word).isNotEmpty());
    assertThat(StepForm.verbNames())
        .filteredOn(verb -> !declared.containsKey(verb))
        .isSubsetOf("start", "resume", "heal", "wait", "expect", "await", "remember", "blind");
  }

  @Test
  void the_manual_has_the_decisions() throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), "services: {}");
    String mode = "replication: { mode: synchronous }, ";
    EnvironmentPlan built = plan(mode + "security: on, archive: on");
    EnvironmentPlan block = plan(mode + "storage: block, route: direct, virtual-address: on");
    String compose = mode + "compose: { file: compose.yaml, keys: /service/x/ }";
    EnvironmentPlan copy = plan(compose);
    EnvironmentPlan copyWithAddress =
        plan(
            compose
                + ", route: { writes: [node1, node2] }, virtual-address: { address: 198.18.1.9 }");
    EnvironmentPlan bare =
        plan(
            "nodes: 1, store: { members: 0 }, route: direct, agent: { kind: patroni }, compose: {"
                + " file: compose.yaml, ports: { rest-api: none } }");
    Map<String, List<String>> rows = new LinkedHashMap<>();
    declarations()
        .forEach((word, capabilities) -> {
          var needs = capabilities.stream().map(each -> new Need(PLACE, word, each)).toList();
          var row =
              new StringBuilder(
                  capabilities.stream()
                      .filter(each ->
                          !bare.offers(each)
                              || each == Capability.READ_PORT
                              || !Capabilities.SIMULATED.supports(each))
                      .map(Capability::text)
                      .collect(Collectors.joining("; ", "| ", " |")));
          // Drills have their own table, since the environment file decides.
          for (Capabilities kind :
              List.of(Capabilities.BUILT, copy.kind().capabilities(), Capabilities.SIMULATED)) {
            EnvironmentPlan plan =
                kind.equals(copy.kind().capabilities())
                    ? (capabilities.contains(Capability.VIRTUAL_ADDRESS) ? copyWithAddress : copy)
                    : capabilities.contains(Capability.BLOCK_STORAGE)
                            || capabilities.contains(Capability.VIRTUAL_ADDRESS)
                        ? block
                        : built;
            var decided = Applicability.decide(PLACE, needs, plan, kind, List.of());
            boolean runs = decided.decision() == Applicability.Decision.RUN;
            assertThat(runs)
                .as(word + " " + kind.unsupported())
                .isEqualTo(capabilities.stream().allMatch(kind::supports));
            row.append(runs ? " yes |" : " no |");
          }
          rows.computeIfAbsent(row.toString(), _ -> new ArrayList<>()).add("`" + word + "`");
        });
    var table = new StringBuilder(HEADER + "| --- | --- | --- | --- | --- |\n");
    rows.forEach((row, words) -> table.append("| " + String.join(", ", words) + " " + row + "\n"));

    String manual = Files.readString(MANUAL);
    int start = manual.indexOf(HEADER);
    String written = manual.substring(start, manual.indexOf("\n\n", start) + 1);
    if (Boolean.getBoolean("manual.apply")) {
      Files.writeString(MANUAL, manual.replace(written, table));
    } else {
      assertThat(written).isEqualTo(table.toString());
    }
  }

  private EnvironmentPlan plan(String keys) throws IOException {
    var problems = new Problems();
    return EnvironmentReader.read(
            Files.writeString(folder.resolve("e.yaml"), "{" + keys + "}"), problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder()));
  }
}
