package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.fulltier.LibraryRun;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Plays all scenarios in {@code library} and {@code found} under the reference agent in virtual
 * time. Each must have the outcome its file expects, or be listed here with the reason.
 *
 * <p>On the other stores it plays the scenarios that have {@code store} in their name, and all with
 * {@code -Dordeal.whole-library=true}, except for fast failover, which needs etcd.
 */
final class SimulatedLibraryTest {
  private static final List<Path> FOLDERS = List.of(Path.of("library"), Path.of("found"));

  /** Promises with another outcome in the simulation, by scenario. */
  private static final Map<String, List<String>> OTHER_OUTCOMES =
      // The guardian stops the server of the paused agent and so closes the sessions that the proxy
      // left open; the canary breaks its promise only under an agent without a guardian.
      Map.of("canaries/sessions-left-open", List.of("old-sessions-closed"));

  /** Many scenarios of these folders need containers. */
  private static final List<String> PARTLY_SIMULATED =
      List.of(
          "library/production",
          "library/health",
          "library/maintenance",
          "library/backups",
          "library/streams",
          "library/alerts");

  private static final List<String> CANARIES_OF_CONTAINERS =
      List.of(
          "canaries/unprotected",
          "canaries/alert-has-a-wrong-metric",
          "canaries/alert-waits-too-long",
          "canaries/archive-lacks-a-history-file",
          "canaries/archive-lacks-a-segment",
          "canaries/backup-is-damaged",
          "canaries/pooler-is-not-paused",
          "canaries/slot-is-created-again",
          "canaries/blackout-without-fsync",
          "canaries/damaged-archive",
          "canaries/damaged-data",
          "canaries/proxies-do-not-hear-each-other",
          "canaries/only-disk-breaks",
          "canaries/standbys-locked-out",
          "canaries/out-of-memory",
          "canaries/out-of-cpu-time",
          "consul/consul-agent-of-the-primary-dies",
          "canaries/strict-mode-without-dns");

  @TestFactory
  List<DynamicTest> every_scenario_comes_out_as_expected() throws IOException {
    List<Path> files = files();
    List<String> names = files.stream().map(SimulatedLibraryTest::name).toList();
    assertThat(names).hasSizeGreaterThan(30).containsAll(OTHER_OUTCOMES.keySet());
    return tests(files, StoreKind.ETCD);
  }

  @TestFactory
  List<DynamicTest> on_zookeeper() throws IOException {
    return tests(filesForOtherStores(), StoreKind.ZOOKEEPER);
  }

  @TestFactory
  List<DynamicTest> on_consul() throws IOException {
    return tests(
        filesForOtherStores().stream()
            .filter(file -> !LibraryRun.NOT_ON_CONSUL.contains(name(file) + ".yaml"))
            .toList(),
        StoreKind.CONSUL);
  }

  private static List<Path> filesForOtherStores() throws IOException {
    boolean all = Boolean.getBoolean("ordeal.whole-library");
    List<Path> files =
        files().stream()
            .filter(file -> all || name(file).contains("store"))
            .filter(file -> !SimulatedRun.read(file).plan().offers(Capability.FAST_FAILOVER))
            .filter(file -> !file.startsWith("library/consul"))
            .toList();
    assertThat(files).hasSizeGreaterThan(10);
    return files;
  }

  private static List<Path> files() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path folder : FOLDERS) {
      try (Stream<Path> all = Files.walk(folder)) {
        all.filter(file -> file.toString().endsWith(".yaml"))
            .sorted()
            // Only the reference agent is simulated, so scenarios that replace the agent are left
            // out.
            .filter(file -> SimulatedRun.read(file).plan().agent().later().isEmpty())
            .filter(
                file -> PARTLY_SIMULATED.stream().noneMatch(file::startsWith) || isSimulated(file))
            .filter(file -> !file.startsWith("library/commands"))
            .filter(file -> !file.startsWith("library/busy"))
            .filter(file -> !CANARIES_OF_CONTAINERS.contains(name(file)))
            .filter(file -> !file.endsWith("archive-hangs-at-promotion.yaml"))
            .forEach(files::add);
      }
    }
    return files;
  }

  private static boolean isSimulated(Path file) {
    return Simulation.takes(SimulatedRun.read(file), new Problems());
  }

  private static List<DynamicTest> tests(List<Path> files, StoreKind store) {
    try (var processors =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      return files.stream()
          .map(file -> {
            var judged = processors.submit(() -> run(file, store));
            return DynamicTest.dynamicTest(name(file), () -> verify(file, judged.get()));
          })
          .toList();
    }
  }

  /** The path without its first folder and its extension. */
  private static String name(Path file) {
    return file.subpath(1, file.getNameCount()).toString().replaceFirst("\\.yaml$", "");
  }

  private static Judgement run(Path file, StoreKind store) {
    Scenario own = SimulatedRun.read(file);
    Scenario scenario =
        store == StoreKind.DEFAULT
            ? own
            : new StoreChoice(store, false).of(own, new Problems()).orElseThrow();
    return Judgement.of(scenario, SimulatedRun.run(scenario, 3));
  }

  private static void verify(Path file, Judgement judgement) {
    assertThat(judgement.surprises())
        .extracting(verdict -> verdict.promise())
        .as(judgement.verdicts().toString())
        .isEqualTo(OTHER_OUTCOMES.getOrDefault(name(file), List.of()));
  }
}
