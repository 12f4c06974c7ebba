package dev.ordeal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that programs built on a release still compile and link. {@code -Dapi.apply=true} adds the
 * current signatures to the list, and refuses to drop any. {@code -Dapi.jars=FOLDER} reads the jars
 * in and below a folder, such as {@code scenarios/target} of a release, instead of this build.
 */
class PublicApiTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path FILE = HOME.resolve("scenarios/public-api.txt");

  /** The JUnit integration, and the checks that {@code EvidenceAssert.promise} takes. */
  private static final List<String> PACKAGES = List.of("dev.ordeal.junit", "dev.ordeal.checks");

  private static final String AGENT_MAIN_CLASS = "agent.main.Program";

  private static final String HEADER =
      """
      # The released Java API. PublicApiTest checks and writes this file; see CONTRIBUTING.md.
      # Names omit "dev.ordeal." and the common packages of the JDK.
      # "components" stands for a record's constructor and accessors, "is" for a supertype.
      """;

  @Test
  void no_signature_is_removed_or_added_by_accident() throws IOException {
    String jars = System.getProperty("api.jars");
    if (jars == null) {
      check(getClass().getClassLoader());
    } else {
      try (URLClassLoader loader = jarsIn(HOME.resolve(jars))) {
        check(loader);
      }
    }
  }

  @Test
  void the_current_classes_match_their_own_description() throws IOException {
    ClassLoader loader = getClass().getClassLoader();
    PublicApi current = PublicApi.parse(PublicApi.reachableFrom(roots(loader)).text());
    assertThat(current.types())
        .containsKeys("junit.ScenarioTests", "checks.LeadersAtOnce", "evidence.Evidence")
        .doesNotContainKey("junit.RunBesideEngine");
    assertThat(current.breaksIn(loader)).isEmpty();
  }

  private static void check(ClassLoader loader) throws IOException {
    PublicApi released = PublicApi.parse(Files.readString(FILE));
    List<String> breaks = released.breaksIn(loader);
    assertThat(breaks)
        .withFailMessage(
            "These changes break programs built on a release. Fix the code, not %s:%n%s",
            FILE.getFileName(), String.join(System.lineSeparator(), breaks))
        .isEmpty();
    if (Boolean.getBoolean("api.apply")) {
      List<Class<?>> roots = roots(loader);
      // A released type stays listed even if no current signature leads to it.
      released.types().keySet().forEach(name -> PublicApi.load(name, loader).ifPresent(roots::add));
      released = PublicApi.reachableFrom(roots);
      Files.writeString(FILE, HEADER + released.text());
    }
    List<String> added = PublicApi.reachableFrom(roots(loader)).additionsTo(released);
    assertThat(added)
        .withFailMessage(
            "Mark these @Internal or, if the manual offers them, list them with"
                + " -Dapi.apply=true:%n%s",
            String.join(System.lineSeparator(), added))
        .isEmpty();
    assertThat(released.types()).containsKeys("junit.ScenarioTests", AGENT_MAIN_CLASS);
  }

  private static List<Class<?>> roots(ClassLoader loader) throws IOException {
    List<Class<?>> roots = new ArrayList<>();
    roots.add(PublicApi.load(AGENT_MAIN_CLASS, loader).orElseThrow());
    for (String name : PACKAGES) {
      List<URL> folders = Collections.list(loader.getResources(name.replace('.', '/')));
      folders.removeIf(folder -> folder.getPath().contains("/test-classes/"));
      assertThat(folders).as("the locations of package %s", name).isNotEmpty();
      for (JavaClass type : new ClassFileImporter().importUrls(folders)) {
        if (type.getPackageName().equals(name)) {
          String relative = type.getName().substring(Signatures.PREFIX.length());
          roots.add(PublicApi.load(relative, loader).orElseThrow());
        }
      }
    }
    return roots;
  }

  private static URLClassLoader jarsIn(Path folder) throws IOException {
    List<URL> jars = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
        jars.add(jar.toUri().toURL());
      }
    }
    assertThat(jars).as("the jars in %s", folder).isNotEmpty();
    return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
