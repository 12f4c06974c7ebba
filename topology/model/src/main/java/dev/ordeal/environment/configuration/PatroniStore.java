package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The section of a {@code patroni.yml} that names the store in use.
 *
 * @param section its name, such as {@code etcd3}
 */
public record PatroniStore(String section, LocatedNode.Mapping settings) {
  private static final Pattern BETWEEN_ADDRESSES = Pattern.compile("[\\s,]+");

  /**
   * Of several sections Patroni takes the first in alphabetical order. It cannot start with one
   * that lacks its address, so such a section counts only if there is no other.
   */
  static Optional<PatroniStore> in(LocatedNode.Mapping root) {
    List<PatroniStore> stores =
        PatroniKeys.STORES.stream()
            .sorted()
            .filter(name -> root.at(name).orElse(null) instanceof LocatedNode.Mapping)
            .map(name -> new PatroniStore(name, Mappings.at(root, name)))
            .toList();
    return Stream.concat(stores.stream().filter(PatroniStore::isComplete), stores.stream())
        .findFirst();
  }

  private boolean isComplete() {
    return section.matches("consul|kubernetes") || addressKey().isPresent();
  }

  /** The value of {@code store.kind} for it; empty if Ordeal has no such store. */
  public Optional<String> kind() {
    return Optional.of(section.replace("3", ""))
        .filter(List.of("etcd", "zookeeper", "consul")::contains);
  }

  /** Whether it is the store of an environment that names none. */
  boolean isDefaultKind() {
    return section.startsWith("etcd");
  }

  /** The key from which Patroni takes the addresses. */
  public Optional<String> addressKey() {
    Stream<String> keys =
        switch (section) {
          case "etcd", "etcd3" -> Stream.of("proxy", "url", "hosts", "host", "srv");
          case "consul" -> Stream.of("url", "host");
          case "raft" -> Stream.of("partner_addrs", "self_addr");
          default -> Stream.of("hosts");
        };
    return keys.filter(key -> !addresses(key).isEmpty()).findFirst();
  }

  /** As written: each is {@code host}, {@code host:port} or a URL. */
  public List<String> addresses() {
    return addressKey().map(this::addresses).orElse(List.of());
  }

  private List<String> addresses(String key) {
    return settings.at(key).map(PatroniYaml::joined).stream()
        .flatMap(BETWEEN_ADDRESSES::splitAsStream)
        .filter(address -> !address.isEmpty())
        .toList();
  }

  /**
   * The number of members, if it lists them. One address tells nothing: it may be a seed, a load
   * balancer, or the member on the same machine.
   */
  public Optional<Integer> members() {
    boolean usesProxies = settings.at("use_proxies").filter(PatroniYaml::isTruthy).isPresent();
    Stream<String> listed =
        switch (section) {
          case "raft" ->
              Stream.concat(addresses("self_addr").stream(), addresses("partner_addrs").stream());
          case "etcd", "etcd3", "zookeeper" ->
              addresses().stream()
                  .filter(_ -> addressKey().equals(Optional.of("hosts")) && !usesProxies);
          default -> Stream.empty();
        };
    return Optional.of((int) listed.distinct().count()).filter(count -> count > 1);
  }

  /** Without the settings, which may include a password. */
  @Override
  public String toString() {
    return section;
  }
}
