package dev.ordeal.containers.inspection;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.TextFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * A container that shares the processes and the network of a service and runs {@code inspect.pl}.
 * It ends with the service's container, and is started again when it is needed.
 */
final class InspectionHelper {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final String SCRIPT = TextFiles.resource(InspectionHelper.class, "inspect.pl");

  private final ContainerEngine engine;
  private final String container;
  private final String id;

  /**
   * Creates it.
   *
   * @param container the service's
   * @param image has Perl, as every image of Debian
   */
  InspectionHelper(
      ContainerEngine engine, String container, String image, Map<String, String> labels) {
    this.engine = engine;
    this.container = container;
    HostConfig host =
        HostConfig.newHostConfig()
            .withPidMode("container:" + container)
            .withNetworkMode("container:" + container)
            // To read the environments, files and sockets of other users' processes.
            .withCapAdd(Capability.SYS_PTRACE, Capability.SYS_CHROOT)
            .withSecurityOpts(List.of("label=disable"));
    this.id =
        client()
            .createContainerCmd(image)
            .withEntrypoint("sleep", "infinity")
            .withLabels(labels)
            .withHostConfig(host)
            .exec()
            .getId();
  }

  /**
   * @throws DockerException if the service's container does not run
   * @throws IOException if it ends meanwhile, or there is no answer
   */
  ExecAnswer run(List<String> arguments) throws IOException {
    String[] command = command(arguments);
    try {
      return exec(command);
    } catch (ConflictException notRunning) {
      start();
      return exec(command);
    }
  }

  /** The engine may never end the output of a command whose namespaces are gone. */
  private ExecAnswer exec(String[] command) throws IOException {
    Optional<String> started = startedAt();
    var exec = new FutureTask<>(() -> engine.exec(id, "root", LIMIT, command));
    Thread.ofVirtual().name("inspect " + container).start(exec);
    return await(exec, () -> started.isPresent() && startedAt().equals(started), LIMIT);
  }

  /**
   * Cancels {@code exec} if its container ends, or after {@code limit}; the engine's own limit does
   * not cover the creation of the command.
   */
  static ExecAnswer await(Future<ExecAnswer> exec, BooleanSupplier containerRuns, Duration limit)
      throws IOException {
    long deadline = System.nanoTime() + limit.toNanos();
    String late = "no answer within " + DurationText.of(limit);
    try {
      for (long left = limit.toNanos(); left > 0; left = deadline - System.nanoTime()) {
        try {
          return exec.get(Math.min(left, CHECK_INTERVAL.toNanos()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (!containerRuns.getAsBoolean()) {
            throw new IOException("its container has ended", e);
          }
        }
      }
      throw new IOException(late);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof DockerException refusal) {
        throw refusal;
      }
      // The engine's message would quote the whole script.
      throw new IOException(late, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      exec.cancel(true);
    }
  }

  /** When the service's container was started; empty if it does not run. */
  private Optional<String> startedAt() {
    var state = client().inspectContainerCmd(container).exec().getState();
    return Optional.ofNullable(state.getStartedAt())
        .filter(_ -> "running".equals(state.getStatus()));
  }

  /** As {@link #run}, but does not wait for the end. */
  void runDetached(List<String> arguments) {
    start();
    engine.execDetached(id, "root", command(arguments));
  }

  private static String[] command(List<String> arguments) {
    List<String> words = new ArrayList<>(List.of("perl", "-e", SCRIPT, "--"));
    words.addAll(arguments);
    return words.toArray(String[]::new);
  }

  private void start() {
    try {
      client().startContainerCmd(id).exec();
    } catch (NotModifiedException e) {
      // Another thread has started it.
    }
  }

  void remove() {
    try {
      client().removeContainerCmd(id).withForce(true).exec();
    } catch (NotFoundException | ConflictException e) {
      // Removed with the copy.
    }
  }

  private DockerClient client() {
    return engine.client();
  }
}
