package dev.ordeal.adopt;

import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.PatroniTimes;
import dev.ordeal.environment.configuration.PatroniYaml;
import dev.ordeal.environment.observed.ObservedProject.Timing;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration that the Compose file passes to Patroni, as a variable or as a file. */
record PatroniSettings(ComposeService node, LocatedNode root) {
  /** The variable that takes the place of the file. */
  static final String CONFIGURATION = "PATRONI_CONFIGURATION";

  private static final String DYNAMIC = "bootstrap.dcs.";

  /** Empty if the configuration is in the image, or is generated in the container. */
  static Optional<PatroniSettings> of(ComposeService node) {
    var ignored = new Problems();
    Optional<String> file =
        node.arguments("patroni(\\.py)?").flatMap(arguments -> arguments.stream().findFirst());
    Optional<String> text =
        file.isPresent()
            ? file.flatMap(node::mounted).flatMap(path -> TextFile.read(path, ignored))
            : node.variable(CONFIGURATION);
    return text.flatMap(yaml -> PatroniYaml.read(node.name(), yaml, ignored))
        .map(root -> new PatroniSettings(node, root));
  }

  /** The times with which the cluster begins; empty if one of them is not a number. */
  Optional<Timing> timing() {
    List<Duration> times =
        Stream.of(dynamic("ttl", "30"), dynamic("loop_wait", "10"), dynamic("retry_timeout", "10"))
            .filter(text -> text.matches("\\d{1,6}"))
            .map(text -> Duration.ofSeconds(Integer.parseInt(text)))
            .toList();
    return times.size() == 3
        ? Optional.of(new Timing(times.get(0), times.get(1), times.get(2)))
        : Optional.empty();
  }

  /** The times that Patroni uses in place of {@code written}. */
  static Timing adjusted(Timing written) {
    PatroniTimes times =
        PatroniTimes.adjusted(
            written.timeToLive().toSeconds(),
            written.loopWait().toSeconds(),
            written.retryTimeout().toSeconds());
    return new Timing(
        Duration.ofSeconds(times.ttl()),
        Duration.ofSeconds(times.loopWait()),
        Duration.ofSeconds(times.retryTimeout()));
  }

  /** The replication mode in the words of environment files; empty for a placeholder. */
  Optional<String> replicationMode() {
    boolean strict = PatroniModes.isTrue(dynamic("synchronous_mode_strict", "off"));
    return Optional.of(dynamic("synchronous_mode", "off"))
        .filter(mode -> mode.matches("(?i)on|off|true|false|yes|no|[01]|quorum"))
        .map(mode -> PatroniModes.replication(mode, strict));
  }

  String standbys() {
    return dynamic("synchronous_node_count", "1");
  }

  private String dynamic(String key, String patronisDefault) {
    return PatroniYaml.text(root, DYNAMIC + key).orElse(patronisDefault);
  }

  /** The hosts of its store, without ports; none if variables may replace them. */
  List<String> storeHosts() {
    if (node.json().path("environment").propertyNames().stream()
        .anyMatch(name -> name.matches("PATRONI_(ETCD|CONSUL|ZOOKEEPER|RAFT).*"))) {
      return List.of();
    }
    return Stream.of("etcd3", "etcd", "consul", "zookeeper")
        .flatMap(store -> Stream.of(store + ".host", store + ".hosts", store + ".url"))
        .flatMap(key -> root.at(key).stream())
        .flatMap(value ->
            value instanceof LocatedNode.Sequence list ? list.items().stream() : Stream.of(value))
        .map(value -> value instanceof LocatedNode.Scalar scalar ? scalar.text() : "?")
        .flatMap(Pattern.compile("\\s*,\\s*")::splitAsStream)
        .map(address -> address.replaceFirst("^\\w+://", "").replaceFirst("^.*@", ""))
        .map(address -> address.replaceFirst("[:/].*", ""))
        .toList();
  }
}
