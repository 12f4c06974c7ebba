package dev.ordeal.agent.main;

import dev.ordeal.agent.cycle.AgentMessages;
import java.util.ArrayList;
import java.util.List;

/** A log that keeps every message, for tests. */
final class KeptLog implements AgentMessages {
  private final List<String> messages = new ArrayList<>();

  List<String> messages() {
    return messages;
  }

  @Override
  public void info(String sentence) {
    messages.add(sentence);
  }

  @Override
  public void warning(String sentence) {
    messages.add(sentence);
  }

  @Override
  public void error(String sentence) {
    messages.add(sentence);
  }

  @Override
  public void internalError(String what, RuntimeException mistake) {
    throw mistake;
  }
}
