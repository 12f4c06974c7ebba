package dev.ordeal.agent.etcd;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Connection settings for etcd.
 *
 * @param endpoints the configured members, {@code http://etcd1:2379}
 * @param domain domain whose SRV records list the members; {@code endpoints} are used if there are
 *     none
 * @param domainSuffix suffix of the service names
 * @param onlyEndpoints whether to ignore the members that etcd reports, as behind a proxy
 * @param authority PEM file of the trusted certificate authority for https
 * @param certificate PEM file of the client's certificate
 * @param key PEM file of its key in any format
 */
public record EtcdSettings(
    List<URI> endpoints,
    Optional<String> domain,
    Optional<String> domainSuffix,
    boolean onlyEndpoints,
    Optional<String> user,
    Optional<String> password,
    Optional<Path> authority,
    Optional<Path> certificate,
    Optional<Path> key) {
  public EtcdSettings {
    endpoints = List.copyOf(endpoints);
    if (endpoints.isEmpty() && domain.isEmpty()) {
      throw new IllegalArgumentException(
          "no etcd endpoint is configured; set etcd3.hosts or etcd3.srv");
    }
  }

  /** Whether the settings differ at most in the user, the password and the certificates. */
  boolean hasSameAddresses(EtcdSettings other) {
    return endpoints.equals(other.endpoints)
        && domain.equals(other.domain)
        && domainSuffix.equals(other.domainSuffix)
        && onlyEndpoints == other.onlyEndpoints;
  }
}
