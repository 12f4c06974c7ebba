package dev.ordeal.environment.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class ComposeFilesTest {
  private static final String COMPOSE =
      """
      include: [ common.yml ]
      x-node: &node { env_file: [ node.env, { path: more.env } ] }
      services:
        db:
          <<: *node
          image: names.txt
          volumes: [ "./patroni.yml:/patroni.yml", "../etc:/etc/haproxy:ro", "./data:/data" ]
      secrets: { password: { file: password } }
      """;

  @TempDir private Path top;

  private void write(String file) throws IOException {
    Path path = top.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, file);
  }

  @Test
  void all_that_decides_what_the_project_is_and_neither_data_nor_secrets() throws IOException {
    List<String> expected =
        List.of(
            "etc/haproxy.cfg",
            "shop/.env",
            "shop/common.yml",
            "shop/conf/pgbouncer.ini",
            "shop/docker-compose.yml",
            "shop/more.env",
            "shop/node.env",
            "shop/patroni.yml");
    for (String file : expected) {
      write(file);
    }
    write("shop/data/PG_VERSION");
    write("shop/conf/pgbouncer.log");
    write("shop/conf/server.key");
    write("shop/conf/runs/a/scenario.yaml");
    write("shop/names.txt");
    write("shop/password");
    Path file = Files.writeString(top.resolve("shop/docker-compose.yml"), COMPOSE);
    String model =
        """
        {"services": {"db": {"volumes": [
          {"type": "bind", "source": "TOP/shop/patroni.yml"},
          {"type": "bind", "source": "TOP/etc", "read_only": true},
          {"type": "bind", "source": "TOP/shop/data"},
          {"type": "bind", "source": "TOP/shop/conf"},
          {"type": "bind", "source": "/etc/hostname", "read_only": true},
          {"type": "volume", "source": "data"}]}}}
        """
            .replace("TOP", top.toString());

    var files =
        ComposeFiles.of(
            new ComposeProject(file, List.of(), Optional.empty()),
            JsonMapper.shared().readTree(model));

    assertThat(files)
        .extracting(path -> top.relativize(path).toString())
        .containsExactlyElementsOf(expected);
  }

  @Test
  void a_build_adds_its_dockerfile_and_what_that_takes_from_its_contexts() throws IOException {
    List<String> used =
        List.of(
            "a b.yml",
            "bound.txt",
            "conf/17/deep.conf",
            "etc/keep.log",
            "patroni.yml",
            "run.sh",
            "shared/lib");
    for (String file : used) {
      write(file);
    }
    for (String file : List.of("README", "staged", "etc/old.log", "etc/runs/a", "etc/key", "lib")) {
      write(file);
    }
    Files.writeString(top.resolve(".dockerignore"), "# logs\n**/*.log\n!etc/keep.log\n");
    Files.writeString(
        top.resolve("Node"),
        """
        FROM base
        # COPY README /
        COPY --chown=1:1 ./patroni.yml \\
          # scripts
          *.sh /conf/
        add ["a b.yml", "/"]
        COPY conf/${VERSION}/ /etc /conf/
        COPY --from=builder staged /
        COPY --from=more lib /
        RUN --mount=type=bind,source=bound.txt,target=/b --mount=type=cache,target=/c cat README
        """);
    String model =
        """
        {"secrets": {"key": {"file": "TOP/etc/key"}},
         "services": {"db": {"build": {"context": "TOP", "dockerfile": "Node",
           "additional_contexts": {"more": "TOP/shared"}}}}}
        """
            .replace("TOP", top.toString());
    var project = new ComposeProject(top.resolve("compose.yaml"), List.of(), Optional.empty());

    assertThat(ComposeFiles.of(project, JsonMapper.shared().readTree(model)))
        .extracting(path -> top.relativize(path).toString())
        .containsExactlyElementsOf(
            Stream.concat(Stream.of(".dockerignore", "Node"), used.stream()).toList());
  }
}
