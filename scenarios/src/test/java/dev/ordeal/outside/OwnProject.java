package dev.ordeal.outside;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A project in {@code src/it}, copied to a folder outside the checkout, with its own Maven
 * repository that contains only Ordeal's artifacts. All others come from the repository of this
 * build, so that no network is needed.
 */
final class OwnProject {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final String VERSION = System.getProperty("ordeal.version");

  /** The module folders by artifact name. */
  private static final Map<String, String> MODULES =
      Map.of(
          "ordeal-world", "topology/world",
          "ordeal-reference-agent", "reference-agent",
          "ordeal-images", "docker",
          "ordeal-reports", "reports",
          "ordeal-model", "topology/model",
          "ordeal-live", "topology/live",
          "ordeal-containers", "topology/containers",
          "ordeal-simulation", "topology/simulation",
          "ordeal-topology", "topology",
          "ordeal-scenarios", "scenarios");

  private final Path folder;
  private final Path repository;
  private final Path settings;
  private final Path cache;

  private OwnProject(Path temporary) {
    folder = temporary.resolve("our database");
    repository = temporary.resolve("repository");
    settings = temporary.resolve("settings.xml");
    cache = temporary.resolve("cache");
  }

  static OwnProject in(Path temporary, String name) throws IOException {
    var project = new OwnProject(temporary);
    copy(HOME.resolve("scenarios/src/it").resolve(name), project.folder);
    Files.writeString(
        project.settings,
        """
        <settings><mirrors><mirror>
          <id>this-build</id><mirrorOf>*</mirrorOf><url>%s</url>
        </mirror></mirrors></settings>
        """
            .formatted(Path.of(System.getProperty("maven.repository")).toUri()));
    project.install("ordeal", HOME.resolve("pom.xml"), "pom");
    for (Map.Entry<String, String> module : MODULES.entrySet()) {
      Path built = HOME.resolve(module.getValue());
      project.install(module.getKey(), built.resolve("pom.xml"), "pom");
      Path jar = built.resolve("target/%s-%s.jar".formatted(module.getKey(), VERSION));
      project.install(module.getKey(), jar, "jar");
    }
    return project;
  }

  private void install(String artifact, Path file, String type) throws IOException {
    Path target = repository.resolve("dev/ordeal").resolve(artifact).resolve(VERSION);
    Files.createDirectories(target);
    Files.copy(file, target.resolve("%s-%s.%s".formatted(artifact, VERSION, type)));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = to.resolve(from.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  Path folder() {
    return folder;
  }

  /**
   * Runs Maven in the project.
   *
   * @return the output
   * @throws AssertionError with the output, if Maven fails
   */
  String maven(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("maven.home"), "bin/mvn").toString(),
                "--batch-mode",
                "--settings=" + settings,
                "-Dmaven.repo.local=" + repository));
    for (String version :
        List.of(
            "ordeal.version",
            "compiler-plugin.version",
            "resources-plugin.version",
            "surefire-plugin.version",
            "slf4j.version")) {
      command.add("-D" + version + "=" + System.getProperty(version));
    }
    command.addAll(Arrays.asList(arguments));
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("XDG_CACHE_HOME", cache.toString());
    // Settings of this build must not apply to the project.
    builder
        .environment()
        .keySet()
        .removeAll(List.of("MAVEN_OPTS", "MAVEN_ARGS", "MAVEN_PROJECTBASEDIR"));
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new AssertionError(String.join(" ", command) + " failed:\n" + output);
    }
    return output;
  }
}
