package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.configuration.ShellWords;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.StopMode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the user's commands before a promotion and before a stop, without additional arguments and
 * without the agent's environment variables.
 */
public final class UserScripts {
  private static final Logger LOG = LoggerFactory.getLogger(UserScripts.class);

  private final Supplier<ServerSettings.Commands> commands;
  private volatile Optional<Process> last = Optional.empty();

  public UserScripts(Supplier<ServerSettings.Commands> commands) {
    this.commands = commands;
  }

  /**
   * Runs {@code pre_promote} and waits for it; throws {@link PortFailure.Refused} if it fails or
   * cannot run.
   */
  public void prePromote() {
    Optional<String> prePromote = commands.get().prePromote().filter(line -> !line.isBlank());
    if (prePromote.isPresent()) {
      PostgresTool.Result result = script(ShellWords.of(prePromote.get())).run();
      if (!result.ok()) {
        throw new PortFailure.Refused("pre_promote failed with exit code " + result.code());
      }
    }
  }

  /**
   * Runs {@code before_stop}, which cannot prevent the stop: its result is ignored, it may use half
   * of the time limit, and an immediate stop does not wait for it.
   */
  public void beforeStop(StopMode mode, Duration limit) {
    Optional<String> beforeStop = commands.get().beforeStop().filter(line -> !line.isBlank());
    if (beforeStop.isPresent()) {
      List<String> command = ShellWords.of(beforeStop.get());
      try {
        if (mode == StopMode.IMMEDIATE) {
          PostgresTool.builder(command).inheritIO().start();
        } else {
          PostgresTool.Result result = script(command).totalLimit(limit.dividedBy(2)).run();
          if (!result.ok()) {
            LOG.warn("before_stop failed with exit code {}", result.code());
          }
        }
      } catch (IOException | PortFailure e) {
        LOG.warn("before_stop failed: {}", e.getMessage());
      }
    }
  }

  /** Whether a script that the agent waits for is running. */
  public boolean isRunning() {
    return last.filter(Process::isAlive).isPresent();
  }

  /** Kills that script; returns whether there was one. */
  public boolean kill() {
    Optional<Process> running = last.filter(Process::isAlive);
    running.ifPresent(PostgresTool::kill);
    return running.isPresent();
  }

  private ChildProgram script(List<String> command) {
    return PostgresTool.work(command, Map.of()).onStart(process -> last = Optional.of(process));
  }
}
