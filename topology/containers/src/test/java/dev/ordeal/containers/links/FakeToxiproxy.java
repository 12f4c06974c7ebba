package dev.ordeal.containers.links;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Toxiproxy's API without proxies behind it. It can fail to remove toxics, as Toxiproxy does while
 * a receiver does not read, which no test can bring about at will.
 */
final class FakeToxiproxy implements AutoCloseable {
  private final HttpServer server;
  private final SortedMap<String, ObjectNode> proxies = new TreeMap<>();
  private final SortedMap<String, SortedMap<String, ObjectNode>> toxics = new TreeMap<>();
  private int stuckRemovals;
  private boolean hangs;

  FakeToxiproxy() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  /** Lets the next {@code count} removals of a toxic fail. */
  synchronized void failToRemove(int count) {
    stuckRemovals = count;
  }

  /** Lets every request fail until the restart, as when one removal blocks all others. */
  synchronized void hang() {
    hangs = true;
  }

  /** Forgets everything, as when its process has ended. */
  synchronized void restart() {
    hangs = false;
    proxies.clear();
    toxics.clear();
  }

  synchronized List<String> disabled() {
    return proxies.values().stream()
        .filter(proxy -> !proxy.get("enabled").asBoolean())
        .map(proxy -> proxy.get("name").asString())
        .toList();
  }

  /** The names of all toxics, each after that of its proxy. */
  synchronized List<String> toxics() {
    return toxics.entrySet().stream()
        .flatMap(
            proxy -> proxy.getValue().keySet().stream().map(name -> proxy.getKey() + " " + name))
        .toList();
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      String[] path = exchange.getRequestURI().getPath().substring(1).split("/");
      ObjectNode request =
          body.length == 0
              ? JsonMapper.shared().createObjectNode()
              : (ObjectNode) JsonMapper.shared().readTree(body);
      if (hangs) {
        answer(exchange, 503, "timeout");
      } else if (path[0].equals("version")) {
        answer(exchange, 200, "2.12.0");
      } else if (path.length == 1) {
        String name = request.get("name").asString();
        proxies.put(name, request.put("enabled", true));
        toxics.put(name, new TreeMap<>());
        answer(exchange, 201, request);
      } else {
        handle(exchange, path, request);
      }
    }
  }

  private void handle(HttpExchange exchange, String[] path, ObjectNode request) throws IOException {
    String method = exchange.getRequestMethod();
    ObjectNode proxy = proxies.get(path[1]);
    SortedMap<String, ObjectNode> ofProxy = toxics.get(path[1]);
    if (proxy == null || ofProxy == null) {
      answer(exchange, 404, "{\"error\":\"proxy not found\",\"status\":404}");
    } else if (path.length == 2) {
      answer(exchange, 200, proxy.setAll(request));
    } else if (method.equals("GET")) {
      answer(exchange, 200, JsonMapper.shared().createArrayNode().addAll(ofProxy.values()));
    } else if (method.equals("POST") && path.length == 4) {
      ObjectNode toxic = Objects.requireNonNull(ofProxy.get(path[3]));
      answer(exchange, 200, toxic.setAll(request));
    } else if (method.equals("POST")) {
      ofProxy.put(request.get("name").asString(), request);
      answer(exchange, 200, request);
    } else if (stuckRemovals > 0) {
      stuckRemovals--;
      answer(exchange, 500, "{\"error\":\"stuck\",\"status\":500}");
    } else {
      ofProxy.remove(path[3]);
      exchange.sendResponseHeaders(204, -1);
    }
  }

  private static void answer(HttpExchange exchange, int code, JsonNode body) throws IOException {
    answer(exchange, code, body.toString());
  }

  private static void answer(HttpExchange exchange, int code, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(code, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
