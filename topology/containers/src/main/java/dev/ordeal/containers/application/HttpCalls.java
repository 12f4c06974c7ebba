package dev.ordeal.containers.application;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.running.ApplicationCalls;
import dev.ordeal.evidence.Event;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Calls an application at its container's own address, without a proxy and without following
 * redirects.
 */
public final class HttpCalls implements ApplicationCalls {
  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration READY_LIMIT = Duration.ofSeconds(2);
  private static final int FIRST_NO_SUCCESS = 300;

  private final HttpApplication application;
  private final ApplicationHost host;
  private final BiFunction<String, Duration, List<Long>> query;

  private HttpCalls(
      HttpApplication application,
      ApplicationHost host,
      BiFunction<String, Duration, List<Long>> query) {
    this.application = application;
    this.host = host;
    this.query = query;
  }

  /**
   * Waits until the application is ready.
   *
   * @param query reads numbers from the leader
   * @throws UnsupportedProject if it ends, or does not become ready
   */
  public static ApplicationCalls await(
      World world,
      HttpApplication application,
      ApplicationHost host,
      BiFunction<String, Duration, List<Long>> query) {
    var calls = new HttpCalls(application, host, query);
    Moment deadline = world.monotonic().plus(START_LIMIT);
    try (var waiting = Waiting.begin("the application to be ready")) {
      for (Optional<String> problem = calls.readiness();
          problem.isPresent();
          problem = calls.readiness()) {
        waiting.detail(problem.get());
        boolean hasEnded = !host.container().status().equals("running");
        if (hasEnded || world.monotonic().isAfter(deadline)) {
          throw new UnsupportedProject(
              "the application %s; its last output: %s"
                  .formatted(
                      hasEnded
                          ? "has ended"
                          : "is not ready after %s (%s); check its `port` and `ready`"
                              .formatted(DurationText.of(START_LIMIT), problem.get()),
                      calls.lastLine()));
        }
        world.sleep(Duration.ofMillis(200));
      }
      return calls;
    } catch (RuntimeException e) {
      calls.close();
      throw e;
    }
  }

  /** Without a path for that, an open port is enough. */
  private Optional<String> readiness() {
    if (application.ready().isPresent()) {
      return send(HttpRequest.newBuilder(uri(application.ready().get())).build(), READY_LIMIT);
    }
    try (var socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(host.address(), application.port()), (int) READY_LIMIT.toMillis());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("port " + application.port() + " is closed");
    }
  }

  private String lastLine() {
    try {
      Path file = Files.createTempFile("ordeal-", ".log");
      try {
        ContainerEngine.connect().log(host.container().id(), Instant.EPOCH, file);
        String last =
            Files.readString(file, StandardCharsets.ISO_8859_1)
                .strip()
                .lines()
                .reduce("", (_, line) -> line);
        return host.hasOwnLog()
            ? last.substring(last.indexOf(' ') + 1, Math.min(last.length(), 300))
            : "see the logs of the run";
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      return "unknown";
    }
  }

  @Override
  public Optional<String> call(long number, Duration limit) {
    HttpApplication.Request declared = application.request();
    UnaryOperator<String> filled = text -> text.replace("${NUMBER}", Long.toString(number));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri(filled.apply(declared.path())))
            .method(
                declared.method(),
                HttpRequest.BodyPublishers.ofString(filled.apply(declared.body())));
    declared.headers().forEach((name, value) -> request.header(name, filled.apply(value)));
    return send(request.build(), limit);
  }

  private URI uri(String path) {
    return URI.create(
        ConnectionSecurity.NONE.url(host.address() + ":" + application.port()) + path);
  }

  /**
   * The limit includes the body, which is discarded. Each request has a client of its own: a shared
   * one reuses connections that an HTTP/1.0 server is closing, and such calls would fail.
   */
  private Optional<String> send(HttpRequest request, Duration limit) {
    HttpClient client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .executor(Thread::startVirtualThread)
            .build();
    CompletableFuture<HttpResponse<Void>> response =
        client.sendAsync(request, HttpResponse.BodyHandlers.discarding());
    try {
      int status = response.get(limit.toNanos(), TimeUnit.NANOSECONDS).statusCode();
      return Optional.of("status " + status).filter(_ -> status >= FIRST_NO_SUCCESS);
    } catch (TimeoutException e) {
      return Optional.of(Event.ApplicationCall.HUNG);
    } catch (ExecutionException e) {
      return Optional.of(String.valueOf(e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(Event.ClientOperation.UNFINISHED);
    } finally {
      client.shutdownNow();
    }
  }

  @Override
  public Optional<List<Long>> readBack(Duration limit) {
    return application.readBack().map(sql -> query.apply(sql, limit));
  }

  @Override
  public Map<String, String> versions() {
    return application.container() instanceof HttpApplication.Image image
        ? ContainerEngine.connect().versions(image.name()).entrySet().stream()
            .filter(each -> each.getKey().startsWith("image "))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))
        : Map.of();
  }

  @Override
  public void collectLogs(Path folder) {
    if (host.hasOwnLog()) {
      ContainerEngine.connect()
          .log(host.container().id(), Instant.EPOCH, folder.resolve("application.log"));
    }
  }

  @Override
  public void close() {
    host.removal().run();
  }
}
