package dev.ordeal.containers.compose;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.containers.compose.EndedServices.Ended;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Detects and describes the services whose exit prevents the start of a Compose copy. */
final class StartWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration LOG_LIMIT = Duration.ofSeconds(5);
  private static final Set<String> NOT_RUNNING = Set.of("exited", "dead", "restarting");
  private static final int LINES = 8;
  private static final int LONGEST_LINE = 300;

  private final ContainerEngine engine;
  private final String id;
  private final EndedServices services;
  private final PasswordMask mask;
  private long last = System.nanoTime();

  /**
   * @param id the name of the copy
   */
  StartWatch(ContainerEngine engine, String id, EndedServices services, PasswordMask mask) {
    this.engine = engine;
    this.id = id;
    this.services = services;
    this.mask = mask;
  }

  /**
   * Queries the engine at most once a second.
   *
   * @throws EnvironmentFailed when a required service has exited for good
   */
  synchronized void check() {
    long now = System.nanoTime();
    if (now - last >= INTERVAL.toNanos()) {
      last = now;
      if (services.fatal(ended(), Duration.ofNanos(now)).isPresent()) {
        throw new EnvironmentFailed("a required service is not running");
      }
    }
  }

  /**
   * {@code failure} of a start, with the services that may have caused it.
   *
   * @param omitted the reason for each service that the copy does not run
   */
  EnvironmentFailed explained(EnvironmentFailed failure, Map<String, String> omitted) {
    String message = mask.apply(String.valueOf(failure.getMessage()));
    if (failure instanceof UnsupportedProject) {
      return new UnsupportedProject(message);
    }
    List<String> lines =
        new ArrayList<>(List.of("could not start the copy of the Compose project: " + message));
    omitted.forEach((service, reason) ->
        lines.add("service `%s` is not copied: %s".formatted(service, mask.apply(reason))));
    services.suspects(ended()).forEach(service -> lines.add(describe(service)));
    return new EnvironmentFailed(String.join("\n", lines), failure);
  }

  private List<Ended> ended() {
    return CopyContainers.list(engine, id).stream()
        .filter(container -> NOT_RUNNING.contains(String.valueOf(container.getState())))
        .filter(container -> !container.getLabels().containsKey(CopiedProject.HELPER))
        .flatMap(container -> ended(container).stream())
        .toList();
  }

  /** Empty if it is gone, or runs again. */
  private Optional<Ended> ended(Container container) {
    try {
      var found = engine.client().inspectContainerCmd(container.getId()).exec();
      var state = found.getState();
      boolean restarting = Boolean.TRUE.equals(state.getRestarting());
      if (Boolean.TRUE.equals(state.getRunning()) && !restarting) {
        return Optional.empty();
      }
      Long code = state.getExitCodeLong();
      Integer restarts = found.getRestartCount();
      return Optional.of(
          new Ended(
              container.getLabels().getOrDefault("com.docker.compose.service", ""),
              container.getId(),
              restarting,
              code == null ? -1 : code,
              restarts == null ? 0 : restarts));
    } catch (NotFoundException e) {
      return Optional.empty();
    }
  }

  private String describe(Ended service) {
    List<String> lines = lastLines(service.container(), LINES);
    return service.description()
        + (lines.isEmpty()
            ? "; its log is empty"
            : "; last lines of its log:"
                + lines.stream().map(line -> "\n  " + line).collect(Collectors.joining()));
  }

  /** The end of a container's log, without passwords. */
  List<String> lastLines(String container, int lines) {
    var text = new ByteArrayOutputStream();
    try (var log =
        engine
            .client()
            .logContainerCmd(container)
            .withStdOut(true)
            .withStdErr(true)
            .withTail(lines)
            .exec(
                new ResultCallback.Adapter<Frame>() {
                  @Override
                  public void onNext(Frame frame) {
                    text.writeBytes(frame.getPayload());
                  }
                })) {
      log.awaitCompletion(LOG_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | NotFoundException e) {
      // The exit is reported without the log.
    }
    return text.toString(StandardCharsets.UTF_8)
        .lines()
        .map(String::strip)
        .map(mask::apply)
        .filter(line -> !line.isEmpty())
        .map(line -> line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "…" : line)
        .toList();
  }
}
