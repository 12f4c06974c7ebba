package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.configuration.Home;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code docker/fetch-part} when registries refuse a version, with stubs for their clients. */
class FetchPartTest {
  @TempDir Path folder;
  private Path commands;
  private Path parts;

  private record Answer(int code, String output) {}

  @BeforeEach
  void set_up() throws IOException {
    commands = Files.createDirectory(folder.resolve("commands"));
    parts = Files.createDirectory(folder.resolve("parts"));
    Files.copy(Home.folder().resolve("docker/fetch-part"), folder.resolve("fetch-part"));
    Files.writeString(
        folder.resolve("versions.env"),
        """
        TOXIPROXY='2.12.0 2.11.0 2.13.0'
        PATRONI='
        4.1.5:aaaa
        4.1.4:bbbb'
        """);
  }

  @Test
  void a_refused_version_of_toxiproxy_is_replaced_by_the_next() throws Exception {
    writeCommand(
        "go",
        """
        case "$*" in
          *cmd/server@v2.12.0) echo 'reading v2.12.0.zip: 403 Forbidden' >&2; exit 1 ;;
          *) echo "built ${@: -1}" >"$GOBIN/server" ;;
        esac
        """);

    Answer answer = fetch("toxiproxy");

    assertThat(answer.code()).as(answer.output()).isZero();
    assertThat(answer.output()).contains("403 Forbidden", "toxiproxy 2.12.0 is not available");
    assertThat(parts.resolve("toxiproxy.version")).hasContent("2.11.0");
    assertThat(parts.resolve("toxiproxy-server"))
        .hasContent("built github.com/Shopify/toxiproxy/v2/cmd/server@v2.11.0");
  }

  @Test
  void a_refused_version_of_patroni_is_replaced_by_the_next_with_its_hash() throws Exception {
    writeCommand(
        "python3",
        """
        asked=$(cat "${@: -1}")
        [[ $asked == 'patroni==4.1.4 --hash=sha256:bbbb' ]] || { echo "no $asked" >&2; exit 1; }
        touch "$PARTS/patroni-4.1.4-py3-none-any.whl"
        """);

    Answer answer = fetch("patroni");

    assertThat(answer.code()).as(answer.output()).isZero();
    assertThat(answer.output()).contains("patroni 4.1.5 is not available");
    assertThat(parts.resolve("patroni.version")).hasContent("4.1.4");
    assertThat(parts.resolve("patroni-4.1.4-py3-none-any.whl")).exists();
  }

  @Test
  void when_every_version_is_refused_the_error_names_all() throws Exception {
    writeCommand("go", "exit 1");

    Answer answer = fetch("toxiproxy");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.output())
        .endsWith("no pinned version of toxiproxy is available; tried: 2.12.0 2.11.0 2.13.0\n");
    assertThat(parts).isEmptyDirectory();
  }

  private void writeCommand(String name, String script) throws IOException {
    Path file = Files.writeString(commands.resolve(name), "#!/bin/bash\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Answer fetch(String part) throws Exception {
    ProcessBuilder fetching =
        new ProcessBuilder("bash", folder.resolve("fetch-part").toString(), part, parts.toString())
            .redirectErrorStream(true);
    fetching.environment().merge("PATH", commands.toString(), (path, first) -> first + ":" + path);
    fetching.environment().put("PARTS", parts.toString());
    Process process = fetching.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Answer(process.waitFor(), output);
  }
}
