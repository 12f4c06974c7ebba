package dev.ordeal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.ClusterForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Code uses the methods and capabilities of {@link EnvironmentKind}, so that a new kind of
 * environment is an addition.
 */
class EnvironmentKindsTest {

  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  /** The code of the kinds themselves. A sealed type keeps its cases in its own package. */
  private static final Pattern OWN_CODE =
      Pattern.compile(
          "/(containers/compose|live/existing|live/kubernetes|environment/drill)/|/environment/plan/(Compose\\w+|Drafts)\\.java");

  private static final String CASES =
      "(EnvironmentKind\\.)?(Built|ComposePlan|RunningCluster|Drillable)\\b";

  @Test
  void three_files_outside_the_code_of_a_kind_ask_for_the_kind() throws IOException {
    assertThat(
            filesWith(
                "(instanceof|case) %1$s|\\(%1$s\\)|%1$s(\\.class|\\.of\\(|::of)".formatted(CASES)))
        .filteredOn(file -> !OWN_CODE.matcher(file).find())
        .map(file -> file.substring(file.lastIndexOf('/') + 1))
        .containsExactlyInAnyOrder("Environments.java", "PatchedCopy.java", "AdoptCommand.java");
  }

  @Test
  void the_form_and_the_plan_of_a_running_cluster_are_known_only_in_their_package()
      throws IOException {
    List<ClusterForm> forms =
        ServiceLoader.load(ClusterForm.class).stream().map(ServiceLoader.Provider::get).toList();
    assertThat(forms).isNotEmpty();
    for (ClusterForm form : forms) {
      String stem = form.getClass().getSimpleName().replaceFirst("Form$", "");
      String folder = "/" + form.getClass().getPackageName().replace('.', '/') + "/";

      assertThat(filesWith("\\b" + stem + "(Form|Plan)\\b"))
          .isNotEmpty()
          .allMatch(file -> file.contains(folder));
    }
  }

  private static List<String> filesWith(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<String> found = new ArrayList<>();
    for (String module :
        List.of(
            "scenarios",
            "topology/model",
            "topology/live",
            "topology/containers",
            "topology/simulation")) {
      try (var files = Files.walk(HOME.resolve(module).resolve("src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (pattern.matcher(Files.readString(file)).find()) {
            found.add(file.toString().replace('\\', '/'));
          }
        }
      }
    }
    return found;
  }
}
