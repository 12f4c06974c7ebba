package dev.ordeal.live.inspection;

import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.PatroniYaml;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The local configuration of a running Patroni, assembled as Patroni does it: the file or folder of
 * its argument with the {@code PATRONI_*} variables on top; without one {@code
 * PATRONI_CONFIGURATION} alone; without that the variables alone.
 */
public final class RunningPatroni {
  private static final Pattern VARIABLE = Pattern.compile("PATRONI_([A-Z0-9]+)(?:_(\\w+))?");
  private static final List<String> ROLES = List.of("superuser", "replication", "rewind");

  /** The keys by which a section says where the store is. */
  private static final List<String> STORE_ADDRESSES =
      List.of("hosts", "host", "url", "proxy", "srv", "partner_addrs", "self_addr");

  private final RunningService service;
  private final RunningProcess process;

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
    /** Without a token. */
    public Store(
        String section, List<String> hosts, Optional<Credentials> login, Optional<ClientTls> tls) {
      this(section, hosts, login, tls, Optional.empty());
    }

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
    Map<String, String> environment = service.environment(process);
    List<String> files = files();
    files.forEach(this::merge);
    if (files.isEmpty()) {
      merge(environment.getOrDefault("PATRONI_CONFIGURATION", ""));
    }
    if (!files.isEmpty() || values.isEmpty()) {
      environment.forEach(this::mergeVariable);
    }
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
        .flatMap(file -> service.file(process, file).stream())
        .toList();
  }

  private void merge(String yaml) {
    // Problems would quote the text, and Patroni has accepted it.
    if (PatroniYaml.read("", yaml, new Problems()).orElse(null)
        instanceof LocatedNode.Mapping root) {
      root.entries().forEach(entry -> merge(entry.key().text(), entry.value()));
    }
  }

  private void merge(String path, LocatedNode node) {
    values.remove(path);
    if (node instanceof LocatedNode.Mapping mapping) {
      mapping.entries().forEach(entry -> merge(path + "." + entry.key().text(), entry.value()));
      return;
    }
    below(path).clear();
    if (!PatroniYaml.isNull(node)) {
      values.put(path, joined(node));
    }
  }

  private static String joined(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar -> scalar.text();
      case LocatedNode.Sequence list ->
          list.items().stream().map(RunningPatroni::joined).collect(Collectors.joining(","));
      case LocatedNode.Mapping _ -> "";
    };
  }

  private SortedMap<String, String> below(String path) {
    return values.subMap(path + ".", path + "/");
  }

  private void mergeVariable(String name, String value) {
    Matcher parts = VARIABLE.matcher(name);
    if (value.isEmpty() || !parts.matches()) {
      return;
    }
    String section = parts.group(1).toLowerCase(Locale.ROOT);
    if (parts.group(2) == null) {
      if (List.of("name", "namespace", "scope").contains(section)) {
        values.put(section, value);
      }
      return;
    }
    String key = parts.group(2).toLowerCase(Locale.ROOT);
    if (ROLES.contains(section)) {
      section = "postgresql.authentication." + section;
    } else if (List.of("restapi", "ctl").contains(section) && key.matches("username|password")) {
      section += ".authentication";
    } else if (section.equals("tags")) {
      return;
    }
    if (key.equals("auth_data")) {
      String mapping = value.strip().startsWith("{") ? value : "{" + value + "}";
      merge(section + ": { auth_data: " + mapping + " }");
    } else {
      values.put(section + "." + key, value);
    }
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
    return storeSection()
        .filter("zookeeper"::equals)
        .map(section -> hosts(section).getLast().replaceFirst("^[^/]*", ""))
        .orElse("");
  }

  public Optional<Store> store() {
    return storeSection().map(this::store);
  }

  /** Of several sections Patroni takes the first in alphabetical order. */
  private Optional<String> storeSection() {
    return values.keySet().stream()
        .map(path -> path.replaceFirst("\\..*", ""))
        .filter(section -> !List.of("postgresql", "restapi", "tags").contains(section))
        .filter(section -> !hosts(section).isEmpty())
        .findFirst();
  }

  private Store store(String section) {
    List<String> hosts = hosts(section);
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

  private List<String> hosts(String section) {
    if (section.equals("consul")) {
      return consulHost();
    }
    return STORE_ADDRESSES.stream()
        .flatMap(key -> text(section + "." + key).stream())
        .limit(1)
        .flatMap(list -> Stream.of(list.split("[\\s,'\"\\[\\]]+")))
        .filter(host -> !host.isEmpty() && !host.equals("-"))
        .toList();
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
