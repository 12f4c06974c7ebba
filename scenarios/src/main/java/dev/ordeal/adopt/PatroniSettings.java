package dev.ordeal.adopt;

import dev.ordeal.environment.configuration.PatroniModes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node's variables and its {@code patroni.yml} say, variables first, as Patroni reads them.
 * Spilo's own variables count too.
 */
record PatroniSettings(ComposeService node, Settings settings, Settings dynamic) {
  /** The variable that takes the place of the file. */
  static final String CONFIGURATION = "PATRONI_CONFIGURATION";

  private static final Pattern PORT = Pattern.compile(":(\\d{1,5})\\s*$");

  static PatroniSettings of(ComposeService node) {
    Settings settings =
        node.variable(CONFIGURATION)
            .map(Settings::of)
            .orElseGet(() ->
                file(node)
                    .map(Settings::in)
                    .orElse(new Settings(Optional.empty(), Optional.empty())));
    Settings dynamic = node.variable("SPILO_CONFIGURATION").map(Settings::of).orElse(settings);
    return new PatroniSettings(node, settings, dynamic);
  }

  /** The file that the command names, else one with the name of the service in it, else any. */
  private static Optional<Path> file(ComposeService node) {
    List<Path> files = node.configuration(ServiceKind.PATRONI_FILE);
    return node.files().stream()
        .filter(file -> node.command().contains(file.target()))
        .filter(file -> file.target().matches(".*\\.ya?ml"))
        .map(ComposeService.MountedFile::source)
        .findFirst()
        .or(() -> files.stream().filter(file -> file.toString().contains(node.name())).findFirst())
        .or(() -> files.stream().findFirst());
  }

  /** Whether nothing on this machine tells the times and modes of the agent. */
  boolean isHidden() {
    return settings.root().isEmpty() && dynamic.root().isEmpty();
  }

  /** The prefix of its keys in the store. */
  Optional<String> keys() {
    String namespace =
        node.variable("PATRONI_NAMESPACE", "NAMESPACE")
            .or(() -> settings.get("namespace"))
            .orElse("/service");
    return node.variable("PATRONI_SCOPE", "SCOPE")
        .or(() -> settings.get("scope"))
        .map(scope -> "/" + namespace.replaceAll("^/|/$", "") + "/" + scope + "/");
  }

  Optional<Integer> postgresqlPort() {
    return port("PATRONI_POSTGRESQL_LISTEN", "PGPORT", "postgresql.listen");
  }

  Optional<Integer> restPort() {
    return port("PATRONI_RESTAPI_LISTEN", "APIPORT", "restapi.listen");
  }

  private Optional<Integer> port(String address, String number, String key) {
    return node.variable(address)
        .or(() -> node.variable(number).map(port -> ":" + port))
        .or(() -> settings.get(key))
        .map(PORT::matcher)
        .filter(Matcher::find)
        .map(port -> Integer.parseInt(port.group(1)));
  }

  /** A value of the dynamic configuration with which the cluster begins. */
  Optional<String> dynamic(String key) {
    return dynamic.get("bootstrap.dcs." + key);
  }

  /** A number of seconds in the dynamic configuration. */
  int seconds(String key, int usual) {
    return dynamic(key)
        .filter(text -> text.matches("\\d{1,6}"))
        .map(Integer::parseInt)
        .filter(seconds -> seconds > 0)
        .orElse(usual);
  }

  /** The replication mode in the words of environment files. */
  String replicationMode() {
    return PatroniModes.replication(
        dynamic("synchronous_mode").orElse("off"),
        dynamic("synchronous_mode_strict").filter(PatroniModes::isTrue).isPresent());
  }
}
