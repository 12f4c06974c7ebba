package dev.ordeal.containers.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeTest {
  @TempDir Path folder;

  @Test
  void a_checkout_is_found_from_any_folder_of_it() throws IOException {
    Path below = Files.createDirectories(folder.resolve("scenarios/target"));
    Files.createDirectories(folder.resolve("docker"));
    Files.createFile(folder.resolve("docker/reference-image"));
    assertThat(Home.around(below)).contains(folder);
  }

  @Test
  void a_folder_with_only_a_haproxy_template_is_no_checkout() throws IOException {
    Files.createDirectories(folder.resolve("docker"));
    Files.createFile(folder.resolve("docker/haproxy.cfg.template"));
    assertThat(Home.around(folder)).isEmpty();
  }
}
