package dev.ordeal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A class finds a resource in its own package, so the two must move together. */
class ResourcesTest {
  @Test
  void every_resource_is_in_a_package_of_its_module() throws IOException {
    var roots = Modules.resolve("src/main/resources/dev");
    assertThat(roots).isNotEmpty();
    for (Path root : roots) {
      Path sources = root.resolve("../../java/dev").normalize();
      try (var files = Files.walk(root)) {
        assertThat(files.filter(Files::isRegularFile))
            .allSatisfy(file ->
                assertThat(sources.resolve(root.relativize(file)).getParent()).isDirectory());
      }
    }
  }
}
