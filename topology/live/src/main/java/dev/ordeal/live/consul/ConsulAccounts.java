package dev.ordeal.live.consul;

import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Manages Consul's ACLs. An account is a token with one policy of the account's name. */
record ConsulAccounts(HttpService api, Map<String, String> headers, Duration limit) {
  private static final String ANONYMOUS = "00000000-0000-0000-0000-000000000002";

  /** The administrator's token is in the servers' configuration. */
  void create(Secrets secrets) throws IOException {
    // A node waits for its registration before it starts its agent.
    putPolicy("anonymous", "node_prefix \"\" { policy = \"read\" }");
    put("/v1/acl/token/" + ANONYMOUS, Map.of("Policies", List.of(Map.of("Name", "anonymous"))));
    for (StoreAccount account : List.of(secrets.cluster(), secrets.otherCluster())) {
      setReadOnly(account, Optional.empty());
      String token = account.login().password();
      if (api.get("/v1/acl/token/self", Map.of("X-Consul-Token", token), limit).status()
          != HttpURLConnection.HTTP_OK) {
        put(
            "/v1/acl/token",
            Map.of("SecretID", token, "Policies", List.of(Map.of("Name", account.login().user()))));
      }
    }
  }

  /** Writes the account's policy, with {@code key} as the one that it may only read. */
  void setReadOnly(StoreAccount account, Optional<String> key) throws IOException {
    String rules =
        """
        key_prefix "%s" { policy = "write" }
        session_prefix "" { policy = "write" }
        node_prefix "" { policy = "write" }
        """
            .formatted(account.prefix().substring(1));
    putPolicy(
        account.login().user(),
        rules
            + key.map(each -> "key \"%s\" { policy = \"read\" }".formatted(each.substring(1)))
                .orElse(""));
  }

  private void putPolicy(String name, String rules) throws IOException {
    Optional<String> id =
        ConsulClient.parse(
            api.get("/v1/acl/policies", headers, limit),
            all ->
                all.valueStream()
                    .filter(each -> each.path("Name").asString().equals(name))
                    .map(each -> each.path("ID").asString())
                    .findFirst());
    put(
        "/v1/acl/policy" + id.map(each -> "/" + each).orElse(""),
        Map.of("Name", name, "Rules", rules));
  }

  private void put(String path, Map<String, ?> body) throws IOException {
    ConsulClient.requireSuccess(
        api.put(path, headers, JsonMapper.shared().writeValueAsString(body), limit));
  }
}
