package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.world.SimulatedWorld;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The latest log lines of one node's agents. */
public final class AgentLog implements AgentMessages {
  private static final int MAX_LINES = 5000;

  private final SimulatedWorld world;
  private final Deque<Line> lines = new ArrayDeque<>();

  private record Line(long atNanos, String level, String sentence) {}

  public AgentLog(SimulatedWorld world) {
    this.world = world;
  }

  @Override
  public void info(String sentence) {
    add("INFO", sentence);
  }

  @Override
  public void warning(String sentence) {
    add("WARNING", sentence);
  }

  @Override
  public void error(String sentence) {
    add("ERROR", sentence);
  }

  /** Ends the simulation: an internal error is a bug even if the agent would survive it. */
  @Override
  public void internalError(String what, RuntimeException mistake) {
    throw mistake;
  }

  private void add(String level, String sentence) {
    if (lines.size() == MAX_LINES) {
      lines.removeFirst();
    }
    lines.add(new Line(world.nanos(), level, sentence));
  }

  /** All lines, each with its virtual time in seconds. */
  public List<String> lines() {
    List<String> text = new ArrayList<>();
    for (Line line : lines) {
      text.add("%.6f %s: %s".formatted(line.atNanos() / 1e9, line.level(), line.sentence()));
    }
    return text;
  }
}
