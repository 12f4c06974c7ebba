package dev.ordeal.agent.etcd;

import dev.ordeal.agent.json.Coercion;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.tls.OutgoingTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import tools.jackson.core.JacksonException;

/**
 * Finds the etcd members by a domain's SRV records, with Patroni's service names in the same order.
 * The last two names return peer addresses, from which the client addresses are queried.
 */
final class ServiceRecords {
  private static final List<String> SERVICES =
      List.of("-client-ssl", "-client", "-ssl", "", "-server-ssl", "-server");

  private static final int LIMIT_MILLIS = 2_000;
  private static final int LONGEST = 256 * 1024;

  private final String resolver;

  /**
   * @param resolver {@code dns:} for the system's resolvers, {@code dns://HOST:PORT} for another
   *     one
   */
  ServiceRecords(String resolver) {
    this.resolver = resolver;
  }

  /** The members of the first service that has any; empty without records or an answer from DNS. */
  List<URI> members(String domain, Optional<String> suffix) {
    for (String service : SERVICES) {
      String name = "_etcd" + service + suffix.map(each -> "-" + each).orElse("");
      String scheme = service.endsWith("-ssl") ? "https" : "http";
      List<URI> found = new ArrayList<>();
      for (String address : addresses(name + "._tcp." + domain)) {
        URI member = URI.create(scheme + "://" + address);
        if (service.startsWith("-server")) {
          found.addAll(forClients(member));
        } else {
          found.add(member);
        }
      }
      if (!found.isEmpty()) {
        return found.stream().distinct().sorted().toList();
      }
    }
    return List.of();
  }

  /** {@code host:port} of each record. DNS returns only text through JNDI, never objects. */
  @SuppressWarnings({"BanJNDI", "JdkObsolete"})
  private List<String> addresses(String name) {
    var environment = new Hashtable<String, String>();
    environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    environment.put(Context.PROVIDER_URL, resolver);
    environment.put("com.sun.jndi.dns.timeout.initial", "500");
    environment.put("com.sun.jndi.dns.timeout.retries", "2");
    List<String> addresses = new ArrayList<>();
    try {
      var directory = new InitialDirContext(environment);
      try {
        Attribute records = directory.getAttributes(name, new String[] {"SRV"}).get("SRV");
        for (Object each : records == null ? List.of() : Collections.list(records.getAll())) {
          // Priority, weight, port and host.
          String[] fields = String.valueOf(each).split(" ", -1);
          addresses.add(fields[3].replaceAll("\\.$", "") + ":" + fields[2]);
        }
      } finally {
        directory.close();
      }
    } catch (NamingException e) {
      // The name does not exist; another one may.
    }
    return addresses;
  }

  private static List<URI> forClients(URI member) {
    List<URI> addresses = new ArrayList<>();
    try {
      if (Json.value(get(member.resolve("/members"))) instanceof List<?> members) {
        for (Object each : members) {
          if (Coercion.map(each).get("clientURLs") instanceof List<?> urls) {
            urls.forEach(url -> addresses.add(URI.create(Coercion.text(url))));
          }
        }
      }
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      // This member does not answer; another one may.
    }
    return addresses;
  }

  /**
   * Accepts any certificate, since clients need not trust those for peers; the request contains no
   * secret.
   */
  private static String get(URI address) throws IOException {
    var call = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
    if (call instanceof HttpsURLConnection secure) {
      SSLContext trustAll =
          OutgoingTls.of(
              Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), true);
      secure.setSSLSocketFactory(trustAll.getSocketFactory());
      secure.setHostnameVerifier((host, session) -> true);
    }
    call.setConnectTimeout(LIMIT_MILLIS);
    call.setReadTimeout(LIMIT_MILLIS);
    try (InputStream answer = call.getInputStream()) {
      return new String(answer.readNBytes(LONGEST), StandardCharsets.UTF_8);
    }
  }
}
