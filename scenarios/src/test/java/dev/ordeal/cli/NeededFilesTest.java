package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.SigningKey;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files go into the container of {@code docker/ordeal/run-on-engine-host}. */
class NeededFilesTest {
  private static final Path SCRIPT =
      Path.of(System.getProperty("ordeal.home"), "docker/ordeal/needed-files");
  private static final String PRIVATE_KEY = ".config/ordeal/certificate-key.pem";
  private static final String PUBLIC_KEY = ".config/ordeal/certificate-key.pub";

  @TempDir Path folder;
  private Path project;
  private Map<String, String> variables = Map.of();

  @BeforeEach
  void writeProject() throws IOException {
    project = folder.resolve("my project");
    for (String file :
        List.of(
            "tests/one.yaml",
            "tests/environments/mine.yaml",
            "tests/.git/HEAD",
            "tests/node_modules/x.js",
            "tests/target/x.jar",
            "runs/old/events.jsonl",
            "other/compose.yaml",
            "unrelated/data")) {
      Files.createDirectories(project.resolve(file).getParent());
      Files.writeString(project.resolve(file), file);
    }
    SigningKey.at(project.resolve(PRIVATE_KEY));
  }

  private record Answer(int code, String output) {}

  private Answer run(String... command) throws Exception {
    var builder = new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true);
    builder.environment().put("HOME", project.toRealPath().toString());
    builder.environment().putAll(variables);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Answer(process.waitFor(), output);
  }

  private Answer pack(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("bash", SCRIPT.toString()));
    command.add(folder.resolve("files.tar").toString());
    command.addAll(List.of(arguments));
    return run(command.toArray(String[]::new));
  }

  /** The files of the project that are packed for a call, in order. */
  private List<String> packed(String... arguments) throws Exception {
    assertThat(pack(arguments)).isEqualTo(new Answer(0, ""));
    String root = "." + project.toRealPath() + "/";
    return run("tar", "-t", "-f", folder.resolve("files.tar").toString())
        .output()
        .lines()
        .filter(name -> name.startsWith(root))
        .map(name -> name.substring(root.length()))
        .toList();
  }

  @Test
  void only_the_assessment_of_a_url_gets_the_tls_files_of_patronictl() throws Exception {
    variables =
        Map.of(
            "PATRONI_CTL_CACERT",
            "unrelated/data",
            "PATRONI_CTL_CERTFILE",
            project.toRealPath() + "/tests/target/x.jar");
    assertThat(packed("assess", "https://db1:8008"))
        .containsExactly("tests/target/x.jar", "unrelated/data");
    assertThat(packed("assess", "--plan")).isEmpty();
  }

  @Test
  void a_file_comes_with_what_it_refers_to_and_nothing_else() throws Exception {
    assertThat(packed("run", "tests/one.yaml", "--seed", "3")).containsExactly("tests/one.yaml");
    Files.writeString(
        project.resolve("tests/one.yaml"), "environment: mine # id_rsa\nworkload: { path: / }\n");
    Files.writeString(
        project.resolve("tests/environments/mine.yaml"),
        "based-on: ../one.yaml\n"
            + "data: { file: my shop.dump }\n"
            + "files:\n"
            + "  - '../../unrelated/data'\n");
    for (String file :
        List.of("id_rsa", "environment", "environments/my shop.dump", "environments/id_rsa")) {
      Files.writeString(project.resolve("tests/" + file), file);
    }
    assertThat(packed("run", "tests/one.yaml"))
        .containsExactlyInAnyOrder(
            "tests/environments/mine.yaml",
            "tests/environments/my shop.dump",
            "tests/one.yaml",
            "unrelated/data");
  }

  @Test
  void a_link_comes_with_the_file_that_it_leads_to() throws Exception {
    Files.createSymbolicLink(project.resolve("other/first"), Path.of("../unrelated/second"));
    Files.createSymbolicLink(project.resolve("unrelated/second"), Path.of("../tests/one.yaml"));

    assertThat(packed("run", "other/first"))
        .containsExactly("other/first", "tests/one.yaml", "unrelated/second");
  }

  @Test
  void a_linked_folder_that_is_named_comes_as_a_folder_and_not_as_a_link() throws Exception {
    Files.createSymbolicLink(project.resolve("other/latest"), Path.of("../tests"));

    assertThat(packed("run", "other/latest/environments/mine.yaml", "other/compose.yaml"))
        .containsExactly("other/compose.yaml", "other/latest/environments/mine.yaml");

    assertThat(pack("run", "other/latest/one.yaml").code()).isZero();
    Path copy = Files.createDirectory(folder.resolve("copy"));
    String archive = folder.resolve("files.tar").toString();
    assertThat(run("tar", "-x", "--ignore-zeros", "-f", archive, "-C", copy.toString()))
        .isEqualTo(new Answer(0, ""));
    assertThat(Path.of(copy + "" + project.toRealPath(), "other/latest/one.yaml")).isRegularFile();
  }

  @Test
  void files_are_found_in_options_and_lists() throws Exception {
    assertThat(packed("compare", "x", "--environment=three-nodes,other/compose.yaml"))
        .containsExactly("other/compose.yaml");
  }

  @Test
  void a_compose_project_comes_with_its_folders_and_without_its_data() throws Exception {
    Files.writeString(
        project.resolve("other/compose.yaml"),
        "services: {}\n"
            + "volumes: [ ../tests/environments:/a, ../tests/one.yaml:/b, ../:/c ] #"
            + " ../unrelated\n");
    for (String data : List.of("db/PG_VERSION", "db/base/1/PG_VERSION", "etcd/member/snap/db")) {
      Files.createDirectories(project.resolve("other/" + data).getParent());
      Files.writeString(project.resolve("other/" + data), data);
    }

    assertThat(packed("adopt", "other/compose.yaml"))
        .containsExactly(
            "other/compose.yaml",
            "other/db/PG_VERSION",
            "tests/environments/mine.yaml",
            "tests/one.yaml");
    assertThat(Files.readAllLines(folder.resolve("files.tar.directories")))
        .anyMatch(path -> path.endsWith("/other/etcd/member/snap"))
        .noneMatch(path -> path.contains("/db/base"));
  }

  @Test
  void adopt_without_a_file_gets_the_current_folder() throws Exception {
    assertThat(packed("adopt", "--start", "--output", "tests/one.yaml")).contains("unrelated/data");
  }

  @Test
  void old_runs_stay_unless_the_call_reads_them() throws Exception {
    assertThat(packed("run", "server-crashes", "--runs", "runs")).isEmpty();
    assertThat(packed("judge", "runs/old")).containsExactly("runs/old/events.jsonl");
    assertThat(packed("calibrate", "--from", "runs")).containsExactly("runs/old/events.jsonl");
  }

  /** Without its state, the search would start again and overwrite that state. */
  @ParameterizedTest
  @ValueSource(strings = {"runs/exploration", "runs/exploration-consul"})
  void explore_gets_the_state_from_which_it_continues(String name) throws Exception {
    Files.writeString(
        Files.createDirectories(project.resolve(name)).resolve("exploration.json"), "{}");

    assertThat(packed("explore", "--runs", "20")).containsExactly(name + "/exploration.json");
  }

  /** {@code docker/ordeal/sign} uses it on this machine. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "certify x",
        "merge x",
        "verify x",
        "run x",
        "run x --confirm shop",
        "assess --confirm=shop"
      })
  void no_command_gets_the_private_key(String command) throws Exception {
    assertThat(packed(command.split(" "))).doesNotContain(PRIVATE_KEY);
    assertThat(packed((command + " --key " + PRIVATE_KEY).split(" "))).doesNotContain(PRIVATE_KEY);
    assertThat(packed((command + " .config").split(" "))).containsExactly(PUBLIC_KEY);
  }

  @Test
  void verify_gets_the_public_key_that_is_named() throws Exception {
    assertThat(packed("verify", "x")).isEmpty();
    assertThat(packed("verify", "x", "--key", PUBLIC_KEY)).containsExactly(PUBLIC_KEY);
  }

  @Test
  void verify_omits_signing_keys_but_not_the_other_keys_of_a_project() throws Exception {
    Path other = project.resolve("other");
    String pair = Files.readString(project.resolve(PRIVATE_KEY));
    String privateOnly = pair.substring(0, pair.indexOf("-----BEGIN PUBLIC"));
    Files.writeString(other.resolve("renamed"), pair);
    Files.writeString(other.resolve("a key.pem"), privateOnly);
    Files.writeString(other.resolve("tls.key"), privateOnly);
    Files.writeString(other.resolve("commented"), "Our key\n" + pair);
    Files.createSymbolicLink(other.resolve("linked"), other.resolve("a key.pem"));
    Files.createSymbolicLink(other.resolve("server.key"), Path.of("tls.key"));
    for (String file : List.of("a key.pub", "id_rsa", "id_rsa.pub", "c.html")) {
      Files.writeString(other.resolve(file), file);
    }

    assertThat(packed("verify", "other"))
        .contains("other/a key.pub", "other/id_rsa", "other/tls.key", "other/c.html")
        .contains("other/server.key")
        .doesNotContain("other/a key.pem", "other/renamed", "other/commented", "other/linked");
  }

  @Test
  void verify_gets_evidence_that_is_behind_a_link() throws Exception {
    Files.createSymbolicLink(project.resolve("other/evidence"), Path.of("../runs"));

    Files.writeString(project.resolve("other/c.html"), "");
    assertThat(packed("verify", "other/c.html"))
        .contains("other/evidence/old/events.jsonl")
        .doesNotContain("other/evidence", "other/compose.yaml");
  }

  @Test
  void a_certified_file_may_be_copied_unless_it_is_a_signing_key() throws Exception {
    String script = SCRIPT.toString();

    assertThat(run("bash", script, "--may-copy", "tests/one.yaml")).isEqualTo(new Answer(0, ""));
    assertThat(run("bash", script, "--may-copy", PRIVATE_KEY)).isEqualTo(new Answer(1, ""));
  }

  @Test
  void a_folder_that_is_too_large_is_refused_in_one_line() throws Exception {
    try (var large = new RandomAccessFile(project.resolve("tests/large").toFile(), "rw")) {
      large.setLength(201L << 20);
    }
    Answer answer = pack("run", "tests");
    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(answer.output()).contains("more than 200 MB", "my project/tests").hasLineCount(1);
  }

  @Test
  void merge_sees_the_results_that_it_would_replace() throws Exception {
    Files.writeString(project.resolve("other/certification.json"), "{}");

    assertThat(packed("merge", "a", "--into", "other")).containsExactly("other/certification.json");
  }

  @Test
  void commands_that_continue_in_one_folder_are_recognized() throws Exception {
    assertThat(sharedFolder("certify", "--seed", "2", "--same-cluster", "tests/goal.yaml"))
        .isEqualTo(sharedFolder("certify", "goal"))
        .isNotEqualTo(sharedFolder("certify", "other"))
        .isNotEqualTo(sharedFolder("certify", "goal", "--folder=a"));
    assertThat(sharedFolder("certify", "goal", "--folder=./a/"))
        .isEqualTo(sharedFolder("merge", "b", "--into", "a"));
    assertThat(sharedFolder("explore", "--seed", "3"))
        .isEqualTo(sharedFolder("explore"))
        .isNotEqualTo(sharedFolder("explore", "--store", "consul"));
    assertThat(sharedFolder("run", "server-crashes")).isEmpty();
    assertThat(sharedFolder("merge", "a")).isEmpty();
  }

  private String sharedFolder(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("bash", SCRIPT.toString(), "--shared-folder"));
    command.addAll(List.of(arguments));
    Answer answer = run(command.toArray(String[]::new));
    assertThat(answer.code()).isZero();
    return answer.output();
  }
}
