package dev.ordeal.containers.application;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.application.BoundedOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A script that runs under {@code sh -e} in a container. */
public final class ContainerScript implements Command.Running {
  /**
   * The engine makes it the leader of a process group, whose ID is the first line of the output.
   */
  private static final String WRAPPER = "echo $$; exec sh -ec \"$1\" 2>&1";

  private static final int STOP_ATTEMPTS = 10;
  private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

  private final ContainerEngine engine;
  private final MemberContainer container;
  private final String user;
  private final String exec;
  private final BoundedOutput output = new BoundedOutput();

  /** Waiting on the callback itself would close its stream at the time limit. */
  private final CountDownLatch ended = new CountDownLatch(1);

  private final ResultCallback.Adapter<Frame> frames =
      new ResultCallback.Adapter<>() {
        @Override
        public void onNext(Frame frame) {
          output.add(new String(frame.getPayload(), StandardCharsets.UTF_8));
        }

        @Override
        public void onComplete() {
          ended.countDown();
        }

        @Override
        public void onError(Throwable error) {
          ended.countDown();
        }
      };

  /** Starts a line of Ordeal's own as the container's user. */
  public static ContainerScript of(
      MemberContainer container, String line, Map<String, String> variables) {
    return new ContainerScript(
        container,
        new Command(Command.Language.SHELL, List.of(line), Optional.empty(), Optional.empty()),
        variables);
  }

  /** Starts it. */
  public ContainerScript(
      MemberContainer container, Command command, Map<String, String> variables) {
    this.engine = ContainerEngine.connect();
    this.container = container;
    this.user = command.user().orElse("");
    exec =
        engine
            .client()
            .execCreateCmd(container.id())
            .withUser(user)
            .withAttachStdout(true)
            .withAttachStderr(true)
            .withEnv(
                variables.entrySet().stream()
                    .map(each -> each.getKey() + "=" + each.getValue())
                    .toList())
            .withCmd("sh", "-c", WRAPPER, "sh", command.text())
            .exec()
            .getId();
    engine.client().execStartCmd(exec).exec(frames);
  }

  @Override
  public Optional<Command.Result> await(Duration limit) {
    try {
      if (!ended.await(limit.toNanos(), TimeUnit.NANOSECONDS)) {
        return Optional.empty();
      }
      Long status = engine.client().inspectExecCmd(exec).exec().getExitCodeLong();
      return Optional.of(
          new Command.Result(Optional.ofNullable(status).map(Long::intValue), text()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (DockerException e) {
      return Optional.of(Command.Result.none("its container has ended; " + text()));
    }
  }

  private String text() {
    return output.text().replaceFirst("^\\d+\n", "");
  }

  @Override
  public String stop() {
    try (frames) {
      for (int attempt = 0; attempt < STOP_ATTEMPTS; attempt++) {
        if (ended.getCount() == 0 || kill() || ended.await(1, TimeUnit.SECONDS)) {
          return text();
        }
      }
      throw new EnvironmentFailed(
          "the script could not be stopped; its container is " + container.status());
    } catch (IOException e) {
      throw new EnvironmentFailed("the script could not be stopped: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentFailed("interrupted while stopping the script", e);
    }
  }

  /** Fails while the container is paused, and before the script has printed its group. */
  private boolean kill() {
    String group = output.text().lines().findFirst().orElse("");
    try {
      return group.matches("\\d+")
          && container.status().equals("running")
          && container.exec(user, STOP_LIMIT, "sh", "-c", "kill -KILL -" + group).ok();
    } catch (DockerException | EnvironmentFailed e) {
      return false;
    }
  }
}
