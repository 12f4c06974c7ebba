package dev.ordeal.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's folder with both scenarios and environments. */
class ScenarioFilesTest {
  @TempDir Path folder;

  private final Problems problems = new Problems();

  private Path file(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private Path scenario(String name, String environment) throws IOException {
    return file(
        name,
        """
        scenario: a case
        environment: %s
        workload: { writes: 100/s }
        steps:
          - wait: 5s
        promises:
          writes-out: { at-most: 5s }
        """
            .formatted(environment));
  }

  private int nodesOf(Path scenario) {
    var read = ScenarioReader.read(scenario, problems);
    assertThat(problems.inOrder()).isEmpty();
    return read.orElseThrow().plan().nodes().size();
  }

  @BeforeEach
  void environments() throws IOException {
    file("mine.yaml", "nodes: 4\n");
    file("environments/other.yaml", "nodes: 5\n");
    file("further/away.yml", "nodes: 2\nproxy: { chek: tcp }\n");
  }

  @Test
  void only_scenarios_are_listed_including_invalid_ones() throws IOException {
    Path good = scenario("a.yaml", "mine");
    Path short_ = scenario("b.yml", "mine");
    Path below = scenario("environments/c.yaml", "mine");
    Path broken = file("d.yaml", "scenario: [\n");
    file("compose.yml", "services: {}\n");
    file("environments/broken.yaml", "nodes: [\n");
    assertThat(ScenarioFiles.in(folder)).containsExactly(good, short_, broken, below);
  }

  @Test
  void an_environment_is_found_beside_the_scenario_and_by_its_path() throws IOException {
    file("further/six.yml", "nodes: 6\n");
    assertThat(nodesOf(scenario("a.yaml", "mine"))).isEqualTo(4);
    assertThat(nodesOf(scenario("a.yaml", "./mine.yaml"))).isEqualTo(4);
    assertThat(nodesOf(scenario("a.yaml", "other"))).isEqualTo(5);
    assertThat(nodesOf(scenario("a.yaml", "further/six.yml"))).isEqualTo(6);
    assertThat(nodesOf(scenario("b/a.yaml", "../mine.yaml"))).isEqualTo(4);
    assertThat(nodesOf(scenario("a.yaml", folder.resolve("mine.yaml").toString()))).isEqualTo(4);
    assertThat(nodesOf(scenario("a.yaml", "{ based-on: ./mine.yaml, disk: 1GB }"))).isEqualTo(4);
  }

  @Test
  void a_scenario_with_the_name_of_an_environment_does_not_hide_it() throws IOException {
    assertThat(nodesOf(scenario("three-nodes.yaml", "three-nodes"))).isEqualTo(3);
  }

  @Test
  void a_run_folder_uses_its_own_copy_of_the_environment() throws IOException {
    Path scenario = scenario("run/a.yaml", "../mine.yaml");
    file("run/run.json", "{}");
    file("run/environments/mine.yaml", "nodes: 2\n");
    assertThat(nodesOf(scenario)).isEqualTo(2);
  }

  @Test
  void problems_of_an_environment_name_its_file() throws IOException {
    assertThat(ScenarioReader.read(scenario("a.yaml", "further/away.yml"), problems)).isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::toString)
        .containsExactly(
            folder.resolve("further/away.yml")
                + ":2:10: unknown key `chek` in `proxy`; did you mean `check`?");
  }

  @Test
  void an_environment_is_not_a_scenario() throws IOException {
    assertThat(ScenarioReader.read(folder.resolve("mine.yaml"), problems)).isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::message)
        .containsExactly("this is an environment, not a scenario");
  }

  @Test
  void files_as_windows_saves_them_are_read() throws IOException {
    Path file = scenario("a.yaml", "mine");
    String text = "\uFEFF" + Files.readString(file).replace("\n", "\r\n");
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.write(file, text.getBytes(charset));
      assertThat(nodesOf(file)).isEqualTo(4);
    }
  }
}
