package dev.ordeal.environment.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Positions and hashes cover every file of a project. */
class ComposePlacesTest {
  @TempDir private Path folder;
  private ComposeProject project;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  @BeforeEach
  void writeProject() throws IOException {
    Path base =
        write(
            "a.yml",
            """
            include: [ { path: parts/store.yml } ]
            services:
              db:
                image: db:1
                cap_add: [ KILL ]
            """);
    Path override = write("b.yml", "services:\n  db:\n    image: db:2\n    cap_add: [ ALL ]\n");
    write("parts/store.yml", "include: [ ../a.yml ]\nservices:\n  etcd: { env_file: etcd.env }\n");
    write("parts/etcd.env", "");
    write(".env", "");
    project =
        new ComposeProject(
            List.of(base, override), List.of(), List.of(write("1.env", ""), write("2.env", "")));
  }

  private String place(String... keys) {
    return ComposePlaces.in(project).of(keys).toString();
  }

  @Test
  void a_setting_is_in_the_file_that_decides_it() {
    assertThat(place("services", "db")).endsWith("a.yml:3:3");
    assertThat(place("services", "db", "image")).endsWith("b.yml:3:5");
    assertThat(place("services", "db", "cap_add", "0")).endsWith("a.yml:5:16");
    assertThat(place("services", "db", "cap_add", "1")).endsWith("b.yml:4:16");
    assertThat(place("services", "etcd", "unknown")).endsWith("store.yml:3:3");
  }

  @Test
  void a_refusal_is_in_the_file_that_it_names() {
    var refusal = new ComposeFailed("parsing " + folder.resolve("b.yml") + ": yaml: line 4: bad");

    assertThat(ComposePlaces.in(project).of(refusal).toString()).endsWith("b.yml:4:1");
    assertThat(ComposePlaces.in(project).of(new ComposeFailed("bad")).toString())
        .endsWith("a.yml:1:1");
  }

  @Test
  void a_syntax_error_is_in_the_file_that_has_one() throws IOException {
    write("b.yml", "services:\n  db: {}\n bad: [\n");

    assertThat(ComposePlaces.in(project).of(new ComposeFailed("yaml: line 3: bad")).toString())
        .endsWith("b.yml:3:1");
  }

  @Test
  void all_compose_and_env_files_decide_what_the_project_is() {
    assertThat(ComposeFiles.of(project, JsonMapper.shared().createObjectNode()))
        .extracting(file -> folder.relativize(file).toString())
        .containsExactly("1.env", "2.env", "a.yml", "b.yml", "parts/etcd.env", "parts/store.yml");
  }
}
