package dev.ordeal.live.consul;

import dev.ordeal.environment.configuration.WrittenAddress;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.network.HttpService.Response;
import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import dev.ordeal.live.probes.StoreProbes.Version;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import dev.ordeal.live.store.AccessDenied;
import dev.ordeal.live.store.KeyWatch;
import dev.ordeal.live.store.MemberClient;
import dev.ordeal.live.store.Metrics;
import dev.ordeal.names.Role;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The client of one Consul server, through its HTTP API. */
final class ConsulClient implements MemberClient {
  /** How long the server holds a blocking query. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  private static final Duration WATCH_LIMIT = Duration.ofSeconds(2);

  private final Predicate<String> isOwnAddress;
  private volatile HttpService api;
  private volatile Map<String, String> headers = Map.of();

  /**
   * @param isOwnAddress whether an IP address is one of this server
   */
  ConsulClient(HttpService api, Predicate<String> isOwnAddress) {
    this.api = api;
    this.isOwnAddress = isOwnAddress;
  }

  @Override
  public void connectLike(RunningPatroni.Store agents) {
    headers = agents.token().map(token -> Map.of("X-Consul-Token", token)).orElse(Map.of());
    agents.tls().map(ClientTls::context).ifPresent(tls -> api = api.withTls(tls));
  }

  @Override
  public void createAccounts(Secrets secrets, Duration limit) throws IOException {
    new ConsulAccounts(api, headers, limit).create(secrets);
  }

  @Override
  public void setWritable(StoreAccount account, String key, boolean writable, Duration limit)
      throws IOException {
    new ConsulAccounts(api, headers, limit)
        .setReadOnly(account, Optional.of(key).filter(_ -> !writable));
  }

  @Override
  public Fsyncs fsyncs() throws IOException {
    Response metrics = api.get("/v1/agent/metrics?format=prometheus", headers, Metrics.LIMIT);
    return LiveConsul.fsyncsIn(new Metrics(metrics.body()));
  }

  @Override
  public void put(String key, String value, Duration limit) throws IOException {
    requireSuccess(api.put(path(key), headers, value, limit));
  }

  @Override
  public Entry get(String key, Duration limit) throws IOException {
    return entryIn(api.get(path(key) + "?consistent", headers, limit));
  }

  /**
   * The index of the response is that of the key's last write, or any later one if it is absent.
   */
  private static Entry entryIn(Response response) throws IOException {
    boolean isAbsent = response.status() == HttpURLConnection.HTTP_NOT_FOUND;
    long index =
        (isAbsent ? response : requireSuccess(response))
            .header("X-Consul-Index")
            .filter(text -> text.matches("\\d{1,18}"))
            .map(Long::parseLong)
            .orElseThrow(() -> new IOException("the response is not one of Consul"));
    return isAbsent
        ? new Entry(Optional.empty(), index)
        : parse(response, keys -> entryOf(keys.required(0), index));
  }

  private static Entry entryOf(JsonNode key, long index) {
    byte[] value = Base64.getDecoder().decode(key.path("Value").stringValueOpt().orElse(""));
    return new Entry(
        Optional.of(new String(value, StandardCharsets.UTF_8)),
        index,
        Optional.of(
            new Version(
                key.required("CreateIndex").asLong(),
                key.required("ModifyIndex").asLong(),
                key.path("Session").stringValueOpt().filter(id -> !id.isEmpty()),
                true)));
  }

  @Override
  public long deleteBelow(String prefix, Duration limit) throws IOException {
    List<?> operations =
        List.of(
            Map.of("KV", Map.of("Verb", "get-tree", "Key", prefix.substring(1))),
            Map.of("KV", Map.of("Verb", "delete-tree", "Key", prefix.substring(1))));
    String body = JsonMapper.shared().writeValueAsString(operations);
    return parse(api.put("/v1/txn", headers, body, limit), done -> done.path("Results").size());
  }

  @Override
  public void revoke(String lease, Duration limit) throws IOException {
    requireSuccess(api.put("/v1/session/destroy/" + encoded(lease), headers, "", limit));
  }

  @Override
  public Optional<Role> role(Duration limit) throws IOException {
    Response self = api.get("/v1/agent/self", headers, limit);
    if (self.status() == HttpURLConnection.HTTP_FORBIDDEN) {
      // This request needs no permission, but does not show the term.
      String leader = parse(api.get("/v1/status/leader", headers, limit), JsonNode::asString);
      return Optional.of(leader)
          .filter(address -> !address.isEmpty())
          .flatMap(WrittenAddress::parse)
          .map(address -> new Role(isOwnAddress.test(address.getHost()), 0));
    }
    return parse(self, agent -> roleIn(agent.path("Stats").path("raft")));
  }

  /** A candidate that is cut off raises its term without end. */
  private static Optional<Role> roleIn(JsonNode raft) {
    return raft.path("state")
        .stringValueOpt()
        .filter(List.of("Leader", "Follower")::contains)
        .map(state -> new Role(state.equals("Leader"), raft.required("term").asLong()));
  }

  /** Reads the server's own state, so that the watch does not depend on a link to the leader. */
  @Override
  public void follow(String key, KeyWatch watch) throws IOException {
    Entry state = watch.resume(() -> get(key, WATCH_LIMIT));
    while (!watch.isClosed()) {
      watch.offer(state);
      long index = state.revision();
      String query = "?stale&index=" + index + "&wait=" + WAIT.toSeconds() + "s";
      state = entryIn(api.get(path(key) + query, headers, WAIT.plus(WATCH_LIMIT)));
      if (state.revision() < index) {
        // The server lags, or the store has lost its data.
        return;
      }
    }
  }

  /** Consul's keys have no leading slash. */
  private static String path(String key) {
    return "/v1/kv" + encoded(key).replace("%2F", "/");
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  static Response requireSuccess(Response response) throws IOException {
    if (response.status() == HttpURLConnection.HTTP_FORBIDDEN) {
      throw new AccessDenied("Consul answered with status 403: " + response.body().strip());
    }
    if (response.status() != HttpURLConnection.HTTP_OK) {
      throw new IOException(
          "Consul answered with status " + response.status() + ": " + response.body().strip());
    }
    return response;
  }

  static <T> T parse(Response response, Function<JsonNode, T> reader) throws IOException {
    try {
      return reader.apply(JsonMapper.shared().readTree(requireSuccess(response).body()));
    } catch (JacksonException | IllegalArgumentException e) {
      throw new IOException("could not parse the response of Consul", e);
    }
  }

  /** The JDK closes idle connections. */
  @Override
  public void close() {}
}
