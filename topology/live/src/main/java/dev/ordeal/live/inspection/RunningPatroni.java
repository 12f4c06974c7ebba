package dev.ordeal.live.inspection;

import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.PatroniStore;
import dev.ordeal.environment.configuration.PatroniYaml;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.yaml.LocatedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The local configuration of a running Patroni, with the logins and TLS files that it names. */
public final class RunningPatroni {
  private final RunningService service;
  private final RunningProcess process;
  private final PatroniFile file;

  /** The scalars by their paths; the items of a list are joined by commas. */
  private final SortedMap<String, String> values = new TreeMap<>();

  /**
   * Where Patroni keeps its keys.
   *
   * @param section the name of the section in the configuration, which tells the protocol
   * @param hosts as written: each {@code host}, {@code host:port} or a URL
   * @param login for ZooKeeper, that of the scheme {@code digest}
   * @param tls present if Patroni uses TLS
   * @param token Consul's ACL token
   */
  public record Store(
      String section,
      List<String> hosts,
      Optional<Credentials> login,
      Optional<ClientTls> tls,
      Optional<String> token) {

    /** Without the token, and the hosts, which may contain a password. */
    @Override
    public String toString() {
      return section;
    }
  }

  /** Empty if no Patroni runs in {@code service}. */
  public static Optional<RunningPatroni> in(RunningService service) {
    return service.process("patroni").map(process -> new RunningPatroni(service, process));
  }

  private RunningPatroni(RunningService service, RunningProcess process) {
    this.service = service;
    this.process = process;
    file = PatroniFile.ofProcess(files(), service.environment(process));
    file.root().entries().forEach(entry -> collect(entry.key().text(), entry.value()));
  }

  /** The texts of the files that the argument names. */
  private List<String> files() {
    String path =
        process.command().arguments().stream()
            .filter(argument -> !argument.startsWith("-"))
            .findFirst()
            .orElse("");
    return service
        .folder(process, path)
        .map(names ->
            names.stream()
                .filter(name -> name.endsWith(".yml") || name.endsWith(".yaml"))
                .map(name -> path + "/" + name))
        .orElseGet(() -> Stream.of(path))
        .flatMap(name -> service.file(process, name).stream())
        .toList();
  }

  private void collect(String path, LocatedNode node) {
    if (node instanceof LocatedNode.Mapping mapping) {
      mapping.entries().forEach(entry -> collect(path + "." + entry.key().text(), entry.value()));
    } else if (!PatroniYaml.isNull(node)) {
      values.put(path, PatroniYaml.joined(node));
    }
  }

  private SortedMap<String, String> below(String path) {
    return values.subMap(path + ".", path + "/");
  }

  public RunningProcess process() {
    return process;
  }

  /** The value under keys with dots in between, such as {@code restapi.listen}. */
  public Optional<String> text(String path) {
    return Optional.ofNullable(values.get(path)).filter(value -> !value.isEmpty());
  }

  /** The name of the member. */
  public Optional<String> name() {
    return text("name").or(() -> text("postgresql.name"));
  }

  public SortedMap<String, String> tags() {
    SortedMap<String, String> tags = new TreeMap<>();
    below("tags").forEach((path, value) -> tags.put(path.substring("tags.".length()), value));
    return tags;
  }

  /** The prefix of the cluster's keys in the store, such as {@code /service/demo/}. */
  public Optional<String> keyPrefix() {
    String namespace = values.getOrDefault("namespace", "service");
    String group = text("citus.database").flatMap(_ -> text("citus.group")).orElse("");
    return text("scope")
        .map(scope ->
            String.join("/", "", chroot(), namespace, scope, group, "").replaceAll("/+", "/"));
  }

  /** The path after the last of ZooKeeper's hosts, below which the client puts all nodes. */
  private String chroot() {
    return store()
        .filter(store -> store.section().equals("zookeeper"))
        .map(store -> store.hosts().getLast().replaceFirst("^[^/]*", ""))
        .orElse("");
  }

  /** Empty unless it has an address. */
  public Optional<Store> store() {
    return file.store().map(this::store).filter(store -> !store.hosts().isEmpty());
  }

  private Store store(PatroniStore store) {
    String section = store.section();
    List<String> hosts = section.equals("consul") ? consulHost() : store.addresses();
    boolean usesTls =
        Stream.of(
                    hosts.stream(),
                    text(section + ".protocol").stream(),
                    text(section + ".scheme").stream())
                .flatMap(each -> each)
                .anyMatch(each -> each.equals("https") || each.startsWith("https://"))
            || text(section + ".use_ssl").filter(PatroniModes::isTrue).isPresent();
    return new Store(
        section,
        hosts,
        credentials(section).or(() -> digest(section)),
        usesTls ? Optional.of(tls(section + ".cert", section + ".key")) : Optional.empty(),
        section.equals("consul") ? consulToken() : Optional.empty());
  }

  private Optional<Credentials> digest(String section) {
    return text(section + ".auth_data.digest").flatMap(Credentials::parse);
  }

  /** The client library reads Consul's own variables. */
  private Optional<String> consulToken() {
    return text("consul.token").or(() -> variable("CONSUL_HTTP_TOKEN"));
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(service.environment(process).get(name))
        .filter(value -> !value.isEmpty());
  }

  /** Consul's section may give the port by itself, and no address at all for the local agent. */
  private List<String> consulHost() {
    if (text("consul.url").isPresent()) {
      return text("consul.url").stream().toList();
    }
    String host =
        text("consul.host").or(() -> variable("CONSUL_HTTP_ADDR")).orElse("127.0.0.1:8500");
    return List.of(
        text("consul.port").map(port -> host.replaceFirst(":\\d+$", "") + ":" + port).orElse(host));
  }

  /** The login for requests that change something; empty if they need none. */
  public Optional<Credentials> restLogin() {
    return credentials("restapi.authentication")
        .or(() -> text("restapi.auth").flatMap(Credentials::parse));
  }

  /** Present if the REST API uses HTTPS; with the certificate that {@code patronictl} presents. */
  public Optional<ClientTls> restTls() {
    String section = text("ctl.certfile").isPresent() ? "ctl" : "restapi";
    return text("restapi.certfile").map(_ -> tls(section + ".certfile", section + ".keyfile"));
  }

  private ClientTls tls(String certificate, String key) {
    return new ClientTls(
        text(certificate).flatMap(path -> service.file(process, path)),
        text(key).or(() -> text(certificate)).flatMap(path -> service.file(process, path)));
  }

  /**
   * @param systemUser the superuser's name if the configuration gives none
   */
  Credentials superuser(String systemUser) {
    String section =
        below("postgresql.authentication").isEmpty()
            ? "postgresql.superuser"
            : "postgresql.authentication.superuser";
    return new Credentials(
        text(section + ".username").orElse(systemUser), text(section + ".password").orElse(""));
  }

  /** The users that Patroni before version 4 creates in a new cluster. */
  List<Credentials> createdUsers() {
    List<Credentials> users = new ArrayList<>();
    below("bootstrap.users")
        .forEach((path, value) -> {
          if (path.endsWith(".password")) {
            users.add(new Credentials(path.split("\\.", -1)[2], value));
          }
        });
    return users;
  }

  /** Every password in the configuration. */
  List<String> passwords() {
    return Stream.of(
            values.entrySet().stream()
                .filter(entry -> entry.getKey().matches(".*(password|\\.token)"))
                .map(Map.Entry::getValue),
            digest("zookeeper").map(Credentials::password).stream(),
            variable("CONSUL_HTTP_TOKEN").stream())
        .flatMap(each -> each)
        .toList();
  }

  private Optional<Credentials> credentials(String section) {
    return text(section + ".username")
        .map(user -> new Credentials(user, text(section + ".password").orElse("")));
  }
}
