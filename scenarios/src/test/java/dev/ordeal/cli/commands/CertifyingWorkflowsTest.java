package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certify.ObjectiveReader;
import dev.ordeal.certify.Shard;
import dev.ordeal.cli.Ordeal;
import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The workflows play every shard once, and their calls of Ordeal are ones that it takes. */
class CertifyingWorkflowsTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path WORKFLOWS = HOME.resolve("scenarios/objectives/ci");
  private static final Pattern CALL = Pattern.compile("\\./ordeal (certify|merge) (.+)");
  private static final Pattern SHARD = Pattern.compile("--shard (\\d+/\\d+)");
  private static final String OBJECTIVE = "scenarios/objectives/power-loss.yaml";
  private static final String ENGINE = "spec/template/spec/initContainers/0";

  private static LocatedNode read(String name) throws IOException {
    Path file = WORKFLOWS.resolve(name);
    var problems = new Problems();
    return LocatedYaml.read(name, Files.readString(file), problems)
        .filter(_ -> problems.isEmpty())
        .orElseThrow(() -> new AssertionError(problems.inOrder()));
  }

  /** The node below keys and indexes such as {@code jobs/shard/steps/0}. */
  private static LocatedNode at(LocatedNode root, String path) {
    LocatedNode node = root;
    for (String key : path.split("/", -1)) {
      node =
          switch (node) {
            case LocatedNode.Mapping mapping -> mapping.entry(key).orElseThrow().value();
            case LocatedNode.Sequence list -> list.items().get(Integer.parseInt(key));
            case LocatedNode.Scalar scalar -> throw new AssertionError(scalar.position());
          };
    }
    return node;
  }

  private static List<String> texts(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar -> List.of(scalar.text());
      case LocatedNode.Sequence list ->
          list.items().stream().flatMap(item -> texts(item).stream()).toList();
      case LocatedNode.Mapping mapping ->
          mapping.entries().stream().flatMap(entry -> texts(entry.value()).stream()).toList();
    };
  }

  /** The calls of Ordeal on the machine with the number {@code shard}. */
  private static List<String> calls(LocatedNode workflow, String shard) {
    List<String> calls = new ArrayList<>();
    for (String text : texts(workflow)) {
      Matcher call = CALL.matcher(text);
      while (call.find()) {
        calls.add(
            call.group()
                .replaceAll(
                    "\\$\\{\\{ matrix\\.shard }}|\\$SHARD|\\$\\(\\(JOB_COMPLETION_INDEX \\+"
                        + " 1\\)\\)",
                    shard)
                .replaceAll("\\$\\{\\{ github\\.run_id }}|\\$CI_PIPELINE_ID|\\$SEED", "17")
                .replace("$OBJECTIVE", OBJECTIVE)
                .replace("\"", ""));
      }
    }
    return calls;
  }

  @ParameterizedTest
  @CsvSource({
    "github-actions.yml, jobs/shard/strategy/matrix/shard",
    "gitlab-ci.yml, shard/parallel/matrix/0/SHARD",
    "kubernetes.yml, spec/completions"
  })
  void every_shard_is_played_once(String name, String numbers) throws IOException {
    LocatedNode workflow = read(name);
    List<String> machines = texts(at(workflow, numbers));
    if (machines.size() == 1) {
      machines =
          IntStream.rangeClosed(1, Integer.parseInt(machines.getFirst()))
              .mapToObj(Integer::toString)
              .toList();
    }
    List<Shard> shards = new ArrayList<>();
    for (String machine : machines) {
      for (String call : calls(workflow, machine)) {
        Ordeal.commandLine().parseArgs(call.replace("./ordeal ", "").split(" "));
        Matcher shard = SHARD.matcher(call);
        if (shard.find()) {
          assertThat(call).contains("certify " + OBJECTIVE).contains("--seed 17");
          shards.add(Shard.read(shard.group(1)).orElseThrow());
        }
      }
    }
    int count = machines.size();
    assertThat(shards)
        .containsExactlyElementsOf(
            IntStream.rangeClosed(1, count).mapToObj(i -> new Shard(i, count)).toList());
  }

  /** The image's entrypoint adds a TCP listener unless the first argument is a program. */
  @Test
  void the_privileged_engine_listens_only_on_the_socket_of_its_pod() throws IOException {
    LocatedNode job = read("kubernetes.yml");

    assertThat(texts(at(job, ENGINE + "/args")))
        .containsExactly("dockerd", "--host=unix:///run/engine/docker.sock");
    assertThat(texts(job)).noneMatch(text -> text.contains("tcp://"));
    assertThat(at(job, ENGINE).at("ports")).isEmpty();
    assertThat(job.at("spec.template.spec.hostNetwork")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {ENGINE, "spec/template/spec/containers/0"})
  void every_container_of_the_job_requests_resources(String container) throws IOException {
    LocatedNode definition = at(read("kubernetes.yml"), container);

    assertThat(definition.at("resources.requests.cpu")).isPresent();
    assertThat(definition.at("resources.requests.memory")).isPresent();
  }

  @Test
  void no_action_needs_node_20() throws IOException {
    Map<String, Integer> firstOnNode24 =
        Map.of("checkout", 5, "setup-java", 5, "upload-artifact", 6, "download-artifact", 7);

    assertThat(texts(read("github-actions.yml")))
        .filteredOn(text -> text.startsWith("actions/"))
        .isNotEmpty()
        .allSatisfy(action -> {
          String[] parts = action.split("/|@v", -1);
          assertThat(Integer.parseInt(parts[2]))
              .as(action)
              .isGreaterThanOrEqualTo(firstOnNode24.get(parts[1]));
        });
  }

  @Test
  void the_objective_of_the_workflows_is_valid() throws IOException {
    var problems = new Problems();
    assertThat(
            new ObjectiveReader(LibraryNames.library(), Optional.empty())
                .read(HOME.resolve(OBJECTIVE), problems))
        .as(problems.inOrder().toString())
        .isPresent();
    assertThat(Arrays.asList("github-actions.yml", "gitlab-ci.yml"))
        .allSatisfy(name -> assertThat(texts(read(name))).contains(OBJECTIVE));
  }
}
