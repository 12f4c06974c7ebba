package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.TestedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A certificate has the hashes of a compose project, by which a change of it is noticed. */
class ProjectHashesTest {
  @TempDir private Path folder;

  @Test
  void a_change_is_noticed_from_the_folder_of_the_certificate() throws IOException {
    Path shop = Files.createDirectories(folder.resolve("shop"));
    Path compose = Files.writeString(shop.resolve("docker-compose.yml"), "services:\n  a: {}\n");
    Path patroni = Files.writeString(shop.resolve("patroni.yml"), "scope: a\npassword: horse\n");
    Path password = Files.writeString(shop.resolve(".env"), "PASSWORD=horse\n\n");

    TestedFile hashes =
        ProjectHashes.of(List.of(compose, patroni, password), compose, "shop/docker-compose.yml");

    assertThat(ProjectHashes.areIn(hashes)).isTrue();
    assertThat(hashes.text())
        .matches("[0-9a-f]{64}  docker-compose.yml\n[0-9a-f]{64}  patroni.yml\n");
    assertThat(ProjectHashes.changed(hashes, folder)).isEmpty();
    Files.writeString(patroni, "scope: a\npassword: donkey\n");
    assertThat(ProjectHashes.changed(hashes, folder)).containsExactly(patroni);
    Files.delete(patroni);
    assertThat(ProjectHashes.changed(hashes, folder)).as("elsewhere").isEmpty();
  }

  @Test
  void the_place_of_a_project_leads_from_the_certificate() throws IOException {
    Path compose = Files.writeString(folder.resolve("docker-compose.yml"), "services:\n  a: {}\n");
    TestedFile hashes = ProjectHashes.of(List.of(compose), compose, compose.toString());

    assertThat(TestedFiles.from(folder.resolve("certification"), List.of(hashes)))
        .singleElement()
        .extracting(TestedFile::path)
        .isEqualTo("../docker-compose.yml.sha256");
  }

  @Test
  void a_longer_list_of_the_same_hashes_is_the_same_project(@TempDir Path project)
      throws IOException {
    Path compose = Files.writeString(project.resolve("compose.yml"), "a\nb\n");
    Path more = Files.writeString(project.resolve("patroni.yml"), "c\nd\n");
    var before = ProjectHashes.of(List.of(compose), compose, "compose.yml");
    List<Path> both = List.of(compose, more);

    assertThat(ProjectHashes.areSameIn(ProjectHashes.of(both, compose, "compose.yml"), before))
        .isTrue();
    Files.writeString(compose, "a\nchanged\n");
    assertThat(ProjectHashes.areSameIn(ProjectHashes.of(both, compose, "compose.yml"), before))
        .isFalse();
  }
}
