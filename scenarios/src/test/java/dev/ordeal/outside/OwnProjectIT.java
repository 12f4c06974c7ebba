package dev.ordeal.outside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses Ordeal's artifacts as dependencies in a separate project. */
class OwnProjectIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  @TempDir Path temporary;
  private OwnProject project;

  @BeforeEach
  void makeProject() throws IOException {
    project = OwnProject.in(temporary, "own-project");
  }

  private Path report() {
    return project.folder().resolve("target/surefire-reports/TEST-com.example.ScenariosTest.xml");
  }

  private static List<String> names(Stream<Path> files) {
    return files.map(file -> file.getFileName().toString()).sorted().toList();
  }

  private List<String> runs() throws IOException {
    try (Stream<Path> folders = Files.list(project.folder().resolve("target/runs"))) {
      return names(folders);
    }
  }

  @Test
  @Tag("packaged")
  @Tag("full")
  void a_second_test_without_clean_passes_as_the_first_and_keeps_its_evidence() throws Exception {
    project.maven("test", "-DexcludedGroups=container");
    assertThat(report()).content().contains("name=\"server-crashes.yaml in simulation\"");
    project.maven("test", "-DexcludedGroups=container");
    assertThat(runs()).containsExactly("server-crashes-1", "server-crashes-1-run-2");
  }

  /** Exactly the libraries of this build, except for logging, which the project chooses itself. */
  @Test
  @Tag("packaged")
  void it_resolves_exactly_the_tested_libraries() throws Exception {
    Path classPath = temporary.resolve("class-path");
    project.maven(
        "org.apache.maven.plugins:maven-dependency-plugin:%s:build-classpath"
            .formatted(System.getProperty("dependency-plugin.version")),
        "-Dmdep.outputFile=" + classPath);
    List<String> resolved =
        names(
            Stream.of(Files.readString(classPath).strip().split(File.pathSeparator)).map(Path::of));
    try (Stream<Path> libraries = Files.list(HOME.resolve("scenarios/target/lib"))) {
      List<String> tested = names(libraries);
      assertThat(resolved)
          .filteredOn(jar -> !jar.startsWith("ordeal-"))
          .isEqualTo(
              tested.stream()
                  .filter(jar -> !jar.matches("(ordeal|logback|jul-to-slf4j)-.*"))
                  .toList());
    }
  }

  /** Otherwise a project and a checkout would keep replacing each other's image. */
  @Test
  @Tag("packaged")
  void the_artifacts_have_the_same_libraries_for_the_agent_as_the_checkout() throws IOException {
    String libraries = "reference-agent/target/lib";
    Path packed = HOME.resolve("docker/target/classes/dev/ordeal/installation");
    try (Stream<Path> shipped = Files.list(packed.resolve(libraries));
        Stream<Path> tested = Files.list(HOME.resolve(libraries))) {
      assertThat(names(shipped)).isNotEmpty().isEqualTo(names(tested));
    }
  }

  @Test
  @Tag("container")
  @Tag("alone")
  @Tag("full")
  void it_plays_in_containers_with_the_resources_in_the_artifacts() throws Exception {
    project.maven("test", "-Dgroups=container");
    assertThat(report()).content().contains("name=\"server-crashes.yaml\"");
    assertThat(project.folder().resolve("target/runs/server-crashes-1/run.json"))
        .content()
        .contains("\"containers\"");
  }
}
