package dev.ordeal.pages.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Chromium without a window, controlled through its DevTools protocol. One tab, which notes every
 * error and every request.
 */
public final class Browser implements AutoCloseable {
  private static final String READY = "DevTools listening on ";
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final List<String> NAMES =
      List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");

  private final Path profile;
  private final Process process;
  private final WebSocket socket;
  private final LinkedBlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();
  private final LinkedBlockingQueue<String> loaded = new LinkedBlockingQueue<>();
  private final List<String> errors = new ArrayList<>();
  private final List<String> requests = new ArrayList<>();
  private final String session;
  private int lastCall;

  /** The browser's program; empty if none is installed. */
  public static Optional<Path> program() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
        .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Starts the browser; {@link #program} must be there. */
  public Browser() throws Exception {
    profile = Files.createTempDirectory("ordeal-browser");
    List<String> command =
        new ArrayList<>(
            List.of(
                program().orElseThrow().toString(),
                "--headless=new",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-quic",
                "--disable-sync",
                "--no-first-run",
                "--hide-scrollbars",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
    if (System.getProperty("user.name", "").equals("root")) {
      // Chromium refuses to start as root with its sandbox.
      command.add("--no-sandbox");
    }
    command.add("about:blank");
    var browser = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    // What it leaves there goes with the profile.
    browser.environment().put("TMPDIR", profile.toString());
    process = browser.start();
    socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .buildAsync(URI.create(address()), new Messages())
            .get(30, TimeUnit.SECONDS);
    String target =
        call("", "Target.createTarget", Map.of("url", "about:blank")).get("targetId").asString();
    session =
        call("", "Target.attachToTarget", Map.of("targetId", target, "flatten", true))
            .get("sessionId")
            .asString();
    for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
      call(domain + ".enable", Map.of());
    }
    call("Performance.enable", Map.of("timeDomain", "threadTicks"));
  }

  /** The address of the protocol, which the browser prints when it is ready. */
  private String address() throws IOException {
    BufferedReader lines = process.errorReader();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.startsWith(READY)) {
        // The browser would stop at its next warning once the pipe is full.
        Thread.ofVirtual().start(() -> lines.lines().forEach(_ -> {}));
        return line.substring(READY.length());
      }
    }
    throw new IOException("the browser did not start");
  }

  /** Opens a file in a window of this size, and waits until it has run its script. */
  public void open(Path page, int width, int height, boolean dark) throws Exception {
    errors.clear();
    requests.clear();
    loaded.clear();
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    call(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
    call("Page.navigate", Map.of("url", page.toUri().toString()));
    if (loaded.poll(60, TimeUnit.SECONDS) == null) {
      throw new IOException(page + " was not loaded within 60 s");
    }
    // The page draws its first picture in two frames.
    awaitFrames();
  }

  /** The value of an expression in the page, as JSON. */
  public JsonNode evaluate(String expression) throws Exception {
    JsonNode answer =
        call(
            "Runtime.evaluate",
            Map.of("expression", expression, "returnByValue", true, "awaitPromise", true));
    if (answer.has("exceptionDetails")) {
      throw new IllegalStateException(answer.get("exceptionDetails").toString());
    }
    return answer.get("result").path("value");
  }

  /** Saves what the window shows, or the whole page. */
  public void screenshot(Path file, boolean whole) throws Exception {
    JsonNode answer =
        call("Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", whole));
    Files.createDirectories(file.getParent());
    Files.write(file, Base64.getDecoder().decode(answer.get("data").asString()));
  }

  /**
   * Turns the wheel, or moves two fingers, over a point of the window.
   *
   * @param control whether Ctrl is held, as browsers also report for a pinch
   */
  public void wheel(double x, double y, double right, double down, boolean control)
      throws Exception {
    call(
        "Input.dispatchMouseEvent",
        Map.of(
            "type",
            "mouseWheel",
            "x",
            x,
            "y",
            y,
            "deltaX",
            right,
            "deltaY",
            down,
            "modifiers",
            control ? 2 : 0));
    awaitFrames();
  }

  public void press(String key) throws Exception {
    for (String type : List.of("keyDown", "keyUp")) {
      call("Input.dispatchKeyEvent", Map.of("type", type, "key", key));
    }
    awaitFrames();
  }

  /** Lays the page out as on paper, for a reader whose screen is dark. */
  public void previewPrint() throws Exception {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", 688, "height", 1000, "deviceScaleFactor", 1, "mobile", false));
    call(
        "Emulation.setEmulatedMedia",
        Map.of(
            "media",
            "print",
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
    evaluate("dispatchEvent(new Event('beforeprint'))");
    awaitFrames();
  }

  private void awaitFrames() throws Exception {
    evaluate(
        "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(1))))");
  }

  /** Errors in the console since the page was opened, and scripts that threw. */
  public List<String> errors() {
    synchronized (errors) {
      return List.copyOf(errors);
    }
  }

  /** The addresses that the page requested, its own included. */
  public List<String> requests() {
    synchronized (requests) {
      return List.copyOf(requests);
    }
  }

  /** How long the processor has worked on the page since it was opened. */
  public double processorSeconds() throws Exception {
    return call("Performance.getMetrics", Map.of())
        .get("metrics")
        .valueStream()
        .filter(metric -> metric.get("name").asString().equals("TaskDuration"))
        .mapToDouble(metric -> metric.get("value").asDouble())
        .sum();
  }

  private JsonNode call(String method, Map<String, Object> parameters) throws Exception {
    return call(session, method, parameters);
  }

  private JsonNode call(String inSession, String method, Map<String, Object> parameters)
      throws Exception {
    int id = ++lastCall;
    var message = JSON.createObjectNode().put("id", id).put("method", method);
    message.set("params", JSON.valueToTree(parameters));
    if (!inSession.isEmpty()) {
      message.put("sessionId", inSession);
    }
    socket.sendText(message.toString(), true).get(30, TimeUnit.SECONDS);
    JsonNode answer = answers.poll(60, TimeUnit.SECONDS);
    if (answer == null || answer.path("id").asInt() != id || answer.has("error")) {
      throw new IOException(method + ": " + answer);
    }
    return answer.get("result");
  }

  private void event(JsonNode message) {
    JsonNode parameters = message.path("params");
    switch (message.path("method").asString()) {
      case "Page.loadEventFired" -> loaded.add("");
      case "Runtime.exceptionThrown" -> error(parameters.path("exceptionDetails"));
      case "Runtime.consoleAPICalled" -> {
        if (parameters.path("type").asString().equals("error")) {
          error(parameters.path("args"));
        }
      }
      case "Log.entryAdded" -> {
        if (parameters.path("entry").path("level").asString().equals("error")) {
          error(parameters.path("entry"));
        }
      }
      case "Network.requestWillBeSent" -> {
        synchronized (requests) {
          requests.add(parameters.path("request").path("url").asString());
        }
      }
      default -> {}
    }
  }

  private void error(JsonNode details) {
    synchronized (errors) {
      errors.add(details.toString());
    }
  }

  /** Puts fragments of messages together, and sorts answers from events. */
  private final class Messages implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        JsonNode message = JSON.readTree(text.toString());
        text.setLength(0);
        if (message.has("id")) {
          answers.add(message);
        } else {
          event(message);
        }
      }
      return WebSocket.Listener.super.onText(from, part, last);
    }
  }

  @Override
  public void close() throws Exception {
    socket.abort();
    List<ProcessHandle> children = process.descendants().toList();
    process.destroy();
    if (!process.waitFor(10, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
    }
    children.forEach(ProcessHandle::destroyForcibly);
    for (ProcessHandle child : children) {
      child.onExit().get(10, TimeUnit.SECONDS);
    }
    try (Stream<Path> files = Files.walk(profile)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
