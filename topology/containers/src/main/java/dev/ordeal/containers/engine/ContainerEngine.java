package dev.ordeal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.ExecCreateCmdResponse;
import com.github.dockerjava.api.command.ExecStartCmd;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.world.DurationText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.utility.ResourceReaper;

/** The container engine, as Testcontainers found it. */
public final class ContainerEngine {
  /** The label of everything that Ordeal creates; its value names the environment. */
  public static final String LABEL = "dev.ordeal";

  /** Long, so that a busy engine does not truncate the logs. */
  private static final Duration LOG_LIMIT = Duration.ofMinutes(1);

  private static final Logger LOG = Logger.getLogger(ContainerEngine.class.getName());

  private final DockerClient client;

  ContainerEngine(DockerClient client) {
    this.client = client;
  }

  /**
   * Starts the reaper too, at the first call.
   *
   * @throws EnvironmentFailed when no engine answers, or when it does not run the reaper
   */
  public static ContainerEngine connect() {
    URI address = address();
    try {
      return new ContainerEngine(DockerClientFactory.instance().client());
    } catch (RuntimeException e) {
      throw new EnvironmentFailed(
          "could not start the cleanup container (reaper) on the engine at %s: %s; run docker/setup"
              .formatted(address, firstCause(e)),
          e);
    }
  }

  private static String firstCause(Throwable failure) {
    Throwable first = failure;
    while (first.getCause() != null) {
      first = first.getCause();
    }
    return String.valueOf(first.getMessage()).strip();
  }

  /**
   * Where the engine listens, for messages; queries it without starting the reaper.
   *
   * @throws EnvironmentFailed when no engine answers
   */
  public static URI address() {
    TestcontainersSetup.apply();
    try {
      return DockerClientFactory.instance().getTransportConfig().getDockerHost();
    } catch (RuntimeException e) {
      throw new EnvironmentFailed(
          "could not connect to a container engine; start Docker, or run docker/setup", e);
    }
  }

  public DockerClient client() {
    return client;
  }

  /** The image of the reaper, which every run starts first. */
  public static String reaperImage() {
    return TestcontainersSetup.reaper();
  }

  /** The labels by which the reaper finds what a killed run left behind, and Ordeal's own. */
  public static Map<String, String> labels(String environment) {
    Map<String, String> labels = new LinkedHashMap<>(ResourceReaper.instance().getLabels());
    labels.putAll(DockerClientFactory.DEFAULT_LABELS);
    labels.put(LABEL, environment);
    return labels;
  }

  /**
   * The names of an environment's containers, networks and volumes that still exist, except a
   * network that the engine keeps because of a miscount ({@link OwnNetwork#close}).
   */
  public List<String> labelled(String environment) {
    String label = LABEL + "=" + environment;
    List<String> found = new ArrayList<>();
    client.listContainersCmd().withShowAll(true).withLabelFilter(List.of(label)).exec().stream()
        .map(container -> String.join(" ", container.getNames()))
        .forEach(found::add);
    client.listNetworksCmd().withFilter("label", List.of(label)).exec().stream()
        .filter(network -> !OwnNetwork.isMiscounted(network.getId()))
        .forEach(network -> found.add(network.getName()));
    client
        .listVolumesCmd()
        .withFilter("label", List.of(label))
        .exec()
        .getVolumes()
        .forEach(volume -> found.add(volume.getName()));
    return found;
  }

  /** Kills and removes a container with its anonymous volumes. Idempotent. */
  public void remove(String container) {
    try {
      client.removeContainerCmd(container).withForce(true).withRemoveVolumes(true).exec();
    } catch (NotFoundException | ConflictException e) {
      // Gone, or being removed by the reaper.
    }
  }

  /**
   * Runs {@code command} in a container and waits for its end.
   *
   * @param user the user it runs as; {@code root} or {@code postgres}
   * @throws EnvironmentFailed when it does not end within {@code limit}
   */
  public ExecAnswer exec(String container, String user, Duration limit, String... command) {
    ExecCreateCmdResponse exec =
        client
            .execCreateCmd(container)
            .withUser(user)
            .withAttachStdout(true)
            .withAttachStderr(true)
            .withCmd(command)
            .exec();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    if (!await(client.execStartCmd(exec.getId()), new Collector(output, errors), limit, command)) {
      throw new EnvironmentFailed(
          "the command '%s' did not finish within %s; check the load of the container engine"
              .formatted(String.join(" ", command), DurationText.of(limit)));
    }
    Long code = client.inspectExecCmd(exec.getId()).exec().getExitCodeLong();
    return new ExecAnswer(
        code == null ? -1 : code,
        output.toString(StandardCharsets.UTF_8),
        errors.toString(StandardCharsets.UTF_8));
  }

  /** Starts {@code command} in a container and does not wait for it. */
  public void execDetached(String container, String user, String... command) {
    ExecCreateCmdResponse exec =
        client.execCreateCmd(container).withUser(user).withCmd(command).exec();
    ExecStartCmd start = client.execStartCmd(exec.getId()).withDetach(true);
    await(start, new ResultCallback.Adapter<>(), Duration.ofSeconds(10), command);
  }

  /** Starts a command; whether its output ended within {@code limit}. */
  private static boolean await(
      ExecStartCmd start, ResultCallback.Adapter<Frame> output, Duration limit, String[] command) {
    try (var frames = start.exec(output)) {
      return frames.awaitCompletion(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentFailed("interrupted while running " + command[0] + " in a container", e);
    } catch (IOException e) {
      throw new EnvironmentFailed(
          "could not run "
              + command[0]
              + " in a container: "
              + e
              + "; check that the container is still running",
          e);
    }
  }

  /** Writes the container's log since {@code since}, cut to the second, into {@code file}. */
  public void log(String container, Instant since, Path file) {
    try (OutputStream out = Files.newOutputStream(file);
        var log = new Collector(out, out)) {
      boolean complete =
          client
              .logContainerCmd(container)
              .withStdOut(true)
              .withStdErr(true)
              .withTimestamps(true)
              .withSince((int) since.getEpochSecond())
              .exec(log)
              .awaitCompletion(LOG_LIMIT.toSeconds(), TimeUnit.SECONDS);
      if (!complete) {
        LOG.warning(
            file
                + " is incomplete: the engine did not send all of it within "
                + DurationText.of(LOG_LIMIT));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (NotFoundException e) {
      // A container that is gone has no log any more; this must not prevent the logs of the others.
    } catch (IOException e) {
      throw new EnvironmentFailed("could not write " + file, e);
    }
  }

  /**
   * The versions that an image states in its labels, and its digest.
   *
   * @throws EnvironmentFailed when the engine does not have it
   */
  public Map<String, String> versions(String image) {
    try {
      var inspected = client.inspectImageCmd(image).exec();
      Map<String, String> versions = new LinkedHashMap<>();
      Map<String, String> labels =
          inspected.getConfig() == null ? null : inspected.getConfig().getLabels();
      if (labels != null) {
        labels.forEach((name, value) -> {
          if (name.startsWith("dev.ordeal.version.")) {
            versions.put(name.substring("dev.ordeal.version.".length()), value);
          }
        });
      }
      if (labels != null && image.equals("ordeal/toxiproxy:local")) {
        // All images of docker/setup have this hash of their files. Unlike a digest, it is the same
        // on every machine.
        Optional.ofNullable(labels.get("dev.ordeal.inputs"))
            .ifPresent(hash -> versions.put("image inputs of docker/setup", hash));
      }
      versions.put("image " + image, String.valueOf(inspected.getId()));
      return versions;
    } catch (NotFoundException e) {
      throw new EnvironmentFailed("could not find the image '" + image + "'; run docker/setup", e);
    }
  }

  private static final class Collector extends ResultCallback.Adapter<Frame> {
    private final OutputStream output;
    private final OutputStream errors;

    Collector(OutputStream output, OutputStream errors) {
      this.output = output;
      this.errors = errors;
    }

    @Override
    public void onNext(Frame frame) {
      try {
        (frame.getStreamType() == StreamType.STDERR ? errors : output).write(frame.getPayload());
      } catch (IOException e) {
        onError(e);
      }
    }
  }
}
