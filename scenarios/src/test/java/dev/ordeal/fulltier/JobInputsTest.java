package dev.ordeal.fulltier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.architecture.Modules;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobInputsTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path LIBRARY = HOME.resolve("scenarios/library");
  private static final String AGENT = "reference-agent/src/main/java/dev/ordeal/agent/Agent.java";

  private static JobInputs inputs;

  @BeforeAll
  static void read() throws IOException {
    List<String> files = new ArrayList<>();
    for (Path root : Modules.resolve("src/test/java")) {
      try (var all = Files.walk(root)) {
        all.forEach(file -> files.add(HOME.relativize(file).toString()));
      }
    }
    inputs = new JobInputs(HOME, files);
  }

  @ParameterizedTest
  @CsvSource({
    "README.md, build, LifeIT",
    "docs/tutorial.md, TutorialIT, server-crashes.yaml",
    "docs/production.md, SupportMatrixIT, TutorialIT",
    "docs/agent/patroni.md, PatroniInterfaceIT, DrillIT",
    "scenarios/found/new.yaml, build, SoakIT",
    "reference-agent/model/check, FastFailoverModelIT, server-crashes.yaml",
    AGENT + ", server-crashes.yaml on consul, server-crashes.yaml on consul under patroni",
    "topology/simulation/src/main/java/a/B.java, CalibrateCommandIT, server-crashes.yaml",
    "scenarios/src/main/java/a/B.java, server-crashes.yaml, LifeIT",
    "scenarios/library/busy/blackout.yaml, busy/blackout.yaml on consul, server-crashes.yaml",
    "scenarios/library/server-crashes.yaml, DrillIT, LifeIT",
    "scenarios/src/test/java/dev/ordeal/cli/DrillIT.java, DrillIT, SoakIT",
    "scenarios/src/test/java/dev/ordeal/assess/PlantedWeakness.java, AssessRoutingIT, LifeIT",
    "topology/src/test/java/dev/ordeal/containers/Started.java, LifeIT, server-crashes.yaml"
  })
  void a_file_affects_one_job_but_not_another(String file, String affected, String unaffected) {
    assertThat(inputs.affects(file, affected)).as(affected).isTrue();
    assertThat(inputs.affects(file, unaffected)).as(unaffected).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "reference-agent/pom.xml",
    "docker/Dockerfile",
    "topology/containers/src/main/java/a/B.java",
    "topology/environments/three-nodes.yaml",
    "scenarios/src/it/own-project/src/test/java/a/B.java",
    "scenarios/src/test/java/dev/ordeal/fulltier/JobResults.java",
    "a-new-folder/file"
  })
  void any_other_file_affects_every_job(String file) throws IOException {
    assertThat(ShardPlan.of(HOME, 1).shards().stream().flatMap(List::stream))
        .allMatch(job -> inputs.affects(file, job));
  }

  @Test
  void the_reference_agent_affects_each_run_that_can_start_it() throws IOException {
    var problems = new Problems();
    for (LibraryRun run : LibraryRun.matrix(LIBRARY)) {
      if (!inputs.affects(AGENT, run.name())) {
        assertThat(
                ScenarioReader.read(LIBRARY.resolve(run.file()), problems)
                    .flatMap(read -> AgentChoice.under(Optional.of(run.agent()), read, problems))
                    .orElseThrow()
                    .plan()
                    .agent()
                    .kinds())
            .as(run.name())
            .containsOnly(AgentPlan.Kind.PATRONI);
      }
    }
  }
}
