package dev.ordeal.live.alerts;

import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.running.Alerts;
import dev.ordeal.evidence.Event;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The HTTP API of a Prometheus.
 *
 * @param matching the labels that an alert must have to count
 * @param authorization the value of that header
 */
public record PrometheusApi(URI url, Map<String, String> matching, Optional<String> authorization)
    implements Alerts {
  /** Has the header {@code Authorization} for a user's Prometheus. */
  public static final String VARIABLE = "ORDEAL_PROMETHEUS_AUTHORIZATION";

  private static final int LIMIT_MILLIS = 2500;

  /**
   * Connects to a user's Prometheus.
   *
   * @throws UnsupportedProject if it does not answer
   */
  public static Alerts connect(AlertSource.Existing source) {
    var api =
        new PrometheusApi(
            source.url(), source.matching(), Optional.ofNullable(System.getenv(VARIABLE)));
    try {
      api.active();
      return api;
    } catch (IOException e) {
      throw new UnsupportedProject(
          "could not read the alerts at %s: %s; check `alerts.prometheus`, and %s"
              .formatted(source.url(), e.getMessage(), VARIABLE));
    }
  }

  @Override
  public SequencedMap<Alert, Event.AlertChanged.State> active() throws IOException {
    SequencedMap<Alert, Event.AlertChanged.State> active = new LinkedHashMap<>();
    for (JsonNode alert : get("alerts").path("alerts")) {
      SortedMap<String, String> labels = new TreeMap<>();
      alert.path("labels").forEachEntry((name, value) -> labels.put(name, value.asString()));
      String state = alert.path("state").asString("");
      if (labels.entrySet().containsAll(matching.entrySet())
          && List.of("pending", "firing").contains(state)) {
        String name = labels.getOrDefault("alertname", "");
        labels.remove("alertname");
        active.put(
            new Alert(
                name,
                labels.entrySet().stream()
                    .map(each -> each.getKey() + "=" + each.getValue())
                    .collect(Collectors.joining(", "))),
            state.equals("firing")
                ? Event.AlertChanged.State.FIRING
                : Event.AlertChanged.State.PENDING);
      }
    }
    return active;
  }

  @Override
  public List<AlertingRule> rules() throws IOException {
    Set<String> known =
        get("label/__name__/values")
            .valueStream()
            .map(JsonNode::asString)
            .collect(Collectors.toSet());
    return allRules()
        .filter(rule -> rule.path("type").asString("").equals("alerting"))
        .map(rule ->
            new AlertingRule(
                rule.path("name").asString(""),
                rule.path("duration").asDouble(0),
                rule.path("lastError").asStringOpt().filter(error -> !error.isEmpty()),
                MetricNames.in(rule.path("query").asString("")).stream()
                    .filter(name -> !known.contains(name))
                    .toList()))
        .toList();
  }

  private Stream<JsonNode> allRules() throws IOException {
    return get("rules")
        .path("groups")
        .valueStream()
        .flatMap(group -> group.path("rules").valueStream());
  }

  /** What is missing until that many targets are up; empty if nothing. */
  public Optional<String> missingTarget(int expected) throws IOException {
    List<JsonNode> targets = get("targets").path("activeTargets").valueStream().toList();
    if (targets.size() < expected) {
      return Optional.of("it has not loaded its targets");
    }
    Stream<String> locked =
        get("query?query=pg_up%3D%3D0")
            .path("result")
            .valueStream()
            .map(series ->
                "postgres_exporter cannot log in to " + series.at("/metric/instance").asString(""));
    return Stream.concat(
            locked,
            targets.stream()
                .filter(target -> !target.path("health").asString("").equals("up"))
                .map(target ->
                    "%s is not up %s"
                        .formatted(
                            target.path("scrapeUrl").asString(""),
                            target.path("lastError").asString(""))
                        .strip()))
        .findFirst();
  }

  /** What is missing until every rule was evaluated; empty if nothing. */
  public Optional<String> missingEvaluation() throws IOException {
    List<JsonNode> rules = allRules().toList();
    if (rules.isEmpty()) {
      return Optional.of("it has not loaded its rules");
    }
    return rules.stream()
        .filter(rule -> rule.path("health").asString("unknown").equals("unknown"))
        .map(rule -> "the rule " + rule.path("name").asString("") + " was not evaluated")
        .findFirst();
  }

  private JsonNode get(String path) throws IOException {
    var connection =
        (HttpURLConnection)
            URI.create(url + "/api/v1/" + path).toURL().openConnection(Proxy.NO_PROXY);
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(LIMIT_MILLIS);
    connection.setReadTimeout(LIMIT_MILLIS);
    authorization.ifPresent(value -> connection.setRequestProperty("Authorization", value));
    try {
      if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
        connection.disconnect();
        throw new IOException("HTTP status " + connection.getResponseCode());
      }
      try (InputStream body = connection.getInputStream()) {
        return JsonMapper.shared().readTree(body).required("data");
      }
    } catch (UnknownHostException e) {
      throw new IOException("unknown host", e);
    } catch (JacksonException e) {
      throw new IOException("the answer is not that of Prometheus", e);
    }
  }
}
