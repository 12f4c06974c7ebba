package dev.ordeal.environment.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
}
