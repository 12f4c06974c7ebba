package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.configuration.ShellWords;
import dev.ordeal.agent.policy.model.MemberRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the configured callbacks without waiting for them. A new callback ends the previous one.
 * Exceptions: {@code on_reload} is tracked separately, and {@code on_stop} is not ended by the
 * {@code on_role_change} that follows it at once in a demotion.
 */
public final class Callbacks {
  private static final Logger LOG = LoggerFactory.getLogger(Callbacks.class);

  private final String scope;
  private final Supplier<ServerSettings.Commands> commands;
  private final Map<String, Process> running = new HashMap<>();
  private @Nullable Thread restarting;
  private @Nullable MemberRole stoppedAs;

  public Callbacks(String scope, Supplier<ServerSettings.Commands> commands) {
    this.scope = scope;
    this.commands = commands;
  }

  /**
   * Runs {@code stopAndStart} with {@code on_restart} in place of {@code on_stop} and {@code
   * on_start}. If the server is not started again, {@code on_stop} runs after all.
   */
  public void asRestart(Runnable stopAndStart) {
    synchronized (this) {
      restarting = Thread.currentThread();
    }
    try {
      stopAndStart.run();
    } finally {
      endRestart();
    }
  }

  private synchronized void endRestart() {
    if (Thread.currentThread().equals(restarting)) {
      restarting = null;
      if (stoppedAs != null) {
        launch("on_stop", stoppedAs);
        stoppedAs = null;
      }
    }
  }

  public synchronized void run(String action, MemberRole role) {
    boolean inRestart = Thread.currentThread().equals(restarting);
    if (action.equals("on_start")) {
      stoppedAs = null;
      launch(inRestart ? "on_restart" : action, role);
    } else if (action.equals("on_stop") && inRestart) {
      stoppedAs = role;
    } else {
      launch(action, role);
    }
  }

  private void launch(String action, MemberRole role) {
    String script = commands.get().callbacks().get(action);
    if (script == null || script.isBlank()) {
      return;
    }
    running.forEach((before, process) -> {
      boolean sameKind = before.equals("on_reload") == action.equals("on_reload");
      boolean sameDemotion = before.equals("on_stop") && role == MemberRole.DEMOTED;
      if (sameKind && !sameDemotion && process.isAlive()) {
        PostgresTool.kill(process);
      }
    });
    List<String> command = new ArrayList<>(ShellWords.of(script));
    command.addAll(List.of(action, role.text(), scope));
    try {
      running.put(action, PostgresTool.builder(command).inheritIO().start());
    } catch (IOException e) {
      LOG.error("could not run callback {}: {}", action, e.getMessage());
    }
  }
}
