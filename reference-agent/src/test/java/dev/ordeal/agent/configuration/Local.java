package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Local configurations from text. */
public final class Local {
  static final String MINIMAL =
      """
      scope: orders
      name: node1
      restapi: {listen: 0.0.0.0:8008, connect_address: node1:8008}
      etcd3: {hosts: 'etcd1:2379,etcd2:2379'}
      postgresql:
        listen: 0.0.0.0:5432
        connect_address: node1:5432
        data_dir: /data
        authentication:
          superuser: {username: postgres, password: secret}
          replication: {username: replicator, password: hidden}
      """;

  private Local() {}

  public static LocalConfiguration minimal() {
    return of(MINIMAL, Map.of());
  }

  /** {@link #MINIMAL} with more lines under {@code postgresql}. */
  static LocalConfiguration withPostgresql(String lines) {
    return of(MINIMAL + lines.indent(2), Map.of());
  }

  /** {@link #MINIMAL} with more sections. */
  static LocalConfiguration with(String sections) {
    return of(MINIMAL + sections, Map.of());
  }

  static LocalConfiguration of(String yaml, Map<String, String> environment) {
    Map<String, String> variables = new TreeMap<>(environment);
    variables.putIfAbsent("HOME", "/home/dba");
    try {
      return ConfigurationReader.read(Optional.of(file(yaml)), variables);
    } catch (BadConfiguration bad) {
      throw new AssertionError(bad);
    }
  }

  /** The whole document in a variable. */
  static Map<String, String> variable(String yaml) {
    return Map.of(ConfigurationReader.VARIABLE, yaml, "HOME", "/home/dba");
  }

  /** A file that exists until this process ends. */
  static Path file(String yaml) {
    try {
      Path file = Files.createTempFile("agent", ".yaml");
      file.toFile().deleteOnExit();
      return Files.writeString(file, yaml);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A section of this name, read from text. */
  static Section section(String name, String yaml, Problems problems) {
    return Section.of(PlainYaml.read("agent.yaml", yaml, problems), problems).section(name);
  }
}
