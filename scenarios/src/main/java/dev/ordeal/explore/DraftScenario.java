package dev.ordeal.explore;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.language.DefaultPromises;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * A generated scenario that can still be changed, for instance shrunk. It has the parts of a
 * scenario file, so that every result can be run as one.
 *
 * @param workload as under {@code workload} in a file
 * @param promises as under {@code promises}
 */
record DraftScenario(
    String title,
    String about,
    DraftEnvironment environment,
    SequencedMap<String, Object> workload,
    List<DraftStep> steps,
    SequencedMap<String, Object> promises) {
  private static final int WIDTH = 100;

  DraftScenario {
    workload = new LinkedHashMap<>(workload);
    steps = List.copyOf(steps);
    promises = new LinkedHashMap<>(promises);
  }

  DraftScenario withSteps(List<DraftStep> others) {
    return new DraftScenario(title, about, environment, workload, others, promises);
  }

  DraftScenario withWorkload(SequencedMap<String, Object> other) {
    return new DraftScenario(title, about, environment, other, steps, promises);
  }

  DraftScenario withPromises(SequencedMap<String, Object> others) {
    return new DraftScenario(title, about, environment, workload, steps, others);
  }

  DraftScenario withEnvironment(DraftEnvironment other) {
    return new DraftScenario(title, about, other, workload, steps, promises);
  }

  DraftScenario withTitle(String otherTitle, String otherAbout) {
    return new DraftScenario(otherTitle, otherAbout, environment, workload, steps, promises);
  }

  /** The scenario file. */
  String text() {
    SequencedMap<String, Object> file = new LinkedHashMap<>();
    file.put("scenario", title);
    file.put("about", about);
    file.put("environment", environment.asValue());
    file.put("workload", workload);
    file.put("warm-up", "2s");
    file.put("settle", "2m");
    file.put("missing-target", "skip");
    file.put("steps", steps.stream().map(DraftStep::asMapping).toList());
    file.put("promises", promises);
    if (!allowed().isEmpty()) {
      file.put("allow", allowed());
    }
    var settings =
        DumpSettings.builder().setDefaultFlowStyle(FlowStyle.AUTO).setWidth(WIDTH).build();
    return new Dump(settings).dumpToString(file);
  }

  /** A schedule makes exactly the promises that it lists. */
  private List<String> allowed() {
    return Stream.of(ScheduleGenerator.LEADERS_AT_ONCE, ScheduleGenerator.LOST)
        .filter(promise -> !promises.containsKey(promise))
        .map(DefaultPromises::allowance)
        .toList();
  }

  /** The scenario parsed from that file. */
  Scenario scenario() {
    var problems = new Problems();
    return read(problems)
        .orElseThrow(() ->
            new IllegalStateException(
                "the generated schedule is not a valid scenario: "
                    + problems.inOrder()
                    + "\n"
                    + text()));
  }

  Optional<Scenario> read(Problems problems) {
    return ScenarioReader.read(title + ".yaml", text(), EnvironmentLibrary.shipped(), problems);
  }
}
