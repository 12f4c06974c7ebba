package dev.ordeal.agent.main;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher, with a Java that prints its arguments. */
final class StartUpCacheTest {
  @TempDir Path home;

  @BeforeEach
  void install() throws IOException {
    Files.createDirectories(home.resolve("bin"));
    Files.copy(Path.of("../docker/reference/ordeal-agent"), home.resolve("bin/ordeal-agent"));
    Files.writeString(home.resolve("startup.aot"), "cache");
    Path java = Files.createDirectories(home.resolve("java/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void the_cache_is_used_unless_the_store_is_consul() throws Exception {
    Path folder = Files.createDirectories(home.resolve("configuration"));
    Path file = folder.resolve("1.yml");
    Files.writeString(file, "# consul: {host: a}\netcd3: {hosts: 'a:2379,consul:2379'}\n");
    assertThat(usesCache(Map.of(), file)).isTrue();
    assertThat(usesCache(Map.of())).isTrue();
    assertThat(usesCache(Map.of("PATRONI_CONSUL_URL", "http://a"))).isFalse();
    assertThat(usesCache(Map.of("PATRONI_CONFIGURATION", "{\"consul\":{}}"))).isFalse();
    Files.writeString(file, "scope: a\nconsul:\n  host: a\n");
    assertThat(usesCache(Map.of(), file)).isFalse();
    assertThat(usesCache(Map.of(), folder)).isFalse();
  }

  private boolean usesCache(Map<String, String> variables, Path... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("bash", home + "/bin/ordeal-agent"));
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().putAll(variables);
    String output = new String(builder.start().getInputStream().readAllBytes(), UTF_8);
    assertThat(output).contains(Program.class.getName());
    return output.contains("-XX:AOTCache=");
  }
}
