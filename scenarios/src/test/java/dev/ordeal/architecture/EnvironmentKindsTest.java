package dev.ordeal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Code asks for a capability, so that a new kind of environment changes one file. */
class EnvironmentKindsTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  @Test
  void few_files_know_of_compose_projects() throws IOException {
    assertThat(filesWith("\\.compose\\(\\)|::compose\\b")).hasSizeBetween(1, 5);
  }

  @Test
  void only_the_factory_tells_a_copy_from_other_environments() throws IOException {
    assertThat(filesWith("EnvironmentKind\\.COPY")).containsExactly("Environments.java");
  }

  /** Main sources outside the packages that declare and run copies. */
  private static List<String> filesWith(String pattern) throws IOException {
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
          if (!file.toString().matches(".*/(environment/plan|containers/compose)/[^/]*")
              && Pattern.compile(pattern).matcher(Files.readString(file)).find()) {
            found.add(String.valueOf(file.getFileName()));
          }
        }
      }
    }
    return found;
  }
}
