package dev.ordeal.calibration;

import dev.ordeal.world.TextFiles;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How long a PostgreSQL server took for starts, recoveries, promotions and stops, and its agent for
 * its steps, by the lines that both log. Unlike a measurement of one step alone, this includes the
 * competition for CPUs during a failover.
 */
public final class LoggedTimes {
  private static final Pattern LINE =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d)[.,](\\d{3}) (?:UTC \\[\\d+] (?:LOG|FATAL):"
              + " |INFO:) (.*)");
  private static final String STEP = "agent-step";
  private static final String STEP_AFTER_CRASH = "agent-step-after-crash";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");

  /**
   * Lines between which an agent takes steps, by the beginning of the first line. A switchover
   * takes three steps: checking that the last checkpoint is written, releasing the leader key, and
   * transferring it.
   */
  private static final Map<String, AgentSteps> AGENT_STEPS =
      Map.of(
          "terminating connection due to unexpected postmaster exit",
              new AgentSteps(STEP_AFTER_CRASH, 1, "starting primary after failure"),
          "starting primary after failure",
              new AgentSteps(STEP_AFTER_CRASH, 1, "starting PostgreSQL"),
          "manual failover: demoting myself", new AgentSteps(STEP, 1, "checkpoint starting"),
          "shutting down", new AgentSteps(STEP, 3, "Leader key handed over"),
          "promoting self, having acquired the session lock",
              new AgentSteps(STEP, 1, "received promote request"));

  private final SortedMap<String, List<Long>> microseconds = new TreeMap<>();
  private @Nullable String step;
  private LocalDateTime stepBegin = LocalDateTime.MIN;
  private int sessions;
  private @Nullable AgentSteps agentSteps;
  private LocalDateTime agentStepsBegin = LocalDateTime.MIN;

  /**
   * @param name the name of the delay
   * @param end the beginning of the line that is logged after the last step
   */
  private record AgentSteps(String name, int count, String end) {}

  private LoggedTimes() {}

  /**
   * The durations of all completed steps, in microseconds by the names of the delays.
   *
   * @param log the log of one server in chronological order; other lines may be in between
   */
  public static SortedMap<String, List<Long>> of(List<String> log) {
    var times = new LoggedTimes();
    for (String line : log) {
      Matcher found = LINE.matcher(line);
      if (found.find()) {
        LocalDateTime at = LocalDateTime.parse(found.group(1) + "." + found.group(2), TIME);
        times.readAgentStep(at, found.group(3));
        times.readServerStep(at, found.group(3));
      }
    }
    return times.microseconds;
  }

  /**
   * As {@link #of}, for all logs in a folder and below it; those of other members add nothing.
   *
   * @throws UncheckedIOException when one cannot be read
   */
  public static SortedMap<String, List<Long>> below(Path folder) {
    SortedMap<String, List<Long>> times = new TreeMap<>();
    for (Path log : TextFiles.below(folder, ".log")) {
      of(TextFiles.read(log).lines().toList())
          .forEach(
              (name, found) -> times.computeIfAbsent(name, key -> new ArrayList<>()).addAll(found));
    }
    return times;
  }

  private void readAgentStep(LocalDateTime at, String message) {
    if (agentSteps != null && message.startsWith(agentSteps.end())) {
      add(agentSteps.name(), Duration.between(agentStepsBegin, at), agentSteps.count());
      agentSteps = null;
    }
    AGENT_STEPS.forEach((begin, steps) -> {
      if (message.startsWith(begin)) {
        agentSteps = steps;
        agentStepsBegin = at;
      }
    });
  }

  private void readServerStep(LocalDateTime at, String message) {
    if (message.startsWith("starting PostgreSQL")) {
      begin("server-start", at);
    } else if (message.startsWith("database system was not properly shut down")) {
      step = step == null ? null : "crash-recovery";
    } else if (message.startsWith("database system was interrupted while in recovery")) {
      // A replica that replays its WAL again is neither a clean start nor the recovery of a
      // primary.
      step = null;
    } else if (message.equals("received promote request")) {
      begin("promotion", at);
    } else if (message.equals("received fast shutdown request")) {
      begin("session-end", at);
      sessions = 0;
    } else if (message.equals("terminating connection due to administrator command")) {
      sessions++;
    } else if (message.equals("received immediate shutdown request")) {
      begin("stop-immediate", at);
    } else if (message.equals("shutting down")) {
      // All sessions have ended. The checkpoint that follows is measured separately, and no
      // component waits for the last processes after it.
      end(at, sessions + 1);
    } else if (message.startsWith("database system is ready to accept")
        || message.equals("database system is shut down")) {
      end(at, 1);
    }
  }

  private void begin(String name, LocalDateTime at) {
    step = name;
    stepBegin = at;
  }

  private void end(LocalDateTime at, int parts) {
    if (step != null) {
      add(step, Duration.between(stepBegin, at), parts);
    }
    step = null;
  }

  /** Adds one value for each part, so that frequent steps have more weight. */
  private void add(String name, Duration all, int parts) {
    long each = all.dividedBy(parts).toNanos() / 1000;
    microseconds
        .computeIfAbsent(name, key -> new ArrayList<>())
        .addAll(Collections.nCopies(parts, each));
  }
}
