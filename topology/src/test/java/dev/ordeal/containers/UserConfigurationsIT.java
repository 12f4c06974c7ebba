package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.machine.Parallel;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Configurations as users write them: both agents start the same server from each, and warn about
 * the same keys. The files are in the resource folder {@code people}.
 */
@Tag("container")
@Tag("full")
class UserConfigurationsIT {
  private static final String PATRONI = "patroni";
  private static final String REFERENCE = "reference-agent";

  /**
   * Intended differences: the reference agent has a shorter timeout than PostgreSQL where the
   * configuration sets none, as its README says; and it corrects {@code loop_wait}, as Patroni does
   * in the key that it creates.
   */
  private static final List<String> INTENDED_DIFFERENCES =
      List.of(
          "dynamic loop_wait: 10, by Patroni 5",
          "setting authentication_timeout: 15, by Patroni 60");

  @Test
  void mean_the_same_to_both_agents() throws IOException, URISyntaxException {
    Path folder =
        Path.of(Objects.requireNonNull(UserConfigurationsIT.class.getResource("people")).toURI());
    List<String> names;
    try (Stream<Path> all = Files.list(folder)) {
      names =
          all.filter(Files::isDirectory)
              .map(each -> each.getFileName().toString())
              .sorted()
              .toList();
    }
    assertThat(names).hasSizeGreaterThanOrEqualTo(12);
    Map<String, JsonNode> results = new ConcurrentHashMap<>();
    Parallel.forEach(
        List.of(PATRONI, REFERENCE),
        agent -> {
          try (var node = new ConfiguredNode(folder)) {
            for (String name : names) {
              results.put(agent + name, JsonMapper.shared().readTree(node.run(agent, name)));
            }
          }
        });
    compare(names, results);
  }

  /**
   * @param results the output of {@code play.py} by agent and configuration
   */
  static void compare(List<String> names, Map<String, JsonNode> results) {
    var softly = new SoftAssertions();
    for (String name : names) {
      JsonNode patroni = result(results, PATRONI + name);
      JsonNode ours = result(results, REFERENCE + name);
      softly
          .assertThat(patroni.path("facts").size())
          .as(name + ": " + patroni.path("failed"))
          .isGreaterThan(300);
      softly
          .assertThat(differences(patroni.path("facts"), ours.path("facts")))
          .as(name + ": the server " + ours.path("failed"))
          .isSubsetOf(INTENDED_DIFFERENCES);
      softly
          .assertThat(ours.path("warnings").propertyNames())
          .as(name + ": what is warned of, by Patroni " + patroni.path("warnings"))
          .containsExactlyInAnyOrderElementsOf(patroni.path("warnings").propertyNames());
    }
    softly.assertAll();
  }

  private static JsonNode result(Map<String, JsonNode> results, String key) {
    return Objects.requireNonNull(results.get(key), key);
  }

  private static List<String> differences(JsonNode patroni, JsonNode ours) {
    var names = new TreeSet<>(patroni.propertyNames());
    names.addAll(ours.propertyNames());
    List<String> differences = new ArrayList<>();
    for (String name : names) {
      String expected = patroni.path(name).asString("absent");
      String found = ours.path(name).asString("absent");
      if (!found.equals(expected)) {
        differences.add(name + ": " + found + ", by Patroni " + expected);
      }
    }
    return differences;
  }
}
