package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Plans of copies with the nodes east and west, for tests that start none. */
public final class Copies {
  private Copies() {}

  /**
   * @param compose further keys of that section, in flow style
   * @param keys further keys of the file, in flow style
   */
  public static EnvironmentPlan plan(Path folder, String compose, String keys) {
    var problems = new Problems();
    return read(folder, compose, keys, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  /** The keys are in lines 2 and 4 of the file. */
  static Optional<EnvironmentPlan> read(
      Path folder, String compose, String keys, Problems problems) {
    return read(folder, compose, "members: [store]", keys, problems);
  }

  /** On the Consul servers kv1 and kv2, with client agents in the nodes and in {@code agent}. */
  public static EnvironmentPlan onConsul(Path folder) {
    var problems = new Problems();
    String compose =
        "store-gateways: agent, member-ports: {east: {consul-gossip: 8301}, west: {consul-gossip:"
            + " 8301}, agent: {consul: 8510, consul-gossip: 8301}, kv2: {consul-gossip: 9301}}";
    return read(folder, compose, "kind: consul, members: [kv1, kv2]", "route: direct", problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  static Optional<EnvironmentPlan> read(
      Path folder, String compose, String store, String keys, Problems problems) {
    try {
      Files.writeString(folder.resolve("compose.yaml"), "services: {}\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String text =
        "{compose: {file: compose.yaml,\n%s\n}, nodes: [east, west], store: {%s},\n%s}"
            .formatted(compose, store, keys);
    return EnvironmentReader.read("copy", folder.resolve("copy.yaml").toString(), text, problems);
  }
}
